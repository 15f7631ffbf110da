/** Tables with the data behind each chart. Long tables are cut, and say how many rows there were. */
import { type HtmlContent, type Html, html } from './markup.ts';
import { formatNumber } from '../../sim/text/phrases.ts';

const TABLE_ROWS_MAX = 600;
/** A table with more columns becomes a list on a phone. */
const PHONE_COLUMNS_MAX = 4;

/** Only such cells may break within a word. If all could, a browser would also split times and short words. */
export function hasLongWord(cell: HtmlContent): boolean {
  return /\S{15}/.test(html`${cell}`.text.replaceAll(/<[^>]*>|&#?\w+;/g, ''));
}

/** A row of the table. If `labelled`, each cell carries its heading, so that a phone can show the row as a list. */
function renderRow(row: readonly HtmlContent[], head: readonly ColumnHeading[], labelled: boolean): Html {
  const cells = row.map((cell, column) => {
    const kind = typeof cell === 'number' ? 'n' : hasLongWord(cell) && 'breaks';
    if (labelled)
      return html`<td class="${kind}" data-head="${getColumnName(head[column] ?? '')}">
        <span>${cell}</span>
      </td>`;
    return kind === false ? html`<td>${cell}</td>` : html`<td class="${kind}">${cell}</td>`;
  });
  return html`<tr>
    ${cells}
  </tr>`;
}

/** A table with a caption. Numbers are aligned to the right. A table without rows says that it is empty. */
export function renderDataTable(
  caption: string,
  head: readonly ColumnHeading[],
  rows: readonly (readonly HtmlContent[])[],
  labelled = false,
): Html {
  const shown = rows.slice(0, TABLE_ROWS_MAX);
  const stacks = !labelled && head.length > PHONE_COLUMNS_MAX;
  return html`<div class="scroll">
    <table class="${stacks ? 'stacks' : !labelled && 'compact'}">
      <caption>
        ${caption}${
          rows.length > shown.length &&
          html` <span class="cut"
            >the first ${formatNumber(shown.length)} of ${formatNumber(rows.length)} rows</span
          >`
        }
      </caption>
      ${renderTableHead(...head)}
      <tbody>
        ${shown.map((row) => renderRow(row, head, labelled || stacks))}
        ${
          rows.length === 0 &&
          html`<tr>
            <td class="cut" colspan="${head.length}">none</td>
          </tr>`
        }
      </tbody>
    </table>
  </div>`;
}

/** The name of a column. Columns of numbers are aligned to the right. */
type ColumnHeading = string | { readonly numbers: string };

function getColumnName(column: ColumnHeading): string {
  return typeof column === 'string' ? column : column.numbers;
}

/** The head of a table. A column that is given as `{ numbers }` is aligned to the right. */
export function renderTableHead(...columns: readonly ColumnHeading[]): Html {
  const cells = columns.map((column) => {
    if (typeof column !== 'string') return html`<th scope="col" class="n">${column.numbers}</th>`;
    return column === '' ? html`<td></td>` : html`<th scope="col">${column}</th>`;
  });
  return html`<thead>
    <tr>
      ${cells}
    </tr>
  </thead>`;
}
