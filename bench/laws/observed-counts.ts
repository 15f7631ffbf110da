/** Observed: the counts of the result are those of the clients' own histories, and every surface repeats them. */
import { countJobOutcomes, jobOutcomes } from '../../sim/analysis/result/job-outcomes.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { sumMessages } from '../../sim/analysis/causes/chain/problem-tracer.ts';
import { splitLoss } from '../../sim/output/words/delivery-counts.ts';
import { hasFanOut } from '../../sim/output/words/job-table.ts';
import { measureKeyMetrics } from '../../sim/analysis/result/key-metrics.ts';
import { checkBursts } from '../checker/check-bursts.ts';
import { checkSum } from '../checker/check-sum.ts';
import { checkJobEffects, checkWork } from '../checker/check-work.ts';
import { jobsOf } from '../checker/jobs.ts';
import type { RunRecording } from '../checker/recording.ts';
import type { Violation } from '../checker/violation.ts';
import { checkMissedMessages } from './missed-messages.ts';
import type { AnswerTrial } from './trial.ts';
import { checkParts } from '../checker/page.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

type ComparedCount = readonly [name: string, stated: number, observed: number];

export function checkObservedCounts({
  recording,
  report,
}: Pick<AnswerTrial, 'recording' | 'report'>): readonly Violation[] {
  const { result } = report;
  return [
    ...checkClientCounts(recording, result),
    // Key events have their counts only in sentences.
    ...checkBursts(recording, { ...report, story: [] }),
    ...checkParts(report),
    ...checkLossSplit(result, recording),
    ...listDifferences([...compareProblems(recording.run), ...compareSurfaces(report)]),
  ];
}

/** The part of the law that needs no report, and holds for any scenario. */
export function checkClientCounts(
  recording: RunRecording,
  result = recording.run.result,
): readonly Violation[] {
  return [
    ...checkWork(result.work, recording),
    ...checkSum(recording, result),
    ...checkJobEffects(result.answer, recording),
    ...checkMissedMessages(recording),
    ...listDifferences(compareMetrics(result, recording)),
  ];
}

function listDifferences(counts: readonly ComparedCount[]): readonly Violation[] {
  return counts.flatMap(([name, stated, observed]) =>
    stated === observed
      ? []
      : { kind: `two numbers: ${name}`, claim: `${stated}`, problem: `it is ${observed}` },
  );
}

function compareMetrics(
  { messages: stated }: RunResult,
  { messages, deliveries }: RunRecording,
): readonly ComparedCount[] {
  const observed = [
    ['published', messages],
    ['confirmed', messages.filter(({ confirmedUs }) => confirmedUs !== null)],
    ['nacked', messages.filter(({ nacks }) => nacks > 0)],
    ['returned', messages.filter(({ returns }) => returns > 0)],
    ['delivered', deliveries],
    ['redelivered', deliveries.filter(({ isRedelivered }) => isRedelivered)],
  ] as const;
  return observed.map(([metric, { length }]) => [`messages.${metric}`, stated[metric], length]);
}

/** The problems together have the messages of the scorecard. */
function compareProblems({ result: { scorecard }, problems }: ScenarioRun): readonly ComparedCount[] {
  const groups = [...new Set(problems.flatMap(({ evidence }) => evidence.groups))];
  const count = (wanted: string): number => sumMessages(groups.filter(({ state }) => state === wanted));
  return [
    ['gone in the scorecard', scorecard.lost + scorecard.dropped, count('gone')],
    ['duplicates in the scorecard', scorecard.duplicates, count('processed_repeatedly')],
  ];
}

/** Only the table of consumers may count a message once for each subscriber, because it then says so. */
function* compareSurfaces({ result, timelines }: AnswerTrial['report']): Generator<ComparedCount> {
  const { messages } = measureKeyMetrics(result);
  const jobs = countJobOutcomes(result);
  for (const outcome of jobOutcomes) {
    const isOwn = ({ kind }: { readonly kind: string }): boolean =>
      kind === (outcome === 'duplicates' ? 'duplicated' : outcome);
    const count = messages[outcome];
    // Messages that no consumer was meant to take were never set aside, so they have no time.
    const isTimed =
      outcome !== 'parked' || result.work.groups.every(({ reason }) => reason !== 'no_consumer');
    if (!hasFanOut(result)) yield [`${outcome} in the table of consumers`, jobs[outcome], count];
    if (!isTimed) continue;
    yield [`${outcome} in the lanes of the page`, sum(timelines.cells.filter(isOwn)), count];
    for (const { total } of result.lanes!.damage.filter((lane) => lane.outcome === outcome))
      yield [`${outcome} in the lanes of the terminal`, total, count];
  }
}

function* checkLossSplit(result: RunResult, recording: RunRecording): Generator<Violation> {
  const split = splitLoss(result);
  if (split === null) return;
  const gone = new Set(
    jobsOf(recording).flatMap(({ states, message }) =>
      states.includes('gone') && message.confirmedUs !== null ? message : [],
    ),
  );
  const received = new Set(recording.deliveries.map(({ copy }) => copy.message));
  for (const part of ['delivered', 'undelivered'] as const) {
    const { length } = [...gone].filter((message) => received.has(message) === (part === 'delivered'));
    if (split[part] > length)
      yield {
        kind: `wrong count: lost and ${part}`,
        claim: `${split[part]}`,
        problem: `the clients have at most ${length}`,
      };
  }
}

function sum(parts: readonly { readonly count?: number }[]): number {
  return parts.reduce((total, { count = 0 }) => total + count, 0);
}
