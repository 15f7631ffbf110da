name: r1001-10-mirrored-freeze
description: "A mirrored queue on 3 nodes of 3.10.8, autoheal; fault: freeze, just above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling: autoheal
policies:
  - name: mirror
    pattern: ^jobs$
    definition:
      ha-mode: all
      ha-sync-mode: automatic
queues:
  - name: jobs
    declare_on: rabbit1
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 19s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 19s
      confirms: true
chaos:
  - at: 4s
    freeze: rabbit3
    for: 10s
settle: 20s
