name: r3003-07-mirrored-partition
description: "A mirrored queue on 3 nodes of 3.10.8, pause_minority; fault: partition, just above detection."
rabbitmq: 3.10.8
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
        - rabbit3
        - rabbit1
      rate: 5/s
      stop: 19s
      confirms: true
      republish_unconfirmed: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 19s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit3
        - rabbit1
        - rabbit2
      prefetch: 10
chaos:
  - at: 4s
    partition:
      - - rabbit2
      - - rabbit3
        - rabbit1
    for: 10s
settle: 20s
