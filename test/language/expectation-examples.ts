/** The runs in which the keys of `expect` pass and fail. */

/** Bundled scenarios and texts that together move every metric. */
export const METRIC_EXAMPLES: readonly string[] = [
  'applications/retry-after-reconnect',
  'broker/acknowledgement-timeout',
  'broker/dead-letter-reasons',
  'broker/dead-letters-fill-their-queue',
  'broker/exchange-to-exchange',
  'broker/headers-exchange',
  'broker/operator-policy',
  'broker/poison-takes-others-along',
  'broker/priorities',
  'broker/time-to-live',
  'broker/transactions',
  'clients/rpc-late-reply',
  'hazards/HAZ-29-deleting-under-way',
  'hazards/HAZ-33-kill-brings-acked-messages-back',
  'hazards/HAZ-38-slow-client-is-taken-for-dead',
  'hazards/HAZ-44-order-gives-way-by-design',
  'hazards/HAZ-57-cancelled-consumer-that-does-not-know',
  'hazards/HAZ-66-full-queue-refuses-in-silence',
  'hazards/HAZ-68-refused-without-a-dead-letter-exchange',
  'hazards/HAZ-81-memory-alarm-never-clears',
  'hazards/HAZ-83-restart-needs-twice-the-wal',
  'hazards/HAZ-92-shovel-uses-up-the-delivery-limit',
  'hazards/HAZ4-Q-08-slower-than-the-retention',
  'hazards/HAZ4-Q-40-restart-during-an-outage',
  `rabbitmq: "4.3"
nodes: [a]
oom_kill: true
queues:
  - { name: work, type: quorum, arguments: { x-delivery-limit: 2, x-dead-letter-exchange: "", x-dead-letter-routing-key: wait } }
  - { name: wait, arguments: { x-message-ttl: 200, x-dead-letter-exchange: "", x-dead-letter-routing-key: work } }
  - { name: later, type: quorum, arguments: { x-delayed-retry-type: all, x-delayed-retry-min: 60000 } }
workloads:
  - { name: shop, publish: { routing_key: [work, later], messages: 12, confirms: true, mandatory: true, trace: true } }
  - { name: worker, consume: { queue: [work, later], prefetch: 1, fail: 100%, requeue: true } }
  - { name: churn, declare: { rate: 1/s, stop: 2s } }
settle: 3s`,
  `nodes: [a, b]
queues: [{ name: orders, declare_on: b }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 5/s, stop: 10s, via: a, confirms: true, confirm_timeout: 2s, republish_unconfirmed: true } }
  - { name: churn, declare: { rate: 2/s, stop: 5s } }
chaos: [{ at: 3s, delay: { between: [a, b], latency: 3s }, for: 4s }]
settle: 2s`,
  `nodes: [a]
queues: [{ name: orders }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 1/s, stop: 4s, confirms: true, confirm_timeout: 1s } }]
chaos: [{ at: 1500ms, freeze: a, for: 3s }]
settle: 2s`,
  `nodes: [a]
queues: [{ name: calls }, { name: in }, { name: out }, { name: done }]
workloads:
  - { name: caller, rpc: { role: client, queue: calls, messages: 2, timeout: 5s } }
  - { name: server, count: 2, rpc: { role: server, queue: calls } }
  - { name: shop, publish: { routing_key: in, messages: 8, trace: true } }
  - { name: relay, service: { queue: in, poison: 50%, requeue: false, publish: { routing_key: out } } }
  - { name: poller, get: { queue: out, every: 100ms } }
intended_loss: { in: rejected }
drain: false
settle: 2s`,
  `nodes: [a, b]
queues: [{ name: q, declare_on: a }]
workloads:
  - { name: shop, publish: { routing_key: q, via: b, rate: 5/s, stop: 4s, confirms: true, persistent: false } }
  - { name: packer, consume: { queue: q, prefetch: 1, processing_time: 1s, reconnect: never } }
chaos: [{ at: 2s, power_off: a, for: 1s }]`,
];

const CLIENTS = `
workloads:
  - { name: shop, publish: { routing_key: q, via: [b, c], rate: 2/s, stop: 4s, confirms: true, buffer: outbox } }
  - { name: packer, consume: { queue: q, via: [a, b], prefetch: 1 } }`;
