/** The card that a click on a count, a burst or a wait opens. */
import { html } from '../page/markup.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import type { Spot } from '../views/time-row.ts';
import { button, element, fill, type Child } from './dom.ts';
import { renderRuleLink } from './rule-card.ts';
import type { ChartData } from '../views/chart-data.ts';
import type { ChartFilter } from '../outcomes/select.ts';
import { renderCauses } from '../sections/message-causes.ts';
import { spanCells } from '../../sim/output/report-data/format/fate-events.ts';

/** The cause alone, for a wait or on a page that lists no messages. */
export function openSpotCard({ title, subject }: Spot, data: ChartData, filter: ChartFilter): void {
  openCard(
    title,
    'cells' in subject
      ? renderCauses(subject.cells, {
          ...data,
          selection: { filter, ...spanCells(subject.cells) },
          opensMessages: false,
          renderRule: renderRuleLink,
        })
      : subject.cause !== '' && html`<p>${markUpNames(subject.cause)}</p>`,
    'cells' in subject && html`<p class="cut">The run's own report lists these messages.</p>`,
  );
}

export function openCard(title: string, ...body: readonly Child[]): void {
  document.querySelector<HTMLDialogElement>('.spot-card[open]')?.close();
  const card = element('dialog', { class: 'spot-card', 'aria-label': title });
  fill(
    card,
    button(() => card.close(), { class: 'close' }, 'Close'),
    html`<h2>${markUpNames(title)}</h2>`,
    ...body,
  );
  card.addEventListener('close', () => card.remove());
  card.addEventListener('click', ({ target, clientX, clientY }) => {
    const { left, right, top, bottom } = card.getBoundingClientRect();
    const isBeside =
      target === card && (clientX < left || clientX > right || clientY < top || clientY > bottom);
    if (isBeside || (target instanceof Element && target.closest('a') !== null)) card.close();
  });
  document.body.append(card);
  card.showModal();
}
