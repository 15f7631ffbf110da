name: former-queue-replayed
# From 4.0.8 on, the empty queue takes a snapshot, and has nothing to replay.
rabbitmq: "4.0.7"
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 3s
config: { mqtt.durable_queue_type: quorum }
workloads:
  - { name: meter, publish: { protocol: mqtt, topic: t/a, via: [rabbit3, rabbit1], rate: 5/s, start: 1s, stop: 20s } }
  - name: display
    consume: { protocol: mqtt, topic: t/a, via: [rabbit2, rabbit1], clean_session: false, reconnect_when_refused: true }
chaos:
  - { at: 4.3s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 5.8s, rabbitmqctl: reset, on: rabbit1 }
  - { at: 6.55s, rabbitmqctl: stop_app, on: rabbit2 }
  - { at: 8.05s, rabbitmqctl: reset, on: rabbit2 }
  - { at: 8.8s, rabbitmqctl: start_app, on: rabbit1 }
  - { at: 7.3s, rabbitmqctl: join_cluster rabbit@rabbit2, on: rabbit1 }
  - { at: 9.55s, rabbitmqctl: join_cluster rabbit@rabbit3, on: rabbit2 }
  - { at: 11.05s, rabbitmqctl: start_app, on: rabbit2 }
settle: 5s
