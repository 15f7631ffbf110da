/** Reads Erlang terms: everything that Erlang reads from settings files. */
import { createOrigin, locateOffset, type Origin } from '../../../scenario/text/document.ts';
import { ScenarioError } from '../../../scenario/problem.ts';

/** `at` is the offset at which the term begins. */
export type Term = { readonly at: number } & (
  | { readonly kind: 'atom' | 'string' | 'binary'; readonly text: string }
  /** A reference to a function, or an improper list. No setting that matters has one. */
  | { readonly kind: 'other' }
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'list' | 'tuple'; readonly items: readonly Term[] }
  | { readonly kind: 'map'; readonly entries: readonly (readonly [Term, Term])[] }
);

/** Deepest nesting of terms. Settings are never nested more deeply. */
const depthMax = 100;

const closers = { '[': ']', '{': '}', '#{': '}', '<<': '>>', '(': ')' } as const;
type OpeningBracket = keyof typeof closers;

const space = /(?:\s|%[^\n]*)+/y;
const opener = /\[|\{|#\s*\{|<<|\(/y;
const atom = /[a-zß-öø-ÿ][\w@À-ÖØ-öø-ÿ]*/y;
const reference = /fun\s+(?:[a-z][\w@]*|'[^']*')\s*:\s*(?:[a-z][\w@]*|'[^']*')\s*\/\s*\d+/y;
/** Between three or more quotes, on lines of its own. */
const longString = /(?:~[bBsS]?)?("{3,})[ \t]*\r?\n([^]*?)\s*^[ \t]*\1/my;
/** The prefix of a sigil, such as `~"shop"` or `~s[shop]`, with its opening delimiter. */
const sigil = /~([bBsS]?)([([{</|'"`#])/y;
const sigilClosers: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}', '<': '>' };
const quotedAtom = /'([^'\\]*(?:\\[^][^'\\]*)*)'/y;
const string = /"([^"\\]*(?:\\[^][^"\\]*)*)"/y;
const numberWithBase = /([+-]?)(\d{1,2})#([0-9a-z]+(?:_[0-9a-z]+)*)/iy;
const number = /(?:[+-] *)?\d[\d_]*(?:\.\d[\d_]*(?:e[+-]?\d+)?)?/iy;
const character = /\$(\\x\{[0-9a-f]+\}|\\x[0-9a-f]{2}|\\[0-7]{1,3}|\\\^?[^]|[^\\])/iy;
/** Size and type after a part of a binary. */
const storage = /(?::\d+)?(?:\/[\w:-]+)?/y;
const fullStop = /\.(?=\s|%|$)/y;
const word = /[\p{L}\p{N}_@]+|[^]/uy;

/** Reads all terms. Throws ScenarioError, which points to the place where the text stops being Erlang. */
export function readTerms(file: string, text: string): readonly Term[] {
  const reader = new TermReader(createOrigin(file, text));
  const terms: Term[] = [];
  while (!reader.isAtEnd) terms.push(reader.fullTerm());
  return terms;
}

export function refuseAt(origin: Origin, at: number, message: string, hint?: string): never {
  throw new ScenarioError([{ kind: 'syntax', ...locateOffset(origin, at), message, hint }]);
}

class TermReader {
  private at = 0;
  private depth = 0;

  constructor(private readonly origin: Origin) {}

  get isAtEnd(): boolean {
    this.take(space);
    return this.at >= this.origin.text.length;
  }

  fullTerm(): Term {
    const term = this.term();
    if (this.isAtEnd)
      refuseAt(this.origin, this.origin.text.trimEnd().length, 'expected a full stop at the end of the file');
    if (this.take(fullStop) === null)
      refuseAt(this.origin, this.at, `expected a full stop after the term, not ${this.next()}`);
    return term;
  }

  private term(): Term {
    this.take(space);
    const { at } = this;
    const opened = this.take(opener)?.[0].replaceAll(/\s/g, '') as OpeningBracket | undefined;
    if (opened !== undefined) return this.bracketed(opened, at);
    if (this.take(reference) !== null) return { at, kind: 'other' };
    const special = this.take(longString)?.[2]?.trim() ?? this.sigil();
    if (special !== null) return { at, kind: 'string', text: special };
    const quoted = this.take(quotedAtom);
    if (quoted !== null) return { at, kind: 'atom', text: unescapeText(quoted[1] ?? '') };
    const name = this.take(atom);
    if (name !== null) return { at, kind: 'atom', text: name[0] };
    const text = this.strings();
    if (text !== null) return { at, kind: 'string', text };
    const value = this.number();
    if (value !== null) return { at, kind: 'number', value };
    return this.refuseTerm('a term');
  }

  private bracketed(opened: OpeningBracket, at: number): Term {
    if (++this.depth > depthMax) refuseAt(this.origin, at, 'the nesting is too deep');
    const term = this.readContent(opened, at);
    this.depth--;
    return term;
  }

  private readContent(opened: OpeningBracket, at: number): Term {
    const read = <Item>(item: () => Item): readonly Item[] => this.items(closers[opened], at, item);
    if (opened === '<<') return { at, kind: 'binary', text: read(() => this.binaryPart()).join('') };
    if (opened === '#{') return { at, kind: 'map', entries: read(() => this.entry()) };
    if (opened === '{') return { at, kind: 'tuple', items: read(() => this.term()) };
    if (opened === '(') return read(() => this.term())[0] ?? this.refuseTerm('a term');
    const tails: Term[] = [];
    const items = read(() => {
      const item = this.term();
      if (!this.isAtEnd && this.takeText('|')) tails.push(this.term());
      return item;
    });
    const [tail = { kind: 'list', items: [] }] = tails;
    return tail.kind === 'list'
      ? { at, kind: 'list', items: [...items, ...tail.items] }
      : { at, kind: 'other' };
  }

  /** With a capital letter, a sigil has no escapes. */
  private sigil(): string | null {
    const [, letter = '', opening] = this.take(sigil) ?? [];
    if (opening === undefined) return null;
    const closing = `\\${sigilClosers[opening] ?? opening}`;
    const isVerbatim = /[BS]/.test(letter);
    const content = isVerbatim ? `[^${closing}]*` : `(?:[^${closing}\\\\]|\\\\[^])*`;
    const [, text] = this.take(new RegExp(`(${content})${closing}`, 'y')) ?? [];
    if (text === undefined)
      return refuseAt(this.origin, this.at, 'unterminated sigil: its closing delimiter is missing');
    return isVerbatim ? text : unescapeText(text);
  }

  private items<Item>(closer: string, openedAt: number, item: () => Item): readonly Item[] {
    const items: Item[] = [];
    if (!this.isAtEnd && this.takeText(closer)) return items;
    for (;;) {
      items.push(item());
      const isAtEnd = this.isAtEnd;
      if (!isAtEnd && this.takeText(closer)) return items;
      if (!isAtEnd && this.takeText(',')) continue;
      const { line } = locateOffset(this.origin, openedAt);
      refuseAt(
        this.origin,
        isAtEnd ? openedAt : this.at,
        isAtEnd
          ? `unclosed bracket: ${closer} is missing`
          : `expected "," or "${closer}", not ${this.next()}`,
        isAtEnd ? undefined : `the opening bracket for ${closer} is on line ${line}`,
      );
    }
  }

  private entry(): readonly [Term, Term] {
    const key = this.term();
    this.take(space);
    if (!this.takeText('=>')) refuseAt(this.origin, this.at, `expected "=>", not ${this.next()}`);
    return [key, this.term()];
  }

  private binaryPart(): string {
    this.take(space);
    const text = this.strings();
    const value = text === null ? this.number() : null;
    if (text === null && value === null) return this.refuseTerm('a string or a number');
    this.take(storage);
    return text ?? decodeCodePoint(value ?? 0);
  }

  /** Reads a string. Strings that follow each other are one string. */
  private strings(): string | null {
    let text: string | null = null;
    for (let part = this.take(string); part !== null; part = this.take(string)) {
      text = (text ?? '') + unescapeText(part[1] ?? '');
      this.take(space);
    }
    return text;
  }

  private number(): number | null {
    const [, sign = '', base = '', digits = ''] = this.take(numberWithBase) ?? [];
    if (digits !== '') {
      const value = Number.parseInt(sign + digits.replaceAll('_', ''), Number(base));
      return Number.isNaN(value)
        ? refuseAt(this.origin, this.at, `this is not a valid base-${base} number`)
        : value;
    }
    const [, letter] = this.take(character) ?? [];
    if (letter !== undefined) return unescapeText(letter).codePointAt(0) ?? 0;
    const written = this.take(number)?.[0];
    return written === undefined ? null : Number(written.replaceAll(/[_ ]/g, ''));
  }

  private refuseTerm(needed: string): never {
    const refuse = (message: string, hint?: string): never => refuseAt(this.origin, this.at, message, hint);
    if (this.isAtEnd) return refuse(`expected ${needed}, but the file ends here`);
    const next = this.next();
    if (next === '"\\""' || next === `"'"`)
      return refuse('unterminated string: the closing quote is missing');
    if (/[\]}>]/.test(next))
      return refuse(`expected ${needed} before ${next}`, 'Erlang does not allow a trailing comma');
    if (!/[\p{Lu}_]/u.test(this.origin.text.charAt(this.at)))
      return refuse(`expected ${needed}, not ${next}`);
    const atom = /^(?:true|false|infinity|undefined)\b/i.exec(this.origin.text.slice(this.at, this.at + 10));
    const hint = atom === null ? 'quote it if it is a string' : `did you mean "${atom[0].toLowerCase()}"?`;
    return refuse('Erlang reads this as a variable: atoms start with a lowercase letter', hint);
  }

  /** A word is not quoted, because it may be a password that has lost its quotes. */
  private next(): string {
    word.lastIndex = this.at;
    const found = word.exec(this.origin.text)?.[0] ?? '';
    return /^[\p{L}\p{N}_@]/u.test(found) ? 'a word' : JSON.stringify(found);
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.origin.text);
    if (found !== null) this.at += found[0].length;
    return found;
  }

  private takeText(text: string): boolean {
    const isThere = this.origin.text.startsWith(text, this.at);
    if (isThere) this.at += text.length;
    return isThere;
  }
}

const escapes: Readonly<Record<string, string>> = {
  b: '\b',
  d: '\u007f',
  e: '\u001b',
  f: '\f',
  n: '\n',
  r: '\r',
  s: ' ',
  t: '\t',
  v: '\v',
};

function unescapeText(text: string): string {
  return text.replaceAll(
    /\\(?:x\{([0-9a-fA-F]+)\}|x([0-9a-fA-F]{2})|([0-7]{1,3})|\^([^])|([^]))/g,
    (_, long?: string, short?: string, octal?: string, control?: string, other = '') => {
      if (octal !== undefined) return decodeCodePoint(Number.parseInt(octal, 8));
      if (control !== undefined) return decodeCodePoint(control.charCodeAt(0) % 32);
      const hex = long ?? short;
      return hex === undefined ? (escapes[other] ?? other) : decodeCodePoint(Number.parseInt(hex, 16));
    },
  );
}

function decodeCodePoint(code: number): string {
  return code >= 0 && code <= 0x10_ff_ff ? String.fromCodePoint(code) : '\ufffd';
}
