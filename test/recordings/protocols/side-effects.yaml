name: side-effects
description: Wills, retained messages and deliveries around a reconnect and a lost node.
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
config: { mqtt.max_packet_size_authenticated: 1024 }
workloads:
  - { name: app, publish: { protocol: mqtt, topic: a/b, retain: true, via: [rabbit3], rate: 5/s, start: 2s, stop: 9s } }
  - { name: clean, consume: { protocol: mqtt, topic: a/b, keepalive: 2s, via: [rabbit3] } }
  - { name: slow, consume: { protocol: mqtt, topic: c, clean_session: false, processing_time: 2s, keepalive: 2s, via: [rabbit3] } }
  - { name: feed, publish: { protocol: mqtt, topic: [c, d], via: [rabbit2], rate: 2/s, start: 2s, stop: 14s } }
  - { name: brief, consume: { protocol: mqtt, topic: d, keepalive: 2s, via: [rabbit3] } }
  - { name: sensor, publish: { protocol: mqtt, topic: d, will: { topic: d }, via: [rabbit1], messages: 1, rate: 1/s, start: 2s } }
  - { name: large, publish: { protocol: mqtt, topic: c, qos: 0, body: 2kB, via: [rabbit2], messages: 1, rate: 1/s, start: 2s } }
chaos:
  - { at: 5s, rabbitmqctl: close_all_connections maintenance, on: rabbit3 }
  - { at: 10100ms, cut_clients: rabbit3, for: 10s }
  - { at: 30s, power_off: rabbit1 }
settle: 20s
