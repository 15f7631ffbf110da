/** Parses the blocks and the literal expressions of Terraform's language. Every other expression is unknown. */
import { UNKNOWN } from './unknown-values.ts';

export type HclValue = { readonly offset: number } & (
  | { readonly kind: 'scalar'; readonly data: string | number | boolean | null }
  /** `offset` is that of its first line, and `data` has no common indentation. */
  | { readonly kind: 'heredoc'; readonly data: string }
  | { readonly kind: 'list'; readonly items: readonly HclValue[] }
  | { readonly kind: 'call'; readonly name: string; readonly items: readonly HclValue[] }
  | HclBody
);

/** An object, or what a block contains. */
export interface HclBody {
  readonly kind: 'body';
  readonly offset: number;
  readonly end: number;
  readonly attributes: ReadonlyMap<string, HclValue>;
  /** `labels` begins with the type of the block. */
  readonly blocks: readonly { readonly labels: readonly string[]; readonly body: HclBody }[];
}

interface HclToken {
  readonly kind: 'sign' | 'word' | 'string' | 'heredoc';
  readonly text: string;
  readonly offset: number;
}

const DEPTH_MAX = 100;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

/** The offset after the string or the interpolation that begins at `start`. */
function skipNested(text: string, start: number): number {
  const open: string[] = [];
  let at = start;
  do {
    const character = text[at]!;
    if (open.at(-1) !== '"') {
      if (character === '"' || character === '{') open.push(character);
      else if (character === '}') open.pop();
    } else if (character === '\\' || text.startsWith('$${', at)) at++;
    else if (character === '"') open.pop();
    else if (character === '{' && /(?<!\$)\$$|%$/.test(text.slice(at - 2, at))) open.push('{');
    at++;
  } while (open.length > 0 && at < text.length);
  return at;
}

