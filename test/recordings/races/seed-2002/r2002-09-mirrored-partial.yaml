name: r2002-09-mirrored-partial
description: "A mirrored queue on 3 nodes of 3.10.8, autoheal; fault: partial, just above detection."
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
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 19s
      confirms: true
      republish_unconfirmed: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 5/s
      stop: 19s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 10
chaos:
  - at: 4s
    cut:
      - rabbit1
      - rabbit2
    for: 10s
settle: 20s
