/** The pauses of one client between its polls. Evenly spaced pauses share one entry. */
import type { GapSpan } from '../messages/gap-meter.ts';

interface PauseSeries {
  readonly durationUs: number;
  readonly firstEndUs: number;
  lastEndUs: number;
  /** The interval at which the pauses repeat. It is 0 while there is only one. */
  stepUs: number;
}

export class PollPauses {
  private readonly series: PauseSeries[] = [];

  add(fromUs: number, durationUs: number): void {
    const endUs = fromUs + durationUs;
    const last = this.series.at(-1);
    if (last?.durationUs === durationUs && (last.stepUs === 0 || last.stepUs === endUs - last.lastEndUs)) {
      last.stepUs = endUs - last.lastEndUs;
      last.lastEndUs = endUs;
    } else this.series.push({ durationUs, firstEndUs: endUs, lastEndUs: endUs, stepUs: 0 });
  }

  /** The first pause that ends after this time. */
  findNext(timeUs: number): GapSpan | undefined {
    let low = 0;
    let high = this.series.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.series[middle]!.lastEndUs > timeUs) high = middle;
      else low = middle + 1;
    }
    if (low === this.series.length) return undefined;
    const { durationUs, firstEndUs, stepUs } = this.series[low]!;
    const ended = timeUs < firstEndUs ? 0 : Math.floor((timeUs - firstEndUs) / stepUs) + 1;
    const untilUs = firstEndUs + ended * stepUs;
    return { fromUs: untilUs - durationUs, untilUs };
  }
}
