name: catch-all
rabbitmq: "4.2"
nodes: [mq1]
exchanges: [{ name: scans, type: fanout, arguments: { alternate-exchange: strays } }, { name: strays, type: fanout }]
queues: [{ name: strays }]
bindings: [{ source: strays, destination: strays }]
workloads:
  - { name: gate, publish: { exchange: scans, rate: 1/s, start: 1s, stop: 30s, confirms: true } }
  - { name: tracker, consume: { queue: scans, declare: { durable: true, auto_delete: true }, bind: [{ exchange: scans }] } }
  - { name: archive, consume: { queue: strays } }
chaos: [{ at: 5500ms, crash: tracker, for: 10s }]
expect: { duplicates: 0 }
