/** The script of the page of a matrix or of many seeds. A cell of the map shows its run beside it. */
import { unpackRows } from '../data/rows.ts';
import { getById, readJson } from './dom.ts';
import type { SweepPageData } from '../sweep/sweep-data.ts';
import { RunPanel } from './run-panel.ts';
import { addCopyButton, addPictureButton } from './copying.ts';
import { startPlay } from './start-play.ts';
import { fitStackedRuns, fitTimelines } from './fit-timelines.ts';
import { followViewKey, writeViewKey } from './view-keys.ts';

export function startSweepPage(): void {
  // An address with `#play=` holds one of the runs.
  if (location.hash.startsWith('#play=')) return startPlay();
  const { runs, sources, selected, timeline, stacked, picture } = unpackRows(
    readJson('run-data'),
  ) as SweepPageData;
  if (stacked.length > 0) fitStackedRuns(getById('stacked-runs'), stacked);
  const box = getById('selected-run');
  const panel = new RunPanel(box);
  fitTimelines(box, [timeline]);
  panel.offerPlayground(runs[selected]!, sources[runs[selected]!.source]!);

  // The map is drawn twice, for wide and for narrow screens.
  const cells = [...document.querySelectorAll('.length-map [role=img]')].flatMap((chart) => {
    chart.setAttribute('role', 'group');
    return [...chart.querySelectorAll<SVGElement>('.cells_marks path').entries()].filter(
      ([nth]) => runs[nth],
    );
  });
  const markSelected = (chosen: number): void =>
    cells.forEach(([nth, cell]) => cell.setAttribute('aria-pressed', String(nth === chosen)));
  const show = (nth: number): void => {
    markSelected(nth);
    panel.show(runs[nth]!, sources[runs[nth]!.source]!);
  };
  for (const [nth, cell] of cells) {
    const run = runs[nth]!;
    const select = (event: Event): void => {
      event.preventDefault();
      writeViewKey('cell', nth + 1);
      show(nth);
      box.scrollIntoView({ block: 'nearest' });
    };
    cell.tabIndex = 0;
    cell.setAttribute('role', 'button');
    cell.setAttribute('aria-label', `${run.title}: ${run.verdict}`);
    cell.addEventListener('click', select);
    cell.addEventListener('keydown', (event) => ['Enter', ' '].includes(event.key) && select(event));
  }
  markSelected(selected);
  followViewKey('cell', (number) => {
    if (runs[Number(number) - 1]) show(Number(number) - 1);
  });

  addPictureButton(() => picture);
  for (const source of document.querySelectorAll<HTMLElement>('.to-copy dd > code, .command'))
    addCopyButton(source);
}