/** Marks each `${...}` as unknown, except for the folder of the module. Line numbers stay. */
export function maskInterpolations(text: string): string {
  let masked = '';
  let from = 0;
  for (const { 0: opening, index } of text.matchAll(/\$?\$\{/g)) {
    if (index < from) continue;
    masked += text.slice(from, index);
    from = opening === '${' ? skipNested(text, index + 1) : index + opening.length;
    const written = text.slice(index, from);
    if (opening !== '${') masked += '${';
    else if (/^\$\{ *path\.(?:module|root|cwd) *\}$/.test(written)) masked += '.';
    else masked += UNKNOWN + written.replaceAll(/[^\n]/g, '');
  }
  return masked + text.slice(from);
}

function removeIndentation(text: string): string {
  const width = (text.match(/^[ \t]*(?=\S)/gm) ?? []).reduce(
    (least, { length }) => Math.min(least, length),
    text.length,
  );
  return text.replaceAll(/^[ \t]+/gm, (indentation) => indentation.slice(width));
}

function tokenize(text: string): readonly HclToken[] {
  const tokens: HclToken[] = [];
  const pattern = /([ \t\r]+|(?:#|\/\/).*|\/\*[^]*?(?:\*\/|$))|<<-?([\w-]+)\r?\n|([\w.-]+)|[^]/y;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const { 0: found, 1: ignored, 2: delimiter, 3: word, index: offset } = match;
    if (delimiter !== undefined) {
      const start = pattern.lastIndex;
      const closing = new RegExp(String.raw`^[ \t]*${delimiter}[ \t]*$`, 'm').exec(text.slice(start));
      const end = closing === null ? text.length : start + closing.index;
      tokens.push({
        kind: 'heredoc',
        text: removeIndentation(maskInterpolations(text.slice(start, end))),
        offset: start,
      });
      pattern.lastIndex = end + (closing?.[0].length ?? 0);
    } else if (found === '"') {
      pattern.lastIndex = skipNested(text, offset);
      const masked = maskInterpolations(text.slice(offset + 1, pattern.lastIndex - 1));
      const content = masked.replaceAll(/\\(.)/g, (_, letter: string) => ESCAPES[letter] ?? letter);
      tokens.push({ kind: 'string', text: content.includes('%{') ? UNKNOWN : content, offset });
    } else if (ignored === undefined)
      tokens.push({ kind: word === undefined ? 'sign' : 'word', text: found, offset });
  }
  return tokens;
}

class HclParser {
  private at = 0;

  constructor(private readonly tokens: readonly HclToken[]) {}

  /** Reads up to and including the closing brace. */
  parseBody(offset: number, depth: number): HclBody {
    const attributes = new Map<string, HclValue>();
    const blocks: HclBody['blocks'][number][] = [];
    while (this.skipSeparators() && !this.take('}')) {
      const start = this.tokens[this.at]!.offset;
      const labels: string[] = [];
      while (this.at < this.tokens.length && this.tokens[this.at]!.kind !== 'sign')
        labels.push(this.tokens[this.at++]!.text);
      if (labels.length === 1 && this.take('=:')) attributes.set(labels[0]!, this.parseValue(depth + 1));
      else if (depth < DEPTH_MAX && this.take('{'))
        blocks.push({ labels, body: this.parseBody(start, depth + 1) });
      else {
        // A computed key or a `for` expression may add any key.
        attributes.set(UNKNOWN, { kind: 'scalar', data: UNKNOWN, offset: start });
        if (!this.take(')]')) this.skipExpression();
      }
    }
    return {
      kind: 'body',
      offset,
      end: (this.tokens[this.at - 1]?.offset ?? offset) + 1,
      attributes,
      blocks,
    };
  }

  private parseValue(depth: number): HclValue {
    const offset = this.tokens[this.at]?.offset ?? 0;
    const value = depth < DEPTH_MAX ? this.parseTerm(depth) : null;
    const isWhole = !this.skipExpression();
    return value !== null && isWhole ? value : { kind: 'scalar', data: UNKNOWN, offset };
  }

  private parseTerm(depth: number): HclValue | null {
    const token = this.tokens[this.at];
    if (token === undefined) return null;
    const { kind, text, offset } = token;
    if (this.take('{')) return this.parseBody(offset, depth);
    if (this.take('[')) return { kind: 'list', items: this.parseItems(depth), offset };
    if (kind === 'sign') return null;
    this.at++;
    if (kind !== 'word') return { kind: kind === 'heredoc' ? kind : 'scalar', data: text, offset };
    if (this.take('(')) return { kind: 'call', name: text, items: this.parseItems(depth), offset };
    const isLiteral = /^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?)$/.test(text);
    return isLiteral ? { kind: 'scalar', data: JSON.parse(text) as number | boolean | null, offset } : null;
  }

  private parseItems(depth: number): readonly HclValue[] {
    const items: HclValue[] = [];
    while (this.skipSeparators() && !this.take(')]}')) items.push(this.parseValue(depth + 1));
    return items;
  }

  /** Goes to the next separator or closing bracket. Returns whether anything lay before it. */
  private skipExpression(): boolean {
    const start = this.at;
    for (let depth = 0; this.at < this.tokens.length && (depth > 0 || !this.isAt('\n,)]}')); this.at++)
      depth += Number(this.isAt('([{')) - Number(this.isAt(')]}'));
    return this.at > start;
  }

  /** Returns false at the end of the file. */
  private skipSeparators(): boolean {
    while (this.isAt('\n,')) this.at++;
    return this.at < this.tokens.length;
  }

  private isAt(signs: string): boolean {
    const token = this.tokens[this.at];
    return token?.kind === 'sign' && signs.includes(token.text);
  }

  private take(signs: string): boolean {
    const isThere = this.isAt(signs);
    if (isThere) this.at++;
    return isThere;
  }
}

/** Never throws: what is not valid is unknown. */
export function parseHcl(text: string): HclBody {
  return new HclParser(tokenize(text)).parseBody(0, 0);
}
