/** Splits a command line into words as a shell does, but expands nothing. A JSON object keeps its inner quotes. */

/** Returns the words, or an error sentence about an open quote or a backslash at the end. */
export function splitWords(
  command: string,
): { readonly words: readonly string[] } | { readonly error: string } {
  const words: string[] = [];
  let word: string | undefined;
  let quote: string | undefined;
  for (let at = 0; at < command.length; at++) {
    const char = command.charAt(at);
    const json = word === undefined && char === '{' ? readJson(command, at) : '';
    if (json !== '') {
      word = json;
      at += json.length - 1;
      continue;
    }
    if (quote === "'" || (quote === '"' && char !== '\\')) {
      if (char === quote) quote = undefined;
      else word += char;
    } else if (char === '\\') {
      const next = command.charAt(at + 1);
      if (next === '') return { error: 'the command ends with a backslash' };
      // Inside double quotes a backslash only escapes these characters. Before other characters it stays.
      const escapes = quote === undefined || '"\\$`'.includes(next);
      word = (word ?? '') + (escapes ? next : char + next);
      at++;
    } else if (char === "'" || char === '"') {
      quote = char;
      word ??= '';
    } else if (/\s/.test(char)) {
      if (word !== undefined) words.push(word);
      word = undefined;
    } else {
      word = (word ?? '') + char;
    }
  }
  if (quote !== undefined) return { error: `unclosed quote (${quote})` };
  if (word !== undefined) words.push(word);
  return { words };
}

/** Returns the word at this position if it is a JSON object; otherwise an empty text. */
function readJson(command: string, at: number): string {
  const [word = ''] = /^\S+/.exec(command.slice(at)) ?? [];
  try {
    JSON.parse(word);
    return word;
  } catch {
    return '';
  }
}

/** Quotes a word for a POSIX shell, if it needs quotes. */
export function quoteShellWord(word: string): string {
  return /^[\w./:=,@%+-]+$/.test(word) ? word : `'${word.replaceAll("'", `'\\''`)}'`;
}
