/** What a step does for its own services, where the totals of the table do not show it. */
import type { BeforeAndAfter } from '../../analysis/result/claim.ts';
import { formatNumber, formatSeconds, quoteFew } from '../../analysis/words/phrases.ts';
import { type GoalMeasure, isSmaller } from '../search/compare.ts';
import { measureNode } from '../search/places.ts';
import { ENDLESS_S } from '../search/sizes.ts';
import type { Trial } from '../trials/trials.ts';

/** `"loader": outage 30 s → 1 s`, for the worst of the services that gain. Undefined if none does. */
export function describeLocalGain(
  places: readonly string[],
  measure: GoalMeasure,
  runs: BeforeAndAfter<Trial>,
): string | undefined {
  const read = ({ run: { result } }: Trial, names: readonly string[]): number =>
    (result.services?.nodes ?? [])
      .filter(({ name }) => names.includes(name))
      .reduce((most, node) => Math.max(most, measureNode(result, node, measure)), 0);
  const helped = places.filter((name) =>
    isSmaller(measure, read(runs.before, [name]), read(runs.after, [name])),
  );
  if (helped.length === 0) return undefined;
  const [before, after] = [read(runs.before, helped), read(runs.after, helped)];
  const isTime = measure === 'outage' || measure === 'latency';
  const format = (size: number): string => {
    if (!isTime) return formatNumber(size);
    return size === ENDLESS_S ? 'never ends' : formatSeconds(size);
  };
  return `${quoteFew(helped, 'services')}: ${measure.replace('_', ' ')} ${format(before)} → ${format(after)}`;
}
