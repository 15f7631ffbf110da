/** The messages behind a count of the service graph. */
import { sumDamage } from '../../sim/analysis/result/services.ts';
import { formatCsvText } from '../../sim/output/words/outcome-csv.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import type { PageData } from '../page-data.ts';
import { renderTraceLink } from '../trace/trace-link.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { type Html, html } from '../page/markup.ts';
import { renderTableHead } from '../page/table.ts';
import { nameServiceOutcome } from '../services/cards.ts';
import {
  type CountedRoots,
  joinRoots,
  type ListedDamage,
  nameOrigin,
  readDamage,
} from '../services/service-data.ts';
import { type Child, element } from './dom.ts';
import { renderExportCommand, renderRangeTable, renderSaveButton } from './list-parts.ts';
import { openCard } from './spot-card.ts';

const CAUSES_MAX = 6;

type DamageRange = CountedRoots & { readonly entry: ListedDamage };

/** `indexes` are into `listGraphDamage`. `title` also names the CSV file. */
export function openDamageList(title: string, indexes: readonly number[], page: PageData): void {
  openCard(
    title,
    html`<p class="lead">Each is listed by its root, the message with which its chain of services began.</p>`,
    renderDamageList(title, indexes, page),
  );
}

export function renderDamageList(title: string, indexes: readonly number[], page: PageData): HTMLElement {
  const all = readDamage(page.services!);
  const entries = indexes.map((nth) => all[nth]!);
  const causes = page.services!.causes.filter(({ kind, origins }) =>
    entries.some((entry) => entry.damage.outcome === kind && origins.includes(findOrigin(entry))),
  );
  const parts = entries.some(({ ranges }) => ranges === null)
    ? [renderExportCommand('The report has no room for these messages.', page)]
    : renderList(title, entries, page);
  const reasons = [...new Set(causes.map(({ text }) => text))].slice(0, CAUSES_MAX);
  return element(
    'div',
    { class: 'message-list' },
    ...parts,
    html`${reasons.map((text) => html`<p>${markUpNames(text)}</p>`)}`,
  );
}

function findOrigin({ owner, damage }: ListedDamage): string {
  return 'origin' in damage ? damage.origin : owner;
}

function renderList(title: string, entries: readonly ListedDamage[], page: PageData): readonly Child[] {
  if (entries.length === 0) return [html`<p class="cut">No message matches.</p>`];
  const ranges = entries.flatMap((entry) => joinRoots(entry.ranges!).map((range) => ({ ...range, entry })));
  const rows = sumDamage(entries.map(({ damage }) => damage));
  return [
    renderSaveButton(page, title, rows, () => ['root,outcome,origin,service\n', ...ranges.map(formatLines)]),
    renderRangeTable(
      renderTableHead('roots', { numbers: 'messages' }, 'for', 'outcome', 'began at'),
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
    <td data-head="for"><code>${entry.owner}</code></td>
    <td>${nameServiceOutcome(entry.damage.outcome)}</td>
    <td data-head="began at">${markUpNames(nameOrigin(entry))}</td>
  </tr>`;
}

function formatLines({ prefix, from, to, copies, entry }: DamageRange): string {
  const rest = [entry.damage.outcome, findOrigin(entry), entry.owner].map(formatCsvText).join();
  return Array.from({ length: to - from }, (_, nth) =>
    `${formatCsvText(`${prefix}${from + nth}`)},${rest}\n`.repeat(copies),
  ).join('');
}
