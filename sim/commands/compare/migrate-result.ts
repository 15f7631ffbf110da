/**
 * Brings a result of an earlier release into today's shape. Only this file knows format 1, which has no field `format`.
 */
import { SECOND_US } from '../../time.ts';
import { scoreCounters, summariseCounts } from '../../analysis/result/counter-scorecard.ts';
import { renameFormerHeadline } from '../../analysis/result/former-headline.ts';
import { renameFormerMetrics, renameFormerMetricsOfEach } from '../../analysis/result/former-metrics.ts';
import { classifyGroup } from '../../analysis/result/job-outcomes.ts';
import type { JsonScorecard, HeadlineName } from '../../analysis/result/json-result.ts';
import type { RunResult, TimelineEvent, WaitCauseKind, Rating } from '../../analysis/result/result.ts';
import { countColumns, getColumn } from '../../analysis/result/scorecard-columns.ts';
import type { PeriodInSeconds, RunWaitCauses } from '../../analysis/result/wait-cause.ts';
import type { WaitedFor, ClientWait } from '../../analysis/result/wait.ts';
import { measureScorecard } from '../../analysis/scorecard/scorecard.ts';
import { writeProblems } from '../../output/document/json/write-answer.ts';
import {
  RESULT_FORMAT,
  writeDetails,
  writeScorecard,
  writeSeries,
} from '../../output/document/json/write-result.ts';
import type { SavedResult } from './saved-result.ts';
import { rateSummary } from '../../analysis/result/problem-summary.ts';
import { getHeadlineWords, readHeadlineName } from '../../output/words/headline-kinds.ts';

type FirstField =
  | 'scenario'
  | 'seed'
  | 'matrix'
  | 'messages'
  | 'timeline'
  | 'failures'
  | 'trace_hash'
  | 'verdict';

interface FormerWait {
  readonly from: number;
  readonly until: number;
  readonly ongoing?: true;
  readonly cut_short?: true;
  readonly between_turns?: true;
}

/** Format 1 lists the waits of clients among its standstills. */
interface FormerStall extends PeriodInSeconds {
  readonly kind: WaitCauseKind;
  readonly longest_wait?: number;
  readonly waited_until_stop?: number;
  readonly unused?: true;
}

/** The standstills of format 1 that left the clients able to work. */
const WITHOUT_OUTAGE: ReadonlySet<WaitCauseKind> = new Set([
  'cluster_split',
  'partitioned',
  'node_down',
  'long_wait',
]);

/** Each release added fields, so all but those of the first can be absent. */
type FormerResult = Pick<RunResult, FirstField> &
  Partial<Omit<RunResult, 'answer' | 'headline' | keyof RunWaitCauses>> & {
    readonly headline?: { readonly kind: HeadlineName; readonly gravity: Rating };
    readonly outcome?: { readonly kind: HeadlineName };
    readonly worst_clients?: Partial<
      Record<'without_confirm' | 'blocked' | 'with_backlog', FormerWait | null>
    >;
    readonly queue_waits?: readonly FormerWait[];
    readonly standstills?: readonly FormerStall[];
    readonly answer?: Pick<RunResult['answer'], 'label' | 'why' | 'caveats' | 'problems' | 'chain'> & {
      readonly what_happened: string;
    };
  };

/** A result of this release stays as it is. */
export function migrateResult(stored: object): SavedResult {
  if (!('format' in stored)) return migrateFirstFormat(stored as FormerResult);
  const result = stored as SavedResult;
  const { headline, scorecard } = result;
  return { ...result, headline: { ...headline, kind: renameFormerHeadline(headline.kind, scorecard) } };
}

function migrateFirstFormat(former: FormerResult): SavedResult {
  const { answer, messages, nodes = {}, availability, expectations, notes = [] } = former;
  const scorecard = measureFormerScorecard(former);
  const name = former.headline?.kind ?? former.outcome?.kind;
  const problem = name
    ? readHeadlineName(renameFormerHeadline(name, scorecard))
    : summariseCounts(former, scoreCounters({ messages, nodes }));
  const words = getHeadlineWords(problem);
  return {
    format: RESULT_FORMAT,
    scenario: former.scenario,
    rabbitmq: former.rabbitmq,
    release: former.release,
    known_bugs: former.known_bugs,
    seed: former.seed,
    matrix: former.matrix,
    duration: former.duration ?? 0,
    verdict: former.verdict,
    failures: former.failures,
    expectations: expectations ?? { held: 0, failed: former.failures.length, undecided: 0 },
    headline: {
      label: answer?.label ?? words.label,
      sentence: answer?.what_happened ?? `This run ${words.predicate}.`,
      kind: words.name,
      gravity: former.headline?.gravity ?? rateSummary(problem),
    },
    scorecard,
    answer: {
      problems: writeProblems(answer ?? {}),
      why: answer?.why,
      do_this: null,
      caveats: [...(answer?.caveats ?? []), ...notes.map(({ sentence }) => sentence)],
    },
    by_queue: renameFormerMetricsOfEach(addQueueOutcomes(former)),
    by_workload: renameFormerMetricsOfEach(former.by_workload ?? {}),
    series: plotFormerSeries(former),
    steps: former.steps,
    timeline: joinBursts(former.timeline),
    messages: renameFormerMetrics(messages),
    availability,
    services: former.services,
    clients: former.clients,
    resources: former.resources,
    nodes,
    queues: former.queues ?? {},
    fast_forward: former.fast_forward,
    unsettled: former.unsettled,
    handler_log: former.handler_log,
    trace_hash: former.trace_hash,
    ...writeDetails({ ...former, answer: undefined, headline: undefined }),
  };
}

