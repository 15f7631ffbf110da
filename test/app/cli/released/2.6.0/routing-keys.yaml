name: routing-keys
rabbitmq: "4.2"
nodes: [mq1]
exchanges: [{ name: events, type: topic }]
queues: [{ name: arrivals }, { name: all }]
bindings:
  - { source: events, destination: arrivals, routing_key: parcel.in }
  - { source: events, destination: all, routing_key: "parcel.*" }
workloads:
  - { name: scanner, publish: { exchange: events, routing_key: [parcel.in, parcel.out], rate: 1/s, stop: 80s, confirms: true } }
  - { name: sorter, consume: { queue: arrivals } }
  - { name: tracker, consume: { queue: all } }
chaos: [{ at: 5500ms, kill: mq1, for: 30s }]
