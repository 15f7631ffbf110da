# yaml-language-server: $schema=../scenario.schema.json
# Reported by a user: https://github.com/rabbitmq/rabbitmq-dotnet-client/issues/1993
name: subscription-given-up
description: >-
  Two of three nodes are down for a minute. Meanwhile, two services lose their connections to the third node,
  reconnect and resubscribe. The quorum queue has no leader, so `basic.consume` gets no reply, and the .NET client times
  out after 20 s. Versions 7.0.0 to 7.2.1 then go on without the consumer. When the nodes are back, the broker registers
  a consumer that the client no longer knows about, so it stays connected but receives nothing. The Java client keeps
  waiting, and recovers.

rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues:
  - { name: jobs, type: quorum, declare_on: rabbit1 }
  - { name: jobs-java, type: quorum, declare_on: rabbit1 }

workloads:
  - { name: shop, publish: { routing_key: [jobs, jobs-java], via: rabbit3, rate: 10/s, stop: 2m, confirms: true } }
  - { name: service, consume: { client: dotnet-7.0, queue: jobs, via: rabbit3, prefetch: 1 } }
  - { name: service-java, consume: { client: java, queue: jobs-java, via: rabbit3, prefetch: 1 } }

chaos:
  - { at: 20s, kill: [rabbit1, rabbit2] }
  - { at: 21s, kill_client: service }
  - { at: 21s, kill_client: service-java }
  - { at: 80s, start: [rabbit1, rabbit2] }

expect:
  messages: { confirmed_lost: 0 }
  at:
    - time: before_drain
      clients: { service: connected, service-java: connected }
      queues: { jobs: { messages_ready: "> 400", messages_unacknowledged: 1 }, jobs-java: { messages_ready: 0 } }
  timeline:
    - { event: request_abandoned, workload: service, request: basic.consume, after: 40s, before: 50s }
    - { event: request_abandoned, workload: service-java, never: true }
  stuck: any
  not_recovered: any
