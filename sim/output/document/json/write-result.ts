/** Writes the public result of a run. Nothing else turns the internal result into output for programs. */
import type {
  JsonResult,
  JsonScorecard,
  JsonSeries,
  JsonWorkload,
  OutcomeCounts,
} from '../../../analysis/result/json-result.ts';
import { sumCounts } from '../../../analysis/result/damage-shares.ts';
import type { OutcomesOverTime, OutcomeTotals } from '../../../analysis/result/outcome-breakdown.ts';
import type { RunResult } from '../../../analysis/result/result.ts';
import { countColumns } from '../../../analysis/result/scorecard-columns.ts';
import { completeFailureCauses } from '../../words/main-cause.ts';
import { writeAnswer, writeHeadline, writeProblems } from './write-answer.ts';
import { nameHeadline } from '../../words/headline-kinds.ts';

export const RESULT_FORMAT = 2;

/** `hasDetails` adds the lanes, the rules, and the other views of the cluster. */
export function writeResult(result: RunResult, hasDetails = false): JsonResult {
  const { answer, breakdown, expectations } = result;
  const isUnchecked =
    result.verdict === 'passed' && Object.values(expectations).every((count) => count === 0);
  const notes = result.notes.map(({ sentence }) => sentence);
  return omitUndefined({
    format: RESULT_FORMAT,
    scenario: result.scenario,
    rabbitmq: result.rabbitmq,
    release: result.release,
    known_bugs: result.known_bugs,
    seed: result.seed,
    matrix: result.matrix,
    duration: result.duration,
    verdict: isUnchecked ? 'unchecked' : result.verdict,
    failures: completeFailureCauses(result.failures, answer),
    expectations,
    headline: { ...writeHeadline(answer), kind: nameHeadline(result.headline) },
    scorecard: writeScorecard(result),
    answer: { ...writeAnswer(answer, notes), problems: writeProblems(answer) },
    by_queue: writeQueues(result),
    by_workload: writeWorkloads(result),
    series: {
      ...writeSeries(breakdown.series),
      by_queue: mapValues(breakdown.byQueue, writeSeries),
    },
    steps: result.steps,
    timeline: result.timeline,
    messages: result.messages,
    availability: result.availability,
    services: result.services,
    clients: result.clients,
    resources: result.resources,
    nodes: result.nodes,
    queues: result.queues,
    fast_forward: result.fast_forward,
    unsettled: result.unsettled,
    handler_log: result.handler_log,
    trace_hash: result.trace_hash,
    ...(hasDetails && writeDetails(result)),
  });
}

export function writeDetails(result: Partial<RunResult>): Partial<JsonResult> {
  return {
    lanes: result.lanes,
    rules: result.rules,
    gaps: result.proof?.gaps,
    members: result.members,
    running: result.running,
    views: result.views,
    at_stake: result.at_stake,
    outbox_waits: result.outbox_waits,
    queue_risks: result.queue_risks,
    assumed_timeouts: result.assumed_timeouts,
    publisher_protocols: result.publisher_protocols,
  };
}

export function writeScorecard({
  scorecard,
  work,
  messages,
}: Pick<RunResult, 'scorecard' | 'work' | 'messages'>): JsonScorecard {
  const { absentNodes, atStake, isIncomplete, ...columns } = scorecard;
  return {
    total: work.total,
    processed: work.processed_once + work.processed_repeatedly,
    ...columns,
    redelivered: messages.redelivered,
    ...(absentNodes && { absent_nodes: absentNodes }),
    ...(atStake !== undefined && { at_stake: atStake }),
    ...(isIncomplete && { is_incomplete: true }),
  };
}

function writeQueues({ by_queue: counters, breakdown: { byQueue } }: RunResult): JsonResult['by_queue'] {
  const totals = new Map(
    Object.entries(byQueue).map(([name, { redelivered: _redelivered, ...series }]) => [
      name,
      mapValues(series, sumCounts),
    ]),
  );
  const ofBroker = new Map(Object.entries(counters));
  const names = new Set([...ofBroker.keys(), ...totals.keys()]);
  return Object.fromEntries(
    [...names].map((name) => [name, { ...ofBroker.get(name), ...fillOutcomes(totals.get(name)) }]),
  );
}

function writeWorkloads({
  by_workload: counters,
  breakdown,
  work,
  services,
}: RunResult): JsonResult['by_workload'] {
  const published = new Map(Object.entries(breakdown.byPublisher));
  const consumed = new Map(Object.entries(breakdown.byConsumer));
  const consumers = new Set([...Object.keys(work.by_consumer), ...consumed.keys()]);
  const workloads = new Set([
    ...(services?.nodes.flatMap((node) => node.workloads) ?? []),
    ...published.keys(),
    ...consumers,
  ]);
  const ofBroker = new Map(Object.entries(counters));
  const writeOutcomes = (name: string): JsonWorkload => {
    if (!workloads.has(name)) return {};
    const outputs = fillOutcomes(published.get(name));
    if (!consumers.has(name)) return outputs;
    const publishes = published.has(name) || (ofBroker.get(name)?.['published'] ?? 0) > 0;
    return { ...fillOutcomes(consumed.get(name)), ...(publishes && { outputs }) };
  };
  const names = new Set([...ofBroker.keys(), ...workloads]);
  return Object.fromEntries(
    [...names].map((name) => [name, { ...ofBroker.get(name), ...writeOutcomes(name) }]),
  );
}

function fillOutcomes(totals: OutcomeTotals = {}): OutcomeCounts {
  return Object.fromEntries(countColumns.map((column) => [column, totals[column] ?? 0])) as OutcomeCounts;
}

export function writeSeries(series: OutcomesOverTime): JsonSeries {
  const names = [...countColumns, 'redelivered'] as const;
  return Object.fromEntries(names.map((name) => [name, series[name] ?? []])) as JsonSeries;
}

function mapValues<From, To>(
  record: Readonly<Record<string, From>>,
  map: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([name, value]) => [name, map(value)]));
}

/** The library returns the same object that a program would parse from the command line's output. */
function omitUndefined(result: JsonResult): JsonResult {
  return Object.fromEntries(Object.entries(result).filter(([, value]) => value !== undefined)) as JsonResult;
}
