name: r2002-04-mirrored-flapping
description: "A mirrored queue on 2 nodes of 3.10.8, autoheal; fault: flapping, above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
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
      rate: 5/s
      stop: 37s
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
    cut:
      - rabbit1
      - rabbit2
    every: 17s
    repeat: 2
    for: 11s
settle: 20s
