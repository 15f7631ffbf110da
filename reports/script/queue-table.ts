/** Sorts and filters the table of all queues. Without this script, the table has no controls. */
import { formatNumber } from '../../sim/text/phrases.ts';

export function addQueueTableControls(): void {
  const table = document.querySelector<HTMLTableElement>('#queue-table table');
  if (table === null) return;
  const rows = [...table.tBodies[0]!.rows];
  table.parentElement!.before(createFilter(rows));
  for (const heading of table.querySelectorAll('th')) {
    const button = document.createElement('button');
    button.append(...heading.childNodes);
    button.addEventListener('click', () => sortRows(table, rows, heading));
    heading.append(button);
  }
}

function createFilter(rows: readonly HTMLTableRowElement[]): HTMLElement {
  const label = 'Filter by name, type or risk';
  const input = Object.assign(document.createElement('input'), {
    type: 'search',
    placeholder: label,
    size: 28,
  });
  input.setAttribute('aria-label', label);
  const count = document.createElement('output');
  const texts = rows.map(({ cells }) => [...cells].map((cell) => cell.textContent.toLowerCase()).join(' '));
  input.addEventListener('input', () => {
    const words = input.value.toLowerCase().split(/\s+/);
    for (const [nth, row] of rows.entries()) row.hidden = !words.every((word) => texts[nth]!.includes(word));
    count.value = `${formatNumber(rows.filter(({ hidden }) => !hidden).length)} of ${formatNumber(rows.length)} queues`;
  });
  const controls = Object.assign(document.createElement('div'), { className: 'controls' });
  controls.append(input, count);
  return controls;
}

/** The first click sorts texts in ascending order, and cells with a weight from the worst. The next reverses that. */
function sortRows(
  table: HTMLTableElement,
  rows: readonly HTMLTableRowElement[],
  heading: HTMLTableCellElement,
): void {
  const cells = rows.map((row) => row.cells[heading.cellIndex]!);
  const previous = heading.getAttribute('aria-sort');
  const isDescending = previous === null ? cells[0]?.hasAttribute('data-weight') : previous === 'ascending';
  table.querySelector('[aria-sort]')?.removeAttribute('aria-sort');
  heading.setAttribute('aria-sort', isDescending ? 'descending' : 'ascending');
  const sorted = cells
    .map((cell) => ({
      row: cell.parentElement!,
      key: toSortKey(cell),
    }))
    .toSorted((a, b) => (Number(a.key > b.key) - Number(a.key < b.key)) * (isDescending ? -1 : 1));
  table.tBodies[0]!.replaceChildren(...sorted.map(({ row }) => row));
}

/** Numbers are padded, so that `q9` comes before `q10`. */
function toSortKey({ dataset, textContent }: HTMLTableCellElement): string {
  return `${dataset['weight'] ?? ''} ${textContent.trim().toLowerCase()}`.replaceAll(/\d+/g, (digits) =>
    digits.padStart(12, '0'),
  );
}
