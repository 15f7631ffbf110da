name: r3003-14-mirrored-flapping
description: "A mirrored queue on 3 nodes of 3.10.8, ignore; fault: flapping, below detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling: ignore
policies:
  - name: mirror
    pattern: ^jobs$
    definition:
      ha-mode: exactly
      ha-params: 2
      ha-sync-mode: automatic
queues:
  - name: jobs
    declare_on: rabbit3
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 25s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      prefetch: 10
chaos:
  - at: 4s
    cut:
      - rabbit3
      - rabbit2
    every: 7s
    repeat: 3
    for: 2s
settle: 20s
