// The differential tool must notice a difference, name its kind, and not blame the model for a race.

import { expect, test } from 'vitest';
import { findDivergence } from '../../../bench/differential/compare.ts';
import { STAYS_BUSY } from '../../../bench/differential/execute.ts';
import { generateExperiment } from '../../../bench/differential/generate-cluster.ts';
import { generateProgram } from '../../../bench/differential/generate.ts';
import { formatScenario } from '../../../bench/differential/judge-cluster.ts';
import { ProgramJudge } from '../../../bench/differential/judge.ts';
import { type Program, sortUnique } from '../../../bench/differential/program.ts';
import { simulateProgram } from '../../../bench/differential/simulated-broker.ts';
import { refuseUndoable } from '../../../sim/tools/conform/refusals.ts';
import { loadText } from '../../simulation.ts';

test.for([
  { kind: undefined, other: { 'deliver a1': [{ body: 'm1' }, { body: 'm2' }] } },
  { kind: 'fate', other: { 'deliver a1': [{ body: 'm2' }, { body: 'm1' }] } },
  { kind: 'fate', other: {} },
  { kind: 'error', other: { 'error a1': [{ code: 406 }] } },
  { kind: 'detail', other: { 'deliver a1': [{ body: 'm1' }, { body: 'm2', redelivered: true }] } },
])('a divergence of kind $kind', ({ kind, other }) => {
  const real = { 'deliver a1': [{ body: 'm1' }, { body: 'm2' }] };
  expect(findDivergence([real], [other as typeof real])?.kind).toBe(kind);
});

test('an earlier detail does not hide a different fate', () => {
  const found = findDivergence([{ 'consumers @q0': [1] }, { 'depth @q0': [1] }], [{}, {}]);
  expect(found).toMatchObject({ kind: 'fate', stepIndex: 1 });
});

const declare = { do: 'queue.declare', on: 'a1', queue: '@q0', durable: true } as const;
/** RabbitMQ 4.1 puts the second message first, and 3.12 does not. */
const needed: Program = [
  { ...declare, arguments: { 'x-queue-type': 'quorum' } },
  { do: 'basic.publish', on: 'a1', body: 'm1', routingKey: '@q0', properties: {} },
  { do: 'basic.publish', on: 'a1', body: 'm2', routingKey: '@q0', properties: { priority: 9 } },
];
const padded: Program = [
  { do: 'confirm.select', on: 'a1' },
  ...needed,
  { do: 'basic.qos', on: 'a2', prefetchCount: 1 },
];

test('a divergence shrinks to the steps that cause it', async () => {
  const judge = new ProgramJudge('3.12', { record: (program) => simulateProgram(program, '4.1') });
  const [found] = await judge.compareAll([padded]);
  expect(found).toMatchObject({ isDiscarded: false, divergence: { kind: 'fate' } });
  expect((await judge.shrink(found!)).program).toEqual(needed);
});

test('a program is discarded if two real runs differ', async () => {
  const record = (program: Program, attempt: number) =>
    simulateProgram(program, attempt === 1 ? '4.1' : '3.12');
  expect(await new ProgramJudge('3.12', { record }).compareAll([needed])).toMatchObject([
    { isDiscarded: true },
  ]);
});

test('a divergence is a race only if another schedule of the simulator repeats the real trace', async () => {
  const deadLetters = { 'x-max-length': 0, 'x-dead-letter-exchange': '', 'x-dead-letter-routing-key': '@q2' };
  const racing: Program = [
    { ...declare, arguments: deadLetters },
    { ...declare, queue: '@q1', arguments: deadLetters },
    { ...declare, queue: '@q2' },
    {
      do: 'basic.publish',
      on: 'a1',
      body: 'm1',
      routingKey: '@q0',
      properties: { headers: { CC: ['@q1'] } },
    },
  ];
  const usual = await simulateProgram(racing, '4.1');
  const others = await Promise.all(
    [1, 2, 3, 4].map((schedule) => simulateProgram(racing, '4.1', { schedule })),
  );
  const reordered = others.find((trace) => findDivergence(usual, trace) !== undefined)!;
  const judge = new ProgramJudge('4.1', {
    record: async (program) => (program === racing ? reordered : simulateProgram(program, '3.12')),
  });
  const [race, defect] = await judge.compareAll([racing, needed]);
  expect([await judge.isRace(race!), await judge.isRace(defect!)]).toEqual([true, false]);
});

test('a program whose messages circle is compared up to that step, and never counts as agreeing', async () => {
  const compareOn = async (version: string) => {
    const trace = await simulateProgram(needed, version);
    const record = async () => [...trace, { stuck: [STAYS_BUSY] }];
    return (await new ProgramJudge('3.12', { record }).compareAll([needed]))[0];
  };
  expect(await compareOn('3.12')).toMatchObject({ isDiscarded: true });
  expect(await compareOn('4.1')).toMatchObject({ isDiscarded: false, divergence: { kind: 'fate' } });
});

test('programs cover every kind of step, and the features that operators set', () => {
  const programs = Array.from({ length: 300 }, (_, seed) => generateProgram(`${seed}`));
  const kinds = `
    exchange.declare exchange.delete exchange.bind exchange.unbind queue.declare queue.delete queue.bind queue.unbind
    queue.purge basic.publish basic.get basic.consume basic.cancel basic.qos basic.ack basic.nack basic.reject
    basic.recover confirm.select tx.select tx.commit tx.rollback channel.close connection.close disconnect set_policy
    clear_policy set_operator_policy clear_operator_policy set_shovel clear_shovel restart`;
  expect(sortUnique(programs.flat().map((step) => step.do))).toEqual(sortUnique(kinds.trim().split(/\s+/)));
  const text = JSON.stringify(programs);
  const features = [
    'consumer-timeout',
    'at-least-once',
    'x-stream-offset',
    'x-consistent-hash',
    'BCC',
    '@missing',
  ];
  expect(features.filter((feature) => !text.includes(feature))).toEqual([]);
});

test.for(['3.12', '4.3'])('a real cluster can run the experiments for RabbitMQ %s', (version) => {
  for (const seed of ['1', '2', '3', '4', '5']) {
    const [scenario] = loadText('random.yaml', formatScenario(generateExperiment(version, seed)));
    expect(() => refuseUndoable(scenario!)).not.toThrow();
  }
});
