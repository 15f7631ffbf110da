name: r2002-07-mirrored-one-way
description: "A mirrored queue on 3 nodes of 3.13.7, pause_if_all_down; fault: one-way, above detection."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling:
  pause_if_all_down:
    nodes:
      - rabbit1
    recover: autoheal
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
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 30s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 5/s
      stop: 30s
      confirms: true
      republish_unconfirmed: true
chaos:
  - at: 4s
    cut_one_way:
      - rabbit1
      - rabbit2
    for: 21s
settle: 20s
