import type { RecordNumber } from '../../kernel/record-values.ts';

/** A period in which a link had more to send than its bandwidth or its packet loss allows. Types only. */
export interface LinkSaturation {
  /** The names of the two hosts. */
  readonly from: string;
  readonly to: string;
  readonly bandwidthBps: number;
  /** The link's packet loss, if that was the limit. Loss that a step adds has a record of its own. */
  readonly loss?: number;
  /** The step of `chaos` that throttles the link; `NO_RECORD` if the link is that narrow anyway. */
  readonly because: RecordNumber;
  readonly fromUs: number;
  untilUs: number;
}
