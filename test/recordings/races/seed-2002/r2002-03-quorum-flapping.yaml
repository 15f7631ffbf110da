name: r2002-03-quorum-flapping
description: "A quorum queue on 3 nodes of 3.10.8, pause_if_all_down; fault: flapping, above detection."
rabbitmq: 3.10.8
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling:
  pause_if_all_down:
    nodes:
      - rabbit1
    recover: ignore
queues:
  - name: jobs
    declare_on: rabbit3
    arguments:
      x-queue-type: quorum
      x-quorum-initial-group-size: 3
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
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
        - rabbit3
      prefetch: 10
chaos:
  - at: 4s
    partition:
      - - rabbit3
      - - rabbit2
        - rabbit1
    every: 16s
    repeat: 2
    for: 12s
settle: 20s
