/** Setups as services run them, with instances, proxies and dead-letter queues, and the edits that they get. */
import type { SetupDice } from '../planted/dice.ts';
import { change, keepOneAddress, type SetupEdit } from './edits.ts';
import type { EditedSetup } from './setups.ts';

export const DEAD_LETTERS = 'dead';

export function drawServiceSetup(dice: SetupDice): EditedSetup {
  const nodes = ['mq1', 'mq2', 'mq3'];
  const proxies = ['lb1', 'lb2'].slice(0, dice.pick([0, 0, 1, 2]));
  const balance = dice.pick(['leastconn', 'roundrobin']);
  const setup: EditedSetup = {
    name: 'setup',
    rabbitmq: dice.pick(['4.2', '4.3']),
    nodes,
    net_ticktime: dice.pick(['20s', '30s', '60s']),
    proxies: proxies.map((name) => ({ name, balance, check: { inter: '5s', rise: 2, fall: 2 } })),
    exchanges: [{ name: 'shop', type: 'fanout' }],
    queues: [],
    bindings: [],
    policies: [],
    workloads: [],
    chaos: [],
    expect: { survives: 'any_node' },
  };
  const publish = { exchange: 'shop', rate: '1/s', stop: '10s', confirms: true, republish_unconfirmed: true };
  setup.workloads.push({
    name: 'web',
    count: dice.between(1, 2),
    publish: { ...publish, ...connect(setup, dice) },
  });
  subscribe('packer', 'orders')(setup, dice);
  if (dice.chance(0.3)) subscribe('clerk', 'invoices')(setup, dice);
  if (dice.chance(0.4)) {
    addDeadLetterQueue(setup, dice);
    setup.workloads[1]!.consume!['poison'] = '10%';
  }
  return setup;
}

function connect({ nodes, proxies }: EditedSetup, dice: SetupDice) {
  const names = (proxies as { name: string }[]).map(({ name }) => name);
  return { via: dice.shuffle(names.length > 0 ? names : [...nodes]), heartbeat: dice.pick(['5s', '10s']) };
}

const subscribe =
  (name: string, queue: string): SetupEdit =>
  (setup, dice) => {
    setup.queues.push({ name: queue, type: 'quorum', declare_on: dice.pick(setup.nodes) });
    if (queue !== DEAD_LETTERS) setup.bindings.push({ source: 'shop', destination: queue });
    const consume = { queue, prefetch: dice.pick([5, 10]), processing_time: '20ms', requeue: false };
    setup.workloads.push({
      name,
      count: dice.between(1, 2),
      consume: { ...consume, ...connect(setup, dice) },
    });
  };

const addDeadLetterQueue: SetupEdit = (setup, dice) => {
  if (setup.policies.length > 0) return;
  const definition = {
    'dead-letter-exchange': '',
    'dead-letter-routing-key': DEAD_LETTERS,
    'dead-letter-strategy': 'at-least-once',
    overflow: 'reject-publish',
  };
  setup.policies.push({ name: 'letters', pattern: '^orders$', definition });
  subscribe('triage', DEAD_LETTERS)(setup, dice);
};

const slowHeartbeat = (_: unknown, dice: SetupDice) => ({
  heartbeat: dice.pick(['15s', '20s', '30s', '60s']),
});

export const slowingEdits: Readonly<Record<string, SetupEdit>> = {
  'raise the heartbeat of a publisher': change('publish', slowHeartbeat),
  'raise the heartbeat of a consumer': change('consume', slowHeartbeat),
  'reconnect a consumer slowly': change('consume', (_, dice) => ({ reconnect: dice.seconds(10, 40) })),
  'reconnect a publisher slowly': change('publish', (_, dice) => ({ reconnect: dice.seconds(10, 40) })),
  'give a consumer one address': change('consume', keepOneAddress),
};

export const growingEdits: Readonly<Record<string, SetupEdit>> = {
  'add a subscriber': subscribe('analyst', 'statistics'),
  'add a dead-letter queue': addDeadLetterQueue,
  'scale out the publisher': ({ workloads }) => (workloads[0]!.count! += 1),
  'scale out a consumer': ({ workloads }, dice) =>
    (dice.pick(workloads.slice(1)).count! += dice.between(1, 2)),
  'double a prefetch': change('consume', (client) => ({ prefetch: (client['prefetch'] as number) * 2 })),
};
