/** The script of the page of a matrix or of many seeds. A cell of the map shows its run beside it. */
import { unpackRows } from '../data/rows.ts';
import { getById } from './dom.ts';
import type { SweepPageData } from '../sweep/sweep-data.ts';
import { RunPanel } from './run-panel.ts';
import { ChartStack } from './chart-stack.ts';
import type { TimelineSketch } from '../sketch/sketch.ts';
import { buildSketchScene } from '../sketch/draw-sketch.ts';
import { addCopyButton, addPictureButton } from './copying.ts';
import { isModern, sayTooOld, startPlay } from './start-play.ts';
import { listAlignedLanes } from '../sweep/aligned-scenes.ts';
import { findIncident } from '../views/incident.ts';

/** Replaces the drawings for fixed widths with one that fits, and can be zoomed. */
function fitTimelines(box: HTMLElement, timeline: TimelineSketch): void {
  const [stack, ...others] = box.querySelectorAll<HTMLElement>('.stack');
  for (const other of others) other.remove();
  stack!.className = 'stack summary';
  const scene = buildSketchScene(timeline, []);
  new ChartStack(stack!, () => scene, { buildRows: (sized) => listAlignedLanes(sized, false) }).showZoom(
    findIncident([scene], scene.endUs),
  );
}

function startSweepPage(): void {
  // An address with `#play=` holds one of the runs.
  if (location.hash.startsWith('#play=')) return startPlay();
  const { runs, sources, selected, timeline, picture } = unpackRows(
    JSON.parse(getById('run-data').textContent),
  ) as SweepPageData;
  const box = getById('selected-run');
  const panel = new RunPanel(box, ({ sketch }) => fitTimelines(box, sketch.timeline));
  fitTimelines(box, timeline);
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
  for (const [nth, cell] of cells) {
    const run = runs[nth]!;
    const select = (event: Event): void => {
      event.preventDefault();
      markSelected(nth);
      panel.show(run, sources[run.source]!);
      box.scrollIntoView({ block: 'nearest' });
    };
    cell.tabIndex = 0;
    cell.setAttribute('role', 'button');
    cell.setAttribute('aria-label', `${run.title}: ${run.verdict}`);
    cell.addEventListener('click', select);
    cell.addEventListener('keydown', (event) => ['Enter', ' '].includes(event.key) && select(event));
  }
  markSelected(selected);

  addPictureButton(() => picture);
  for (const source of document.querySelectorAll<HTMLElement>('.to-copy dd > code, .command'))
    addCopyButton(source);
}

if (isModern()) startSweepPage();
else sayTooOld();
