/** The scenario that `init` writes without a source. A test runs it, and loads each of its commented lines. */
export const STARTER_SCENARIO = `# A first scenario. To run it: watership run FILE
# The commented lines show what else you can write. docs/reference/scenario.md lists every key.
name: orders
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
# nodes: { kind: StatefulSet, replicas: 3 } # Kubernetes: pods rabbitmq-0 to rabbitmq-2; clients use via: rabbitmq
# nodes: { rabbit1: { cluster: east }, rabbit2: { cluster: west } } # two clusters; queues then take cluster: west
# config: { consumer_timeout: 60000, vm_memory_high_watermark.relative: 0.6 } # as in rabbitmq.conf
# proxies: [{ name: lb, check: inter 2s fall 3, options: [timeout client 3m] }] # HAProxy; clients use via: lb

# The topology is written as in definitions.json.
exchanges: [{ name: shop, type: topic }]
queues:
  - { name: orders, type: quorum, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }
  - { name: failed, type: quorum }
bindings: [{ source: shop, destination: orders, routing_key: "order.*" }]
# policies: [{ name: limit, pattern: ^orders$, definition: { max-length: 1000, overflow: reject-publish } }]
# parameters: [{ component: shovel, name: move, value: { src-uri: "amqp://", src-queue: failed, dest-uri: "amqp://rabbit2", dest-queue: inbox } }]

workloads: # the clients; "via" lists the addresses that each one tries
  - name: checkout
    publish: { exchange: shop, routing_key: order.created, rate: 10/s, body: 1kB, stop: 1m,
               confirms: true, republish_unconfirmed: true, via: [rabbit1, rabbit2, rabbit3] }
  - name: warehouse
    consume: { queue: orders, prefetch: 10, processing_time: 20ms, dedupe: true, via: [rabbit2, rabbit3, rabbit1] }
  # - { name: flaky, consume: { queue: orders, fail: 5%, retry: { attempts: 3, delay: 1s }, requeue: false } }
  # - { name: sensors, count: 20, publish: { protocol: mqtt, topic: "sensors/{n}", qos: 1, rate: 1/s } }

chaos: # each step has a time and one action
  - { at: 20s, kill: rabbit1, for: 15s } # or power_off, freeze, fill_disk, fill_memory
  # - { at: 40s, partition: [rabbit1], for: 2m }
  # - { at: 40s, delay: { between: [rabbit1, rabbit2], latency: 200ms }, for: 10s }
  # - { at: 40s, kill_client: warehouse } # or restart_client, with downtime: 10s
  # - { at: 40s, rabbitmqctl: stop_app, on: rabbit3 } # on Kubernetes also kubectl: delete pod rabbitmq-0

expect: { lost: 0, duplicates: "<= 10", outage: "< 30s" }
`;
