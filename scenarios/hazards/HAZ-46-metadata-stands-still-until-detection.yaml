# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-46-metadata-stands-still-until-detection
description: >-
  HAZ-46. A node loses power, and a client on another node declares a queue. The Mnesia transaction waits for the
  unresponsive node (CLU-9), so the declaration hangs until that node is declared down. The client times out after 15 s,
  but the queue is still created. A lower `net_ticktime` shortens the wait.
rabbitmq: "3.10"
nodes: [rabbit1, rabbit2]
net_ticktime: 20s

chaos:
  - { at: 3s, power_off: rabbit2 }
  - { at: 4s, amqp: { queue.declare: { queue: late, durable: true } }, via: rabbit1 }
settle: 35s
matrix:
  net_ticktime: [20s, 5s]

expect:
  hazard:
    id: HAZ-46
    rule: CLU-9
    cells: { net_ticktime: 20s }
    shows:
      timeline: [{ event: amqp_reply, method: queue.declare, text: timeout }]
  other_damage: any
