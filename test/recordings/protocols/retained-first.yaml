name: retained-first
description: Over a slow link, a subscription fills its queue before its node sends the retained message.
rabbitmq: "4.0"
nodes: [rabbit1, rabbit2, rabbit3]
workloads:
  - { name: app, publish: { protocol: mqtt5, topic: a, retain: true, via: [rabbit2], rate: 40/s, start: 1s, stop: 4s } }
  - { name: device, consume: { protocol: mqtt5, topic: a, via: [rabbit2], start: 2s } }
links: [{ between: all, latency: 100ms }]
