/** Lets the service graph open its counts, take the keyboard, and be copied. `FilteredParts` handles its names. */
import type { PageData } from '../page-data.ts';
import { wrapLines } from '../page/format.ts';
import { countCharacters, drawLines, drawSheet, type SheetWords } from '../picture/sheet.ts';
import { GRAPH_KEY } from '../services/cards.ts';
import { listGraphDamage } from '../../sim/analysis/result/services.ts';
import { quote } from '../../sim/text/phrases.ts';
import type { ServiceData } from '../services/service-data.ts';
import { createPictureButton } from './copying.ts';
import { openDamageList } from './damage-list.ts';

const NOTE_PX = 13;

export function addGraphControls(data: ServiceData, page: PageData, words: SheetWords): void {
  const box = document.querySelector<HTMLElement>('.service-graph')!;
  // Key figures and the list of affected messages have such counts too.
  document.body.addEventListener('click', ({ target }) => {
    const count = (target as Element).closest('[data-damage]');
    if (count === null) return;
    const indexes = count.getAttribute('data-damage')!.split(',').map(Number);
    const { owner } = listGraphDamage(data.graph)[indexes[0]!]!;
    const title = count.getAttribute('data-title') ?? `${quote(owner)}: ${count.textContent.trim()}`;
    openDamageList(title, indexes, page);
  });
  box.addEventListener('keydown', (event) => {
    if (!(event.target instanceof SVGElement) || !['Enter', ' '].includes(event.key)) return;
    event.preventDefault();
    event.target.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  });
  if (box.querySelector('svg') !== null)
    box
      .querySelector('.graph-head')!
      .append(createPictureButton('Copy graph', () => drawGraphPicture(box, words)));
}

/** The selected view, unless that is only a list. */
function drawGraphPicture(box: Element, words: SheetWords): string {
  const fix = box.querySelector('.shows-fix:checked');
  const drawings = [...box.querySelectorAll<SVGSVGElement>(`${fix ? '.of-fix' : '.of-written'} > svg`)];
  const drawing = drawings.at(box.querySelector('.shows-all:checked') ? -1 : 0)!;
  const { width, height } = drawing.viewBox.baseVal;
  const notes = [
    ...[...drawing.parentElement!.querySelectorAll('.graph-note')].map(({ textContent }) =>
      textContent.replaceAll(/\s+/g, ' '),
    ),
    Object.values(GRAPH_KEY).join(' · '),
  ];
  const ofFix =
    fix &&
    ({
      label: fix.parentElement!.textContent.trim(),
      tone: 'muted',
      headline: 'The same run with the fix',
    } as const);
  return drawSheet({ ...words, ...ofFix }, [], (widthPx) => {
    const scale = Math.min(1, widthPx / width);
    return [
      {
        svg: `<g transform="scale(${scale})">${new XMLSerializer().serializeToString(drawing)}</g>`,
        heightPx: height * scale,
      },
      drawLines(
        notes.flatMap((note) => wrapLines(note, countCharacters(widthPx, NOTE_PX))),
        NOTE_PX,
        'fill="var(--muted)"',
      ),
    ];
  });
}
