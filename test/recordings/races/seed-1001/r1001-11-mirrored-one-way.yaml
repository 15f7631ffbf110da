name: r1001-11-mirrored-one-way
description: "A mirrored queue on 2 nodes of 3.13.7, ignore; fault: one-way, around detection."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
net_ticktime: 8s
cluster_partition_handling: ignore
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
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 19s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit1
        - rabbit2
      prefetch: 10
chaos:
  - at: 4s
    cut_one_way:
      - rabbit1
      - rabbit2
    for: 10s
settle: 20s
