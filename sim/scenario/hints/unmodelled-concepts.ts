/** Concepts of RabbitMQ and its client libraries that the language lacks, each with the nearest thing that it has. */
import type { Idiom } from './idioms.ts';

export const UNMODELLED_CONCEPTS: readonly Idiom[] = [
  {
    words: 'password credential secret token oauth ldap auth authentication',
    within: ['', 'workloads', 'chaos'],
    meaning:
      'tokens and other credentials are not modelled: a client logs in as long as its "user" exists and has its first password. For refused logins, run "rabbitmqctl change_password"',
    step: '{ at: 20s, rabbitmqctl: delete_user guest }',
  },
  {
    words: 'tls ssl cert certificate',
    within: ['', 'nodes', 'proxies', 'workloads', 'chaos'],
    meaning: 'TLS is not modelled. The nearest to failing handshakes is a node that refuses new connections',
    step: '{ at: 20s, rabbitmqctl: suspend_listeners, on: NODE }',
  },
  {
    words: 'batch confirm_every',
    within: ['workloads.publish'],
    meaning:
      'waiting for confirms in batches is not modelled. "max_in_flight" also limits unconfirmed messages, but as a sliding window',
    workloads: '{ name: app, publish: { routing_key: QUEUE, rate: 5/s, confirms: true, max_in_flight: 10 } }',
  },
  {
    words: 'ack_every ack_batch multiple multi_ack ack_interval',
    within: ['workloads.consume', 'workloads.service'],
    meaning:
      'acknowledging only every nth message is not modelled. "batch" also holds deliveries unacknowledged, but processes them together, and they fail together',
    workloads: '{ name: worker, consume: { queue: QUEUE, prefetch: 100, batch: { size: 50, timeout: 5s } } }',
  },
  {
    words: 'prefetch_size prefetch_bytes',
    within: ['workloads.consume', 'workloads.service'],
    meaning: 'RabbitMQ has no prefetch limit in bytes: "prefetch" counts messages',
  },
  {
    words: 'blocked',
    within: ['workloads.publish'],
    meaning:
      'a timeout for blocked connections has no key. "watchdog" reconnects when a confirm is overdue, for any reason',
    workloads: '{ name: app, publish: { routing_key: QUEUE, rate: 5/s, confirms: true, watchdog: 30s } }',
  },
  {
    words: 'channel pool',
    within: ['workloads.publish'],
    meaning:
      'channel and connection pools of publishers are not modelled. "count" runs several publishers, each with its own connection and the full rate',
    workloads: '{ name: app, count: 4, publish: { routing_key: QUEUE, rate: 5/s } }',
  },
  {
    words: 'reconnect_backoff reconnect_jitter reconnect_attempts max_reconnect connection_attempts',
    within: ['workloads'],
    meaning: 'backoff and attempt limits for reconnecting have no key: "reconnect" is one delay, or never',
  },
  {
    words: 'content_type content_encoding app_id consumer_tag connection_name timestamp compression',
    within: ['workloads'],
    meaning: 'descriptive properties and the content of messages have no key: leave it out',
  },
  {
    words: 'cpu',
    within: ['', 'nodes', 'chaos'],
    meaning: 'CPU load is not modelled. The nearest is a node that stops responding for a while',
    step: '{ at: 20s, freeze: NODE, for: 5s }',
  },
  {
    words: 'memory oom heap',
    within: ['workloads'],
    meaning: 'the memory of a client is not modelled. For a client that runs out of it, crash the client',
    step: '{ at: 20s, crash: CLIENT, for: 10s }',
  },
  {
    words: 'clock ntp skew',
    within: ['', 'nodes', 'chaos'],
    meaning: 'clock skew is not modelled',
  },
  {
    words: 'dns',
    meaning:
      'no step makes DNS fail. The nearest is a node that clients cannot reach, even on open connections',
    step: '{ at: 20s, cut_clients: NODE, for: 30s }',
  },
];
