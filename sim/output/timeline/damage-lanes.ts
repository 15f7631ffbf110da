/** The lanes of what became of messages. As in the scorecard, a message counts once for all its subscribers. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import { CountsOverTime } from '../../analysis/facts/messages/traffic.ts';
import { isRefusal, jobOutcomes } from '../../analysis/result/job-outcomes.ts';
import type { DamageLane } from '../../analysis/result/lanes.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import { findPublisherWords } from '../words/vocabulary.ts';
import { nameLane, toTimelineKind } from '../report-data/format/result-lanes.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';

type LaneOutcome = DamageLane['outcome'];

const ORDER: readonly LaneOutcome[] = [
  ...jobOutcomes.filter((outcome) => outcome !== 'duplicates'),
  'refused',
  'duplicates',
  'redelivered',
];
const ALWAYS: readonly LaneOutcome[] = ['lost', 'duplicates', 'redelivered'];
/** With more lanes than this, the refusals share one. */
const LANES_MAX = 8;

export interface MeasuredDamage extends Pick<DamageLane, 'outcome' | 'name'> {
  readonly series: CountsOverTime;
}

export function listDamage(
  { outcomeSeries }: LedgerMetrics,
  result: AnalysedResult,
): readonly MeasuredDamage[] {
  const series = { ...outcomeSeries, redelivered: result.series.redelivered };
  const present = new Set([...ALWAYS, ...Object.keys(series)]);
  const lanes = new Map(ALWAYS.map((outcome) => [outcome, new CountsOverTime()]));
  for (const outcome of [...jobOutcomes, 'redelivered'] as const) {
    const isJoined = present.size > LANES_MAX && isRefusal(outcome) && outcome !== 'unconfirmed';
    for (const { at, count } of series[outcome] ?? []) {
      const lane = getOrInsert(lanes, isJoined ? 'refused' : outcome, () => new CountsOverTime());
      lane.add(Math.max(0, Math.round(at * SECOND_US)), count);
    }
  }
  const words = findPublisherWords(result);
  return ORDER.filter((outcome) => lanes.has(outcome)).map((outcome) => ({
    outcome,
    name: nameLane(toTimelineKind(outcome), words).toLowerCase(),
    series: lanes.get(outcome)!,
  }));
}
