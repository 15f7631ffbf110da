/** The outcome of a run in a few words, for the seed strip, the impact map and the preview of a setting. */
import { classifyHeadline } from '../../analysis/words/outcome-words.ts';
import { countJobOutcomes, jobOutcomes } from '../../analysis/result/job-outcomes.ts';
import type { Damage } from '../../analysis/result/damage.ts';
import type { HeadlineKind, Rating, RunResult } from '../../analysis/result/result.ts';
import { measureDamage, measureLongestWait } from '../../analysis/result/ordering.ts';
import { formatCounted, formatNumber, formatSeconds } from '../../analysis/words/phrases.ts';
import { summariseStalls } from '../../analysis/stalls/stall-texts.ts';

export interface PlaySummary {
  readonly kind: HeadlineKind;
  readonly gravity: Rating;
  readonly damage: Damage;
  /** The longest time that a client waited, in whole seconds. */
  readonly waitS: number;
  /** The outcome in words: `260 lost, 2 nacked, 125 duplicates, 6 s wait`, or `0 lost`. */
  readonly words: string;
}

export function summariseResult(result: RunResult): PlaySummary {
  const { headline, standstills: stalls } = result;
  const damage = measureDamage(result);
  const counts = countJobOutcomes(result);
  const waitS = Math.floor(measureLongestWait(result));
  const words = [
    ...jobOutcomes
      .filter((outcome) => counts[outcome] > 0 || (outcome === 'lost' && damage.gone === 0))
      .map((outcome) =>
        outcome === 'duplicates'
          ? formatCounted(counts[outcome], 'duplicate')
          : `${formatNumber(counts[outcome])} ${outcome}`,
      ),
    ...summariseStalls(stalls),
    ...(waitS > 0 ? [`${damage.isDelayCutShort ? '≥ ' : ''}${formatSeconds(waitS)} wait`] : []),
  ];
  return {
    kind: classifyHeadline(headline),
    gravity: headline.gravity,
    damage,
    waitS,
    words: damage.isIncomplete ? 'hit a simulation limit' : words.join(', '),
  };
}
