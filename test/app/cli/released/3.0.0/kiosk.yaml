name: kiosk
nodes: [mq1]
queues: [{ name: tickets }, { name: receipts }]
workloads:
  - { name: kiosk, publish: { routing_key: tickets, rate: 1/s, stop: 5s } }
  - { name: till, publish: { routing_key: receipts, rate: 1/s, stop: 5s, confirms: true, persistent: false } }
  - { name: printer, consume: { queue: tickets, prefetch: 5, reconnect: never } }
