/** The table of outcomes as CSV, which the export and the page both write. */
import type { OutcomeRow } from '../../analysis/result/outcome-rows.ts';

const COLUMNS = [
  'message',
  'messages',
  'publisher',
  'published_s',
  'confirmed',
  'queue',
  'consumers',
  'outcome',
  'at_s',
  'deliveries',
  'redeliveries',
  'processed',
  'cause',
  'root',
] as const satisfies readonly (keyof OutcomeRow)[];

export const OUTCOME_CSV_HEADER = `${COLUMNS.join()}\n`;

export function formatOutcomeLine(row: OutcomeRow): string {
  return `${COLUMNS.map((column) => formatCell(row[column])).join()}\n`;
}

function formatCell(value: OutcomeRow[keyof OutcomeRow]): string {
  if (value === null) return '';
  if (typeof value === 'object') return formatCsvText(value.join(' '));
  return typeof value === 'string' ? formatCsvText(value) : String(value);
}

const MONTH =
  'jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|(?:nov|dec)(?:ember)?';

/** What a spreadsheet takes for a formula, a number, a truth value or a date, even in quotes. */
const NOT_TEXT = new RegExp(
  String.raw`^(?:[\s=+\-@'\d]|[.($]\d|(?:true|false)$|(?:${MONTH})[-./ ]?\d+$)`,
  'i',
);

/** Semicolons and tabs are quoted too, because some spreadsheets split at them. */
export function formatCsvText(text: string): string {
  const plain = NOT_TEXT.test(text) ? `'${text}` : text;
  return /[",;\t\r\n]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain;
}
