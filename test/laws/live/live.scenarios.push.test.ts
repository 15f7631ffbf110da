import { describe, expect, test } from 'vitest';
import type { QueueLane, RunReport } from '../../../sim/output/report-data/format/run-report.ts';
import { drawVariant } from '../../../bench/laws/incidents/variant.ts';
import { applyLaws } from '../../../bench/laws/laws.ts';
import { AnswerTrial } from '../../../bench/laws/trial.ts';
import { checkLiveStates } from '../../../bench/laws/live/live.ts';
import { listPeriods } from '../../../sim/tools/adapters/events/periods.ts';

test.each([0, 1, 2, 3, 4, 5, 6, 7])('variant %i of a bundled scenario has true lanes and counts', (index) => {
  const laws = ['live', 'counted'];
  expect(applyLaws(new AnswerTrial(drawVariant(1, index).text), laws)).toEqual({
    applied: laws,
    violations: [],
    tallies: [],
  });
});

describe('the running model refutes', () => {
  const { scenario, recording, report } = new AnswerTrial(`name: judged
rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: mails, type: quorum, declare_on: a }]
workloads: [{ name: mailer, consume: { queue: mails, via: b } }]
chaos: [{ at: 2s, partition: [a], for: 20s }]
settle: 5s`);
  const lane = report.queueLanes[0]!;
  const changeLane = (change: Partial<QueueLane>): Partial<RunReport> => ({
    queueLanes: [{ ...lane, ...change }],
  });
  const whole = { fromUs: 0, toUs: report.endUs };

  test.each<[string, Partial<RunReport>]>([
    ['state of c', { stops: [{ node: 'c', kind: 'stopping', fromUs: 1_000_000, toUs: 1_100_000 }] }],
    ['cut links of a', { linkCuts: report.linkCuts.slice(1) }],
    ['leaders of mails', changeLane({ leaders: [{ node: 'a', ...whole }] })],
    ['followers of mails', changeLane({ mirrors: lane.mirrors.slice(1) })],
    ['majority of mails', changeLane({ majorities: [{ ...lane.majorities![0]!, ...whole }] })],
    [
      'timeline of queue mails',
      {
        result: {
          ...report.result,
          lanes: { ...report.result.lanes!, leaders: [{ subject: 'mails', periods: [] }] },
        },
      },
    ],
    ['connections of mailer', { clientLanes: [] }],
  ])('a false %s', (subject, change) => {
    const judge = (drawn: RunReport) =>
      checkLiveStates({ scenario, recording, report: drawn })!.map(({ kind }) => kind);
    expect(judge(report)).toEqual([]);
    expect(judge({ ...report, ...change })).toContain(`false lane: ${subject}`);
  });

  test('an export that has a stale leader as a leader, or invents a node', () => {
    const periods = listPeriods(recording.run.history, ['a', 'b', 'c', 'd'], recording.endUs).map((period) =>
      period.kind === 'stale_leader' ? { ...period, kind: 'leader' as const, leaderFor: null } : period,
    );
    expect(checkLiveStates({ scenario, recording, report }, periods)!.map(({ kind }) => kind)).toEqual([
      'false lane: exported state of d',
      'false lane: exported leaders of mails',
    ]);
  });
});

describe.each(['3.13', '4.2'])('on %s, the lanes follow a queue', (version) => {
  const types = ['classic', 'quorum', 'stream'];
  test.each(types.flatMap((from) => types.map((to) => [from, to])))(
    'redeclared from %s to %s',
    (from, to) => {
      const trial = new AnswerTrial(`name: redeclared
rabbitmq: "${version}"
nodes: [a, b, c]
queues: [{ name: mails, type: ${from} }]
workloads: [{ name: web, publish: { routing_key: mails, rate: 1/s, stop: 8s } }]
chaos:
  - { at: 1s, rabbitmqctl: delete_queue mails }
  - { at: 5s, amqp: { queue.declare: { queue: mails, durable: true, arguments: { x-queue-type: ${to} } } } }
settle: 2s`);
      expect(checkLiveStates(trial)).toEqual([]);
    },
  );
});
