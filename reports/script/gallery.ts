/**
 * The script of the gallery. It filters the list, opens the hazard in the URL, and draws a hazard when it is opened.
 */
import { renderSketchPicture } from '../sketch/draw-sketch.ts';
import type { RunSketch } from '../sketch/sketch.ts';
import { fill, readJson } from './dom.ts';
import { renderTimelinesFigure } from '../sections/timelines.ts';
import { unpackRows } from '../data/rows.ts';

const sketches = unpackRows(readJson('sketches')) as Readonly<Record<string, RunSketch>>;
const form = document.querySelector<HTMLFormElement>('.controls')!;
const demos = [...document.querySelectorAll<HTMLDetailsElement>('details.demo')];

/** Taken before anything is drawn, so that a search does not depend on which hazards have been opened. */
const texts = new Map(demos.map((demo) => [demo, demo.textContent.toLowerCase()]));

function draw(demo: HTMLDetailsElement): void {
  const sketch = sketches[demo.id];
  if (sketch !== undefined)
    fill(
      demo.querySelector('.drawing')!,
      renderSketchPicture(sketch),
      renderTimelinesFigure(sketch.timeline),
    );
}

function narrow(): void {
  const readField = (name: string): string =>
    form.querySelector<HTMLInputElement | HTMLSelectElement>(`[name=${name}]`)!.value.toLowerCase();
  const words = readField('words').split(/\s+/);
  let shown = 0;
  for (const [demo, text] of texts) {
    const { kind, family = '' } = demo.dataset;
    demo.hidden =
      !['', kind].includes(readField('kind')) ||
      !['', family.toLowerCase()].includes(readField('family')) ||
      !words.every((word) => text.includes(word));
    if (!demo.hidden) shown += 1;
  }
  form.querySelector('output')!.textContent = `${shown} of ${demos.length} hazards`;
}

function openTarget(): void {
  const target = document.getElementById(decodeURIComponent(location.hash.slice(1)));
  if (!(target instanceof HTMLDetailsElement)) return;
  target.open = true;
  target.scrollIntoView();
}

for (const demo of demos) demo.addEventListener('toggle', () => draw(demo), { once: true });
form.hidden = false;
form.addEventListener('input', narrow);
form.addEventListener('submit', (event) => event.preventDefault());
addEventListener('hashchange', openTarget);
narrow();
openTarget();
