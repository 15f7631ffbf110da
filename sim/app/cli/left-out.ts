/** Lists the parts of imported definitions that a run leaves out. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { LeftOutPart } from '../../scenario/model.ts';
import { formatNumber, formatShortList } from '../../text/phrases.ts';
import { toExcerpt, toPrintable } from '../../text/printable.ts';
import type { LoadedFile } from '../../inputs/scenario-files.ts';
import type { Terminal } from './terminal.ts';

const partsShown = 3;
const reasonsShown = 10;
const charactersOfPart = 60;
const charactersOfReason = 160;

/** Prints on stderr which parts of each file were left out. */
export function printLeftOut(files: readonly LoadedFile[], terminal: Pick<Terminal, 'err'>): void {
  for (const loaded of files) {
    const parts = 'error' in loaded ? undefined : loaded.scenarios[0]?.leftOut;
    if (parts !== undefined) terminal.err(describeLeftOut(loaded.file, parts));
  }
}

function describeLeftOut(file: string, parts: readonly LeftOutPart[]): string {
  const byReason = new Map<string, string[]>();
  for (const { what, why } of parts)
    getOrInsert(byReason, why, () => []).push(toExcerpt(what, charactersOfPart));
  const lines = [...byReason]
    .slice(0, reasonsShown)
    .map(([why, all]) => `  ${formatShortList(all, partsShown)}: ${toExcerpt(why, charactersOfReason)}\n`);
  const more =
    byReason.size > reasonsShown ? `  and others, for ${byReason.size - reasonsShown} more reasons\n` : '';
  const count =
    parts.length === 1
      ? '1 item in the definitions is'
      : `${formatNumber(parts.length)} items in the definitions are`;
  return `${toPrintable(file)}: ${count} not simulated\n${lines.join('')}${more}`;
}
