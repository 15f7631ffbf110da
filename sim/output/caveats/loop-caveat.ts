/** The caveat of a run that has not simulated every round of a requeue loop. */
import { formatNumber } from '../../text/phrases.ts';

export function listLoopCaveats(computedRedeliveries: number): readonly string[] {
  if (computedRedeliveries === 0) return [];
  return [
    `${formatNumber(computedRedeliveries)} redeliveries were computed in bulk from the loop's measured rate. Latencies leave out the load that they put on the broker.`,
  ];
}
