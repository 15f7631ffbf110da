name: r1001-06-mirrored-one-way
description: "A mirrored queue on 2 nodes of 3.13.7, ignore; fault: one-way, above detection."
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
    declare_on: rabbit2
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 25s
      confirms: true
      republish_unconfirmed: true
chaos:
  - at: 4s
    cut_one_way:
      - rabbit2
      - rabbit1
    for: 16s
settle: 20s
