# yaml-language-server: $schema=../../scenario.schema.json
name: interrupted-synchronisation-loses-all
description: >-
  If the leader fails during a synchronisation, the mirror takes over empty: it has discarded both its own
  messages and the part that was copied.
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2]
links:
  - { between: all, bandwidth: 16Mbit }    # 30 MB take 15 s
queues:
  - { name: orders, declare_on: rabbit1 }
workloads:
  - { name: early, publish: { routing_key: orders, via: rabbit1, messages: 300, confirms: true, body: 100kB, stop: 3s } }
  - { name: late, publish: { routing_key: orders, via: rabbit1, messages: 5, start: 10s, confirms: true } }
chaos:
  - { at: 3s, rabbitmqctl: 'set_policy ha ^orders$ ''{"ha-mode":"all","ha-sync-batch-size":2}''' }
  - { at: 12s, rabbitmqctl: sync_queue orders }
  - { at: 20s, kill: rabbit1 }
settle: 10s
expect:
  other_damage: any
  lost: 305
  timeline: [{ event: queue_promoted, node: rabbit2 }]
