/** What `watership explain ID` prints. */
import { renderTerminal } from '../../../sim/output/document/terminal/render-terminal.ts';
import { describeEntry, describeEvidence, ENTRY_COLUMNS } from '../../../sim/commands/explain/document.ts';

export function explain(id: string): string {
  return renderTerminal(describeEntry(id), { proseColumns: ENTRY_COLUMNS }).trimEnd();
}

export function explainEvidence(id: string): string {
  return renderTerminal(describeEvidence(id), { proseColumns: ENTRY_COLUMNS }).trimEnd();
}
