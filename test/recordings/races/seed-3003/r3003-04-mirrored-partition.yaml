name: r3003-04-mirrored-partition
description: "A mirrored queue on 3 nodes of 3.13.7, autoheal; fault: partition, above detection."
rabbitmq: 3.13.7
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
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 5/s
      stop: 27s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 27s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 10
chaos:
  - at: 4s
    partition:
      - - rabbit1
      - - rabbit3
        - rabbit2
    for: 18s
settle: 20s
