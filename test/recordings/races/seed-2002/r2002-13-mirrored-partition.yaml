name: r2002-13-mirrored-partition
description: "A mirrored queue on 3 nodes of 3.13.7, pause_minority; fault: partition, above detection."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies:
  - name: mirror
    pattern: ^jobs$
    definition:
      ha-mode: all
      ha-sync-mode: automatic
queues:
  - name: jobs
    declare_on: rabbit2
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 35s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 5/s
      stop: 35s
      confirms: true
chaos:
  - at: 4s
    partition:
      - - rabbit2
      - - rabbit1
        - rabbit3
    for: 26s
settle: 20s