const QUORUM = `rabbitmq: "4.3"\nnodes: [a, b, c]\nqueues: [{ name: q, type: quorum }]${CLIENTS}`;
const MIRRORED = `nodes: [a, b, c]\nqueues: [{ name: q }]\npolicies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]${CLIENTS}`;
const CLASSIC = `nodes: [a, b, c]\nnet_ticktime: 4s\nqueues: [{ name: q }]${CLIENTS}`;
const SINGLE = `rabbitmq: "4.3"\nnodes: [a]\nqueues: [{ name: q, type: quorum }]${CLIENTS.replaceAll(/via: \[.*?\], /g, '')}`;
const KILL = '\nchaos: [(|{ at: 2s, kill: a })]';
const SPLIT = '\nchaos: [(|{ at: 2s, partition: [c], for: 10s })]';
const COMMAND = `${CLASSIC}\nchaos: [{ at: 2s, rabbitmqctl: purge_queue (q|other) }]`;
const KILLED = `${CLASSIC}\nchaos: [{ at: 2s, kill: c }]`;
/** Loses its five messages at 2 s. */
const LOSS = `nodes: [a]
queues: [{ name: q }]
workloads: [{ name: shop, publish: { routing_key: q, messages: 5, confirms: true, persistent: false } }]
chaos: [{ at: 2s, kill: a, for: 1s }]`;
const HAZARD = 'HAZ-2';
const RULE = 'BRK-21';

const PROOF_GAPS = {
  nothing_published: 'nodes: [a]',
  nothing_consumed: SINGLE.replace(/\n.*packer.*/, ''),
  idle_consumer: `${SINGLE.replace('queues: [', 'queues: [{ name: r }, ')}\n  - { name: idle, consume: { queue: r } }`,
  idle_fault: `${SINGLE}\nchaos: [{ at: 2s, rabbitmqctl: purge_queue other }]`,
  idle_policy: `${SINGLE}\npolicies: [{ name: p, pattern: other, definition: { max-length: 1 } }]`,
  refused_definition: `${SINGLE}\ndefinitions: test/language/refused-policy.json`,
};
const COVERAGE_GAPS = {
  idle_binding: `${SINGLE.replace('routing_key', 'exchange: amq.direct, routing_key')}
bindings: [{ source: amq.direct, destination: q, routing_key: q }, { source: amq.direct, destination: q, routing_key: other }]`,
  ineffective_setting: `${SINGLE}\npolicies: [{ name: p, pattern: q, definition: { max-length: 99 } }, { name: top, pattern: q, priority: 1, definition: { queue-leader-locator: balanced } }]`,
  shared_queue: `${SINGLE}\n  - { name: billing, consume: { queue: q, prefetch: 1 } }`,
  risk: SINGLE.replace('confirms: true', 'confirms: true, heartbeat: 0'),
};

const at = (keys: string): string => `at: [{ time: before_drain, ${keys} }]`;
const observeQueue = (keys: string): string => at(`queues: { q: { ${keys} } }`);

