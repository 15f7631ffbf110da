/** The numbers behind a capacity answer, which `--details` and the page share. */
import { formatBytes } from '../../output/words/bytes.ts';
import { formatCounted, formatNumber } from '../../text/phrases.ts';
import type { Assessment, ConsumerOutage } from './assess.ts';
import type { InternalCapacityResult } from './capacity.ts';
import { DISK_ERROR, PEAK_MEMORY_ERROR } from './forecast.ts';
import { endsGrowth } from './queue-limits.ts';
import { HOUR_S } from './request.ts';
import { formatForecast, formatRate } from './words.ts';

export const QUEUE_COLUMNS = ['type', 'rate', 'bodies per hour', 'first limit'] as const;

/** A row for each queue that receives messages: its name, then `QUEUE_COLUMNS`. */
export function buildQueueRows({ inflows, outage }: Assessment): readonly (readonly string[])[] {
  const limits = new Map(outage?.limits.toReversed().map((limit) => [limit.inflow, limit]));
  return inflows.map((inflow) => {
    const limit = limits.get(inflow);
    return [
      inflow.queue,
      inflow.type,
      formatRate(inflow.perSecond),
      formatBytes(inflow.bytesPerSecond * HOUR_S),
      limit === undefined ? 'none' : `${limit.setting} after ${formatForecast(limit.afterS)}`,
    ];
  });
}

export function findAdvisedChange({ answer, outage }: InternalCapacityResult['internal']) {
  return outage?.changes.find(
    ({ clauses, lines }) =>
      clauses.length > 0 && JSON.stringify(answer.do_this?.lines) === JSON.stringify(lines),
  );
}

export function describeMethod({ asItIs: { run, plan } }: ConsumerOutage): readonly string[] {
  const speed = run.speedUp === 1 ? '' : `, with traffic sped up ${formatNumber(run.speedUp)} times`;
  const { idle = 0 } = run.merge ?? {};
  const hasStandIns = plan.limits.some((limit) => endsGrowth(limit) && limit.afterS < run.reachedS);
  return [
    `A fast-forwarded run covered ${formatForecast(run.reachedS)}${speed}.`,
    ...(idle > 0
      ? [`It left out ${formatCounted(idle, 'empty queue')} without traffic, but counted their memory.`]
      : []),
    ...(hasStandIns ? ['Queues at a TTL or length limit were held at that length.'] : []),
    `Sizes allow for the model's error against real brokers: ${PEAK_MEMORY_ERROR * 100}% for peak memory, and ${DISK_ERROR * 100}% plus one WAL for disk.`,
  ];
}
