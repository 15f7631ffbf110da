name: r2002-05-mirrored-one-way
description: "A mirrored queue on 5 nodes of 3.13.7, pause_minority; fault: one-way, above detection."
rabbitmq: 3.13.7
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
    declare_on: rabbit3
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit3
        - rabbit5
        - rabbit1
        - rabbit4
      rate: 5/s
      stop: 26s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit5
        - rabbit1
        - rabbit4
        - rabbit2
      rate: 5/s
      stop: 26s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit3
        - rabbit5
        - rabbit1
        - rabbit4
        - rabbit2
      prefetch: 10
chaos:
  - at: 4s
    cut_one_way:
      - rabbit3
      - rabbit2
    for: 17s
settle: 20s