/** Each `(x|y)` is `x` in the run that passes, and `y` in the one that fails. */
export const OTHER_KEYS: readonly (readonly [key: string, setup: string, expectation: string])[] = [
  ['strict', CLASSIC + KILL, 'strict: true'],
  [
    'other_damage',
    `${CLASSIC}\nchaos: [{ at: 2s, kill: a }]`,
    '(other_damage: any, |)duplicates: any, accept: risk, messages: { published: "> 0" }',
  ],
  [
    'allow',
    `${CLASSIC}\nchaos: [{ at: 9m, kill: a, for: 1s }]`,
    'accept: risk, allow: (idle_fault|idle_policy)',
  ],
  ['total', CLASSIC, 'total: ("> 0"|0)'],
  ['processed', CLASSIC, 'processed: ("= total"|"< total")'],
  ['accept.no_version', CLASSIC, 'accept: (no_version|risk)'],
  ['accept.idle_expectation', CLASSIC, 'messages: { published: ">= 0" }, accept: (idle_expectation|risk)'],
  [
    'accept.unsettled',
    `${SINGLE.replace('nodes: [a]', 'nodes: [a, b, c]')}\nchaos: [{ at: 2s, partition: [c] }]\nsettle: 5s`,
    'guarantee: at_least_once, other_damage: any, accept: (unsettled|risk)',
  ],
  ...Object.entries(PROOF_GAPS).map(
    ([kind, setup]) => [`accept.${kind}`, setup, `strict: true, accept: (${kind}|risk)`] as const,
  ),
  ...Object.entries(COVERAGE_GAPS).map(
    ([kind, setup]) =>
      [`accept.${kind}`, setup, `survives: any_node, accept: [too_few_nodes, (${kind}|idle_fault)]`] as const,
  ),
  ['ends', QUORUM + KILL, 'ends: healthy'],
  [
    'guarantee',
    LOSS.replace('false', '(true|false)').replace(
      '} }]',
      '} }, { name: packer, consume: { queue: q, start: 3s } }]',
    ),
    'guarantee: at_least_once',
  ],
  [
    'survives',
    SINGLE.replace('prefetch: 1', '(prefetch: 1|ack: auto)'),
    'survives: any_node, accept: too_few_nodes',
  ],
  ['accept', SINGLE, 'survives: any_node, accept: (too_few_nodes|mnesia_split_brain)'],
  [
    'under_faults',
    SINGLE,
    'survives: any_node, accept: too_few_nodes, under_faults: { consumer_crash: { outage: (any|0) } }',
  ],
  ['receives', CLASSIC, 'receives: { packer: (q|other) }'],
  ['receives_only', CLASSIC, 'receives_only: { packer: (q|other) }'],
  ['any_of', QUORUM + KILL, 'any_of: [{ lost: 99 }, { ends: healthy }]'],
  ['all_reached', `${CLASSIC}\nseeds: 2`, 'any_of: [{ lost: (0|99) }, { ends: healthy }], all_reached: true'],
  ['sometimes', `${QUORUM + KILL}\nseeds: 2`, 'sometimes: { ends: healthy }'],
  ['at.time', KILLED, 'at: [{ time: (1s|3s), nodes: { c: running } }]'],
  [
    'at.seen_by',
    `${MIRRORED}\nnet_ticktime: 4s\nchaos: [{ at: 2s, partition: [c] }]`,
    at('seen_by: (a|c), queues: { q: { master: a } }'),
  ],
  ['at.nodes', CLASSIC + KILL, at('nodes: { a: running }')],
  ['at.partitions', CLASSIC + SPLIT, at('partitions: {}')],
  ['at.members', CLASSIC, at('members: { a: [a, b(, c|)] }')],
  ['at.running', CLASSIC + KILL, at('running: { b: [a, b, c] }')],
  [
    'at.queues',
    `${CLASSIC}\nchaos: [({ at: 9s, rabbitmqctl: delete_queue q }|)]`,
    at('queues: { q: absent }'),
  ],
  ['at.clients', SINGLE + KILL, at('clients: { packer: connected }')],
  ['at.queues.type', QUORUM.replace('quorum', '(quorum|classic)'), observeQueue('type: quorum')],
  ['at.queues.state', CLASSIC + KILL, observeQueue('state: running')],
  ...['master', 'leader'].flatMap((key) =>
    [MIRRORED, QUORUM].map((setup) => [`at.queues.${key}`, setup + KILL, observeQueue(`${key}: a`)] as const),
  ),
  [
    'at.queues.mirrors',
    MIRRORED.replace('ha-mode: all', 'ha-mode: nodes, ha-params: [rabbit@a, rabbit@b]') + KILL,
    observeQueue('mirrors: [b]'),
  ],
  ['at.queues.synchronised_mirrors', MIRRORED + KILL, observeQueue('synchronised_mirrors: [b, c]')],
  [
    'at.queues.members',
    `${QUORUM}\nchaos: [(|{ at: 2s, rabbitmq-queues: delete_member q rabbit@c })]`,
    observeQueue('members: [a, b, c]'),
  ],
  ['at.queues.online', QUORUM + KILL, observeQueue('online: [a, b, c]')],
  ['timeline.event', KILLED, 'timeline: [{ event: (node_killed|node_paused) }]'],
  ['timeline.count', KILLED, 'timeline: [{ event: node_killed, count: (1|2) }]'],
  ['timeline.after', KILLED, 'timeline: [{ event: node_killed, after: (1s|3s) }]'],
  ['timeline.before', KILLED, 'timeline: [{ event: node_killed, before: (3s|1s) }]'],
  ['timeline.never', QUORUM + KILL, 'timeline: [{ event: leader_elected, never: true }]'],
  ['timeline.fails', COMMAND, 'timeline: [{ event: operator, fails: false }]'],
  ['timeline.contains', COMMAND, 'timeline: [{ event: operator, contains: other, never: true }]'],
  ['series.after', LOSS, 'series: [{ after: (15s|1s), lost: 0 }]'],
  ['series.before', LOSS, 'series: [{ before: (1s|15s), lost: 0 }]'],
  ['causes.hazard', LOSS, `causes: [{ hazard: (${HAZARD}|HAZ-3) }]`],
  ['causes.never', LOSS.replace('false', '(true|false)'), `causes: [{ hazard: ${HAZARD}, never: true }]`],
  ...Object.entries({
    rule: `(${RULE}|MIR-18)`,
    outcome: '(lost|stuck)',
    messages: '(5|4)',
    confirmed: '(5|4)',
  }).flatMap(([key, value]) => [
    [`causes.${key}`, LOSS, `causes: [{ hazard: ${HAZARD}, ${key}: ${value} }]`] as const,
    [`hazard.${key}`, LOSS, `hazard: { id: ${HAZARD}, ${key}: ${value} }`] as const,
  ]),
  ['hazard.id', LOSS, `hazard: { id: (${HAZARD}|HAZ-3) }`],
  [
    'hazard.cells',
    `${LOSS}\nmatrix: { workloads.shop.publish.persistent: [false, true] }`,
    `hazard: { id: ${HAZARD}, cells: { workloads.shop.publish.persistent: (false|true) } }`,
  ],
  ['hazard.shows', LOSS, `hazard: { id: ${HAZARD}, shows: { lost: (5|4) } }`],
  [
    'hazard.sometimes',
    `${LOSS.replace('false', '(false|true)')}\nseeds: 2`,
    `hazard: { id: ${HAZARD}, sometimes: true }`,
  ],
];
