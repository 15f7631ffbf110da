name: t24-static-shovels
description: "Static shovels in each acknowledgement mode, across a killed node and a link failure."
nodes: { east1: { cluster: east }, east2: { cluster: east }, west1: { cluster: west } }
net_ticktime: 15s
policies:
  - { name: ha-all, pattern: "^ha\\.", definition: { ha-mode: all, ha-sync-mode: automatic }, cluster: east }
queues:
  - { name: ha.safe, durable: true, cluster: east }
  - { name: ha.quick, durable: true, cluster: east }
  - { name: ha.plain, durable: true, cluster: east }
shovels:
  - name: safe
    source: { uris: "amqp://", queue: ha.safe, prefetch_count: 50 }
    destination: { uris: ["amqp://west1?heartbeat=2"], declarations: [{ queue.declare: { queue: safe, durable: true } }], publish_fields: { exchange: "", routing_key: safe } }
    ack_mode: on_confirm
    reconnect_delay: 2
  - name: quick
    source: { uris: "amqp://", queue: ha.quick, prefetch_count: 50 }
    destination: { uris: ["amqp://west1?heartbeat=2"], declarations: [{ queue.declare: { queue: quick, durable: true } }], publish_fields: { exchange: "", routing_key: quick } }
    ack_mode: on_publish
    reconnect_delay: 2
  - name: plain
    source: { uris: "amqp://", queue: ha.plain, prefetch_count: 50 }
    destination: { uris: ["amqp://west1?heartbeat=2"], declarations: [{ queue.declare: { queue: plain, durable: true } }], publish_fields: { exchange: "", routing_key: plain } }
    reconnect_delay: 2
workloads:
  - { name: shop, publish: { routing_key: [ha.safe, ha.quick, ha.plain], via: east2, rate: 60/s, start: 1s, stop: 32s, confirms: true } }
chaos:
  - { at: 7s, kill: east1 }
  - { at: 16s, cut: [east2, west1], for: 10s }
settle: 10s
