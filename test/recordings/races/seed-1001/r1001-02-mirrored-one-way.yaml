name: r1001-02-mirrored-one-way
description: "A mirrored queue on 5 nodes of 3.10.8, pause_minority; fault: one-way, above detection."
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
    declare_on: rabbit4
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit4
        - rabbit2
        - rabbit5
        - rabbit3
        - rabbit1
      rate: 5/s
      stop: 35s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit2
        - rabbit5
        - rabbit3
        - rabbit1
        - rabbit4
      prefetch: 10
chaos:
  - at: 4s
    cut_one_way:
      - rabbit2
      - rabbit4
    for: 26s
settle: 20s
