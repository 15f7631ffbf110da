// Every line below "Why" has runs behind it, which the answer checker repeats from their commands.
import { describe, expect, test } from 'vitest';
import { measureScreen } from '../../../bench/textbook/screen.ts';
import type { Advice, RunAnswer } from '../../../sim/analysis/result/answer.ts';
import type { Claim } from '../../../sim/analysis/result/claim.ts';
import type { MadeTrials } from '../../../sim/fixes/trials/trials.ts';
import { checkAcceptance } from '../../../bench/checker/check-acceptance.ts';
import { checkClaims } from '../../../bench/checker/check-claims.ts';
import { adviseWithCommands, createCommandRunner } from '../../../bench/checker/commands.ts';
import { checkSteps } from '../../../bench/checker/check-steps.ts';
import type { AdviceStep } from '../../../sim/analysis/result/advice-steps.ts';
import { loadText, simulate } from '../../simulation.ts';

function advise(text: string, madeTrials?: MadeTrials) {
  const scenario = loadText('claims.yaml', `name: claims\n${text}`)[0]!;
  let trials = 0;
  const run = adviseWithCommands(scenario, simulate(scenario), {
    madeTrials,
    runScenario: (changed, options) => {
      trials += 1;
      return simulate(changed, options);
    },
  });
  const runCommand = createCommandRunner(scenario);
  const check = (answer: RunAnswer) => [
    ...checkClaims(answer, runCommand),
    ...checkAcceptance(answer, runCommand),
    ...checkSteps(answer, runCommand),
  ];
  const { answer } = run.result;
  expect(check(answer)).toEqual([]);
  return { answer, advice: answer.do_this!, check, trials, screen: measureScreen(run).text };
}

const cluster = (queues: string, publish: string, fault: string): string => `rabbitmq: "4.2"
nodes: [n1, n2, n3]
queues: [${queues}]
workloads:
  - { name: desk, publish: { routing_key: q, rate: 2/s, stop: 25s, ${publish} } }
  - { name: depot, consume: { queue: q, via: [n2, n3, n1], prefetch: 10 } }
chaos: [{ ${fault} }]
`;
const QUORUM = '{ name: q, type: quorum, declare_on: n1 }';

test('a crash between two publishes gets confirms, with the table of a crash during one', () => {
  const { answer, advice } = advise(cluster(QUORUM, 'via: [n1, n2, n3]', 'at: 5.2s, kill: n1'));
  expect(answer.claims).toMatchObject([
    { kind: 'worse', measure: 'lost', runs: [{ command: expect.stringMatching(/chaos\.0\.at=5\.500\d*s/) }] },
  ]);
  expect(advice.set).toContain('workloads.desk.publish.confirms=true');
});

test.each(['kill: n1', 'freeze: n1, for: 16s'])(
  'unsent messages get an outbox, not a longer heartbeat (%s)',
  (fault) => {
    const publish = 'via: [n1, n2, n3], confirms: true, republish_unconfirmed: true, heartbeat: 5s';
    const { set } = advise(cluster(QUORUM, publish, `at: 3s, ${fault}`).replace('2/s', '20/s')).advice;
    expect(set).toContain('workloads.desk.publish.buffer=outbox');
    expect(set!.join()).not.toContain('publish.heartbeat');
  },
);

test('a fix also covers a client whose only node the fault has spared', () => {
  const { set } = advise(`rabbitmq: "3.13"
nodes: [n1, n2, n3]
workloads:
  - { name: desk, publish: { protocol: mqtt, topic: t, qos: 0, via: n3, rate: 2/s, start: 2s, stop: 30s } }
  - { name: depot, consume: { protocol: mqtt, topic: t, qos: 0, via: [n1, n2, n3] } }
chaos: [{ at: 5s, kill: n1 }]`).advice;
  expect(set!.join()).toContain('workloads.desk.publish.via=');
});

test('quorum sessions come with the retry that existing sessions need', () => {
  const { set } = advise(`rabbitmq: "3.13"
nodes: [n1, n2, n3]
workloads:
  - { name: desk, publish: { protocol: mqtt, topic: t, qos: 1, via: [n2, n3], rate: 1/s, start: 2s, stop: 30s } }
  - { name: depot, consume: { protocol: mqtt, topic: t, qos: 1, clean_session: false, via: [n1, n2, n3] } }
chaos: [{ at: 5s, rolling_restart: [n1] }]`).advice;
  expect(set!.join()).toMatch(/durable_queue_type=quorum/);
  expect(set).toContain('workloads.depot.consume.reconnect_when_refused=true');
});

