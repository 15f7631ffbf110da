/** Things for which people expect a key, but that the language expresses by a kind of workload or by several keys. */

export interface Idiom {
  /** A key with one of these words may mean it. Words that are joined by `_` must all occur. */
  readonly words: string;
  /** The sections in and below which it applies; by default, `chaos`, and `workloads` if it has any. */
  readonly within?: readonly string[];
  readonly meaning: string;
  readonly topLevel?: readonly string[];
  /** Entries of `workloads`, and of `chaos`. Capitals are names, as in `examples.ts`. */
  readonly workloads?: string;
  readonly step?: string;
}

const HANGING = 'hang hung stuck stall deadlock unacked';

export const IDIOMS: readonly Idiom[] = [
  {
    words: 'rpc reply replies respond response correlation call',
    meaning: 'request and reply, here with direct reply-to',
    workloads:
      '{ name: caller, rpc: { role: client, queue: QUEUE, rate: 2/s, timeout: 5s, direct_reply_to: true } }, { name: server, rpc: { role: server, queue: QUEUE, processing_time: 50ms } }',
  },
  {
    words:
      'service shared_connection same_connection separate_connection publisher_connection forward relay pipeline output',
    meaning:
      'a service publishes a message for each one that it consumes, on the same connection unless its publish has own_connection: true',
    workloads:
      '{ name: relay, service: { queue: QUEUE, publish: { exchange: amq.topic, routing_key: done } } }',
  },
  {
    words: 'poison malformed invalid bad',
    meaning: 'poison messages, which fail on every delivery, are set on the consumer',
    workloads: '{ name: worker, consume: { queue: QUEUE, poison: 2%, requeue: true } }',
  },
  {
    words: HANGING,
    meaning: 'a consumer that stops acknowledging at some time, while its heartbeats continue',
    workloads: '{ name: worker, consume: { queue: QUEUE, prefetch: 1, refuse_with: nothing } }',
    step: '{ at: 20s, dependency_down: worker, for: 2m }',
  },
  {
    words: HANGING,
    meaning: 'a consumer that never acknowledges, while its heartbeats continue',
    workloads: '{ name: worker, consume: { queue: QUEUE, prefetch: 1, ack: never } }',
  },
  {
    words: 'burst spike peak ramp surge phases profile',
    meaning: 'a rate is constant, so a burst is one more publisher, whose rate adds to the others',
    workloads: '{ name: burst, publish: { routing_key: QUEUE, rate: 50/s, start: 20s, stop: 40s } }',
  },
  {
    words: 'scale autoscale',
    meaning: 'consumers that join or leave during the run are a workload of their own',
    workloads: '{ name: extra, count: 3, consume: { queue: QUEUE, start: 20s, stop: 1m } }',
  },
  {
    words: 'offset replay stream',
    meaning: 'a consumer that reads a queue of type stream from its beginning, and resumes where it was',
    workloads:
      '{ name: reader, consume: { queue: QUEUE, prefetch: 100, arguments: { x-stream-offset: first }, track_offset: true } }',
  },
  {
    words: 'leader failover',
    meaning: 'a fault can hit whichever node leads a queue',
    step: '{ at: 20s, kill: { leader_of: QUEUE }, for: 30s }',
  },
  {
    words: 'flap flapping flaky intermittent',
    meaning: 'a link that fails repeatedly',
    step: '{ at: 20s, cut: [NODE, PEER], for: 10s, every: 30s, repeat: 4 }',
  },
  {
    words: 'remove_node decommission forget',
    meaning: 'a node is stopped, and then removed from the cluster',
    step: '{ at: 20s, rabbitmqctl: stop_app, on: PEER }, { at: 30s, rabbitmqctl: forget_cluster_node rabbit@PEER, on: NODE }',
  },
  {
    words: 'death park dead_letter dlx retry_queue wait_queue delay_queue retry_ttl',
    within: ['workloads.consume', 'workloads.service'],
    meaning:
      'retries through a delay queue: the consumer republishes a failed message there, and parks it after the last attempt (counter: x-death counts by that header instead of its own)',
    topLevel: [
      'queues: [{ name: QUEUE }, { name: wait, arguments: { x-message-ttl: 5000, x-dead-letter-exchange: "", x-dead-letter-routing-key: QUEUE } }]',
    ],
    workloads:
      '{ name: worker, consume: { queue: QUEUE, poison: 2%, retry: { attempts: 3, queue: wait, counter: header }, error_queue: parking } }',
  },
  {
    words: 'recover recovery auto_reconnect',
    within: ['workloads'],
    meaning: '"reconnect" is a delay or never, and "client" names the library whose recovery is modelled',
    workloads: '{ name: worker, consume: { queue: QUEUE, client: java, reconnect: 5s } }',
  },
  {
    words: 'sync_confirm wait_confirm',
    within: ['workloads.publish'],
    meaning: 'a publisher that waits for each confirm before it sends the next message',
    workloads: '{ name: app, publish: { routing_key: QUEUE, rate: 5/s, confirms: true, max_in_flight: 1 } }',
  },
  {
    words: 'poll pull basic_get',
    within: ['workloads'],
    meaning: 'a consumer that polls with basic.get',
    workloads: '{ name: poller, get: { queue: QUEUE, every: 1s } }',
  },
  {
    words: 'message_id deduplication idempotency',
    within: ['workloads'],
    meaning: 'every message has an ID, by which a consumer can discard duplicates',
    workloads: '{ name: worker, consume: { queue: QUEUE, dedupe: shared } }',
  },
  {
    words: 'unbind bind',
    meaning: 'a binding is removed by one step and added by another; repeat its routing key and arguments',
    step: '{ at: 20s, amqp: { queue.unbind: { queue: QUEUE, exchange: amq.topic, routing_key: a } } }, { at: 40s, amqp: { queue.bind: { queue: QUEUE, exchange: amq.topic, routing_key: a } } }',
  },
  {
    words: 'permission revoke',
    meaning: 'a user loses access to a virtual host',
    step: '{ at: 20s, rabbitmqctl: clear_permissions -p / guest }',
  },
  {
    words: 'close_connection',
    meaning: 'the broker closes the client connections of a node',
    step: '{ at: 20s, rabbitmqctl: close_all_connections maintenance, on: NODE }',
  },
  {
    words: 'fsync iops slow_disk disk_latency',
    within: ['', 'nodes'],
    meaning: 'the speed of a disk is its fsync latency, set for the whole run or by one step for each node',
    topLevel: ['disks: { NODE: { fsync: 20ms } }'],
    step: '{ at: 20s, slow_disk: { node: NODE, fsync: 200ms }, for: 30s }',
  },
  {
    words: 'backlog depth length ready lag empty queue_size',
    within: ['expect'],
    meaning: 'the peak length of a queue cannot be asserted, but its length at given times can',
    topLevel: [
      'expect: { at: [{ time: 15s, queues: { QUEUE: { messages_ready: "< 500" } } }, { time: before_drain, queues: { QUEUE: { messages_ready: 0 } } }] }',
    ],
  },
  {
    words: 'messages count size consumers state leader',
    within: ['expect.queues'],
    meaning:
      'the keys here count what passed through a queue; its contents and state are asserted at given times',
    topLevel: ['expect: { at: [{ time: before_drain, queues: { QUEUE: { messages_ready: "> 0" } } }] }'],
  },
  {
    words: 'reconnect reconnection disconnect disconnection connection',
    within: ['expect'],
    meaning: 'lost connections are events of the timeline',
    topLevel: ['expect: { timeline: [{ event: connection_lost, workload: CLIENT, count: "<= 1" }] }'],
  },
  {
    words: 'alarm memory disk',
    within: ['expect'],
    meaning: 'alarms, memory and disk are asserted for each node',
    topLevel: ['expect: { resources: { NODE: { alarm_count: 0, peak_memory_bytes: "< 1GiB" } } }'],
  },
  {
    words: 'throughput rate',
    within: ['expect'],
    meaning: 'a rate cannot be asserted, but the number of messages in the whole run can',
    topLevel: ['expect: { messages: { confirmed: ">= 100", acked: ">= 100" } }'],
  },
  {
    words: 'on_error on_failure on_fail',
    within: ['workloads.consume', 'workloads.service'],
    meaning:
      'a consumer fails a share of the messages; without requeueing, the queue dead-letters or drops them',
    workloads: '{ name: worker, consume: { queue: QUEUE, poison: 2%, refuse_with: nack, requeue: false } }',
  },
  {
    words: 'x_delay delayed schedule',
    within: ['workloads.publish'],
    meaning:
      'messages are delayed by a queue with a TTL that dead-letters them; "start" delays the publisher itself',
    topLevel: [
      'queues: [{ name: QUEUE }, { name: wait, arguments: { x-message-ttl: 5000, x-dead-letter-exchange: "", x-dead-letter-routing-key: QUEUE } }]',
    ],
    workloads: '{ name: app, publish: { routing_key: wait, rate: 5/s } }',
  },
  {
    words: 'policy',
    meaning: 'a policy that is set during the run',
    step: String.raw`{ at: 20s, rabbitmqctl: "set_policy limit ^QUEUE$ '{\"max-length\": 100}'" }`,
  },
];
