/**
 * Measures the longest time without an event, within the windows in which events are wanted. The windows are known from
 * the start, except for a window that lasts longer than planned. Time outside the windows does not count. A gap that
 * spans two windows counts in each window separately.
 */

export interface GapSpan {
  readonly fromUs: number;
  readonly untilUs: number;
}

export class GapMeter {
  private windows: readonly GapSpan[];
  private lastUs = 0;
  private gap: GapSpan = { fromUs: 0, untilUs: 0 };
  /** Index of the first window that is not over. */
  private first = 0;

  /** The windows may overlap and come in any order. */
  constructor(windows: readonly GapSpan[]) {
    this.windows = mergeWindows(windows.filter(hasLength));
  }

  event(timeUs: number): void {
    this.count(timeUs);
    this.lastUs = timeUs;
  }

  /** Notes that events have come without a gap up to this time. */
  steadyUntil(timeUs: number): void {
    this.lastUs = timeUs;
  }

  /** Adds a window in which events are wanted. Time up to the last event has been counted already. */
  want(window: GapSpan): void {
    // A gap that is not longer than the longest known gap changes nothing.
    if (window.untilUs - this.lastUs <= this.gap.untilUs - this.gap.fromUs) return;
    this.windows = mergeWindows([...this.windows.slice(this.first), window].filter(hasLength));
    this.first = 0;
  }

  /** The longest gap, including the gap up to `endUs`; null if no events were wanted before `endUs`. */
  longest(endUs: number): GapSpan | null {
    if (this.first === 0 && this.windows.every(({ fromUs }) => fromUs >= endUs)) return null;
    this.count(endUs);
    return this.gap;
  }

  private count(timeUs: number): void {
    for (let index = this.first; index < this.windows.length; index += 1) {
      const window = this.windows[index]!;
      if (window.fromUs >= timeUs) return;
      const fromUs = Math.max(this.lastUs, window.fromUs);
      const untilUs = Math.min(timeUs, window.untilUs);
      if (untilUs - fromUs > this.gap.untilUs - this.gap.fromUs) this.gap = { fromUs, untilUs };
      if (window.untilUs <= timeUs) this.first = index + 1;
    }
  }
}

function hasLength({ fromUs, untilUs }: GapSpan): boolean {
  return untilUs > fromUs;
}

/** The windows in order of time. Windows that are at most `bridgeUs` apart are merged. */
export function mergeWindows(windows: readonly GapSpan[], bridgeUs = 0): readonly GapSpan[] {
  const sorted = windows.toSorted((a, b) => a.fromUs - b.fromUs);
  const result: { fromUs: number; untilUs: number }[] = [];
  for (const { fromUs, untilUs } of sorted) {
    const last = result.at(-1);
    if (last !== undefined && fromUs <= last.untilUs + bridgeUs)
      last.untilUs = Math.max(last.untilUs, untilUs);
    else result.push({ fromUs, untilUs });
  }
  return result;
}

/** Compares two periods. The longer one comes first. */
export function compareByLength(a: GapSpan, b: GapSpan): number {
  return b.untilUs - b.fromUs - (a.untilUs - a.fromUs);
}
