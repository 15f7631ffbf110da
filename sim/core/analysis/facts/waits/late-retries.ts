/** When a subscriber got nothing at all, although a delayed retry was due. */
import { extendSpans, type Span } from '../cluster/spans.ts';
import { SHORT_WAIT_US } from '../messages/accounts.ts';

export class LateRetries {
  readonly spans: Span[] = [];
  private lastDeliveryUs = 0;
  /** The latest one. Other messages may end it, just ahead of the retry. */
  private silence: Span = { fromUs: 0, untilUs: 0 };

  /** `dueUs` is undefined for a message that is no delayed retry. */
  deliver(timeUs: number, dueUs: number | undefined): void {
    if (timeUs - this.lastDeliveryUs >= SHORT_WAIT_US)
      this.silence = { fromUs: this.lastDeliveryUs, untilUs: timeUs };
    this.lastDeliveryUs = timeUs;
    const { fromUs, untilUs } = this.silence;
    if (dueUs !== undefined && untilUs - dueUs >= SHORT_WAIT_US)
      extendSpans(this.spans, { fromUs: Math.max(fromUs, dueUs), untilUs });
  }
}
