/** What the limits of a passing run do not count, as data. */
import type { Statement } from '../../result/statement.ts';

/** The metrics that include the messages which a narrower count leaves out. */
export type WiderMetric = 'waiting_twice' | 'processed_out_of_order' | 'processed_ahead_of_urgent';

/** What a limit does not count. */
export interface OmittedSubjects {
  uncounted: [metric: WiderMetric, messages: number];
  unanswered: [unanswered: number, calls: number];
  unconfirmed: [publisher: string, unconfirmed: number, published: number];
  unprocessed: [messages: number];
}

export interface Omission {
  readonly what: Statement<OmittedSubjects>;
  readonly path: readonly string[];
  readonly bound: string;
}

/** `limit` has held, but does not count `what`. A limit of `bound` at `path` would fail on that. */
export interface OmissionNote extends Omission {
  readonly kind: 'limit_omits';
  readonly line: number;
  readonly limit: string;
}
