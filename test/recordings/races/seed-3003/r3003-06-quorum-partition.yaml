name: r3003-06-quorum-partition
description: "A quorum queue on 3 nodes of 4.2.5, Khepri; fault: partition, above detection."
rabbitmq: 4.2.5
nodes:
  - rabbit1
  - rabbit2
  - rabbit3
net_ticktime: 8s
queues:
  - name: jobs
    declare_on: rabbit1
    arguments:
      x-queue-type: quorum
      x-quorum-initial-group-size: 3
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit2
        - rabbit3
      rate: 5/s
      stop: 30s
      confirms: true
      republish_unconfirmed: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      rate: 5/s
      stop: 30s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit2
        - rabbit3
        - rabbit1
      prefetch: 10
chaos:
  - at: 4s
    partition:
      - - rabbit1
      - - rabbit2
        - rabbit3
    for: 21s
settle: 20s
