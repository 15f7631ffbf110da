name: no-room-for-pod
rabbitmq: "4.2"
nodes:
  kind: StatefulSet
  publishNotReadyAddresses: true
  podManagementPolicy: Parallel
  podAntiAffinity: required
  machines: [a, b, c]
chaos:
  - { at: 5s, kubectl: drain a }
settle: 3m
