name: r2002-12-mirrored-loss
description: "A mirrored queue on 2 nodes of 3.10.8, pause_if_all_down; fault: loss, above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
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
    declare_on: rabbit2
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 26s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 26s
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
    drop:
      between:
        - rabbit2
        - rabbit1
      loss: 60%
    for: 17s
settle: 20s
