name: volume-on-machine
rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  publishNotReadyAddresses: true
  podManagementPolicy: Parallel
  volumes: local
chaos:
  - { at: 5s, kubectl: drain machine-0 }
settle: 3m
