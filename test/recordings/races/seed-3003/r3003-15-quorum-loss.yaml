name: r3003-15-quorum-loss
description: "A quorum queue on 2 nodes of 3.13.7, autoheal; fault: loss, below detection."
rabbitmq: 3.13.7
nodes:
  - rabbit1
  - rabbit2
net_ticktime: 8s
cluster_partition_handling: autoheal
queues:
  - name: jobs
    declare_on: rabbit2
    arguments:
      x-queue-type: quorum
      x-quorum-initial-group-size: 2
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 14s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 14s
      confirms: true
      republish_unconfirmed: true
chaos:
  - at: 4s
    drop:
      between:
        - rabbit2
        - rabbit1
      loss: 30%
    for: 5s
settle: 20s
