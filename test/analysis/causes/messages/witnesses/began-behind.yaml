name: began-behind
rabbitmq: "3.13"
nodes: [mq1]
queues: [{ name: log, type: stream }]
workloads:
  - { name: web, publish: { routing_key: log, rate: 5/s, start: 1s, stop: 10s, confirms: true } }
  - { name: reader, consume: { queue: log, prefetch: 10, reconnect: 3s, track_offset: false } }
chaos: [{ at: 3s, kill_client: reader }]
