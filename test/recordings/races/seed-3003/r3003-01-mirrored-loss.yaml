name: r3003-01-mirrored-loss
description: "A mirrored queue on 2 nodes of 3.13.7, pause_if_all_down; fault: loss, above detection."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
net_ticktime: 8s
cluster_partition_handling:
  pause_if_all_down:
    nodes:
      - rabbit1
    recover: ignore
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
      rate: 5/s
      stop: 35s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit2
        - rabbit1
      prefetch: 10
chaos:
  - at: 4s
    drop:
      between:
        - rabbit1
        - rabbit2
      loss: 60%
    for: 26s
settle: 20s
