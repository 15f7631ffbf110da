// The headline names the impact that matters most, with the figures of the scorecard.
import { expect, test } from 'vitest';
import { listWhyLines } from '../../../sim/output/words/why-lines.ts';
import { checkAnswer } from '../../../bench/checker/check.ts';
import { RunRecording } from '../../../bench/checker/recording.ts';
import { loadText } from '../../simulation.ts';
import { nameHeadline } from '../../../sim/output/words/headline-kinds.ts';

const QUORUM =
  'rabbitmq: "4.2"\nnodes: [oak, elm, ash]\nqueues: [{ name: jobs, type: quorum, declare_on: oak }]';
const SINGLE = 'rabbitmq: "4.2"\nnodes: [oak]\nqueues: [{ name: jobs }]';
const BOTH = 'via: [oak, elm]';

function run(cluster: string, publish: string, consume: string, chaos = '') {
  const text = `name: impact\n${cluster}
workloads:
  - { name: site, publish: { routing_key: jobs, rate: 4/s, stop: 40s, ${publish} } }
  - { name: clerk, consume: { queue: jobs, prefetch: 5, ${consume} } }
chaos: [${chaos}]`;
  const recording = new RunRecording(loadText('impact.yaml', text)[0]!);
  const { answer, scorecard } = recording.run.result;
  expect(checkAnswer(answer, recording)).toEqual([]);
  /** What the checker finds if the headline is falsified. */
  const falsify = (truth: RegExp, lie: string) =>
    checkAnswer({ ...answer, sentence: answer.sentence.replace(truth, lie) }, recording).map(
      ({ kind }) => kind,
    );
  return {
    answer,
    scorecard,
    falsify,
    headline: answer.statements[0]!.text,
    lanes: recording.run.result.lanes!,
  };
}

test('unsent messages come before a consumer for which nothing waits', () => {
  const { answer, headline, scorecard } = run(QUORUM, 'confirms: true', '', '{ at: 8.1s, kill: oak }');
  expect(answer.lead).toMatchObject({ summary: { waitCause: 'not_published' }, count: scorecard.refused });
  expect(headline).toMatch(new RegExp(`"site" and "clerk" .*reconnect.* ${scorecard.refused} of`));
  expect(JSON.stringify(listWhyLines(answer.chain!))).not.toContain('via');
});

test('a consumer for which messages wait comes first, with their number', () => {
  const { answer, headline, scorecard } = run(
    QUORUM,
    `confirms: true, ${BOTH}`,
    '',
    '{ at: 8.1s, kill: oak }',
  );
  expect(answer.label).toBe('Stuck');
  expect(headline).toContain(`${scorecard.stuck} messages`);
});

test('a backlog has its rates and its longest wait', () => {
  const { answer, headline, falsify } = run(SINGLE, 'confirms: true', 'processing_time: 2s');
  expect(answer.label).toBe('Backlog');
  expect(headline).toMatch(/4\/s published, 0\.5\/s processed.* 2\d\d s/);
  expect(falsify(/4\/s/, '5/s')).toEqual(['wrong rate: published']);
  expect(falsify(/0\.5\/s/, '1/s')).toEqual(['wrong rate: processed']);
  expect(falsify(/2\d\d s/, '150 s')).toEqual(['wrong duration: age']);
});

test.each([
  ['pause_minority', true],
  ['ignore', false],
])('the cluster is only out of service while no node runs: %s', (strategy, isOut) => {
  const pair = `rabbitmq: "3.13"\nnodes: [oak, elm]\ncluster_partition_handling: ${strategy}\nqueues: [{ name: jobs }]`;
  const { headline, falsify } = run(
    pair,
    'confirms: true, via: elm',
    BOTH,
    '{ at: 5.1s, kill: elm, for: 25s }',
  );
  expect(/whole cluster.*oak paused, elm down/.test(headline)).toBe(isOut);
  expect(falsify(/service for \d+/, 'service for 9')).toEqual(isOut ? ['wrong duration: blackout'] : []);
});

