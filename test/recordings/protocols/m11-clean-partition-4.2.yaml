name: m11-clean-partition-4.2
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 10s
workloads:
  - { name: app0, publish: { protocol: mqtt5, topic: a, qos: 1, keepalive: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 50s } }
  - { name: device0, consume: { protocol: mqtt, topic: a, qos: 0, clean_session: true, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3] } }
  - { name: app1, publish: { protocol: mqtt5, topic: b, qos: 1, keepalive: 5s, via: [rabbit2, rabbit3, rabbit1], rate: 10/s, start: 3s, stop: 50s } }
  - { name: device1, consume: { protocol: mqtt, topic: b, qos: 1, clean_session: true, keepalive: 5s, via: [rabbit1, rabbit2, rabbit3] } }
chaos:
  - { at: 8s, partition: [[rabbit1], [rabbit2, rabbit3]], for: 25s }
settle: 8s
