/** Things for which people expect a key, but that the language expresses by a kind of workload or by several keys. */

export interface Idiom {
  /** A key with one of these words may mean it. */
  readonly words: string;
  readonly meaning: string;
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
    words: 'service shared same forward relay pipeline output',
    meaning: 'a service publishes a message for each one that it consumes, always on the same connection',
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
    words: 'remove decommission forget',
    meaning: 'a node is stopped, and then removed from the cluster',
    step: '{ at: 20s, rabbitmqctl: stop_app, on: PEER }, { at: 30s, rabbitmqctl: forget_cluster_node rabbit@PEER, on: NODE }',
  },
  {
    words: 'policy',
    meaning: 'a policy that is set during the run',
    step: String.raw`{ at: 20s, rabbitmqctl: "set_policy limit ^QUEUE$ '{\"max-length\": 100}'" }`,
  },
];
