name: published-again-elsewhere
nodes: { blue1: { cluster: blue }, blue2: { cluster: blue }, green1: { cluster: green } }
queues: [{ name: orders, cluster: [blue, green] }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: blue2, rate: 2000/s, start: 9900ms, stop: 10100ms, confirms: true, republish_unconfirmed: true } }
  - { name: till, consume: { queue: orders, via: blue1 } }
chaos: [{ at: 10s, move_clients: { to: green } }]
