/** Edits that people make to a configuration. Only the clients' history says whether one broke anything. */
import type { SetupDice } from '../planted/dice.ts';
import { type EditedRow, type EditedSetup, TRAFFIC_SECONDS } from './setups.ts';

/** Changes the setup in place, or leaves it as it is if the edit does not apply. */
export type SetupEdit = (setup: EditedSetup, dice: SetupDice) => unknown;

export const change =
  (role: 'publish' | 'consume', values: (client: EditedRow, dice: SetupDice) => EditedRow): SetupEdit =>
  ({ workloads }, dice) => {
    const client = dice.pick(workloads.map((each) => each[role]).filter((each) => each !== undefined));
    Object.assign(client, values(client, dice));
  };

const remove =
  (role: 'publish' | 'consume'): SetupEdit =>
  ({ workloads }) =>
    workloads.splice(
      workloads.findLastIndex((each) => role in each),
      1,
    );

const setOn =
  (list: 'queues' | 'bindings' | 'policies' | 'exchanges', values: EditedRow): SetupEdit =>
  (setup) =>
    Object.assign(setup[list][0] ?? {}, values);

const rename =
  (...names: readonly string[]): SetupEdit =>
  (setup, dice) => {
    const prefixes = new Map(names.map((name) => [name, dice.pick(['eu', 'prod', 'blue', 'app'])]));
    const words = new RegExp(`\\b(?:${names.join('|')})\\b`, 'g');
    Object.assign(
      setup,
      JSON.parse(JSON.stringify(setup).replaceAll(words, (name) => `${prefixes.get(name)}-${name}`)),
    );
  };

const reverse =
  (...lists: readonly ('nodes' | 'workloads' | 'queues' | 'bindings' | 'chaos')[]): SetupEdit =>
  (setup) =>
    Object.assign(setup, Object.fromEntries(lists.map((list) => [list, setup[list].toReversed()])));

const mistypeKeys = (count: number): SetupEdit =>
  change('publish', (client) => ({
    routing_key: (client['routing_key'] as string[]).map((key, nth) => (nth < count ? `x${key}` : key)),
  }));

export const keepOneAddress = (client: EditedRow): EditedRow => ({ via: (client['via'] as string[])[0] });

export const riskyEdits: Readonly<Record<string, SetupEdit>> = {
  'mistype all routing keys': mistypeKeys(Infinity),
  'mistype one routing key': mistypeKeys(1),
  'mistype a binding key': setOn('bindings', { routing_key: 'sales.new' }),
  'remove a binding': ({ bindings }) => bindings.pop(),
  'make the exchange direct': setOn('exchanges', { type: 'direct' }),
  'mistype the pattern of a policy': setOn('policies', { pattern: '^order$' }),
  'remove a policy': ({ policies }) => policies.pop(),
  'override a policy': ({ policies }) =>
    policies.push({ name: 'limit', pattern: '.*', priority: 5, definition: { 'max-length': 100_000 } }),
  'rename a queue, but not in its policy': (setup, dice) => {
    const { policies } = setup;
    rename('orders')(setup, dice);
    setup.policies = policies;
  },
  'make a queue classic': setOn('queues', { type: 'classic' }),
  'set a small length limit': setOn('queues', { arguments: { 'x-max-length': 2 } }),
  'set a short TTL': setOn('queues', { arguments: { 'x-message-ttl': 200 } }),
  'remove a publisher': remove('publish'),
  'remove a consumer': remove('consume'),
  'turn confirms off': change('publish', () => ({ confirms: false, republish_unconfirmed: false })),
  'stop republishing': change('publish', () => ({ republish_unconfirmed: false })),
  'give a publisher one address': change('publish', keepOneAddress),
  'give a consumer one address': change('consume', keepOneAddress),
  'never reconnect a publisher': change('publish', () => ({ reconnect: 'never' })),
  'never reconnect a consumer': change('consume', () => ({ reconnect: 'never' })),
  'reconnect slowly': change('publish', (_, dice) => ({ reconnect: dice.seconds(10, 30) })),
  'reject messages': change('consume', (_, dice) => ({ fail: dice.pick(['5%', '30%', '100%']) })),
  'acknowledge automatically': change('consume', () => ({ ack: 'auto' })),
  'never acknowledge': change('consume', () => ({ ack: 'never' })),
  'stop a consumer early': change('consume', (_, dice) => ({ stop: dice.seconds(10, 25) })),
  'consume the wrong queue': change('consume', () => ({ queue: 'orders' })),
  'move the faults after the traffic': ({ chaos }) => {
    for (const step of chaos) step.at = `${parseInt(step.at, 10) + 2 * TRAFFIC_SECONDS}s`;
  },
  'end the traffic before the faults': ({ workloads }) => {
    for (const { publish } of workloads) Object.assign(publish ?? {}, { stop: '2s' });
  },
};

const raisePrefetch = change('consume', (client) => ({ prefetch: (client['prefetch'] as number) + 2 }));

export const routineEdits: Readonly<Record<string, SetupEdit>> = {
  'rename the nodes': rename('mq1', 'mq2', 'mq3'),
  'rename a queue': rename('orders'),
  'rename a publisher': rename('web'),
  'rename a consumer': rename('packer'),
  'rename the exchange and the policy': rename('shop', 'mirrors'),
  'rename routing keys': rename('sale0', 'sale1'),
  'rename a consumer, and raise a prefetch': (setup, dice) =>
    [rename('packer'), raisePrefetch].map((edit) => edit(setup, dice)),
  'reorder the nodes': reverse('nodes'),
  'reorder the workloads': reverse('workloads'),
  'reorder queues, bindings and steps': reverse('queues', 'bindings', 'chaos'),
  'add a description': (setup) => Object.assign(setup, { description: 'Orders survive a failover.' }),
  'add a seed': (setup) => Object.assign(setup, { seeds: (setup['seeds'] as number) + 1 }),
  'add an idle queue': ({ queues }) => queues.push({ name: 'spare', type: 'quorum' }),
  'add an exchange': ({ exchanges }) => exchanges.push({ name: 'events', type: 'topic' }),
  'add a dead-letter queue': ({ queues }) => {
    queues[0]!['arguments'] = { 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': 'dead' };
    queues.push({ name: 'dead', type: 'quorum' });
  },
  'add a consumer': ({ workloads }) => (workloads.at(-1)!.count! += 1),
  'set generous limits': setOn('queues', {
    arguments: { 'x-max-length': 100_000, 'x-message-ttl': 3_600_000 },
  }),
  'widen the pattern of a policy': setOn('policies', { pattern: '.*' }),
  'raise a prefetch': raisePrefetch,
  'process faster': change('consume', () => ({ processing_time: '5ms' })),
  'send larger messages': change('publish', () => ({ body: '2KiB', headers: { tenant: 'eu' } })),
  'publish as mandatory': change('publish', () => ({ mandatory: true })),
};
