/** Brokers export definitions on one line, password hashes included, so a diff by lines would show all of them. */
import { type DiffLine, diffLines } from '../../../fixes/patch-file/diff.ts';
import { isJson } from '../../../fixes/patch-file/rewrite-yaml.ts';
import { type Data, toMap } from '../../../scenario/text/document.ts';

/** Only its policies are ever changed, so no secret lies between two changes. */
export function isOneLineExport(text: string): boolean {
  return !text.trim().includes('\n') && isJson(text) && 'policies' in toMap(JSON.parse(text) as Data);
}

/** The lines that would change if both texts were indented. */
export function diffIndented(before: string, after: string): readonly DiffLine[] {
  const indent = (text: string): string => JSON.stringify(JSON.parse(text), null, 2).replaceAll(/,$/gm, '');
  return diffLines(indent(before), indent(after)).map((each) => ({
    ...each,
    line: 1,
    isNeeded: each.sign !== ' ',
  }));
}
