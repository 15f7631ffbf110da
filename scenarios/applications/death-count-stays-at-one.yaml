# yaml-language-server: $schema=../scenario.schema.json
name: death-count-stays-at-one
description: >-
  A listener republishes a failed message to a wait queue, which dead-letters it back, and gives up once the `x-death`
  count reaches 3. RabbitMQ 4 ignores an `x-death` header that a client publishes, so the count stays at 1 and the
  message circles forever. On 3.12 the loop ends. Count attempts in a header of your own.

rabbitmq: "4.0"
nodes: [rabbit1]
queues:
  - { name: refunds }
  - { name: refunds.wait, arguments: { x-message-ttl: 2000, x-dead-letter-exchange: "", x-dead-letter-routing-key: refunds } }

workloads:
  - { name: shop, publish: { client: spring, routing_key: refunds, messages: 5, confirms: true } }
  - name: cashier
    consume:
      client: spring
      queue: refunds
      processing_time: 10ms
      poison: 100%
      retry: { queue: refunds.wait, attempts: 4, counter: x-death }
      error_queue: refunds.failed
      confirm_copies: true
settle: 60s

expect:
  lost: 0
  parked: 0
  stuck: 5
