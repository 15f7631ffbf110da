// `watership/vitest` and `verify`: a failure explains itself, and a check that proves nothing never passes.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  defineScenario,
  loadScenario,
  parseScenario,
  type ScenarioDefinition,
  verify,
} from '../../../sim/app/api/index.ts';
import '../../../sim/app/api/vitest.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { splitWords } from '../../../sim/scenario/text/shell-words.ts';
import { fileWith, inFolder, perform } from '../cli/captured.ts';

/** The consumer starts after the first messages have expired. */
const expiring = {
  name: 'expiring',
  rabbitmq: '4.3',
  nodes: ['mq'],
  users: [{ name: 'shop', password: 'open-sesame' }],
  queues: [{ name: 'orders', arguments: { 'x-message-ttl': 1000 } }],
  workloads: [
    { name: 'shop', publish: { routing_key: 'orders', rate: '2/s', stop: '3s', confirms: true } },
    { name: 'warehouse', consume: { queue: 'orders', start: '2s' } },
  ],
  settle: '2s',
  expect: { guarantee: 'at_least_once' },
} as const satisfies ScenarioDefinition;
const file = fileWith('expiring.yaml', JSON.stringify(expiring, null, 1));
const TTL = 'queues.orders.arguments.x-message-ttl';
const sound = { set: { [TTL]: 60_000 } };
const once = { seeds: 1, fix: false };

/** Runs a printed command. A scenario that it pipes in is saved as a file instead. */
async function rerun(command: string): Promise<RunResult> {
  const [, piped, rest = ''] = /^(?:printf %s '(.*)' \| )?npx watership (.*)$/.exec(command) ?? [];
  const words = (splitWords(rest) as { words: string[] }).words.map((word) =>
    word === '-' ? fileWith('piped.json', piped!) : word,
  );
  return JSON.parse((await perform([...words, '--json', '--no-remedies'])).out) as RunResult;
}

describe('a failure', () => {
  test('has the headline, Why, the fix, the command and the report', async () => {
    const report = inFolder('expiring.html');
    const error = await expect(file)
      .toHold({ seeds: 2, seed: 7, report })
      .catch((thrown: unknown) => thrown);
    const { message } = error as Error;
    expect(message).toMatch(/^\S*expiring\.yaml failed with 2 of 2 seeds, first with seed 7\./);
    const labels = message.match(/^(?:[A-Z]{4,}|Why|Do this|Compare|Rerun|Report)(?=\s)/gm);
    expect(labels).toEqual(['FAILED', 'DROPPED', 'Why', 'Do this', 'Compare', 'Rerun', 'Report']);
    expect((await rerun(/^Compare +(.*)$/m.exec(message)![1]!)).verdict).toBe('passed');
    expect(readFileSync(report, 'utf8')).toContain('--seed 7');
  });

  test.each([
    ['a file', () => file],
    ['a loaded scenario', () => loadScenario(file, { set: { [TTL]: 500 } })],
    ['a defined scenario', () => defineScenario(expiring)],
  ])('of %s has a command that repeats the run, without passwords', async (_, create) => {
    const options = { ...once, seed: 3, set: { 'workloads.shop.publish.rate': '5/s' } };
    const verification = await verify(create(), { ...options, expect: { work: { gone: 0 } } });
    expect(verification).toMatchObject({ status: 'failed', passed: false, seed: 3, runs: 1 });
    expect(verification.message).not.toContain('open-sesame');
    const { seed, failures } = await rerun(verification.rerun);
    expect({ seed, failures }).toEqual({ seed: 3, failures: verification.failures });
  });

  test('of a defined scenario has its fix as an option that makes the check pass', async () => {
    const { message } = await verify(defineScenario(expiring), { seeds: 1 });
    expect(message).toContain('(x-message-ttl: ');
    expect(message).not.toMatch(/\bline\s\d/);
    const set = JSON.parse(/^Compare +\{ set: (.*) \}$/m.exec(message)![1]!) as Record<string, string>;
    await expect(defineScenario(expiring)).toHold({ ...once, set });
  });

  test('in one cell of a matrix fails the check, and the command selects that cell', async () => {
    const verification = await verify(file, { ...once, set: { [`matrix.${TTL}`]: [60_000, 1000] } });
    expect(verification).toMatchObject({ status: 'failed', runs: 2 });
    expect(await rerun(verification.rerun)).toMatchObject({ verdict: 'failed', matrix: { [TTL]: 1000 } });
  });

  test('across seeds is rerun with all of them', async () => {
    const never = { sometimes: { messages: { published: 1000 } } };
    const { status, rerun: command } = await verify(file, { ...sound, seeds: 2, expect: never });
    expect([status, command]).toEqual(['failed', expect.stringMatching(/ --seeds 2$/)]);
  });
});

