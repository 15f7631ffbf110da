# yaml-language-server: $schema=../scenario.schema.json
name: refusals
description: >-
  The broker reports an error by closing the channel, with a code and text that applications match on: 404
  if something does not exist, 405 if an exclusive queue belongs to another connection, and 406 if a
  declaration is inequivalent or a message exceeds `max_message_size`. Without confirms, messages published
  after the failing one are lost with the channel (BRK-8, HAZ-23). A consumer is cancelled when its queue is
  deleted.
rabbitmq: "3.10"
nodes: [rabbit1]
config: { max_message_size: 2000 }
queues:
  - { name: work, durable: true, arguments: { x-max-length: 1000 } }
  - { name: doomed, durable: true }

workloads:
  - { name: owner, consume: { queue: private, declare: { exclusive: true }, start: 500ms } }
  - { name: reader, consume: { queue: doomed, resubscribe: false, start: 500ms } }
  - { name: heavy, publish: { routing_key: work, rate: 100/s, messages: 50, body: 2001B, start: 8s, stop: 9s, reconnect: never } }

chaos:
  - { at: 1s, amqp: { queue.declare: { queue: nobody, passive: true } } }
  - { at: 2s, amqp: { queue.bind: { queue: work, exchange: nowhere } } }
  - { at: 3s, amqp: { queue.declare: { queue: private, passive: true } } }
  - { at: 4s, amqp: { queue.declare: { queue: work, durable: false } } }
  - { at: 5s, amqp: { queue.declare: { queue: work, durable: true, arguments: { x-max-length: 1001 } } } }
  - { at: 6s, amqp: { queue.declare: { queue: other, arguments: { x-message-ttl: -1 } } } }
  - { at: 7s, amqp: { queue.delete: { queue: doomed } } }
  - { at: 10s, amqp: { exchange.declare: { exchange: amq.mine, type: direct } } }
settle: 4s

expect:
  workloads:
    heavy: { published: { min: 1 }, unconfirmed_lost: "= published" }
  queues:
    work: { published: 0 }
  timeline:
    - { event: amqp_reply, code: 404, text: "NOT_FOUND - no queue 'nobody' in vhost '/'", count: 1 }
    - { event: amqp_reply, code: 404, text: "NOT_FOUND - no exchange 'nowhere' in vhost '/'", count: 1 }
    - { event: amqp_reply, code: 405, count: 1, after: 3s, before: 4s }
    - { event: amqp_reply, code: 406, text: "PRECONDITION_FAILED - inequivalent arg 'durable' for queue 'work' in vhost '/': received 'false' but current is 'true'", count: 1 }
    - { event: amqp_reply, code: 406, text: "PRECONDITION_FAILED - inequivalent arg 'x-max-length' for queue 'work' in vhost '/': received '1001' but current is '1000'", count: 1 }
    - { event: amqp_reply, code: 406, text: "PRECONDITION_FAILED - invalid arg 'x-message-ttl' for queue 'other' in vhost '/': {value_negative,-1}", count: 1 }
    - { event: amqp_reply, code: 403, text: "ACCESS_REFUSED - exchange name 'amq.mine' contains reserved prefix 'amq.*'", count: 1 }
    - { event: channel_closed, workload: heavy, code: 406, text: "PRECONDITION_FAILED - message size 2001 is larger than configured max size 2000", count: 1 }
    - { event: consumer_cancelled, workload: reader, queue: doomed, count: 1, after: 7s }
  other_damage: any
