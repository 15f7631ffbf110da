/** Describes the smaller scenario on which a fix or a recovery plan was tested. */
import type { ReductionSavings } from '../../fixes/trials/reduction-savings.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';

/** Completes "tested …": `on the fault alone, at 4 messages/s`. */
export function describeReduction(savings: ReductionSavings): string {
  const { queues, isFaultAlone, ratePerSecond, hasSlowerHandlers, isFastForwarded } = savings;
  return [
    queues && `on ${queues.kept} of ${formatCounted(queues.all, 'queue')}`,
    isFaultAlone && 'on the fault alone',
    ratePerSecond !== null && `at ${formatNumber(Math.round(ratePerSecond))} messages/s`,
    hasSlowerHandlers && 'with slower handlers',
    isFastForwarded && 'with fast-forward',
  ]
    .filter(Boolean)
    .join(', ');
}
