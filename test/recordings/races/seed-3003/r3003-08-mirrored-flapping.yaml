name: r3003-08-mirrored-flapping
description: "A mirrored queue on 5 nodes of 3.10.8, ignore; fault: flapping, above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
  - rabbit4
  - rabbit5
net_ticktime: 8s
cluster_partition_handling: ignore
policies:
  - name: mirror
    pattern: ^jobs$
    definition:
      ha-mode: exactly
      ha-params: 3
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
        - rabbit1
        - rabbit5
        - rabbit2
        - rabbit4
      rate: 5/s
      stop: 34s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit1
        - rabbit5
        - rabbit2
        - rabbit4
        - rabbit3
      prefetch: 10
chaos:
  - at: 4s
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit5
        - rabbit2
        - rabbit4
    every: 15s
    repeat: 2
    for: 10s
settle: 20s
