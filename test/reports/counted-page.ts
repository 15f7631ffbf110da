/** Compares every count of a report, under each of its filters, with the rows that `export` writes. */
import type { Page } from 'playwright-core';
import { follow } from '../../bench/shared/opened.ts';
import type { ChartFilter } from '../../reports/outcomes/select.ts';
import type { OutcomeRow } from '../../sim/analysis/result/outcome-rows.ts';
import { formatOutcomeLine } from '../../sim/output/words/outcome-csv.ts';

/**
 * The filter of a queue also selects the messages of its consumers that ended in another. The export does not say so.
 */
export type FindHome = (row: OutcomeRow) => string | undefined;

interface ShownCount {
  readonly place: string;
  readonly label: string;
  readonly count: number;
  /** The lines of the CSV that the count leads to. Absent if it opens nothing. */
  readonly lines?: readonly string[];
  /** The redeliveries of these rows that the card says it does not count. */
  readonly others: number;
}

const OUTCOMES_OF_LABEL: Readonly<Record<string, readonly string[]>> = {
  duplicates: ['duplicate'],
  'failed calls': ['failed call'],
  'still queued': ['queued'],
  'dropped as intended': ['intended'],
  'surplus outputs': ['surplus'],
};

/** Reads the counts as they are written, and clicks through each to its CSV. */
const READ_COUNTS = `(async () => {
  let blob;
  URL.createObjectURL = (saved) => ((blob = saved), 'blob:');
  HTMLAnchorElement.prototype.click = () => {};
  const counts = [];
  const readNumber = (text) => Number(/\\d[\\d,]*/.exec(text)[0].replaceAll(',', ''));
  const read = async (place, label, text, opener) => {
    blob = undefined;
    opener?.click();
    document.querySelector('.spot-card[open] .message-list button')?.click();
    const others = readNumber(document.querySelector('.spot-card[open] .other-redeliveries')?.textContent ?? '0');
    document.querySelector('.spot-card[open]')?.close();
    const count = readNumber(text);
    counts.push({ place, label: label.trim().toLowerCase(), count, others, lines: (await blob?.text())?.split('\\n').slice(1, -1) });
  };
  const all = (selector) => document.querySelectorAll(selector);
  const readBox = (place, label, box) => read(place, label, box.textContent, box.querySelector('button'));
  // Under the filter of a service, the figures count roots, as does the menu if it inherited damage. The tests of the
  // service graph check those.
  const countsRoots = document.querySelector('.figure-processed') !== null;
  for (const tile of countsRoots ? [] : all('.key-figures > :not(.figure-outage, .figure-ends, .figure-backlog, .figure-not_recovered)'))
    await readBox('tile', tile.children[0].textContent, tile.children[1]);
  for (const title of all('.summary .row-title:has(b)')) {
    await readBox('lane', title.children[0].textContent, title.children[1]);
    for (const spot of title.closest('.row').querySelectorAll('.spot'))
      await read('burst', title.children[0].textContent, spot.title, spot);
  }
  for (const box of all('#affected .cause > b:not(:has([data-damage]))')) await readBox('cause', box.textContent.replace(/[\\d,]+/, ''), box);
  for (const box of all('.story .counts > :last-child'))
    await readBox('key event', /redeliver(y|ies) from/.test(box.textContent) ? 'redelivered' : '', box);
  for (const { text } of all('#life select:not(:has([value=unprocessed])) option:not(:first-child)')) await read('menu', text.split('(')[0], text);
  return counts;
})()`;

const LIST_FILTERS = `['queue', 'client'].flatMap((facet) =>
  [...document.querySelector('[aria-label="Filter by ' + facet + '"]').options].map(({ value }) => ({ queue: '', client: '', [facet]: value })))`;

/** These count a part of an outcome. */
const PARTS: ReadonlySet<string> = new Set(['burst', 'cause', 'key event']);

function selectByLabel(rows: readonly OutcomeRow[], label: string): readonly OutcomeRow[] {
  const outcomes = OUTCOMES_OF_LABEL[label] ?? [label];
  return rows.filter((row) =>
    label === 'redelivered' ? row.redeliveries > 0 : outcomes.includes(row.outcome),
  );
}

function countExported(rows: readonly OutcomeRow[], label: string): number {
  const counts =
    label === 'redelivered'
      ? rows.map(({ messages, redeliveries }) => messages * redeliveries)
      : [...new Map(rows.map(({ message, messages }) => [message, messages])).values()];
  return counts.reduce((sum, count) => sum + count, 0);
}

function* compareCounts(shown: readonly ShownCount[], rows: readonly OutcomeRow[]): Generator<string> {
  const byLine = new Map(rows.map((row) => [formatOutcomeLine(row).trimEnd(), row]));
  const redeliveries = countExported(rows, 'redelivered');
  for (const part of ['burst', 'cause']) {
    const own = shown.filter(({ place, label }) => place === part && label === 'redelivered');
    const total = own.reduce((sum, { count }) => sum + count, 0);
    if (total !== redeliveries) yield `${redeliveries} redeliveries add up to ${total} by ${part}`;
  }
  for (const { place, label, count, others, lines } of shown) {
    const name = `${place} ${label} ${count}`;
    const saved = (lines ?? []).flatMap((line) => byLine.get(line) ?? []);
    if (count > 0 && place !== 'menu' && lines === undefined) yield `${name} saves nothing`;
    else if (lines && saved.length < lines.length)
      yield `${name} saves a row that is not exported: ${lines.find((line) => !byLine.has(line))}`;
    else if (PARTS.has(place)) {
      const exported = countExported(saved, label);
      if (exported !== count + others) yield `${name} saves ${exported}`;
    } else {
      const own = selectByLabel(rows, label);
      if (count !== countExported(own, label)) yield `${name} is exported as ${countExported(own, label)}`;
      if (lines && lines.length !== own.length) yield `${name} saves ${lines.length} of ${own.length} rows`;
    }
  }
}

/** `page` shows a run without a fix. */
export async function checkCounts(
  page: Page,
  rows: readonly OutcomeRow[],
  findHome: FindHome = () => undefined,
): Promise<{ readonly checked: number; readonly problems: readonly string[] }> {
  const problems: string[] = [];
  let checked = 0;
  // Laying out hundreds of cards would take most of the time.
  await page.evaluate('document.body.hidden = true');
  for (const { queue, client } of await page.evaluate<readonly ChartFilter[]>(LIST_FILTERS)) {
    const filter = `queue=${encodeURIComponent(queue)}&client=${encodeURIComponent(client)}`;
    await follow(page, `view=life&${filter}`);
    await follow(page, `from=0&to=999999999&${filter}`);
    const shown = await page.evaluate<readonly ShownCount[]>(READ_COUNTS);
    const selected = rows.filter(
      (row) =>
        ['', row.queue, findHome(row)].includes(queue) &&
        ['', row.publisher, ...row.consumers.flatMap((name) => [name, name.replace(/\.\d+$/, '')])].includes(
          client,
        ),
    );
    checked += shown.length;
    problems.push(...Array.from(compareCounts(shown, selected), (problem) => `${filter}: ${problem}`));
  }
  return { checked, problems };
}
