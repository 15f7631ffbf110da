# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-49-confirms-that-never-come
description: >-
  HAZ-49. Channels on rabbit3 send every message to the leader on rabbit1 and to the mirror on rabbit2. Their link to
  rabbit2 is cut for a while, so the mirror gets the messages only from the leader. When the link heals, the channels'
  own copies arrive all at once, and in that moment the leader's node dies. The mirror takes over, and drops the copies
  in its mailbox as repeats, without a confirm (MIR-37). The messages are in the queue, but their publishers wait for
  ever, unless they have a timeout and publish again.

nodes: [rabbit1, rabbit2, rabbit3]
links:
  - { between: all, latency: 200us }
policies:
  - { name: place, pattern: "^ha\\.", definition: { ha-mode: nodes, ha-params: [rabbit1, rabbit2], ha-sync-mode: automatic } }
queues:
  - { name: ha.q, durable: true, declare_on: rabbit1 }

workloads:
  - { name: till, count: 12, publish: { routing_key: ha.q, via: rabbit3, rate: 100/s, messages: 400, start: 3s, confirms: true, republish_unconfirmed: true, confirm_timeout: never } }

chaos:
  # TCP sends the held data again 3 s after the cut, just as the link is healed. The kill comes 0.1 s earlier, because a
  # promotion takes that long.
  - { at: 4s, cut: [rabbit2, rabbit3], for: 3s }
  - { at: 6900ms, kill: rabbit1 }
settle: 12s
matrix:
  workloads.till.publish.confirm_timeout: [never, 5s]

expect:
  hazard:
    id: HAZ-49
    rule: MIR-37
    sometimes: true
    cells: { workloads.till.publish.confirm_timeout: never }
    shows:
      messages: { confirmed: "< published", nacked: 0, unconfirmed_lost: 0 }
