/** The script of the page of a matrix or of many seeds. A cell of the map shows its run beside it. */
import { unpackRows } from '../data/rows.ts';
import { getById, readJson } from './dom.ts';
import type { SweepPageData } from '../sweep/sweep-data.ts';
import { RunPanel } from './run-panel.ts';
import { addCopyButton, addPictureButton } from './copying.ts';
import { startPlay } from './start-play.ts';
import { fitSelectedRun, fitStackedRuns } from './fit-timelines.ts';
import { type CardsPictureWords, drawCardsPicture } from '../picture/cards-picture.ts';
import { alignRuns } from '../views/align-runs.ts';
import type { ChartData } from '../views/chart-data.ts';
import { buildScene, describeZoom, frameEventfulPart, frameOpening } from '../views/scene.ts';
import type { ChartStack } from './chart-stack.ts';
import { followViewKey, writeViewKey } from './view-keys.ts';

export function startSweepPage(): void {
  // An address with `#play=` holds one of the runs.
  if (location.hash.startsWith('#play=')) return startPlay();
  const { runs, sources, selected, timeline, pictured, picture } = unpackRows(
    readJson('run-data'),
  ) as SweepPageData;
  const stacked = document.getElementById('stacked-runs');
  const stacks = stacked ? fitStackedRuns(stacked, pictured) : [];
  const box = getById('selected-run');
  const panel = new RunPanel(box);
  const ofPanel = fitSelectedRun(box, timeline);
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
    box.closest('details')?.setAttribute('open', '');
  };
  for (const [nth, cell] of cells) {
    const run = runs[nth]!;
    const select = (event: Event): void => {
      event.preventDefault();
      writeViewKey('cell', nth + 1);
      writeViewKey('cell_zoom', null);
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
    if (!runs[Number(number) - 1]) return;
    show(Number(number) - 1);
    box.scrollIntoView();
  });

  addPictureButton(() =>
    pictured.length > 0
      ? drawPicture(pictured, picture, stacks[0])
      : drawPicture([timeline], picture, ofPanel),
  );
  for (const source of document.querySelectorAll<HTMLElement>('.to-copy dd > code, .command'))
    addCopyButton(source);
}

/** The picture has the range of `stack`, if the page draws its runs. */
function drawPicture(
  runs: readonly ChartData[],
  words: CardsPictureWords,
  stack: ChartStack | undefined,
): string {
  if (!stack?.isZoomed)
    return drawCardsPicture(alignRuns(runs).map(stack ? frameEventfulPart : frameOpening), words);
  const { scene } = stack;
  return drawCardsPicture(
    alignRuns(runs).map((run) => buildScene(run, scene.fromUs, scene.endUs)),
    { ...words, remarks: [describeZoom(scene), ...words.remarks] },
  );
}
