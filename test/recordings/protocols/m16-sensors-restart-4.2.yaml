name: m16-sensors-restart-4.2
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
queues: [{ name: readings, declare_on: rabbit1 }]
bindings: [{ source: amq.topic, destination: readings, routing_key: "readings.#" }]
workloads:
  - { name: sensor, publish: { protocol: mqtt, topic: readings/a, qos: 1, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 55s } }
  - { name: sensor0, publish: { protocol: mqtt, topic: readings/b, qos: 0, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 55s } }
  - { name: sensor5, publish: { protocol: mqtt5, topic: readings/c, qos: 1, clean_session: false, session_expiry: 60m, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, start: 3s, stop: 55s } }
  - { name: backend, consume: { queue: readings, prefetch: 20, heartbeat: 5s, via: [rabbit3, rabbit2, rabbit1] } }
chaos:
  - { at: 7s, rabbitmqctl: stop, on: rabbit1 }
  - { at: 22s, start: rabbit1 }
settle: 8s
timings: { vm_boot: { median: 17s, p99: 22s } }
