/** Checks on fresh runs that advice wins on its own figures. It shares no comparison with the search. */
import { isDeepStrictEqual } from 'node:util';
import type { Advice, RunAnswer } from '../../sim/analysis/result/answer.ts';
import type { ClaimedMeasure, BeforeAndAfter } from '../../sim/analysis/result/claim.ts';
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { findLongestWait, measureSeconds } from '../../sim/analysis/result/waits.ts';
import { measureScorecard, type Scorecard } from '../../sim/analysis/scorecard/scorecard.ts';
import { readMetric } from './check-claims.ts';
import type { CommandRunner } from './commands.ts';
import { largest, type Violation } from './violation.ts';
import { listComparedRuns } from './compared-runs.ts';

/** Most serious first, each with the difference that timing explains. The serious ones have none. */
const ORDER: readonly (readonly [ClaimedMeasure, slack?: number])[] = [
  ['lost'],
  ['dropped'],
  ['at_stake'],
  ['stuck'],
  ['ends'],
  ['not_recovered'],
  ['unconfirmed'],
  ['parked', 0],
  ['outage', 1],
  ['refused', 2],
  ['unroutable', 0],
  ['duplicates', 2],
];
const NOISE_SHARE = 0.1;
const ENDINGS = ['cluster_down', 'queue_down', 'partitioned', 'node_down'];

type FreshPairs = readonly BeforeAndAfter<Scorecard>[];

export function checkAcceptance(answer: RunAnswer, runCommand: CommandRunner): readonly Violation[] {
  const { do_this: advice } = answer;
  if (!advice?.set?.length) return [];
  const { sentence: claim, kind: adviceKind, command } = advice;
  // A recovery comes after the damage, so it only has to end the outage.
  if (adviceKind === 'repair') {
    const problem = runCommand(command).scorecard.ends.join(', ');
    return problem === '' ? [] : [{ kind: 'advice: does not recover', claim, problem }];
  }
  // A run on a sample of the queues has no command.
  const runs = listComparedRuns(advice).filter(({ after }) => after.command !== '');
  if (runs.length === 0) return [{ kind: 'advice: no runs', claim, problem: 'it names no compared run' }];
  const results = runs.map(({ before, after }) => ({
    before: runCommand(before.command),
    after: runCommand(after.command),
  }));
  const pairs = results.map(({ before, after }) => ({
    before: measureScorecard(before),
    after: measureScorecard(after),
  }));
  const stated = runs.map(({ before, after }) => ({ before: before.scorecard, after: after.scorecard }));
  const problems = {
    'wrong scorecard': isDeepStrictEqual(pairs, stated) ? '' : 'a compared run has other figures',
    'does not win': findDefeat(pairs, results[0]!, advice),
    'unnamed trade-off': listUnnamed(pairs[0]!, advice).join(', '),
  };
  return Object.entries(problems).flatMap(([kind, problem]) =>
    problem === '' ? [] : { kind: `advice: ${kind}`, claim, problem },
  );
}

/** Negative if the change improves the measure. */
function compare(pairs: FreshPairs, measure: ClaimedMeasure, slack?: number): number {
  const [before, after] = [pairs.map((pair) => pair.before), pairs.map((pair) => pair.after)];
  if (measure === 'ends') {
    const count = (runs: readonly Scorecard[], endings: readonly string[]): number =>
      runs.filter(({ ends }) => endings.includes(ends[0] ?? '')).length;
    const kinds = [ENDINGS, ...ENDINGS.map((ending) => [ending])];
    return kinds.map((endings) => count(after, endings) - count(before, endings)).find(Boolean) ?? 0;
  }
  const from = largest(before.map((run) => readMetric(run, measure)));
  const to = largest(after.map((run) => readMetric(run, measure)));
  if (from === to) return 0;
  const isExact = slack === undefined || from + to === Infinity || (to === 0 && measure !== 'outage');
  return isExact || Math.abs(to - from) > Math.max(slack, NOISE_SHARE * Math.max(from, to)) ? to - from : 0;
}

/** True if only more partitions make the endings worse, and by no more than the deviation of their count. */
function isReshuffled(pairs: FreshPairs): boolean {
  const count = (side: 'before' | 'after', isSplit: boolean): number =>
    pairs.filter((pair) => pair[side].ends.some((end) => (end === 'partitioned') === isSplit)).length;
  const [from, to] = [count('before', true), count('after', true)];
  return to > from && to <= from + Math.sqrt(from) && count('after', false) <= count('before', false);
}

function findDefeat(pairs: FreshPairs, own: BeforeAndAfter<RunResult>, advice: Advice): string {
  const { step_table: table, claims = [] } = advice;
  const isExcused = isReshuffled(pairs) && claims.some(({ kind }) => kind === 'remains');
  const decisive = ORDER.find(
    ([measure, slack]) => !(measure === 'ends' && isExcused) && compare(pairs, measure, slack) !== 0,
  );
  if (decisive !== undefined) return compare(pairs, ...decisive) < 0 ? '' : `${decisive[0]} gets worse`;
  const [before, after] = [listOtherMetrics(own.before), listOtherMetrics(own.after)];
  const isPrinted = table?.as_written.other_metric?.text !== table?.rows.at(-1)?.run?.other_metric?.text;
  return isPrinted && after.some((metric, nth) => metric < before[nth]!) ? '' : 'no printed figure improves';
}

function listOtherMetrics(result: RunResult): readonly number[] {
  const { availability, work, failures, resources = {} } = result;
  const nodes = Object.values(resources);
  return [
    availability.end_to_end_latency_max ?? 0,
    work.time_to_drain,
    measureSeconds(findLongestWait(result, 'confirm')),
    failures.length,
    nodes.reduce((sum, node) => sum + node.oom_kills, 0),
    nodes.reduce((sum, node) => sum + node.alarm_count, 0),
    nodes.filter((node) => node.disk_full === 'reached').length,
  ];
}

/** The measures that get worse in the user's run, and whose new figure is in no trade-off. */
function listUnnamed(own: BeforeAndAfter<Scorecard>, { price }: Advice): readonly string[] {
  return ORDER.flatMap(([measure, slack]) => {
    const isImplied =
      measure === 'at_stake' || (measure === 'not_recovered' && own.after.outage.end === 'never');
    if (isImplied || compare([own], measure, slack) <= 0) return [];
    const isCount = measure !== 'outage' && measure !== 'ends';
    const sign = isCount ? `→ ${own.after[measure].toLocaleString('en-US')}` : measure;
    return price.includes(sign) ? [] : measure;
  });
}
