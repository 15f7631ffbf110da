name: r2002-06-mirrored-partial
description: "A mirrored queue on 5 nodes of 3.13.7, pause_minority; fault: partial, just above detection."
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
      ha-mode: exactly
      ha-params: 3
      ha-sync-mode: automatic
queues:
  - name: jobs
    declare_on: rabbit5
workloads:
  - name: near
    publish:
      routing_key: jobs
      via:
        - rabbit5
        - rabbit1
        - rabbit4
        - rabbit3
        - rabbit2
      rate: 5/s
      stop: 22s
      confirms: true
  - name: far
    publish:
      routing_key: jobs
      via:
        - rabbit1
        - rabbit4
        - rabbit3
        - rabbit2
        - rabbit5
      rate: 5/s
      stop: 22s
      confirms: true
chaos:
  - at: 4s
    cut:
      - rabbit5
      - rabbit1
    for: 13s
settle: 20s
