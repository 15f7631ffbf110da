/** The rows of `export --format messages`, as a reader of its CSV gets them. */
import type { OutcomeRow, RowOutcome } from '../../../sim/analysis/result/outcome-rows.ts';
import { writeMessages } from '../../../sim/tools/conform/export/messages-csv.ts';

const CELL = /(?:"((?:[^"]|"")*)"|([^",\n]*))([,\n])/gy;

export function readExportedRows(outcomes: Parameters<typeof writeMessages>[0]): readonly OutcomeRow[] {
  let csv = '';
  Array.from(writeMessages(outcomes, (slice) => void (csv += slice)));
  const [header, ...lines] = parseCsv(csv);
  return lines.map((cells) => {
    // An apostrophe marks a cell as text.
    const read = (column: keyof OutcomeRow): string => cells[header!.indexOf(column)]!.replace(/^'/, '');
    return {
      message: read('message'),
      messages: Number(read('messages')),
      publisher: read('publisher'),
      published_s: Number(read('published_s')),
      confirmed: read('confirmed') === 'true',
      queue: read('queue'),
      consumers: read('consumers').match(/\S+/g) ?? [],
      outcome: read('outcome') as RowOutcome,
      at_s: read('at_s') === '' ? null : Number(read('at_s')),
      deliveries: Number(read('deliveries')),
      redeliveries: Number(read('redeliveries')),
      processed: Number(read('processed')),
      cause: read('cause'),
      root: read('root'),
    };
  });
}

function parseCsv(csv: string): readonly (readonly string[])[] {
  const lines: string[][] = [[]];
  let length = 0;
  for (const [whole, quoted, plain, separator] of csv.matchAll(CELL)) {
    length += whole.length;
    lines.at(-1)!.push(plain ?? quoted!.replaceAll('""', '"'));
    if (separator === '\n') lines.push([]);
  }
  if (length < csv.length) throw new Error(`line ${lines.length} of the export is not CSV`);
  return lines.slice(0, -1);
}
