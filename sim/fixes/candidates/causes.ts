/**
 * Reads what a run's causal chains point to: settings, kinds of events, and outcomes of messages. The causes that "Why"
 * shows come first.
 */
import { beyondSettings, leaks } from '../../catalog/rules/cause-traits.ts';
import type { ChainLink } from '../../analysis/result/chain.ts';
import { LONG_DELAY_US } from '../../analysis/result/ordering.ts';
import { type ProblemCause, dependsOnTraffic, doesDamage } from '../../analysis/result/problems.ts';
import { scorecardColumns } from '../../analysis/result/scorecard-columns.ts';
import { measureLatency } from '../../analysis/result/work-done.ts';
import { isSerious } from '../../analysis/scorecard/run-order.ts';
import { measureScorecard } from '../../analysis/scorecard/scorecard.ts';
import { SECOND_US } from '../../time.ts';
import { listShortages } from '../trials/affected.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { findMainCause } from '../../analysis/diagnosis/main-cause.ts';
import type { RunDiagnosis } from '../../analysis/result/diagnosis.ts';
import type { Unworded } from '../../analysis/result/unworded.ts';

/** The nearest to the worst problem first. */
function listLinks({
  diagnosis,
}: AnalysedResult): readonly Pick<ChainLink, 'kind' | 'settings' | 'timers'>[] {
  return [...(diagnosis.chain?.links ?? []).toReversed(), ...listProblemCauses(diagnosis)];
}

/** The main cause of each column, and the further causes of damage to messages. */
export function listProblemCauses(diagnosis: RunDiagnosis): readonly ProblemCause<Unworded>[] {
  const further = diagnosis.problems.filter(({ kind }) => dependsOnTraffic(kind) && doesDamage(kind));
  return [
    ...scorecardColumns.flatMap((column) => findMainCause(diagnosis, column) ?? []),
    ...further.flatMap(({ causes }) => causes),
  ];
}

export function listCitedPaths(result: AnalysedResult): readonly string[] {
  return [
    ...listLinks(result).flatMap(({ settings, timers = [] }) => [...timers, ...settings]),
    ...(result.diagnosis.chain?.factors ?? []).flatMap(({ settings }) => settings),
  ].flatMap(({ path }) => path ?? []);
}

export function listLinkKinds(result: AnalysedResult): readonly string[] {
  return listLinks(result).map(({ kind }) => kind);
}

/** What became of the messages, in the words of the `outcomes` of the catalog's practices. */
export function listOutcomes(result: AnalysedResult): readonly string[] {
  const [latencyS, longS] = [measureLatency(result), LONG_DELAY_US / SECOND_US];
  const scorecard = measureScorecard(result);
  return [
    // Unsent messages are ignored beside serious damage, because they are only its consequence.
    ...result.work.groups.flatMap(({ reason }) =>
      reason === 'unsent' && isSerious(scorecard) ? [] : reason,
    ),
    ...Object.values(result.resources ?? {})
      .flatMap(({ alarms }) => alarms)
      .flatMap(({ cause }) => (cause?.retained === 'mirror_sync' ? cause.retained : [])),
    ...listShortages(result),
    ...(latencyS > 2 * scorecard.outage.seconds + longS ? ['late'] : []),
    ...(latencyS > longS ? ['waited'] : []),
  ];
}

export function hasLeak(result: AnalysedResult): boolean {
  return listLinkKinds(result).some((kind) => leaks.has(kind));
}

export function isBeyondSettings({ diagnosis: { chain } }: AnalysedResult): boolean {
  return chain?.links.some(({ kind }) => beyondSettings.has(kind)) ?? false;
}
