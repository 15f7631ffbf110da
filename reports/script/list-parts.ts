/** What the lists of messages share: the table of ranges, and the CSV file. */
import { formatCounted, formatNumber } from '../../sim/text/phrases.ts';
import type { PageData } from '../page-data.ts';
import { type Html, html } from '../page/markup.ts';
import { button, type Child, element } from './dom.ts';

const SHOWN_RANGES_MAX = 500;
/** A browser builds the file in memory. */
const SAVED_ROWS_MAX = 1_000_000;

export function renderRangeTable<Range>(
  head: Html,
  ranges: readonly Range[],
  render: (range: Range) => Html,
): Html {
  return html`<div class="scroll tall" tabindex="0" role="group" aria-label="Ranges of messages">
      <table class="stacks">
        ${head}
        <tbody>
          ${ranges.slice(0, SHOWN_RANGES_MAX).map(render)}
        </tbody>
      </table>
    </div>
    ${ranges.length > SHOWN_RANGES_MAX && html`<p class="cut">These are the first ${SHOWN_RANGES_MAX} of ${formatNumber(ranges.length)} ranges. The CSV has all.</p>`}`;
}

export function renderExportCommand(reason: string, { exportCommand }: PageData): Html {
  return html`<p>
    ${reason} This command exports all messages of the run:
    <code class="command">${exportCommand}</code>
  </p>`;
}

/** The words of `title` name the file. */
export function renderSaveButton(
  page: PageData,
  title: string,
  rows: number,
  listLines: () => string[],
  note = '',
): Child {
  if (rows > SAVED_ROWS_MAX)
    return renderExportCommand(`A report saves up to ${formatNumber(SAVED_ROWS_MAX)} rows.`, page);
  const save = (): void => {
    const href = URL.createObjectURL(new Blob(listLines(), { type: 'text/csv' }));
    const words = `${page.scenario} ${title}`.match(/[\p{L}\p{N}._]+/gu)!;
    element('a', { href, download: `${words.join('-')}.csv` }).click();
    URL.revokeObjectURL(href);
  };
  return element(
    'p',
    {},
    button(save, {}, 'Save as CSV'),
    html` <small>${formatCounted(rows, 'row')}${note}</small>`,
  );
}
