name: r1001-03-quorum-partial
description: "A quorum queue on 3 nodes of 3.13.7, autoheal; fault: partial, above detection."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
cluster_partition_handling: autoheal
queues:
  - name: jobs
    declare_on: rabbit2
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
      stop: 32s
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
    cut:
      - rabbit3
      - rabbit2
    for: 23s
settle: 20s
