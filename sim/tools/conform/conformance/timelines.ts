/** The timelines of one run as its clients saw them, and what it means that a simulated run is near a real one. */
import * as z from 'zod';
import { LIKELY_ONE_IN } from './match.ts';

/** Far beyond any real run. It keeps a damaged file from asking for an endless axis. */
const SECONDS_MAX = 86_400;

/** `[second, count]`, ascending and without empty seconds. */
const seriesShape = z
  .array(z.tuple([z.number().nonnegative().max(SECONDS_MAX), z.int().positive()]))
  .refine(
    (series) => series.every(([second], nth) => second >= (series[nth - 1]?.[0] ?? 0)),
    'the seconds must ascend',
  );
export type CountsBySecond = z.infer<typeof seriesShape>;

const unknownLossShape = z.enum(['routes', 'unread', 'queue_down', 'temporary', 'removed']);
export type UnknownLoss = z.infer<typeof unknownLossShape>;

/** Has either the losses, or the reason why they are unknown. */
const queueTotalsShape = z.strictObject({
  queue: z.string(),
  /** Messages, however often each was delivered. */
  received: z.int().nonnegative(),
  lost: z.int().nonnegative().optional(),
  confirmed_lost: z.int().nonnegative().optional(),
  unknown: unknownLossShape.optional(),
});
export type QueueTotals = z.infer<typeof queueTotalsShape>;

export const clientTimelinesShape = z.strictObject({
  /**
   * Lost messages at their first publish, once for each queue that lost them. Of a publisher with confirms, only
   * confirmed messages count. Absent if clients cannot tell that a message is lost.
   */
  lost: seriesShape.optional(),
  /** Messages at their second delivery. */
  duplicated: seriesShape,
  /** Deliveries with the redelivered flag. */
  redelivered: seriesShape,
  /** Absent if the queues were not counted separately. */
  queues: z.array(queueTotalsShape).optional(),
  /** Each message counts once, however often it is sent or delivered. */
  traffic: z.array(
    z.strictObject({
      workload: z.string(),
      measure: z.enum(['published', 'confirmed', 'received']),
      series: seriesShape,
    }),
  ),
});
export type ClientTimelines = z.infer<typeof clientTimelinesShape>;

export const COMPARED_TIMELINES = ['lost', 'duplicated', 'redelivered'] as const;
export type DamageTimelines = Pick<ClientTimelines, (typeof COMPARED_TIMELINES)[number]>;

export const TIMELINE_TOLERANCE = { percent: 15, messages: 3, seconds: 5 } as const;

/** A timeline that the real run lacks is skipped. One that only the simulated run lacks is a difference. */
export function areTimelinesNear(real: DamageTimelines, simulated: DamageTimelines): boolean {
  const { percent, messages, seconds } = TIMELINE_TOLERANCE;
  return COMPARED_TIMELINES.every((kind) => {
    const [ofReal, ofSeed] = [real[kind], simulated[kind]];
    if (ofReal === undefined) return true;
    if (ofSeed === undefined) return false;
    const total = sumCounts(ofReal);
    if (Math.abs(total - sumCounts(ofSeed)) > Math.max(messages, (percent * total) / 100)) return false;
    // So few messages are near none at all, which have no time.
    return total <= messages || Math.abs(findMedianSecond(ofReal)! - findMedianSecond(ofSeed)!) <= seconds;
  });
}

export interface TimelinesMatch {
  readonly near_seeds: number;
  readonly likely: boolean;
}

export function matchTimelines(real: DamageTimelines, seeds: readonly DamageTimelines[]): TimelinesMatch {
  const near = seeds.filter((seed) => areTimelinesNear(real, seed)).length;
  return { near_seeds: near, likely: near > 0 && near * LIKELY_ONE_IN >= seeds.length };
}

export function sumCounts(series: CountsBySecond): number {
  return series.reduce((sum, [, count]) => sum + count, 0);
}

/** Null without messages. */
export function findMedianSecond(series: CountsBySecond): number | null {
  let left = sumCounts(series) / 2;
  return series.find(([, count]) => (left -= count) <= 0)?.[0] ?? null;
}