/** Undefined for a result of a release that did not track processing. */
function measureFormerScorecard(former: FormerResult): JsonScorecard | undefined {
  const { work, messages, standstills, worst_clients: worst } = former;
  if (work === undefined || standstills === undefined || worst === undefined) return undefined;
  const result = {
    ...former,
    disruptions: standstills,
    waits: listFormerWaits(former),
  } as unknown as RunResult;
  return writeScorecard({ work, messages, scorecard: measureScorecard(result) });
}

/** The waits that decide the outage, which format 1 has in three lists. Who waited does not matter for that. */
function listFormerWaits(former: FormerResult): readonly ClientWait[] {
  const { worst_clients: worst = {}, queue_waits: ofQueues = [], standstills = [], duration = 0 } = former;
  const convert = (awaited: WaitedFor, wait: FormerWait | null | undefined): readonly ClientWait[] => {
    if (!wait || wait.between_turns) return [];
    const isOpen = wait.cut_short ?? (awaited === 'unblock' && wait.until >= duration);
    const end = isOpen ? 'cut_short' : 'recovered';
    const [fromUs, untilUs] = [Math.round(wait.from * SECOND_US), Math.round(wait.until * SECOND_US)];
    return [{ clients: [], awaited, fromUs, untilUs, end: wait.ongoing ? 'never' : end }];
  };
  const ofStandstills = standstills.flatMap((stall): FormerWait | readonly FormerWait[] => {
    const { kind, from, until, longest_wait: longest, waited_until_stop: waited } = stall;
    if (waited !== undefined) return { from, until: from + waited, cut_short: true };
    if (until === null && !stall.unused && !WITHOUT_OUTAGE.has(kind))
      return { from, until: duration, ongoing: true };
    if (until === null || (kind !== 'long_wait' && kind !== 'not_published')) return [];
    return { from, until: longest === undefined ? until : from + longest };
  });
  return [
    ...convert('confirm', worst.without_confirm),
    ...convert('unblock', worst.blocked),
    ...[worst.with_backlog, ...ofQueues].flatMap((wait) => convert('delivery', wait)),
    ...ofStandstills.flatMap((wait) => convert('recovery', wait)),
  ];
}

function addQueueOutcomes({
  by_queue: counters = {},
  work,
  messages,
}: FormerResult): SavedResult['by_queue'] {
  const none = work && Object.fromEntries(countColumns.map((column) => [column, 0]));
  const queues = new Map(Object.entries(counters).map(([name, own]) => [name, { ...own, ...none }]));
  for (const group of work?.groups ?? []) {
    const outcome = classifyGroup(group, messages);
    if (outcome === null) continue;
    const own = queues.get(group.queue) ?? { ...none };
    queues.set(group.queue, { ...own, [getColumn(outcome)]: own[getColumn(outcome)]! + group.jobs });
  }
  return Object.fromEntries(queues) as SavedResult['by_queue'];
}

/** Format 1 has one series for lost and dropped messages, and none for stuck ones. Their groups have the times. */
function plotFormerSeries({ series, work, messages }: FormerResult): SavedResult['series'] {
  if (series === undefined) return undefined;
  const { lost, unconfirmed, duplicated, redelivered } = series;
  if (work === undefined)
    return { ...writeSeries({ lost, unconfirmed, duplicates: duplicated, redelivered }), by_queue: {} };
  const plotGroups = (column: string) =>
    work.groups
      .flatMap((group) => {
        const outcome = classifyGroup(group, messages);
        return outcome !== null && getColumn(outcome) === column ? { at: group.from, count: group.jobs } : [];
      })
      .toSorted((a, b) => a.at - b.at);
  const ofGroups = writeSeries(
    Object.fromEntries(countColumns.map((column) => [column, plotGroups(column)])),
  );
  return {
    ...ofGroups,
    ...(ofGroups.dropped.length === 0 && { lost: work.series.gone }),
    ...(ofGroups.lost.length === 0 && ofGroups.dropped.length > 0 && { dropped: work.series.gone }),
    ...(ofGroups.unconfirmed.length === 0 && { refused: work.series.refused }),
    duplicates: work.series.repeated,
    redelivered,
    by_queue: {},
  };
}

/** Format 1 has an event for each message. Those with the same queue and cause become one. */
function joinBursts(timeline: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const events = new Map<unknown, TimelineEvent>();
  for (const each of timeline) {
    const { time, event, id, queue, hazard, rule } = each;
    if (event !== 'message_lost' && event !== 'message_duplicated') {
      events.set(each, each);
      continue;
    }
    const key = JSON.stringify([event, queue, hazard, rule]);
    const first = events.get(key) ?? {
      time,
      event,
      until: time,
      count: 0,
      id: id!,
      queue: queue!,
      hazard: hazard!,
      rule: rule!,
    };
    events.set(key, { ...first, until: time, count: Number(first['count']) + 1 });
  }
  return [...events.values()];
}
