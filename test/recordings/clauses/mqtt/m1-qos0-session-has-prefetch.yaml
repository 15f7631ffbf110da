name: m1-qos0-session-has-prefetch
rabbitmq: "4.2.5"
nodes: [ash, elm, oak]
net_ticktime: 20s
config: { default_queue_type: quorum }
workloads:
  - { name: app, publish: { protocol: mqtt, topic: news, qos: 1, via: elm, rate: 10/s, start: 2s, stop: 50s } }
  - { name: device, consume: { protocol: mqtt, topic: news, qos: 0, clean_session: false, keepalive: 30s, via: [ash, oak] } }
chaos:
  - { at: 8s, power_off: ash }
settle: 25s
