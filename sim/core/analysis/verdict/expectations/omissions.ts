/** Finds what the limits of a passing run do not count, and suggests a further limit that would catch it. */
import type { Bound, Expectations, MetricExpectation, Scenario } from '../../../scenario/model.ts';
import type { JobState } from '../../../scenario/results.ts';
import { usesConfirms } from '../../../scenario/warnings/metric-table.ts';
import type { JobGroup } from '../../result/work.ts';
import { type MetricSet, satisfies } from './expect-metrics.ts';
import type { RunEvidence } from './expectations.ts';
import { defineStatements } from '../../result/statement.ts';
import type { JudgedCheck } from './judged-check.ts';
import type { OmittedSubjects, WiderMetric, OmissionNote, Omission } from '../notes/omission.ts';

const stateOmitted = defineStatements<OmittedSubjects>();

/** The run, or one of its workloads or queues, with the limits that the scenario has for it. */
interface LimitedSubject {
  readonly key: 'messages' | 'workloads' | 'queues';
  readonly name: string | null;
  readonly metrics: MetricSet;
  readonly limits: readonly Omit<MetricExpectation, 'text'>[];
}

/** For each count, the wider metric that includes the messages which it leaves out. */
const WIDER_COUNTS: Readonly<Record<string, WiderMetric | undefined>> = {
  out_of_order: 'processed_out_of_order',
  ahead_of_urgent: 'processed_ahead_of_urgent',
  exactly_once: 'waiting_twice',
  duplicates: 'waiting_twice',
  duplicated: 'waiting_twice',
  processed_repeatedly: 'waiting_twice',
};

/** The states of jobs that have no end-to-end latency, with the limits by which a check can accept them. */
const UNPROCESSED: Partial<Record<JobState, readonly string[]>> = {
  gone: ['gone', 'lost', 'dropped', 'unprocessed'],
  waiting: ['waiting', 'unfinished', 'stuck', 'unprocessed'],
  parked: ['parked', 'parked_healthy', 'unprocessed'],
  refused: ['refused', 'unconfirmed', 'unprocessed'],
};

export function noteOmissions(
  scenario: Scenario,
  checked: readonly JudgedCheck[],
  evidence: RunEvidence,
): readonly OmissionNote[] {
  const { expect } = scenario;
  if (expect === null || expect.hazard || checked.some(({ held }) => !held)) return [];
  const limited = new Set(checked.map(({ path }) => path.slice(1).join('.')));
  const accepted = new Set([
    ...(expect.openColumns ?? []),
    ...checked.filter(({ observed }) => observed !== 0).map(({ path }) => String(path.at(-1))),
  ]);
  const find = (scope: LimitedSubject, metric: string, bounds: readonly Bound[]): Omission | undefined => {
    if (metric in WIDER_COUNTS) return findUncounted(scope, metric, bounds);
    // Only upper limits are examined, because only they are easier to meet without the unfinished messages.
    if (holds(Infinity, bounds, scope)) return undefined;
    if (metric.startsWith('call_latency_')) return findUnanswered(scope, accepted);
    if (metric.startsWith('confirm_latency_')) return findUnconfirmed(scope, scenario, evidence);
    return metric.startsWith('end_to_end_') ? findUnprocessed(scope, evidence, accepted) : undefined;
  };
  const notes = new Map<string, OmissionNote>();
  for (const scope of listScopes(expect, evidence))
    for (const { figure: metric, bounds, line } of scope.limits) {
      const found = find(scope, metric, bounds);
      const key = found?.path.join('.') ?? '';
      if (found === undefined || limited.has(key) || notes.has(key)) continue;
      notes.set(key, { kind: 'limit_omits', line, limit: metric, ...found });
    }
  return [...notes.values()];
}

