name: r2002-15-quorum-loss
description: "A quorum queue on 2 nodes of 4.2.5, Khepri; fault: loss, below detection."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
net_ticktime: 8s
queues:
  - name: jobs
    declare_on: rabbit1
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
      stop: 12s
      confirms: true
      republish_unconfirmed: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 12s
      confirms: true
chaos:
  - at: 4s
    drop:
      between:
        - rabbit2
        - rabbit1
      loss: 30%
    for: 3s
settle: 20s