test('an outage that ended does not hide a publisher that never recovers', () => {
  const { answer, scorecard } = run(
    SINGLE,
    'confirms: true, reconnect: never',
    '',
    '{ at: 5.1s, kill: oak, for: 5m }',
  );
  expect(scorecard.outage.end).toBe('never');
  expect(answer.label).toBe('Stalled');
});

test('the unsent messages of several outages are not put down to one', () => {
  const kills = '{ at: 2.1s, kill: oak, for: 2s }, { at: 17.1s, kill: oak, for: 12s }';
  const { headline, falsify } = run(SINGLE, 'confirms: true', '', kills);
  expect(headline).toContain('repeatedly');
  expect(falsify(/up to \d+/, 'up to 99')).toEqual(['wrong duration: blackout']);
});

test.each([
  [', for: 15s', true],
  ['', false],
])('a failure to connect has a length only if it ended: kill%s', (length, hasEnded) => {
  const { answer } = run(QUORUM, 'confirms: true, via: oak', BOTH, `{ at: 8.1s, kill: oak${length} }`);
  expect(answer.why).toContain('could not connect');
  expect(/address, for \d/.test(answer.why)).toBe(hasEnded);
});

test('a small loss does not hide many unsent messages', () => {
  const { answer, headline, scorecard, lanes } = run(SINGLE, '', '', '{ at: 5s, kill: oak, for: 25s }');
  expect(answer.label).toBe('Lost');
  expect(headline).toMatch(new RegExp(`^${scorecard.lost} of `));
  expect(lanes.damage).toContainEqual(
    expect.objectContaining({ name: 'never sent', total: scorecard.refused }),
  );
});

test('a quick failover is a success', () => {
  const { answer, lanes, scorecard, falsify } = run(
    QUORUM,
    `confirms: true, ${BOTH}`,
    BOTH,
    '{ at: 8.1s, kill: oak }',
  );
  expect(answer).toMatchObject({ label: 'Recovered', gravity: 'unsure' });
  expect(lanes.damage).toContainEqual(
    expect.objectContaining({ name: 'never sent', total: scorecard.refused }),
  );
  expect(falsify(/within [\d.]+/, 'within 99')).toEqual(['wrong duration: recovery']);
});

test('a publisher that never reconnects has not recovered, however few messages it had left', () => {
  const { answer } = run(QUORUM, 'reconnect: never', BOTH, '{ at: 38.1s, kill: oak }');
  expect(answer.label).toBe('Not recovered');
});

test.each([
  ['poison: 5%', 'Contained', []],
  ['fail: 5%', 'Parked', ['wrong count: healthy']],
])('a dead-letter queue is a success only if it holds nothing but poison: %s', (failure, label, found) => {
  const queues =
    'jobs, arguments: { x-dead-letter-exchange: "", x-dead-letter-routing-key: failed } }, { name: failed';
  const { answer, falsify } = run(
    SINGLE.replace('jobs', queues),
    'confirms: true',
    `${failure}, requeue: false`,
  );
  expect(answer.label).toBe(label);
  expect(falsify(/^/, 'Every healthy message was processed. ')).toEqual(found);
});

test('messages that match no binding are an impact, unless the scenario intends it', () => {
  const simulateKeys = (more: string) =>
    new RunRecording(
      loadText(
        'keys.yaml',
        `name: keys
nodes: [mq1]
queues: [{ name: parcels }]
bindings: [{ source: amq.topic, destination: parcels, routing_key: "parcel.*" }]
workloads:
  - { name: scanner, publish: { exchange: amq.topic, routing_key: [parcel.in, parcels.out], messages: 10, confirms: true } }
  - { name: sorter, consume: { queue: parcels } }
${more}`,
      )[0]!,
    ).run.result;
  const { headline, answer } = simulateKeys('');
  expect(headline).toMatchObject({ problem: { kind: 'unroutable' }, gravity: 'unsure' });
  expect(answer.lead).toMatchObject({ column: 'unroutable', count: 5, of: 10 });
  expect(nameHeadline(simulateKeys('intended_loss: { amq.topic: unroutable }').headline)).toBe(
    'nothing_lost',
  );
});
