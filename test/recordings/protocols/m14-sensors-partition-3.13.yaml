name: m14-sensors-partition-3.13
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
cluster_partition_handling: pause_minority
queues: [{ name: readings, declare_on: rabbit3 }]
bindings: [{ source: amq.topic, destination: readings, routing_key: "readings.#" }]
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: readings/a, qos: 1, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 60s } }
  - { name: sensor0, publish: { protocol: mqtt, topic: readings/b, qos: 0, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 60s } }
  - { name: sensor5, publish: { protocol: mqtt5, topic: readings/c, qos: 1, clean_session: false, session_expiry: 60m, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 60s } }
  - { name: backend, consume: { queue: readings, prefetch: 20, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 40s }
settle: 8s
