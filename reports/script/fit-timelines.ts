/** Makes the lanes on a page of several runs work like those of a report. */
import { alignRuns } from '../views/align-runs.ts';
import type { ChartData } from '../views/chart-data.ts';
import { ChartStack } from './chart-stack.ts';

/** Replaces the drawings for fixed widths with one for each run that fits. They zoom together. */
export function fitTimelines(box: Element, runs: readonly ChartData[]): readonly ChartStack[] {
  for (const other of box.querySelectorAll('.stack:not(.when-desktop)')) other.remove();
  const drawn = box.querySelectorAll<HTMLElement>('.stack');
  const stacks = alignRuns(runs).map((run, nth): ChartStack => {
    drawn[nth]!.classList.remove('when-desktop');
    const stack = new ChartStack(drawn[nth]!, () => run, {
      zoomed: (zoom) => stacks.forEach((each) => each.showZoom(zoom)),
    });
    stack.showZoom(run.incident ?? null);
    return stack;
  });
  return stacks;
}
