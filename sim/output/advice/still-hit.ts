/** Names the services that are still affected after the fix, for the `Remains` section. */
import type { ClaimedMeasure } from '../../analysis/result/claim.ts';
import { isSystem } from '../../analysis/result/service-tree.ts';
import { listGraphDamage, type ServiceDamage, type ServiceGraph } from '../../analysis/result/services.ts';
import { getColumn, type Scorecard } from '../../analysis/scorecard/scorecard.ts';
import { formatSeconds, formatShortList, list, NAMES_MAX, quote } from '../../text/phrases.ts';

/**
 * Names the services that are still affected, beginning with the origin of the problem. Empty unless the service graph
 * shows who waited, or who was hit in a system of several services.
 */
export function nameStillHit(
  graph: ServiceGraph | undefined,
  scorecard: Scorecard,
  measure: ClaimedMeasure,
): string {
  if (graph === undefined || (measure !== 'outage' && !isSystem(graph))) return '';
  const hit = measure === 'outage' ? listWaiting(graph, scorecard) : listDamaged(graph, measure);
  const names = [...new Set(hit)].map(quote);
  return names.length > NAMES_MAX ? formatShortList(names, NAMES_MAX) : list(names);
}

/** Lists the services whose wait is the outage that the scorecard states. */
function listWaiting({ nodes }: ServiceGraph, { outage }: Scorecard): readonly string[] {
  return nodes.flatMap(({ name, wait }) => {
    if (wait === null || (wait.end === 'never') !== (outage.end === 'never')) return [];
    const isLongest = formatSeconds(wait.until - wait.from) === formatSeconds(outage.seconds);
    return wait.end === 'never' || isLongest ? name : [];
  });
}

function listDamaged(graph: ServiceGraph, measure: ClaimedMeasure): readonly string[] {
  const isCounted = ({ outcome }: ServiceDamage): boolean =>
    outcome !== 'diverted' &&
    outcome !== 'queued' &&
    outcome !== 'intended' &&
    getColumn(outcome) === measure;
  return listGraphDamage(graph)
    .filter(({ damage }) => isCounted(damage))
    .toSorted(
      ({ damage: a }, { damage: b }) => Number('origin' in a) - Number('origin' in b) || b.count - a.count,
    )
    .map(({ owner }) => owner);
}
