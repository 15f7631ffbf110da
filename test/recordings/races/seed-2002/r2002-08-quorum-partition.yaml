name: r2002-08-quorum-partition
description: "A quorum queue on 3 nodes of 4.2.5, Khepri; fault: partition, around detection."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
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
        - rabbit1
        - rabbit2
      rate: 5/s
      stop: 19s
      confirms: true
      republish_unconfirmed: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      prefetch: 10
chaos:
  - at: 4s
    partition:
      - - rabbit3
      - - rabbit1
        - rabbit2
    for: 10s
settle: 20s
