/** Promise: a trace tells where a message came from, who held it, and which step decided its outcome. */
import { describe, expect, test } from 'vitest';
import { unpackFlow } from '../../reports/data/flow.ts';
import { formatTime } from '../../reports/page/format.ts';
import { foldSteps, getLast, TRACE_ROWS_MAX } from '../../reports/trace/fold.ts';
import { findRole } from '../../reports/trace/roles.ts';
import { CONSUMER, describeFold, PUBLISHER } from '../../reports/trace/row-words.ts';
import { buildTrace, listTraceRows, type MessageTrace } from '../../reports/trace/trace.ts';
import { buildChartData } from '../../reports/views/chart-data.ts';
import { renderReport } from '../../reports/write-report.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { countMessages } from '../../sim/analysis/result/job-outcomes.ts';
import { checkPage, openTrace } from '../../bench/checker/page.ts';
import { checkViews } from '../../bench/checker/check-bursts.ts';
import { selectRanges } from '../../reports/outcomes/ranges.ts';
import { joinIds } from '../../reports/outcomes/join-ids.ts';
import { loadText, simulate } from '../simulation.ts';

function simulateReport(text: string): RunReport {
  const [scenario] = loadText('trace.yaml', `name: trace\nnodes: [mq1, mq2, mq3]\n${text}`);
  return simulate(scenario!, { seed: 1, forReport: true }).report!('');
}

describe('a backlog that is lost with the promotion of an unsynchronised mirror', () => {
  const report = simulateReport(`rabbitmq: "3.13"
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: exactly, ha-params: 2, ha-promote-on-shutdown: always } }]
queues: [{ name: jobs, declare_on: mq1, backlog: 300 }]
workloads:
  - { name: scheduler, publish: { routing_key: jobs, via: [mq1, mq2, mq3], rate: 1/s, stop: 80s, confirms: true } }
  - { name: runner, consume: { queue: jobs, via: [mq1, mq2, mq3], prefetch: 5, processing_time: 500ms } }
chaos: [{ at: 10s, rolling_restart: [mq1, mq2, mq3], downtime: 10s, pause: 15s }]
`);
  const { trace, rows, describe: describeRow } = openTrace(report)!;
  const deciding = trace.steps[trace.decisions[0]!.index]!;

  test('begins with the nodes that stored it', () => {
    expect(describeRow(rows[0]!).sentence).toMatch(
      /^It is part of the starting backlog, .* on mq1 and mq\d$/,
    );
    expect(getLast(rows[0]!).held).toHaveLength(2);
  });

  test('is decided by the promotion, when only the stopped leader has it', () => {
    expect(deciding.record).toBe('queue_promoted');
    const setting = { ...buildChartData(report), events: report.events, listings: report.listings };
    const findWord = (node: string) => findRole(setting, 'jobs', node, deciding.timeUs).word;
    expect([deciding.node, ...deciding.held.map(({ node }) => node)].map(findWord)).toEqual([
      'leader',
      'down',
    ]);
  });

  test('has one time in its trace, in the lane and in "Why", although the old leader erases it later', () => {
    const times = report.timelines.cells.filter(({ kind }) => kind === 'lost').map(({ atUs }) => atUs);
    expect(new Set(times)).toEqual(new Set([deciding.timeUs]));
    expect(buildChartData(report).why.at(-1)!.timeUs).toBe(deciding.timeUs);
    expect(trace.steps.at(-1)!.timeUs).toBeGreaterThan(deciding.timeUs + 5_000_000);
  });

  test('has causes that add up to its loss', async () => {
    const page = await renderReport(report, 'static');
    const lost = countMessages(report.result, 'lost');
    const parts = [...page.matchAll(/class="cause"[^>]*>\s*<b\s*>(\d+) lost/g)];
    expect(parts.reduce((sum, [, count]) => sum + Number(count), 0)).toBe(lost);
  });

  test('passes the check of pages, which notices a second time', () => {
    expect(checkPage(report)).toEqual([]);
    const cells = report.timelines.cells.map((cell) => ({ ...cell, atUs: cell.atUs + 12_000_000 }));
    const violations = [...checkViews({ ...report, timelines: { ...report.timelines, cells } })];
    expect(new Set(violations.map(({ claim }) => claim))).toEqual(
      new Set(['lane: redelivered', 'lane: duplicated', 'lane: lost']),
    );
  });
});

