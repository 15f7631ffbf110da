/**
 * Masks message headers that are written one on each line. It goes by indentation, so it also works in comments and
 * in a text that is not valid YAML. Lines and columns stay where they are.
 */
import { maskValues } from './values.ts';

const LINE = /^( *)(#+ ?|)( *)(.*)/gm;
const OPENING = /^((?:- )?)["']?headers["']?:(?!\S)/;

export function maskHeaderBlocks(text: string, scope: 'all' | 'comments' = 'all'): string {
  if (!text.includes('headers')) return text;
  let keyColumn = Infinity;
  return text.replaceAll(LINE, (line, before: string, hash: string, after: string, rest: string) => {
    if (rest === '') return line;
    const [column, isComment] = [before.length + after.length, hash !== ''];
    // YAML allows the items of a list in the column of its key.
    if (column > keyColumn || (column === keyColumn && rest.startsWith('- '))) {
      const isMasked = isComment ? rest.includes(': ') : scope === 'all';
      return isMasked ? line.slice(0, -rest.length) + maskValues(rest) : line;
    }
    const dash = OPENING.exec(rest)?.[1];
    if (dash !== undefined) keyColumn = column + dash.length;
    else if (!isComment) keyColumn = Infinity;
    return line;
  });
}
