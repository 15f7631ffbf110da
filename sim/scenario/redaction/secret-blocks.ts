/**
 * Masks the lines below a key whose value is secret: message headers, or a password that goes on for several lines.
 * It goes by indentation, so it also works in comments and in a text that is not valid YAML. Lines and columns stay
 * where they are.
 */
import { isPasswordPath, mayHavePasswords } from './passwords.ts';
import { maskValues } from './values.ts';

const LINE = /^( *)(#+ ?|)( *)(.*)/gm;
const KEY = /^((?:- )?)["']?([\w.-]{1,200})["']?:(?!\S)/;

export function maskSecretBlocks(text: string, scope: 'all' | 'comments' = 'all'): string {
  if (!text.includes('headers') && !mayHavePasswords(text)) return text;
  let keyColumn = Infinity;
  let isCommentedOut = false;
  return text.replaceAll(LINE, (line, before: string, hash: string, after: string, rest: string) => {
    if (rest === '') return line;
    const [column, isComment] = [before.length + after.length, hash !== ''];
    // YAML allows the items of a list in the column of its key.
    const isBelow = column > keyColumn || (column === keyColumn && rest.startsWith('- '));
    if (isBelow && (isComment || !isCommentedOut)) {
      const isMasked = isComment ? isCommentedOut || rest.includes(': ') : scope === 'all';
      return isMasked ? line.slice(0, -rest.length) + maskValues(rest) : line;
    }
    const [, dash = '', key = ''] = KEY.exec(rest) ?? [];
    if (key === 'headers' || isPasswordPath(key))
      [keyColumn, isCommentedOut] = [column + dash.length, isComment];
    else if (!isComment || isCommentedOut) keyColumn = Infinity;
    return line;
  });
}