test('`.not` inverts a check', async () => {
  expect(await verify(file, sound)).toMatchObject({ passed: true, runs: 1, failures: [], warnings: [] });
  await expect(file).not.toHold(once);
  await expect(expect(file).not.toHold({ ...sound, ...once })).rejects.toThrow('expected a failure');
});

test('each matcher holds without damage, and is refuted by the damage that it names', async () => {
  const stuck = { ...once, set: { ...sound.set, 'workloads.warehouse.consume.ack': 'never' } };
  await expect(file).not.toLoseNoMessages(once);
  await expect(file).toLoseNoMessages({ ...sound, ...once });
  await expect(file).not.toProcessAtLeastOnce(stuck);
  await expect(file).toProcessExactlyOnce({ ...sound, ...once });
});

describe("the file's own expectations", () => {
  /** Without a fault nothing is lost, but a restart loses the backlog. */
  const defineFragile = (expected: ScenarioDefinition['expect'], persistent = false) =>
    defineScenario({
      ...expiring,
      queues: [{ name: 'orders', type: persistent ? 'quorum' : 'classic' }],
      workloads: [
        {
          name: 'shop',
          publish: {
            routing_key: 'orders',
            rate: '3/s',
            stop: '3s',
            confirms: true,
            republish_unconfirmed: true,
            persistent,
          },
        },
        { name: 'warehouse', consume: { queue: 'orders', prefetch: 1 } },
      ],
      settle: undefined,
      expect: expected,
    });

  test('`survives` adds its faults, whatever loss the file allows under them', async () => {
    const fragile = defineFragile({
      survives: 'any_node',
      accept: ['too_few_nodes', 'risk'],
      lost: 'any',
      under_faults: { lost: 'any' },
    });
    await expect(fragile).not.toLoseNoMessages(once);
    await expect(fragile).not.toProcessAtLeastOnce(once);
    await expect(defineFragile({})).toLoseNoMessages(once);
  });

  test('`accept` stays, and a missing failover does not refute a matcher', async () => {
    await expect(
      defineFragile({ survives: 'any_node', accept: ['too_few_nodes', 'risk'] }, true),
    ).toLoseNoMessages(once);
    const unaccepted = defineFragile({ survives: 'any_node' }, true);
    await expect(expect(unaccepted).not.toLoseNoMessages(once)).rejects.toThrow('for another reason');
  });

  test('another expectation replaces `survives`, with a warning', async () => {
    const { warnings } = await verify(defineFragile({ survives: 'any_node' }), {
      ...once,
      expect: { outage: '< 5s' },
    });
    expect(warnings).toEqual([expect.stringContaining('{ survives: ["any_node"] }')]);
  });

  test('only a check that reads them prints a line for them', async () => {
    expect((await verify(file, once)).message).toMatch(/^Accept /m);
    expect((await verify(file, { ...once, expect: { lost: 0, dropped: 0 } })).message).not.toMatch(
      /^Accept /m,
    );
  });
});

test('a step that never started does not satisfy `.not`', async () => {
  const options = {
    ...once,
    set: { ...sound.set, chaos: '[{ after: { event: alarm_set }, kill_client: warehouse }]' },
  };
  await expect(expect(file).not.toLoseNoMessages(options)).rejects.toThrow('alarm_set');
});

test('`.not` needs the damage that its matcher names', async () => {
  const stuck = { ...once, set: { ...sound.set, 'workloads.warehouse.consume.ack': 'never' } };
  await expect(expect(file).not.toLoseNoMessages(stuck)).rejects.toThrow('for another reason');
});

