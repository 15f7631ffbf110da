name: r1001-13-quorum-flapping
description: "A quorum queue on 3 nodes of 4.2.5, Khepri; fault: flapping, below detection."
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
        - rabbit1
        - rabbit3
        - rabbit2
      rate: 5/s
      stop: 34s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      rate: 5/s
      stop: 34s
      confirms: true
  - name: worker
    consume:
      queue: jobs
      via:
        - rabbit3
        - rabbit2
        - rabbit1
      prefetch: 10
chaos:
  - at: 4s
    cut:
      - rabbit1
      - rabbit3
    every: 10s
    repeat: 3
    for: 5s
settle: 20s
