/** The lanes of what became of messages. As in the scorecard, a message counts once for all its subscribers. */
import { getOrInsert } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import { CountsOverTime } from '../../facts/messages/traffic.ts';
import { classifyGroup, isRefusal, jobOutcomes } from '../../result/job-outcomes.ts';
import type { DamageLane } from '../../result/lanes.ts';
import type { RunResult } from '../../result/result.ts';
import type { LedgerMetrics } from '../../why/ledger.ts';
import { findPublisherWords } from '../../words/vocabulary.ts';
import { nameLane, toTimelineKind } from '../report-data/result-lanes.ts';

type LaneOutcome = DamageLane['outcome'];

const ORDER: readonly LaneOutcome[] = [
  ...jobOutcomes.filter((outcome) => outcome !== 'duplicates'),
  'refused',
  'duplicates',
  'redelivered',
];
const ALWAYS: readonly LaneOutcome[] = ['lost', 'duplicates', 'redelivered'];
/** All outcomes fit into so many lanes once the refusals share one. */
const LANES_MAX = 8;

export interface MeasuredDamage extends Pick<DamageLane, 'outcome' | 'name'> {
  readonly series: CountsOverTime;
}

/** Stuck messages have no lane, because only the end of a run shows that they are stuck. */
export function listDamage({ workCells }: LedgerMetrics, result: RunResult): readonly MeasuredDamage[] {
  const { work, messages, series } = result;
  const present = new Set([
    ...ALWAYS,
    ...work.groups.flatMap((group) => classifyGroup(group, messages) ?? []),
  ]);
  const lanes = new Map(ALWAYS.map((outcome) => [outcome, new CountsOverTime()]));
  const add = (outcome: LaneOutcome | null, timeUs: number, count: number): void => {
    if (outcome === null || count === 0) return;
    const isJoined = present.size > LANES_MAX && isRefusal(outcome) && outcome !== 'unconfirmed';
    getOrInsert(lanes, isJoined ? 'refused' : outcome, () => new CountsOverTime()).add(
      Math.max(0, timeUs),
      count,
    );
  };
  for (const { kind, isFurther, group, atUs, count } of workCells)
    if (kind !== 'gone_published' && !isFurther) add(classifyGroup(group, messages), atUs, count);
  for (const { at, count } of series.redelivered) add('redelivered', Math.round(at * SECOND_US), count);
  const words = findPublisherWords(result);
  return ORDER.filter((outcome) => lanes.has(outcome)).map((outcome) => ({
    outcome,
    name: nameLane(toTimelineKind(outcome), words).toLowerCase(),
    series: lanes.get(outcome)!,
  }));
}
