/** Hints for keys that no single edit corrects, because the language expresses the thing in another way. */
import { countLabels } from '../results.ts';
import { EXAMPLES } from './examples.ts';
import { VARYING_TIME } from '../value-hints.ts';

const KUBERNETES = 'nodes: { kind: StatefulSet, replicas: 3 }';
const CLUSTERS =
  'give each node its cluster, as in nodes: { east1: { cluster: east }, west1: { cluster: west } }';
const BINDINGS = `bindings are a top-level list, as in bindings: ${EXAMPLES['bindings']}`;
const ONE_DIRECTION = { direction: 'for one direction, write from: NODE, to: PEER instead of "between"' };
const WHOLE_RUN = {
  [[...Object.keys(countLabels), 'outage', 'ends'].join(' ')]:
    'it applies to the whole run: write it directly under "expect"',
};
const PLUGINS =
  'remove it: the modelled plugins, such as MQTT, STOMP, shovel and federation, are always enabled';
const DEAD_LETTERS =
  'dead-lettering is set on the queue, as in arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed }';

export const DYNAMIC_SHOVEL = `a dynamic shovel is a parameter, as in parameters: ${EXAMPLES['parameters']}`;

/** By section and by keys, as in `guesses.ts`. A section may be followed by the protocol to which it is limited. */
export const EXPLANATIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '': {
    'publishers producers consumers': `clients are workloads, as in workloads: ${EXAMPLES['workloads']}`,
    'duration run_for until':
      'a run lasts as long as its clients and steps: set "stop" on the publishers, and "for" on faults',
    'kubernetes k8s platform statefulset operator deployment': `for Kubernetes, write ${KUBERNETES}; its pods are rabbitmq-0 and so on, and clients use via: rabbitmq`,
    'clusters cluster': `for several clusters, ${CLUSTERS}; queues and policies then take "cluster" too`,
    'plugins enabled_plugins': PLUGINS,
    shovel: DYNAMIC_SHOVEL,
    'federation upstreams federation_upstreams':
      'write parameters: [{ component: federation-upstream, name: up, value: { uri: "amqp://PEER" } }], and a policy with federation-upstream-set: all',
  },
  nodes: {
    'zone zones machines az availability_zone rack datacenter dc site':
      'give each node a zone, as in nodes: { NODE: { zone: a }, PEER: { zone: b } }; pods take theirs from worker nodes, as in nodes: { kind: StatefulSet, machines: { w1: { zone: a }, w2: { zone: b }, w3: { zone: c } } }',
  },
  queues: {
    'bind bindings exchange routing_key': BINDINGS,
    dead_letter: DEAD_LETTERS,
    'mirrored mirrors ha ha_mode':
      'before RabbitMQ 4.0, a policy mirrors classic queues, as in policies: [{ name: ha, pattern: ".*", definition: { ha-mode: all } }]',
    exclusive: 'an exclusive queue belongs to a client: give its consumer declare: { exclusive: true }',
  },
  exchanges: { 'bind bindings': BINDINGS },
  proxies: { 'type kind mode port': 'remove it: every proxy is an HAProxy in TCP mode' },
  workloads: {
    mqtt: 'write publish: or consume: with the protocol inside, as in consume: { protocol: mqtt, topic: a/b, qos: 1 }',
  },
  'workloads.consume': {
    'dead_letter dlq dlx': DEAD_LETTERS,
    'exchange routing_key auto_delete temporary':
      'a consumer can declare and bind its own queue, as in declare: { auto_delete: true }, bind: [{ exchange: amq.topic, routing_key: "#" }]',
    delivery_limit: 'it is set on a quorum queue, as in arguments: { x-delivery-limit: 3 }',
    'single_active single_active_consumer':
      'it is set on the queue, as in arguments: { x-single-active-consumer: true }',
    'consumer_timeout ack_timeout':
      'the acknowledgement timeout is set on the broker, in milliseconds, as in config: { consumer_timeout: 60000 }',
    publish: 'for a consumer that publishes, rename "consume" to "service"',
    'crash crash_at crash_after':
      'a crash is a step under "chaos", such as { at: 30s, crash: CLIENT, for: 10s }',
  },
  ...Object.fromEntries(
    ['mqtt', 'mqtt5'].map((protocol) => [
      `workloads.consume ${protocol}`,
      { 'exchange routing_key': 'an MQTT client subscribes to a "topic"' },
    ]),
  ),
  'workloads.consume stomp': {
    auto_delete:
      'remove it: durable: true covers auto-delete: false, and other subscriptions are auto-delete',
    id: 'remove it: each client keeps its subscription ID when it reconnects',
  },
  'workloads.rpc': { declare: 'an RPC workload does not declare its request queue: list it under "queues"' },
  chaos: {
    'action type fault target':
      'the action is a key, and its target the value, as in { at: 20s, kill: NODE }',
    'start_client start_consumer add_consumer start_publisher stop_publisher slow_consumer slow_client':
      'a workload has its own "start" and "stop" times; to change its speed, stop it and start another at that time',
    'add_node join join_node':
      'list the new node under "nodes" with clustered: false, and add steps on it with rabbitmqctl: stop_app, join_cluster rabbit@NODE and start_app',
    clients: 'to cut off clients with their nodes, name both: partition: [NODE, CLIENT]',
    leader_of: 'a role stands in place of a node: kill: { leader_of: QUEUE }',
  },
  ...Object.fromEntries(
    ['consume', 'service', 'rpc'].map((kind) => [
      `workloads.${kind}.processing_time`,
      { 'min max from to mean stddev uniform': VARYING_TIME },
    ]),
  ),
  links: ONE_DIRECTION,
  'chaos.delay': {
    ...ONE_DIRECTION,
    loss: 'packet loss is a step of its own: copy this one, with "drop" for "delay", and "loss" for "latency"',
    bandwidth:
      'a bandwidth is a step of its own: copy this one, with "throttle" for "delay", and "bandwidth" for "latency"',
  },
  'chaos.drop': ONE_DIRECTION,
  'chaos.throttle': ONE_DIRECTION,
  expect: {
    'ordered order ordering in_order': 'write messages: { out_of_order: 0 }',
    'timeouts timed_out': 'calls that fail count as "refused"',
    'nacked returned unsent never_sent': 'such messages count as "refused"',
  },
  ...Object.fromEntries(
    'messages availability work queues workloads sometimes any_of hazard.shows'
      .split(' ')
      .map((block) => [`expect.${block}`, WHOLE_RUN]),
  ),
};
