// Promise: whoever follows a printed migration under traffic loses and repeats no message on the way.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { planDelayQueues } from '../../../sim/fixes/candidates/delay-queues.ts';
import { listChanges } from '../../../sim/fixes/edits/edit.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { listLines } from '../../../sim/output/fix-text/edit-lines.ts';
import { describeMigrationOrder } from '../../../sim/output/words/migration-order.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import type { DataMap } from '../../../sim/scenario/text/document.ts';
import { describeScenario } from '../../../sim/tools/rules/cluster/from-scenario.ts';
import { planUpgrade } from '../../../sim/tools/upgrade/plan.ts';
import { loadFile, simulate } from '../../simulation.ts';
import {
  followOrder,
  loadSetup,
  type MigratedClient,
  type MigratedSetup,
  stageOrder,
} from './follow-order.ts';

const publish = (name: string, options: DataMap): MigratedClient => ({
  name,
  kind: 'publish',
  options: { rate: '2/s', stop: '10s', confirms: true, ...options },
});
const consume = (name: string, options: DataMap): MigratedClient => ({
  name,
  kind: 'consume',
  options: { via: 'b', prefetch: 1, ...options },
});

function planSteps(setup: MigratedSetup, to: string) {
  return planUpgrade(describeScenario('shop', loadSetup(setup)), setup.rabbitmq, to)!.strategies[0]!.steps;
}

/** Each consumer acknowledged as many messages as were confirmed, and none of them twice. */
function isSafe(setup: MigratedSetup, lines: readonly string[]): boolean {
  const { failed, counts, result } = followOrder(setup, lines);
  const count = (kind: string) =>
    setup.clients.flatMap((each) => (each.kind === kind ? counts[each.name]! : []));
  const confirmed = count('publish').reduce((sum, each) => sum + each);
  expect(confirmed).toBeGreaterThan(10);
  return (
    failed.length === 0 &&
    count('consume').every((each) => each === confirmed) &&
    result.messages.duplicated === 0 &&
    result.work.gone === 0
  );
}

describe('the migration of a queue that shares its binding', () => {
  const shop: MigratedSetup = {
    rabbitmq: '3.13',
    cluster: {
      vhosts: [{ name: 'next' }],
      policies: [{ name: 'ha', pattern: '^orders$', definition: { 'ha-mode': 'all' } }],
      exchanges: [{ name: 'shop', type: 'direct' }],
      queues: [{ name: 'orders' }, { name: 'archive' }],
      bindings: ['orders', 'archive'].map((destination) => ({
        source: 'shop',
        destination,
        routing_key: 'new',
      })),
    },
    // Billing starts late, so that the queue has a backlog.
    clients: [
      publish('checkout', { exchange: 'shop', routing_key: 'new', rate: '4/s' }),
      consume('billing', { queue: 'orders', processing_time: '150ms', start: '15s' }),
      consume('archiver', { queue: 'archive' }),
    ],
  };
  const guide = readFileSync('docs/guides/migrate-a-queue.md', 'utf8');
  const blocks = new Map(
    [...guide.matchAll(/^## ([^\n]+)\n[^#]*?```bash\n(.*?)\n```/gms)].map(([, title, block]) => [
      title!,
      block!.split('\n'),
    ]),
  );
  const getBlock = (title: string): readonly string[] => blocks.get(title)!;

  test('the guide has three orders', () => {
    expect([...blocks.keys()]).toEqual(['With a pause', 'In place', 'With federation']);
  });

  test.each([...blocks])('is safe as the guide gives it: %s', (_title, lines) => {
    expect(isSafe(shop, lines)).toBe(true);
  });

  test.each([
    ['With a pause', /stop the publishers/],
    ['In place', /destination=orders\.in/],
  ])('%s, it is not safe without %s', (title, omitted) => {
    expect(
      isSafe(
        shop,
        getBlock(title).filter((line) => !omitted.test(line)),
      ),
    ).toBe(false);
  });

  test.each([
    ['In place', 'migrate-to-quorum-in-place', ['amqp', 'rabbitmqctl']],
    // This scenario begins with the definitions of the second virtual host.
    ['With federation', 'migrate-to-quorum-with-federation', ['rabbitmqctl']],
  ])('%s, the guide has the commands of %s', (title, name, verbs) => {
    const listCommands = ({ chaos }: Scenario) =>
      chaos.flatMap(({ action }): readonly unknown[] => {
        if (!verbs.includes(action.verb)) return [];
        if (action.verb === 'amqp') return [action.call];
        return 'words' in action ? [action.words] : [];
      });
    const lines = getBlock(title).filter((line) => !/add_vhost|set_permissions/.test(line));
    expect(listCommands(loadFile(`scenarios/clusters/${name}.yaml`)[0]!)).toEqual(
      listCommands(stageOrder(shop, lines)),
    );
  });

  /** The lines for an order that is given in words, in the order of those words. */
  function spellOut(text: string): readonly string[] {
    const find = (words: string): string => getBlock('With a pause').find((line) => line.includes(words))!;
    const phrases: Readonly<Record<string, readonly string[]>> = {
      'stop (?:the )?publishers': [find('stop the publishers')],
      'drain|wait until': [find('wait until')],
      'stop (?:the )?consumers': [find('stop the consumers')],
      'delete the queue': [find('delete_queue')],
      redeclare: [find('declare queue')],
      recreate: [find('delete_queue'), find('declare queue')],
      'rebind|restore its bindings': [find('declare binding')],
      'restart (?:the )?clients': [find('restart')],
    };
    return Object.entries(phrases)
      .map(([pattern, lines]) => ({ position: text.search(new RegExp(pattern)), lines }))
      .filter(({ position }) => position >= 0)
      .toSorted((a, b) => a.position - b.position)
      .flatMap(({ lines }) => lines);
  }

  test('is safe in the words of the advice', () => {
    const lines = spellOut(describeMigrationOrder('the queue'));
    expect(lines).toEqual(getBlock('With a pause').filter((line) => !line.includes('list_queues')));
    expect(isSafe(shop, lines)).toBe(true);
    expect(isSafe(shop, spellOut('drain, recreate and rebind the queue'))).toBe(false);
  });

  test('has the same order in the plan of an upgrade', () => {
    expect(spellOut(planSteps(shop, '4.1')[0]!.commands.join('\n'))).toEqual(
      getBlock('With a pause').filter((line) => !line.includes('list_queues')),
    );
  });
});

