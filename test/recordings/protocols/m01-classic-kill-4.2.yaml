name: m01-classic-kill-4.2
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
workloads:
  - { name: app, publish: { protocol: mqtt, topic: a, qos: 1, keepalive: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 45s } }
  - { name: device, consume: { protocol: mqtt, topic: a, qos: 1, clean_session: false, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3] } }
  - { name: app5, publish: { protocol: mqtt5, topic: b, qos: 1, keepalive: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 45s } }
  - { name: device5, consume: { protocol: mqtt5, topic: b, qos: 1, clean_session: false, session_expiry: 60m, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3] } }
chaos:
  - { at: 8s, kill: rabbit1 }
  - { at: 25s, start: rabbit1 }
settle: 8s
timings: { vm_boot: { median: 10s, p99: 14s } }
