name: r1001-05-mirrored-loss
description: "A mirrored queue on 3 nodes of 3.13.7, pause_minority; fault: loss, above detection."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling: pause_minority
policies:
  - name: mirror
    pattern: ^jobs$
    definition:
      ha-mode: exactly
      ha-params: 2
      ha-sync-mode: automatic
queues:
  - name: jobs
    declare_on: rabbit2
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 28s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
        - rabbit3
      rate: 5/s
      stop: 28s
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
    drop:
      between:
        - rabbit3
        - rabbit2
      loss: 99%
    for: 19s
  - at: 4s
    drop:
      between:
        - rabbit3
        - rabbit1
      loss: 99%
    for: 19s
settle: 20s