describe('the replacement of the delay plugin', () => {
  const route = { exchange: 'later', routing_key: 'due' };
  const delay = (...delays: readonly (number | string)[]) => ({
    ...route,
    headers: delays.map((each): DataMap => (each === 0 ? {} : { 'x-delay': each })),
  });
  const toBinding = (destination: string) => ({ source: 'later', destination, routing_key: 'due' });
  const describeSetup = (
    rabbitmq: string,
    clients: readonly MigratedClient[],
    more: DataMap = {},
  ): MigratedSetup => ({
    rabbitmq,
    cluster: {
      exchanges: [{ name: 'later', type: 'x-delayed-message', arguments: { 'x-delayed-type': 'direct' } }],
      queues: ['reminders', 'archive'].map((name) => ({ name, type: 'quorum' })),
      bindings: ['reminders', 'archive'].map(toBinding),
      ...more,
    },
    clients: [
      ...clients,
      consume('notifier', { queue: 'reminders' }),
      consume('archiver', { queue: 'archive' }),
    ],
  });
  const print = (setup: MigratedSetup): readonly string[] =>
    listLines(planDelayQueues(loadSetup(setup), 'later')).flatMap(({ place, text }) =>
      place === 'shell' ? text : [],
    );
  const planner = publish('planner', delay(15_000));
  const simple = describeSetup('4.2', [planner]);

  test.each([
    ['one delay', simple],
    ['numbers and strings', describeSetup('3.13', [publish('planner', delay(15_000, '15000', '4000'))])],
    [
      'undelayed messages',
      describeSetup('4.0', [publish('planner', delay(9_000, 0)), publish('desk', route)]),
    ],
    [
      'a consumer that binds its own queue',
      describeSetup('4.1', [
        planner,
        consume('auditor', { queue: 'audit', declare: { type: 'quorum' }, bind: [route] }),
      ]),
    ],
  ])('is safe with %s, and so is the patched scenario', (_name, setup) => {
    expect(isSafe(setup, print(setup))).toBe(true);
    const before = loadSetup(setup);
    const { by_workload: clients } = simulate(
      reread(before, listChanges(planDelayQueues(before, 'later'))),
    ).result;
    const confirmed = Object.values(clients).reduce((sum, each) => sum + (each.confirmed ?? 0), 0);
    for (const { name } of setup.clients.filter(({ kind }) => kind === 'consume'))
      expect(clients[name]!.delivered).toBe(confirmed);
  });

  test('delays each message once, before, during and after the move', () => {
    const { end_to_end_latency_max: longest } = followOrder(simple, print(simple)).result.by_queue[
      'reminders'
    ]!;
    expect(longest).toBeCloseTo(15, 0);
  });

  test('is not safe without the wait, or with dead letters to the old exchange', () => {
    const lines = print(simple);
    expect(
      isSafe(
        simple,
        lines.filter((line) => !line.startsWith('# wait')),
      ),
    ).toBe(false);
    expect(
      isSafe(
        simple,
        lines.map((line) => line.replace('exchange":"later.due"', 'exchange":"later"')),
      ),
    ).toBe(false);
  });

  test('keeps a message with a delay that the scenario does not show', () => {
    const surprising = describeSetup('4.2', [publish('planner', delay(15_000, 7_000))]);
    const { messages, by_queue: queues } = followOrder(surprising, print(simple)).result;
    expect(queues['later.delay.other']!.drained).toBeGreaterThan(10);
    expect(messages.confirmed_lost).toBe(0);
  });

  test('has the same commands in the plan of an upgrade, which disables the plugin last', () => {
    const [, ...commands] = planSteps(simple, '4.3')[0]!.commands;
    expect(commands).toEqual([...print(simple), expect.stringMatching(/^# once no .* disable /)]);
  });

  test.each<[string, DataMap]>([
    [
      'dead letters',
      { policies: [{ name: 'dead', pattern: '^archive$', definition: { 'dead-letter-exchange': 'later' } }] },
    ],
    [
      'another exchange',
      { bindings: [{ source: 'amq.fanout', destination: 'later', destination_type: 'exchange' }] },
    ],
  ])('is not offered for an exchange that gets messages from %s', (_name, more) => {
    expect(print(describeSetup('4.2', [planner], more))).toEqual([]);
  });
});
