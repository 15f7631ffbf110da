/** Makes the lanes on a page of several runs work like those of a report. */
import type { TimeRange } from '../outcomes/time-range.ts';
import { alignRuns } from '../views/align-runs.ts';
import type { ChartData } from '../views/chart-data.ts';
import { stackRuns } from '../views/stack-runs.ts';
import { ChartStack } from './chart-stack.ts';
import { followViewKey, readViewKey, writeViewKey } from './view-keys.ts';

/** Replaces the fixed-width drawings of a cell's run with one that fits the window. The address keeps its zoom. */
export function fitSelectedRun(box: Element, run: ChartData): ChartStack {
  const [stack] = fitParts(box, alignRuns([run]), (zoom) => writeViewKey('cell_zoom', formatZoom(zoom)));
  const zoom = readViewKey('cell_zoom');
  if (zoom !== undefined) stack!.showZoom(parseZoom(zoom));
  return stack!;
}

/** The same for `renderStackedRuns`. A click on the lanes of a run selects it. The address keeps that, and the zoom. */
export function fitStackedRuns(box: Element, runs: readonly ChartData[]): readonly ChartStack[] {
  const cards = [...box.querySelectorAll('.stacked-run')];
  const select = (nth: number): void => {
    const radio = cards[nth]?.querySelector('input');
    if (radio) radio.checked = true;
  };
  for (const [nth, card] of cards.entries())
    // An arrow key among the radio buttons sends a click, too.
    card.addEventListener('click', () => {
      select(nth);
      writeViewKey('run', nth + 1);
    });
  followViewKey('run', (number) => select(Number(number) - 1));

  const stacks = fitParts(box, stackRuns(runs), (zoom) => writeViewKey('zoom', formatZoom(zoom)));
  followViewKey('zoom', (text) => stacks.forEach((each) => each.showZoom(parseZoom(text))));
  return stacks.slice(-runs.length);
}

/** `20-140` in seconds, or `all`. The page opens zoomed to the incident, so the whole run needs a word too. */
function formatZoom(zoom: TimeRange | null): string {
  return zoom === null ? 'all' : [zoom.fromUs, zoom.toUs].map((us) => Math.round(us) / 1_000_000).join('-');
}

function parseZoom(text: string): TimeRange | null {
  const [fromUs = 0, toUs = 0] = text.split('-').map((seconds) => Math.round(Number(seconds) * 1_000_000));
  return fromUs < toUs ? { fromUs, toUs } : null;
}

/** Makes the parts interactive. They zoom together, and share one cursor. */
function fitParts(
  box: Element,
  parts: readonly ChartData[],
  onZoom: (zoom: TimeRange | null) => void,
): readonly ChartStack[] {
  for (const other of box.querySelectorAll('.stack:not(.when-desktop)')) other.remove();
  const drawn = box.querySelectorAll<HTMLElement>('.stack');
  const stacks = parts.map((part, nth): ChartStack => {
    drawn[nth]!.classList.remove('when-desktop');
    return new ChartStack(drawn[nth]!, () => part, {
      zoomed: (zoom) => {
        stacks.forEach((each) => each.showZoom(zoom));
        onZoom(zoom);
      },
      point: (us) => stacks.forEach((each) => each.showPointer(us)),
    });
  });
  for (const [nth, stack] of stacks.entries()) stack.showZoom(parts[nth]!.incident ?? null);
  return stacks;
}
