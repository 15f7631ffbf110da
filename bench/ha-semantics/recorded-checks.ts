/**
 * Judges a recording of one real run by the expectations of its claim. `conform` only compares it with seeds, within
 * tolerances. An expectation that a recording cannot answer fails, so a claim has to be stated in what clients and
 * operators can see.
 */
import { checkMetrics, satisfies } from '../../sim/analysis/checks/expect-metrics.ts';
import { checkTimeline } from '../../sim/analysis/checks/expect-timeline.ts';
import type { KeptEvent } from '../../sim/analysis/checks/timeline.ts';
import type { ColumnExpectation } from '../../sim/scenario/expect-model.ts';
import type { MomentExpectation, Scenario } from '../../sim/scenario/model.ts';
import type { ConformanceRecording } from '../../sim/tools/conform/conformance/recording.ts';
import { SECOND_US } from '../../sim/time.ts';

interface RecordedCheck {
  readonly line: number;
  readonly observed: unknown;
  readonly held: boolean;
}

/** The questions of a recording that stand for events, by event. The groups of a pattern are the event's fields. */
const EVENT_QUESTIONS: Readonly<Record<string, RegExp>> = {
  nodedown: /^(?<node>\S+) nodedown (?<peer>\S+)$/,
  rabbit_down: /^(?<node>\S+) rabbit_down (?<peer>\S+)$/,
  node_paused: /^(?<node>\S+) node_paused$/,
  node_started: /^(?<node>\S+) application started$/,
  node_resumed: /^(?<node>\S+) application started$/,
  queue_promoted: /^(?<node>\S+) queue_promoted (?<queue>\S+)$/,
  autoheal_winner: /^autoheal_winner (?<winner>\S+)$/,
  consumer_cancelled: /^(?<workload>\S+) consumer_cancelled$/,
  operator: /^rabbitmqctl \S+ on (?<on>\S+)$/,
  amqp_reply: /^(?<method>\S+) via (?<node>\S+) #\d+$/,
};

const QUEUE_VIEW =
  /^master (?<leader>\w+), mirrors \[(?<mirrors>.*)\], synchronised \[(?<synchronised_mirrors>.*)\]$/;

export function checkRecordedRun(
  scenario: Scenario,
  recording: ConformanceRecording,
): readonly RecordedCheck[] {
  if (recording.repeats !== 1) throw new Error(`${recording.name} must be recorded with --repeat 1`);
  const expect = scenario.expect!;
  const counters = takeFirstRun(recording.figures);
  const events = listEvents(recording);
  const unanswerable = [
    expect.anyOf,
    expect.causes,
    expect.series,
    expect.services,
    expect.guarantee,
    expect.sometimes,
  ];
  return [
    ...(expect.scorecard ?? []).map((each) => checkColumn(each, scenario, recording)),
    ...(expect.outcomes ?? []).flatMap((each) =>
      checkMetrics([each], each.subject === null ? { processed: counters['delivered_unique'] } : {}),
    ),
    ...checkMetrics(expect.messages, counters),
    ...checkMetrics(expect.availability, recording.runs![0]!),
    ...expect.workloads.flatMap(({ name, figures }) =>
      checkMetrics(figures, takeFirstRun(recording.workload_figures?.[name] ?? {})),
    ),
    ...(expect.queues ?? []).flatMap(({ name, figures }) =>
      checkMetrics(figures, takeFirstRun(recording.queue_figures?.[name] ?? {})),
    ),
    ...expect.at.flatMap((row) => checkEnd(row, recording)),
    ...expect.timeline.map((row) =>
      row.event in EVENT_QUESTIONS ? checkTimeline(row, events) : leaveUnanswered(row),
    ),
    ...unanswerable
      .flat()
      .filter(Boolean)
      .map(() => leaveUnanswered(expect)),
  ].map(({ line, observed, held }) => ({ line, observed, held }));
}

function leaveUnanswered({ line }: { readonly line: number }): RecordedCheck {
  return { line, observed: 'not in a recording', held: false };
}

function takeFirstRun(figures: ConformanceRecording['figures']): Record<string, number | undefined> {
  return Object.fromEntries(Object.entries(figures).map(([name, [value]]) => [name, value]));
}

function checkColumn(
  expected: ColumnExpectation,
  { nodes }: Scenario,
  { runs }: ConformanceRecording,
): RecordedCheck {
  const { line } = expected;
  const run: Readonly<Record<string, number | undefined>> = runs![0]!;
  if (expected.column !== 'ends') {
    const observed = run[expected.column];
    const held = observed !== undefined && expected.bounds.every((bound) => satisfies(observed, bound));
    return { line, observed, held };
  }
  const endings = [
    ['cluster_down', run['nodes_down'] === nodes.length],
    ['queue_down', run['queue_down'] !== 0],
    ['partitioned', run['partitioned'] !== 0],
    ['degraded', run['nodes_down'] !== 0],
  ] as const;
  const observed = endings.find(([, applies]) => applies)?.[0] ?? 'healthy';
  return { line, observed, held: expected.anyOf.includes(observed) };
}

/** Every running node has to show the queue as expected. A recording lists mirrors by name, and not by age. */
function checkEnd(row: MomentExpectation, { answers }: ConformanceRecording): readonly RecordedCheck[] {
  if (row.timeUs !== null || row.queues.length === 0) return [leaveUnanswered(row)];
  return row.queues.flatMap(({ name, fields }) => {
    const views = Object.entries(answers)
      .filter(([question]) => question.startsWith(`at the end: ${name} as `))
      .map(([, given]) => QUEUE_VIEW.exec(Object.keys(given)[0]!)?.groups);
    return fields.map((field) => {
      if (field.kind === 'count' || views.length === 0) return leaveUnanswered(field);
      const allowed = field.kind === 'value' ? field.anyOf : [field.nodes.toSorted().join()];
      const observed = views.map((view) => view?.[field.field]);
      const held = observed.every((value) => value !== undefined && allowed.includes(value));
      return { line: field.line, observed, held };
    });
  });
}

/** A recording has the time of the first event of each question. Replies have only their outcome. */
function listEvents({ answers, times }: ConformanceRecording): readonly KeptEvent[] {
  return Object.entries(EVENT_QUESTIONS).flatMap(([event, pattern]) =>
    Object.entries(answers).flatMap(([question, given]) => {
      const fields = pattern.exec(question)?.groups;
      if (fields === undefined) return [];
      const [answer] = Object.keys(given);
      const reply = { operator: { exit: Number(answer !== 'ok') }, amqp_reply: { code: Number(answer) } }[
        event
      ];
      return { event, timeUs: (times[question]?.[0] ?? 0) * SECOND_US, fields: { ...fields, ...reply } };
    }),
  );
}
