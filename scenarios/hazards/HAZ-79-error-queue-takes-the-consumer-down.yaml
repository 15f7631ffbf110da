# yaml-language-server: $schema=../scenario.schema.json
name: HAZ-79-error-queue-takes-the-consumer-down
description: >-
  HAZ-79. A worker consumes from a quorum queue and moves failed jobs to a classic queue, which it declares before each
  publish, on the channel that it consumes on (CLI-22). The node of that classic queue is shut down for 20 s. The broker
  answers the declaration with 404 and closes the channel. The .NET client does not recover from a channel error, so the
  worker never consumes again, although its own queue was available all the time. A replicated error queue prevents it.

rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
vhosts: [{ name: /, default_queue_type: classic }]
queues:
  - { name: jobs, type: quorum, declare_on: rabbit1 }
  - { name: jobs-failed, declare_on: rabbit3 }

workloads:
  - { name: scheduler, publish: { routing_key: jobs, via: rabbit1, rate: 5/s, stop: 40s, confirms: true } }
  - name: worker
    service:
      client: dotnet
      queue: jobs
      via: rabbit1
      prefetch: 10
      publish: { routing_key: jobs-failed, confirms: true, declare: { durable: true } }

chaos:
  - { at: 10s, rabbitmqctl: stop, on: rabbit3 }
  - { at: 30s, start: rabbit3 }

# The error queue is declared without a type, so it gets the default of the virtual host.
matrix:
  vhosts./.default_queue_type: [classic, quorum]

expect:
  hazard:
    id: HAZ-79
    rule: CLI-22
    cells: { vhosts./.default_queue_type: classic }
    shows:
      workloads: { worker: { acked: "< 70" } }
      timeline:
        - { event: channel_closed, workload: worker, code: 404 }
  other_damage: any