describe('a message that is republished six times while its queue has no quorum', () => {
  const report = simulateReport(`rabbitmq: "4.2"
queues: [{ name: orders, type: quorum, declare_on: mq1 }]
workloads:
  - name: api
    publish: { routing_key: orders, via: mq1, rate: 1/s, stop: 2m, confirms: true, confirm_timeout: 10s, republish_unconfirmed: true }
  - { name: worker, consume: { queue: orders, via: mq1, prefetch: 10, processing_time: 10ms } }
chaos: [{ at: 30s, power_off: mq3 }, { at: 40s, power_off: mq2 }, { at: 100s, start: mq2 }]
`);
  const { trace, rows, describe: describeRow } = openTrace(report, 'api-40')!;

  test('folds its republishes into one row', () => {
    const republishes = rows.filter(({ steps }) => steps[0]!.how === 'again');
    expect(republishes.map(describeFold)).toEqual(['6 times, every 10 s since 0:50.000']);
    expect(checkPage(report)).toEqual([]);
  });

  test('has seven copies, of which the second is the duplicate', () => {
    const copies = trace.steps.filter(({ record }) => record === 'delivered').map(({ copy }) => copy);
    expect(copies).toEqual([1, 2, 3, 4, 5, 6, 7]);
    expect(trace.decisions.map(({ name, index }) => [name, trace.steps[index]!.copy])).toEqual([
      ['duplicate', 2],
    ]);
    expect(trace.steps.at(-1)!.held).toEqual([]);
  });

  test('can follow one copy, with arrows that point the way it went', () => {
    const own = listTraceRows(trace, 2).filter((row) => getLast(row).copy > 0);
    expect(own.map((row) => getLast(row).copy)).toEqual([2, 2, 2, 2]);
    expect([rows[0]!, ...own].flatMap((row) => describeRow(row).arrows)).toEqual([
      { from: PUBLISHER, to: 'mq1', kind: 'message' },
      { from: 'mq1', to: 'mq1', kind: 'message' },
      { from: 'mq1', to: 'mq2', kind: 'message' },
      { from: 'mq1', to: CONSUMER, kind: 'message' },
      { from: CONSUMER, to: 'mq1', kind: 'answer' },
    ]);
  });

  test('would fit on a screen even if no two steps were alike', () => {
    const steps = Array.from({ length: 300 }, (_, index) => ({
      ...trace.steps[0]!,
      record: `r${index}`,
      index,
    }));
    const folded = foldSteps(steps, new Set([100, 200]), new Set());
    expect(folded.length).toBeLessThanOrEqual(TRACE_ROWS_MAX);
    const visible = folded.filter(({ kind }) => kind === 'act').map((row) => getLast(row).index);
    expect(visible).toEqual(expect.arrayContaining([0, 100, 200, 299]));
  });
});

test('a dead-lettered message is decided by its move, and is then held in the target only', () => {
  const report = simulateReport(`rabbitmq: "4.2"
queues:
  - { name: work, declare_on: mq1, arguments: { x-message-ttl: 1000, x-dead-letter-exchange: "", x-dead-letter-routing-key: dead } }
  - { name: dead, declare_on: mq2 }
workloads: [{ name: api, publish: { routing_key: work, via: mq1, rate: 1/s, stop: 3s, confirms: true } }]
`);
  const { trace } = openTrace(report, 'api-1')!;
  expect(trace.decisions.map(({ name, index }) => [name, trace.steps[index]!.how])).toEqual([
    ['dead-lettered', 'expired'],
  ]);
  const stored = trace.steps.findLast(({ record }) => record === 'copy_stored')!;
  expect(stored.held).toMatchObject([{ queue: 'dead', node: 'mq2' }]);
});

test('in a split-brain, each acknowledgement goes to the leader that delivered the message', () => {
  const report = simulateReport(`rabbitmq: "3.10"
net_ticktime: 2s
policies: [{ name: ha, pattern: jobs, definition: { ha-mode: all } }]
queues: [{ name: jobs, declare_on: mq1, backlog: 1 }]
workloads:
  - { name: left, consume: { queue: jobs, via: mq1, start: 10s, processing_time: 11ms } }
  - { name: right, consume: { queue: jobs, via: mq2, start: 10s, processing_time: 10ms } }
chaos: [{ at: 1s, partition: [mq1] }]
settle: 15s
`);
  const { rows } = openTrace(report)!;
  const deliveries = rows.filter(({ steps }) => steps[0]!.record === 'copy_taken');
  for (const { steps } of deliveries) expect(steps[1]!.source).toBe(steps[0]!.node);
  const answers = rows.filter(({ steps }) => steps[0]!.record === 'acked').map(({ steps }) => steps);
  const wentToMq1 = answers.map(([ack, removal]) => [ack!.node, removal!.node === 'mq1'] as const);
  expect(Object.fromEntries(wentToMq1)).toEqual({ left: true, right: false });
});

test('a loss that is scattered over thousands of ranges is counted in full, and each message has its cause', () => {
  const report = simulateReport(`rabbitmq: "4.2"
queues: [{ name: kept, declare_on: mq2 }, { name: doomed, declare_on: mq1 }]
workloads:
  - { name: api, publish: { routing_key: [kept, doomed], via: mq2, rate: 1000/s, messages: 4400, confirms: true } }
chaos: [{ at: 8s, wipe_disk: mq1 }, { at: 9s, rabbitmqctl: forget_cluster_node mq1, on: mq2 }]
settle: 5s
`);
  expect(countMessages(report.result, 'lost')).toBe(2_200);
  expect(joinIds(selectRanges(report, { kind: 'lost' })!)).toMatchObject([
    { first: 2, step: 2, messages: 2_200 },
  ]);
  expect(openTrace(report, 'api-4400')!.trace.decisions).toMatchObject([
    { name: 'lost', fate: { lost: 2_200 } },
  ]);
});

test('with coarse times, the step that lost a message still has the time of its cause', () => {
  const report = simulateReport(`rabbitmq: "4.2"
queues: [{ name: jobs, declare_on: mq1, backlog: 1 }]
workloads: [{ name: late, consume: { queue: jobs, via: mq2, start: 20s } }]
chaos: [{ at: 1234567us, wipe_disk: mq1 }, { at: 9s, rabbitmqctl: forget_cluster_node mq1, on: mq2 }]
settle: 5s
`);
  const flow = unpackFlow(report.flow, report.flow.bytes);
  const timesUs = flow.timesUs.map((us) => Math.floor(us / 100) * 100);
  const setting = { ...buildChartData(report), events: report.events, listings: report.listings };
  const describeTrace = ({ steps, decisions }: MessageTrace) => ({
    steps: steps.map(({ record, timeUs }) => [record, formatTime(Math.max(0, timeUs))]),
    deciding: decisions.map(({ index }) => index),
  });
  expect(describeTrace(buildTrace({ ...flow, timesUs, quantumUs: 100 }, 0, setting))).toEqual(
    describeTrace(buildTrace(flow, 0, setting)),
  );
});
