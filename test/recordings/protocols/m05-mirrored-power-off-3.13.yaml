name: m05-mirrored-power-off-3.13
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
cluster_partition_handling: pause_minority
policies: [{ name: mirror, pattern: "^mqtt-subscription-", apply-to: queues, definition: { ha-mode: all, ha-sync-mode: automatic } }]
workloads:
  - { name: app, publish: { protocol: mqtt, topic: a, qos: 1, keepalive: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 50s } }
  - { name: device, consume: { protocol: mqtt, topic: a, qos: 1, clean_session: false, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3] } }
  - { name: app5, publish: { protocol: mqtt5, topic: b, qos: 1, keepalive: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 50s } }
  - { name: device5, consume: { protocol: mqtt5, topic: b, qos: 1, clean_session: false, session_expiry: 60m, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3] } }
chaos:
  - { at: 8s, power_off: rabbit1 }
  - { at: 30s, start: rabbit1 }
settle: 8s
timings: { vm_boot: { median: 25s, p99: 38s } }
