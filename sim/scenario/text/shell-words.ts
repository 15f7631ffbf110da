/**
 * Splits command lines as a shell does, but expands nothing. Scenarios often leave out quotes that a shell would need,
 * so a JSON object keeps its inner quotes, and `&`, `<` and `>` are operators only at the start of a word.
 */

export interface SimpleCommand {
  /** Without redirections of the output. */
  readonly words: readonly string[];
  /** The operator after the command; empty after the last one. */
  readonly operator: '' | '\n' | ';' | '&&' | '||' | '|' | '&' | '<';
  /** True if a shell would substitute a variable or a command. */
  readonly hasExpansion: boolean;
}

/** An open quote, or a backslash at the end. */
interface ShellError {
  readonly error: string;
}

/** Includes comments and continued lines, whose line break YAML may have folded into a space. */
const BLANK = /^(?:[^\S\n]+|\\[ \t\r]*\n|\\ |#.*)/;
const OPERATOR = /^(?:&&|\|\||[\n;|&]|<(?=\s))/;
const REDIRECTION = /^[\d&]?>>?(?:&\d|[ \t]*[^\s;|&]+)/;
/** Within a word, `|` belongs to a pattern unless a space or a usual filter follows it. */
const WORD_END = /^(?:\s|&&|;|\|\|?\s|\|(?:e?grep|awk|sed|wc|xargs|jq)\s)/;

export function splitCommands(text: string): { readonly commands: readonly SimpleCommand[] } | ShellError {
  const commands: SimpleCommand[] = [];
  let words: ShellWord[] = [];
  const close = (operator: SimpleCommand['operator']): void => {
    const hasExpansion = words.some((word) => word.hasExpansion);
    if (words.length > 0) commands.push({ words: words.map((word) => word.text), operator, hasExpansion });
    words = [];
  };
  for (let rest = text; rest !== '';) {
    const [skipped] = BLANK.exec(rest) ?? REDIRECTION.exec(rest) ?? [];
    const [operator] = OPERATOR.exec(rest) ?? [];
    if (skipped !== undefined) rest = rest.slice(skipped.length);
    else if (operator === undefined) {
      const word = readWord(rest);
      if ('error' in word) return word;
      words.push(word);
      rest = rest.slice(word.length);
    } else {
      close(operator as SimpleCommand['operator']);
      rest = rest.slice(operator.length);
    }
  }
  close('');
  return { commands };
}

/** The words of a text, with its operators as words of their own. */
export function splitWords(text: string): { readonly words: readonly string[] } | ShellError {
  const split = splitCommands(text);
  if ('error' in split) return split;
  return {
    words: split.commands.flatMap(({ words, operator }) =>
      operator.trim() === '' ? words : [...words, operator],
    ),
  };
}

interface ShellWord {
  readonly text: string;
  /** As written, with quotes and backslashes. */
  readonly length: number;
  readonly hasExpansion: boolean;
}

function readWord(source: string): ShellWord | ShellError {
  let text = source.startsWith('{') ? readJson(source) : '';
  let at = text.length;
  let quote: string | undefined;
  let hasExpansion = false;
  for (; at < source.length && (quote !== undefined || !WORD_END.test(source.slice(at))); at++) {
    const [char, next] = [source.charAt(at), source.charAt(at + 1)];
    if (char === quote) quote = undefined;
    else if (quote === "'") text += char;
    else if (char === '\\') {
      if (next === '') return { error: 'the command ends with a backslash' };
      // Inside double quotes a backslash only escapes these characters. Before other characters it stays.
      const escapes = quote === undefined || '"\\$`'.includes(next);
      if (next !== '\n') text += escapes ? next : char + next;
      at++;
    } else if (quote === undefined && (char === "'" || char === '"')) quote = char;
    else {
      hasExpansion ||= char === '`' || (char === '$' && /[\w{(]/.test(next));
      text += char;
    }
  }
  return quote === undefined ? { text, length: at, hasExpansion } : { error: `unclosed quote (${quote})` };
}

/** Returns the first word if it is a JSON object; otherwise an empty text. */
function readJson(source: string): string {
  const [word = ''] = /^\S+/.exec(source) ?? [];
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
