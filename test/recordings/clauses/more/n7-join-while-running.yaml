name: n7-join-while-running
rabbitmq: "3.13"
nodes: { ash: { cluster: north }, elm: { cluster: south } }
queues: [{ name: scans, declare_on: elm }]
workloads:
  - { name: camera, publish: { routing_key: scans, via: elm, rate: 10/s, messages: 20, stop: 4s, confirms: true } }
  - { name: archive, consume: { queue: scans, via: elm, start: 45s, declare: { durable: true } } }
  - { name: clerk, publish: { routing_key: scans, via: elm, start: 48s, rate: 10/s, messages: 30, confirms: true } }
chaos:
  - { at: 5s, rabbitmqctl: join_cluster rabbit@ash, on: elm }
settle: 49s