function listScopes(expect: Expectations, evidence: RunEvidence): readonly LimitedSubject[] {
  const { guarantee, scorecard = [], work = [], strictness, openColumns = [] } = expect;
  const none = [{ comparison: '=', than: 0 }] as const;
  const columns = scorecard.flatMap((each) =>
    each.column === 'duplicates' ? { ...each, figure: each.column } : [],
  );
  const isImplied = strictness !== undefined && columns.length === 0 && !openColumns.includes('duplicates');
  const limits = [
    ...(guarantee ? [{ figure: guarantee.name, bounds: none, line: guarantee.line }] : []),
    ...(isImplied ? [{ figure: 'duplicates', bounds: none, line: expect.line }] : columns),
    ...work.flatMap(({ consumer, figures: own }) => (consumer === null ? own : [])),
    ...expect.messages,
    ...expect.availability,
  ];
  return [
    { key: 'messages', name: null, metrics: evidence.messages, limits },
    ...(['workloads', 'queues'] as const).flatMap((key) =>
      expect[key].map(({ name, figures: own }) => ({
        key,
        name,
        metrics: (key === 'queues' ? evidence.byQueue : evidence.byWorkload).get(name) ?? {},
        limits: own,
      })),
    ),
  ];
}

function holds(value: number, bounds: readonly Bound[], { metrics }: LimitedSubject): boolean {
  return bounds.every((bound) => satisfies(value, bound, metrics));
}

function toPath({ key, name }: LimitedSubject, metric: string): readonly string[] {
  return name === null ? [key, metric] : [key, name, metric];
}

function findUncounted(
  scope: LimitedSubject,
  limited: string,
  bounds: readonly Bound[],
): Omission | undefined {
  const metric = WIDER_COUNTS[limited]!;
  const count = scope.metrics[metric] ?? 0;
  if (!holds(0, bounds, scope) || holds(count, bounds, scope)) return undefined;
  return {
    what: stateOmitted('uncounted', metric, count),
    path: toPath(scope, metric),
    bound: '0',
  };
}

function findUnanswered(scope: LimitedSubject, accepted: ReadonlySet<string>): Omission | undefined {
  const read = (metric: string): number => scope.metrics[metric] ?? 0;
  const unanswered = read('calls') - read('calls_answered');
  const metric = ['calls_timed_out', 'calls_failed'].find((each) => read(each) === unanswered);
  if (unanswered <= 0 || accepted.has('calls_answered')) return undefined;
  return {
    what: stateOmitted('unanswered', unanswered, read('calls')),
    path: toPath(scope, metric ?? 'calls_answered'),
    bound: metric === undefined ? '"= calls"' : '0',
  };
}

function findUnconfirmed(
  scope: LimitedSubject,
  { workloads }: Scenario,
  { byWorkload }: RunEvidence,
): Omission | undefined {
  const names = scope.name === null ? workloads.filter(usesConfirms).map(({ name }) => name) : [scope.name];
  const [worst] = names
    .map((name) => {
      const { published, confirmed } = byWorkload.get(name) ?? {};
      return { name, published: published ?? 0, missing: (published ?? 0) - (confirmed ?? 0) };
    })
    .toSorted((a, b) => b.missing - a.missing);
  if (worst === undefined || worst.missing <= 0) return undefined;
  const { name, published, missing } = worst;
  return {
    what: stateOmitted('unconfirmed', name, missing, published),
    path: ['workloads', name, 'confirmed'],
    bound: '"= published"',
  };
}

function findUnprocessed(
  { key, name }: LimitedSubject,
  { work }: RunEvidence,
  accepted: ReadonlySet<string>,
): Omission | undefined {
  const isOwn = ({ queue, publishers, consumers }: JobGroup): boolean =>
    name === null ||
    (key === 'queues' ? [queue] : [...publishers, ...consumers]).some((each) =>
      `${name}.`.startsWith(`${each}.`),
    );
  const groups = work.groups.filter(
    (group) => isOwn(group) && UNPROCESSED[group.state]?.some((each) => accepted.has(each)) === false,
  );
  const [largest] = groups.toSorted((a, b) => b.jobs - a.jobs);
  if (largest === undefined) return undefined;
  const messages = groups.reduce((sum, group) => sum + (name === null ? group.messages : group.jobs), 0);
  return {
    what: stateOmitted('unprocessed', messages),
    path: ['work', largest.state],
    bound: '0',
  };
}

/** True for a note on what a passing check leaves out, which every answer and test states. */
export function isOmission({ kind }: { readonly kind: string }): boolean {
  return kind === 'limit_omits' || kind === 'key_replaced';
}
