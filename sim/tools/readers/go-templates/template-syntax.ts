/** Parses the Go templates of Helm charts. */

/** A template uses something that is not supported, or fails as it would in Helm. */
export class TemplateError extends Error {}

/** Further values may let the template render. */
export class UnsetValueError extends TemplateError {}

export type Operand =
  | { readonly kind: 'literal'; readonly value: string | number | boolean | null }
  | { readonly kind: 'function'; readonly name: string }
  /** `base` is `.`, a variable, or a pipeline in parentheses. */
  | { readonly kind: 'path'; readonly base: string | Pipeline; readonly fields: readonly string[] };

export interface Pipeline {
  /** The variables before `:=` or `=`. */
  readonly variables: readonly string[];
  readonly declares: boolean;
  readonly commands: readonly (readonly Operand[])[];
}

export type TemplateNode =
  | { readonly kind: 'text'; readonly text: string; readonly line: number }
  | { readonly kind: 'action'; readonly pipeline: Pipeline; readonly line: number }
  | {
      readonly kind: 'if' | 'with' | 'range';
      readonly pipeline: Pipeline;
      readonly body: Nodes;
      readonly otherwise: Nodes;
    };

export type Nodes = readonly TemplateNode[];

export interface ParsedTemplate {
  readonly nodes: Nodes;
  readonly defined: ReadonlyMap<string, Nodes>;
}

const action = /\{\{(-\s)?\s*(?:\/\*[^]*?\*\/\s*|((?:"(?:[^"\\\n]|\\.)*"|`[^`]*`|[^"`])*?))(\s-)?\}\}/y;
const word = /"(?:[^"\\]|\\.)*"|`[^`]*`|:=|\)[\w.]*|[(|=,]|[^\s()|=,:]+/g;
const depthMax = 50;

/** Throws TemplateError. */
export function parseTemplate(source: string): ParsedTemplate {
  const parser = new Parser(splitPieces(source.replaceAll('\r\n', '\n')));
  const { nodes, end } = parser.block(0);
  if (end.length > 0) throw new TemplateError(`unexpected ${end[0]}`);
  return { nodes, defined: parser.defined };
}

/** Text, or the words of an action. */
interface Piece {
  readonly content: string | string[];
  readonly line: number;
}

function splitPieces(source: string): readonly Piece[] {
  const pieces: Piece[] = [];
  let line = 1;
  let offset = 0;
  const advance = (to: number): void => {
    for (; offset < to; offset++) if (source[offset] === '\n') line++;
  };
  while (offset < source.length) {
    const start = source.indexOf('{{', offset);
    action.lastIndex = start;
    const found = start < 0 ? null : action.exec(source);
    if (start >= 0 && found === null) throw new TemplateError('an action is not closed');
    const text = source.slice(offset, found?.index);
    pieces.push({ content: found?.[1] === undefined ? text : text.trimEnd(), line });
    if (found === null) break;
    advance(start);
    if (found[2] !== undefined) pieces.push({ content: found[2].match(word) ?? [], line });
    advance(start + found[0].length);
    if (found[3] !== undefined) while (/\s/.test(source[offset] ?? '')) advance(offset + 1);
  }
  return pieces;
}

class Parser {
  readonly defined = new Map<string, Nodes>();
  private at = 0;

  constructor(private readonly pieces: readonly Piece[]) {}

  /** Reads up to `end` or `else`, whose words it returns. */
  block(depth: number): { readonly nodes: Nodes; readonly end: readonly string[] } {
    if (depth > depthMax) throw new TemplateError('the nesting is too deep');
    const nodes: TemplateNode[] = [];
    while (this.at < this.pieces.length) {
      const { content, line } = this.pieces[this.at++]!;
      if (typeof content === 'string') {
        nodes.push({ kind: 'text', text: content, line });
        continue;
      }
      const [keyword = '', ...rest] = content;
      if (keyword === 'end' || keyword === 'else') return { nodes, end: content };
      if (keyword === 'define') this.defined.set((rest[0] ?? '').slice(1, -1), this.block(depth + 1).nodes);
      else if (/^(?:if|with|range)$/.test(keyword)) nodes.push(this.branch(content, depth + 1));
      else nodes.push({ kind: 'action', pipeline: parsePipeline([...content], depth), line });
    }
    if (depth > 0) throw new TemplateError('an end is missing');
    return { nodes, end: [] };
  }

  private branch([keyword, ...words]: readonly string[], depth: number): TemplateNode {
    const { nodes: body, end } = this.block(depth);
    let otherwise: Nodes = [];
    if (end[0] === 'else')
      otherwise = end.length > 1 ? [this.branch(end.slice(1), depth + 1)] : this.block(depth).nodes;
    return {
      kind: keyword as 'if' | 'with' | 'range',
      pipeline: parsePipeline(words, depth),
      body,
      otherwise,
    };
  }
}

/** Consumes `words` up to a closing parenthesis. */
function parsePipeline(words: string[], depth: number): Pipeline {
  if (depth > depthMax) throw new TemplateError('the nesting is too deep');
  const sign = [1, 3].find((at) => words[0]?.startsWith('$') && /^:?=$/.test(words[at] ?? ''));
  const head = words.splice(0, sign === undefined ? 0 : sign + 1);
  const commands: Operand[][] = [[]];
  while (words[0] !== undefined && !words[0].startsWith(')')) {
    const next = words.shift()!;
    if (next === '|') commands.push([]);
    else if (next !== '(') commands.at(-1)!.push(parseOperand(next));
    else {
      const base = parsePipeline(words, depth + 1);
      commands.at(-1)!.push({ kind: 'path', base, fields: (words.shift() ?? '').split('.').slice(1) });
    }
  }
  return { variables: head.filter((each) => each.startsWith('$')), declares: head.at(-1) === ':=', commands };
}

const constants = new Map<string, boolean | null>([
  ['true', true],
  ['false', false],
  ['nil', null],
]);

function parseOperand(text: string): Operand {
  if (text.startsWith('`')) return { kind: 'literal', value: text.slice(1, -1) };
  if (text.startsWith('"'))
    return {
      kind: 'literal',
      value: text
        .slice(1, -1)
        .replaceAll(/\\(.)/g, (_, letter: string) => ({ n: '\n', t: '\t' })[letter] ?? letter),
    };
  if (/^-?\d/.test(text)) return { kind: 'literal', value: Number(text) };
  const constant = constants.get(text);
  if (constant !== undefined) return { kind: 'literal', value: constant };
  if (!/^[.$]/.test(text)) return { kind: 'function', name: text };
  const [base = '', ...fields] = text.split('.');
  return { kind: 'path', base: base || '.', fields: fields.filter(Boolean) };
}
