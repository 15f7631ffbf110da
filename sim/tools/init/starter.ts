/** The scenario that `init` writes without a source. A test runs it, and loads each of its commented lines. */
export const STARTER_SCENARIO = `# A first scenario. To run it: watership run FILE
# The commented lines show what else you can write. docs/reference/scenario.md leads to every key.
name: orders
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
# nodes: { kind: StatefulSet, replicas: 3 } # Kubernetes: pods rabbitmq-0 to rabbitmq-2; clients use via: rabbitmq
# nodes: { rabbit1: { cluster: east }, rabbit2: { cluster: west } } # two clusters; topology entries then take cluster: west
# links: [{ between: [[rabbit1], [rabbit2, rabbit3]], latency: 20ms }] # two data centres
# config: { consumer_timeout: 60000, vm_memory_high_watermark.relative: 0.6 } # as in rabbitmq.conf
# proxies: [{ name: lb, check: inter 2s fall 3, options: [timeout client 3m] }] # HAProxy; clients use via: lb

# The topology is written as in definitions.json.
exchanges: [{ name: shop, type: topic }]
queues:
  - { name: orders, type: quorum, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }
  - { name: failed, type: quorum } # or classic, with declare_on: rabbit2; backlog: 500 fills a queue
  # - { name: log, type: stream }
  # - { name: wait, arguments: { x-message-ttl: 5000, x-dead-letter-exchange: "", x-dead-letter-routing-key: orders } }
bindings: [{ source: shop, destination: orders, routing_key: "order.*" }]
# policies: [{ name: limit, pattern: ^orders$, definition: { max-length: 1000, overflow: reject-publish } }]
# parameters: [{ component: shovel, name: move, value: { src-uri: "amqp://", src-queue: failed, dest-uri: "amqp://rabbit2", dest-queue: inbox } }]
# parameters: [{ component: federation-upstream, name: up, value: { uri: "amqp://rabbit2" } }] # and a policy with federation-upstream: up

workloads: # the clients; "via" lists the addresses that each one tries
  - name: checkout
    publish: { exchange: shop, routing_key: order.created, rate: 10/s, body: 1kB, stop: 1m,
               confirms: true, republish_unconfirmed: true, via: [rabbit1, rabbit2, rabbit3] }
  - name: warehouse
    consume: { queue: orders, prefetch: 10, processing_time: 20ms, dedupe: true, via: [rabbit2, rabbit3, rabbit1] }
  # - { name: burst, publish: { routing_key: orders, rate: 50/s, start: 20s, stop: 30s, expiration: 10s, priority: 5 } }
  # - { name: ledger, publish: { routing_key: orders, messages: 100, transaction: 1 } } # messages per commit
  # - { name: late, count: 3, consume: { queue: orders, start: 30s, client: pika, heartbeat: 10s, reconnect: 5s, ack: auto } }
  # - { name: uneven, consume: { queue: orders, processing_time: { median: 50ms, p99: 2s }, concurrency: 4 } }
  # - { name: flaky, consume: { queue: orders, fail: 5%, retry: { attempts: 3, delay: 1s }, requeue: false } } # at random
  # - { name: picky, consume: { queue: orders, poison: 2%, requeue: true } } # the same messages always fail
  # - { name: patient, consume: { queue: orders, poison: 2%, retry: { attempts: 3, queue: wait, counter: header }, error_queue: failed } } # or counter: x-death
  # - { name: bulk, consume: { queue: orders, prefetch: 100, batch: { size: 50, timeout: 5s } } }
  # - { name: hung, consume: { queue: orders, prefetch: 1, ack: never } } # its heartbeats continue
  # - { name: reader, consume: { queue: log, prefetch: 100, arguments: { x-stream-offset: first }, track_offset: true } }
  # - { name: relay, service: { queue: failed, publish: { routing_key: orders } } } # consumes and publishes on one connection
  # - { name: caller, rpc: { role: client, queue: orders, rate: 2/s, timeout: 5s, direct_reply_to: true } }
  # - { name: server, rpc: { role: server, queue: orders, processing_time: 50ms } }
  # - { name: sensors, count: 20, publish: { protocol: mqtt, topic: "sensors/{n}", qos: 1, rate: 1/s } }
  # - { name: panel, consume: { protocol: mqtt, topic: "sensors/#", qos: 1, clean_session: false } }

chaos: # each step has a time and one action
  - { at: 20s, kill: rabbit1, for: 15s } # or power_off, freeze, fill_disk, fill_memory; also kill: { leader_of: orders }
  # - { at: 40s, partition: [rabbit1], for: 2m } # isolates nodes, clients or a cluster
  # - { at: 40s, cut: [rabbit1, rabbit2], for: 10s, every: 30s, repeat: 3 } # one link, flapping; or cut_one_way
  # - { at: 40s, delay: { between: [rabbit1, rabbit2], latency: 200ms }, for: 10s }
  # - { at: 40s, drop: { between: [rabbit1, rabbit2], loss: 5% }, for: 10s } # packet loss
  # - { at: 40s, restart_client: warehouse, downtime: 10s } # with grace: 0s, a crash
  # - { at: 40s, kill_client: warehouse } # it comes back, unless it has reconnect: never
  # - { at: 40s, slow_disk: { node: rabbit2, fsync: 200ms }, for: 10s }
  # - { at: 40s, amqp: { queue.unbind: { queue: orders, exchange: shop, routing_key: "order.*" } } }
  # - { at: 40s, dependency_down: warehouse, for: 10s } # its handler fails; freeze_client stops it and its heartbeats
  # - { at: 40s, upgrade: [rabbit1, rabbit2, rabbit3], to: "4.3", pause: 20s } # or rolling_restart, without "to"
  # - { at: 40s, rabbitmqctl: stop_app, on: rabbit3 } # on Kubernetes also kubectl: delete pod rabbitmq-0

# A matrix compares configurations. Its keys are paths in this file, such as net_ticktime or chaos.0.for.
# matrix: { queues.orders.type: [classic, quorum], net_ticktime: [10s, 60s] }
# matrix: { rabbitmq: ["3.13"], cluster_partition_handling: [ignore, pause_minority, autoheal] } # with a partition

# Lost, dropped or stuck messages fail the check unless they are named here. Duplicates and waits pass without a limit.
# The limits also cover the faults of "survives: any_node", some of which clients only notice after about 2 min.
expect: { duplicates: "<= 10", outage: "< 3m" }
# expect: { dropped: any, refused: 0, ends: healthy, messages: { dead_lettered: "> 0", out_of_order: 0 } }
# expect: { at: [{ time: 50s, queues: { orders: { messages_ready: "< 500" } } }] }
`;