test('a run that proves nothing fails with and without `.not`', async () => {
  const idle = { ...once, strict: true, set: { chaos: '[{ at: 60s, kill: mq, for: 1s }]' } };
  await expect(expect(file).toLoseNoMessages(idle)).rejects.toThrow('meets no traffic');
  await expect(expect(file).not.toLoseNoMessages(idle)).rejects.toThrow('for another reason');
});

test('damage that the expectation does not name fails a check, but does not refute it', async () => {
  const verification = await verify(file, { ...once, expect: { messages: { confirmed_lost: 0 } } });
  expect(verification).toMatchObject({ status: 'failed', refuted: false });
  expect(verification.message).toContain('expected dropped = 0 (by default)');
});

test.each([undefined, {}])('with %j as its expectation, a check fails on any damage', async (expected) => {
  const scenario = defineScenario({ ...expiring, expect: expected });
  await expect(expect(scenario).toHold(once)).rejects.toThrow('expected dropped = 0 (by default)');
  await expect(scenario).toHold({ ...sound, ...once });
});

test.each([
  [
    'nothing but "other_damage: any"',
    () => file,
    { expect: { other_damage: 'any' as const } },
    'expects nothing',
  ],
  ['a run that hits a limit', () => file, { set: { 'limits.messages': 2 } }, 'hit a limit'],
  ['no messages', () => file, { set: { workloads: [] } }, 'accepted no message'],
  [
    'one seed for "sometimes"',
    () => file,
    { ...sound, expect: { sometimes: { work: { gone: 0 } } } },
    'one seed',
  ],
  ['no seeds', () => file, { seeds: 0 }, 'seeds must be a whole number'],
  ['no scenarios', () => [], {}, 'not an empty list'],
  ['a missing file', () => 'nowhere.yaml', {}, 'nowhere.yaml:1:1: cannot read the file'],
  ['a plain object', () => expiring, {}, 'pass it to defineScenario'],
  ['a changed scenario', () => ({ ...loadScenario(file), seed: 9 }), {}, 'changed after it was loaded'],
  ['a misspelt option', () => file, { sedes: 3 }, 'toHold has no option "sedes": did you mean "seeds"?'],
  ['a misplaced expectation', () => file, { guarantee: 'exactly_once' }, '{ expect: { guarantee'],
  ['a report over the scenario', () => file, { report: file }, path.basename(file)],
])('a check with %s fails with and without `.not`', async (_, create, own, message) => {
  const options = { ...once, ...own };
  await expect(expect(create()).toHold(options)).rejects.toThrow(message);
  await expect(expect(create()).not.toHold(options)).rejects.toThrow(message);
});

describe('scenarios', () => {
  test('defineScenario reads strings as strings, and gives the scenario of the same file', () => {
    expect(defineScenario({ name: '0755', description: 'no', nodes: ['1e3'] })).toMatchObject({
      name: '0755',
      description: 'no',
      nodes: [{ name: '1e3' }],
    });
    expect(defineScenario(expiring).topology).toMatchObject({ queues: [{ name: 'orders' }] });
  });

  test('the errors of defineScenario name each key', () => {
    const wrong = {
      ...expiring,
      config: { hearbeat: 10 },
      chaos: [{ kill: 'mq' }, { at: '1s', kill: 'rabbit' }],
      workloads: [
        { name: 'shop', publish: { routing_key: 'orders', rate: '1/s', stop: '1s', confirm: true } },
      ],
    };
    for (const line of [
      /^config\.hearbeat: .*did you mean "heartbeat"/m,
      /^chaos\[0\]: this step needs a time/m,
      /^chaos\[1\]\.kill: unknown node/m,
      /^workloads\[0\]\.publish\.confirm: .*did you mean "confirms"/m,
    ])
      expect(() => defineScenario(wrong)).toThrow(line);
    expect(() => defineScenario({ ...expiring, name: /x/ as never })).toThrow('name: expected plain data');
  });

  test('no function that returns one scenario drops the other cells of a matrix', () => {
    const set = { 'matrix.net_ticktime': ['8s', '60s'] };
    expect(() => loadScenario(file, { set })).toThrow('{"matrix.net_ticktime":["8s"]}');
    expect(() => parseScenario('name: x\nnodes: [a]', { set })).toThrow('has 2 scenarios');
    expect(() => defineScenario(expiring, { set })).toThrow('takes no matrix');
  });
});