test('a stopped leader is started first, and neither confirms nor swapped nodes count against the fix', () => {
  const { advice } = advise(
    `rabbitmq: "3.10"
nodes: [n1, n2]
policies: [{ name: ha, pattern: q, definition: { ha-mode: all, ha-sync-mode: manual } }]
workloads: [{ name: desk, publish: { routing_key: q, via: [n1, n2], rate: 2/s, start: 9s, stop: 45s } }]
chaos:
  - { at: 1s, rabbitmqctl: stop_app, on: n2 }
  - { at: 7s, amqp: { queue.declare: { queue: q, durable: true } }, via: n1 }
  - { at: 15s, rabbitmqctl: start_app, on: n2 }
  - { at: 35s, rabbitmqctl: stop_app, on: n1 }`,
  );
  expect(advice.first_step?.set.join()).toMatch(/start_app.*n1/);
  expect(advice.claims).not.toContainEqual(expect.objectContaining({ is_trade_off: true }));
});

describe('the fix of a classic queue beside an idle one', () => {
  const text = cluster(
    '{ name: spare, declare_on: n3 }, { name: q, declare_on: n1 }',
    'via: [n2, n3, n1], confirms: true',
    'at: 3s, kill: n1, for: 15s',
  );
  const made: MadeTrials = new Map();
  const { answer, advice, check, trials } = advise(text, made);
  const [checked] = advice.claims!;
  const table = advice.step_table!;
  const others = advice.other_runs!;
  const { run: first } = table.rows[0]!;
  const forgeStep = (fields: Partial<AdviceStep>): Partial<Advice> => ({
    step_table: { ...table, rows: table.rows.with(0, { ...table.rows[0]!, ...fields }) },
  });
  const forge = (fields: Partial<Claim>): Partial<Advice> => ({ claims: [{ ...checked!, ...fields }] });

  test('converts only that queue, without the guide for mirrored queues', () => {
    expect([advice.migrations, advice.migration_guide]).toEqual([['q'], undefined]);
  });

  test('is found again from the trials in the cache', () => {
    const resumed = advise(text, structuredClone(made));
    expect(trials).toBeGreaterThan(0);
    expect([resumed.answer, resumed.trials]).toEqual([answer, 0]);
  });

  test.each<[string, Partial<Advice>]>([
    ['claim: wrong figure', forge({ value: 77 })],
    ['claim: wrong text', forge({ text: '99 other runs held.' })],
    ['step: not the patch', { set: ['net_ticktime=5s'] }],
    ['step: wrong figure', forgeStep({ run: { ...first!, scorecard: table.as_written.scorecard } })],
    ['step: another run', forgeStep({ run: table.as_written })],
    [
      'other runs: wrong figure',
      { other_runs: { ...others, rows: others.rows.map((row) => ({ ...row, after: row.before })) } },
    ],
    [
      'other runs: not the patch',
      { other_runs: { ...others, runs: others.runs.map((run) => ({ ...run, after: run.before })) } },
    ],
    ['claim: no run', forge({ runs: [] })],
    ['claim: another setup', forge({ runs: [advice.step_table!.as_written] })],
    ...['advice: does not win', 'advice: unnamed trade-off'].map((kind): [string, Partial<Advice>] => [
      kind,
      {
        other_runs: undefined,
        step_table: {
          ...advice.step_table!,
          as_written: advice.step_table!.rows.at(-1)!.run!,
          rows: [{ ...advice.step_table!.rows[0]!, run: advice.step_table!.as_written }],
        },
      },
    ]),
  ])('is refuted if it is forged: %s', (kind, fields) => {
    expect(check({ ...answer, do_this: { ...advice, ...fields } }).map((each) => each.kind)).toContain(kind);
  });
});

test('a change that only cures the written run is shown with what it leaves', () => {
  const scenario = loadText(
    'own.yaml',
    `name: own
nodes: [n1]
queues: [{ name: q }]
workloads:
  - { name: desk, publish: { routing_key: q, messages: 5, confirms: true, persistent: false } }
  - { name: depot, consume: { queue: q, start: 15s } }
chaos: [{ at: 8s, restart: n1, downtime: 1s }]`,
  )[0]!;
  const { do_this: advice } = adviseWithCommands(scenario, simulate(scenario), {
    goal: 'damage',
    variationsMax: 2,
    // Other seeds get a loss that nothing cures.
    runScenario: (changed, options) => {
      const run = simulate(changed, options);
      const scorecard = { ...run.result.scorecard, lost: 500 };
      return run.result.seed === scenario.seed ? run : { ...run, result: { ...run.result, scorecard } };
    },
  }).result.answer;
  expect(advice!.set).toContain('workloads.desk.publish.persistent=true');
  expect(advice!.claims).toContainEqual(
    expect.objectContaining({ kind: 'remains', measure: 'lost', value: 500 }),
  );
  expect(advice!.other_runs!.rows[0]).toMatchObject({ columns: ['lost'], after: { value: 2 } });
});
