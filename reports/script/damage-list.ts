/** The messages behind a count of the service graph. */
import { sumDamage } from '../../sim/core/analysis/result/services.ts';
import { formatCsvText } from '../../sim/core/analysis/words/outcome-csv.ts';
import { formatCounted, formatNumber, quote } from '../../sim/core/analysis/words/phrases.ts';
import type { PageData } from '../page-data.ts';
import { renderTraceLink } from '../trace/trace-link.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { type Html, html } from '../page/markup.ts';
import { renderTableHead } from '../page/table.ts';
import { nameServiceOutcome } from '../services/cards.ts';
import { type CountedRoots, joinRoots, type ListedDamage, nameOrigin } from '../services/service-data.ts';
import { button, type Child, element } from './dom.ts';
import { renderExportCommand, renderRangeTable, saveCsv, SAVED_ROWS_MAX } from './message-list.ts';
import { openCard } from './spot-card.ts';

type DamageRange = CountedRoots & { readonly entry: ListedDamage };

/** `count` is the label that the reader selected. */
export function openDamageList(count: string, entries: readonly ListedDamage[], page: PageData): void {
  const parts = entries.some(({ ranges }) => ranges === null)
    ? [renderExportCommand('The report has no room for these messages.', page)]
    : renderList(entries, page);
  openCard(
    `${quote(entries[0]!.owner)}: ${count}`,
    html`<p class="lead">Each is listed by its root, the message with which its chain of services began.</p>`,
    element('div', { class: 'message-list' }, ...parts),
  );
}

function renderList(entries: readonly ListedDamage[], page: PageData): readonly Child[] {
  const ranges = entries.flatMap((entry) => joinRoots(entry.ranges!).map((range) => ({ ...range, entry })));
  const rows = sumDamage(entries.map(({ damage }) => damage));
  const save = (): void =>
    saveCsv(`${page.scenario}-${entries[0]!.owner}`, ['root,outcome,origin\n', ...ranges.map(formatLines)]);
  return [
    rows > SAVED_ROWS_MAX
      ? renderExportCommand(`A report saves up to ${formatNumber(SAVED_ROWS_MAX)} rows.`, page)
      : element(
          'p',
          {},
          button(save, {}, 'Save as CSV'),
          html` <small>${formatCounted(rows, 'row')}</small>`,
        ),
    renderRangeTable(
      renderTableHead('roots', { numbers: 'messages' }, 'outcome', 'began at'),
      ranges,
      renderRange,
    ),
  ];
}

function renderRange({ prefix, from, to, copies, entry }: DamageRange): Html {
  const renderId = (sequence: number): Html => renderTraceLink(`${prefix}${sequence}`);
  return html`<tr>
    <td>
      ${renderId(from)}${to - from > 1 && html` to ${renderId(to - 1)}`}${copies > 1 && `, with ${formatNumber(copies)} messages each`}
    </td>
    <td class="n" data-head="messages">${formatNumber((to - from) * copies)}</td>
    <td>${nameServiceOutcome(entry.damage.outcome)}</td>
    <td data-head="began at">${markUpNames(nameOrigin(entry))}</td>
  </tr>`;
}

function formatLines({ prefix, from, to, copies, entry: { owner, damage } }: DamageRange): string {
  const origin = formatCsvText('origin' in damage ? damage.origin : owner);
  return Array.from({ length: to - from }, (_, nth) =>
    `${formatCsvText(`${prefix}${from + nth}`)},${damage.outcome},${origin}\n`.repeat(copies),
  ).join('');
}
