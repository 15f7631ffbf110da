name: m15-sensors-kill-3.13
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
cluster_partition_handling: pause_minority
policies: [{ name: mirror, pattern: "^readings$", apply-to: queues, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: readings, declare_on: rabbit1 }]
bindings: [{ source: amq.topic, destination: readings, routing_key: "readings.#" }]
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: readings/a, qos: 1, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 35s } }
  - { name: sensor0, publish: { protocol: mqtt, topic: readings/b, qos: 0, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 35s } }
  - { name: sensor5, publish: { protocol: mqtt5, topic: readings/c, qos: 1, clean_session: false, session_expiry: 60m, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 35s } }
  - { name: backend, consume: { queue: readings, prefetch: 20, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 15s, start: rabbit1 }
settle: 5s
timings: { vm_boot: { median: 19s, p99: 23s } }
