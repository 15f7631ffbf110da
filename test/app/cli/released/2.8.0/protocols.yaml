name: protocols
rabbitmq: "4.2"
nodes: [mq1, mq2]
proxies: [{ name: lb, check: inter 1000 rise 2 fall 2 on-marked-down shutdown-sessions }]
queues: [{ name: parcels }]
workloads:
  - { name: stomp-out, publish: { protocol: stomp, destination: /exchange/amq.topic/scan, via: lb, rate: 1/s, start: 1s, stop: 8s, receipts: true, republish_unconfirmed: true } }
  - { name: stomp-in, consume: { protocol: stomp, destination: /exchange/amq.topic/scan, via: lb, durable: true, ack: client } }
  - { name: stomp-topic, consume: { protocol: stomp, destination: /topic/scan, via: lb } }
  - { name: amqp-out, publish: { protocol: amqp10, address: /queues/parcels, via: lb, rate: 1/s, stop: 8s } }
  - { name: amqp-in, consume: { protocol: amqp10, address: /queues/parcels, via: lb } }
  - { name: mqtt-out, publish: { protocol: mqtt, topic: doors, via: lb, rate: 1/s, start: 1s, stop: 8s } }
  - { name: mqtt-in, consume: { protocol: mqtt5, topic: doors, via: lb } }
chaos:
  - { at: 4s, kill: mq2, for: 2s }
