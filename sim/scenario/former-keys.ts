/** The keys of `expect` that stored scenarios may have, with what each means today. */
import type { OutcomeSum } from './expect-model.ts';
import type { WorkMetric } from './results.ts';

export const formerKeys = {
  /** Its entries join those of this key. */
  allow: 'accept',
  /** The former names of these counters. */
  counters: { out_of_order: 'processed_out_of_order', ahead_of_urgent: 'processed_ahead_of_urgent' },
  /** Each key under `work` and `work.by_consumer` is a sum of outcomes. */
  work: {
    total: { total: 1 },
    processed_once: { processed: 1, duplicates: -1 },
    processed_repeatedly: { duplicates: 1 },
    parked: { parked: 1, stored: 1 },
    waiting: { stuck: 1, queued: 1 },
    refused: { refused: 1, unconfirmed: 1 },
    gone: { lost: 1, dropped: 1 },
    unfinished: { stuck: 1 },
    parked_healthy: { parked: 1, poison: -1 },
    intended: { intended: 1 },
  } satisfies Record<WorkMetric, OutcomeSum>,
} as const;
