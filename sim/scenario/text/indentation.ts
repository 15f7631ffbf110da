/** Finds the wrongly indented line of a YAML text. The YAML library notices it later, and says something else. */

export interface Misplaced {
  readonly offset: number;
  readonly message: string;
  readonly hint: string;
}

/** A key or the hyphen of a list, where a line has it. */
interface IndentedEntry {
  readonly kind: 'key' | 'hyphen';
  /** Column, from 0. */
  readonly column: number;
  readonly name: string;
  /** Line, from 1. */
  readonly line: number;
  /** True if the entry has an inline value, so that nothing can be indented below it. */
  readonly hasValue: boolean;
}

const hyphen = /^-(?:[ \t]+|$)/;
const key = /^(?:"([^"]{0,200})"|'([^']{0,200})'|([^\s#:{}[\],"'&*!|>%@`][^:#]{0,200}?))[ \t]{0,20}:(?=\s|$)/;
const openQuote = /(?:^|[:-][ \t]+)(?:(")[^"]*|(')[^']*)$/;
const blockText = /(?:^|\s)[|>][+\-\d]*(?:\s+#.*)?$/;

/** The misindented line at or next to the position of a YAML error; undefined if the error has another cause. */
export function findMisplacedLine(text: string, errorAt: number): Misplaced | undefined {
  /** The last entry of each open level, from the outermost. */
  let open: readonly IndentedEntry[] = [];
  let offset = 0;
  let brackets = 0;
  /** The column of the key whose string value continues on the next lines; -1 if there is none. */
  let textBelow = -1;
  /** The quote that a line left open; empty if none is open. */
  let quote = '';
  let isLast = false;
  for (const [at, line] of text.split('\n').entries()) {
    const start = offset;
    offset += line.length + 1;
    const indent = line.search(/[^ ]/);
    if (quote !== '') {
      if (line.includes(quote)) quote = '';
      continue;
    }
    if (indent < 0 || /^\s*(?:#|$)/.test(line) || (textBelow >= 0 && indent > textBelow)) continue;
    textBelow = -1;
    const [, double, single] = openQuote.exec(line) ?? [];
    quote = double ?? single ?? '';
    if (/^(?:---|\.\.\.)(?:\s|$)/.test(line)) open = [];
    else if (brackets === 0) {
      for (const entry of parseEntries(line, indent, at + 1)) {
        const siblings = findSiblings(entry, open);
        if ('misplaced' in siblings) {
          const isThere = isLast || offset > errorAt || text.indexOf('\n', offset) >= errorAt;
          const found = { offset: start + entry.column, ...explainIndentation(entry, siblings.misplaced) };
          return isThere ? found : undefined;
        }
        open = [...siblings.above, entry];
        if (blockText.test(line)) textBelow = entry.column;
      }
    }
    brackets = Math.max(0, brackets + countOpenBrackets(line));
    if (isLast) return undefined;
    isLast = offset > errorAt;
  }
  return undefined;
}

/** The hyphens and the key with which a line begins. */
function parseEntries(line: string, indent: number, number: number): readonly IndentedEntry[] {
  const entries: IndentedEntry[] = [];
  let column = indent;
  for (;;) {
    const rest = line.slice(column).trimEnd();
    const dash = hyphen.exec(rest)?.[0];
    if (dash === undefined) {
      const [whole, ...names] = key.exec(rest) ?? [];
      if (whole === undefined) return entries;
      const name = names.find((each) => each !== undefined) ?? '';
      const hasValue = !/^:\s*(?:#.*|[&!]\S+\s*)?$/.test(rest.slice(whole.length - 1));
      return [...entries, { kind: 'key', column, name, line: number, hasValue }];
    }
    entries.push({ kind: 'hyphen', column, name: '', line: number, hasValue: false });
    if (dash.length === rest.length) return entries;
    column += dash.length;
  }
}

/** The levels above an entry or, if it is aligned with none, the entry that it should be aligned with. */
function findSiblings(
  entry: IndentedEntry,
  open: readonly IndentedEntry[],
): { readonly above: readonly IndentedEntry[] } | { readonly misplaced: IndentedEntry } {
  const { kind, column } = entry;
  const outer = open.filter((each) => each.column < column);
  const beside = open.filter((each) => each.column === column);
  const inner = open.filter((each) => each.column > column);
  if (beside.some((each) => each.kind === kind)) {
    // A list may start in the same column as its own key.
    const own = kind === 'hyphen' ? beside.filter((each) => each.kind === 'key') : [];
    return { above: [...outer, ...own] };
  }
  const [parent] = beside.length > 0 ? beside : outer.slice(-1);
  const isBelowKey = kind === 'hyphen' && parent?.kind === 'key';
  const opens = parent === undefined || (!parent.hasValue && (beside.length === 0 || isBelowKey));
  if (opens && inner.length === 0) return { above: [...outer, ...beside] };
  const alike = [...inner, ...outer.toReversed()].find((each) => each.kind === kind);
  return alike === undefined ? { above: [...outer, ...beside] } : { misplaced: alike };
}

function explainIndentation(
  { kind, column, name }: IndentedEntry,
  sibling: IndentedEntry,
): Omit<Misplaced, 'offset'> {
  if (name.startsWith('-'))
    return { message: 'expected a space after the hyphen', hint: `write - ${name.slice(1, 60)}: ...` };
  const where = `on line ${sibling.line} starts in column ${sibling.column + 1}, but this one starts in column ${column + 1}`;
  return kind === 'key'
    ? { message: 'this key is not aligned with its siblings', hint: `"${sibling.name}" ${where}` }
    : { message: 'this list item is not aligned with its siblings', hint: `the item ${where}` };
}

/** Number of brackets that a line opens and does not close, without those in quotes and comments. */
export function countOpenBrackets(line: string): number {
  const plain = line.replaceAll(/"(?:[^"\\]|\\.)*"|'[^']*'|(?:^|\s)#.*$/g, '');
  return (plain.match(/(?<=^|[\s:,[{-])[[{]/g)?.length ?? 0) - (plain.match(/[\]}]/g)?.length ?? 0);
}
