name: r3003-13-mirrored-partial
description: "A mirrored queue on 5 nodes of 3.10.8, pause_minority; fault: partial, above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
  - rabbit4
  - rabbit5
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
    declare_on: rabbit5
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit5
        - rabbit4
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
        - rabbit4
        - rabbit3
        - rabbit2
        - rabbit1
        - rabbit5
      prefetch: 10
chaos:
  - at: 4s
    cut:
      - rabbit5
      - rabbit4
    for: 16s
settle: 20s
