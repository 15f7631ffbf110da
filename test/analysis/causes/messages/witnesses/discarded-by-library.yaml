name: discarded-by-library
description: The Go client drops the deliveries in its buffer when its connection is closed (CLI-30).
rabbitmq: '4.2'
nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, messages: 30, confirms: true } }
  - { name: warehouse, consume: { queue: orders, client: go, ack: auto, processing_time: 500ms } }
chaos:
  - { at: 2s, rabbitmqctl: close_all_connections maintenance }
