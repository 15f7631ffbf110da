/**
 * Reads YAML that was written for other programs: manifests, Helm values, Compose files, Prometheus rules. Size and
 * depth are checked here, so callers may walk the result recursively.
 */
import {
  Composer,
  CST,
  Lexer,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Document,
  type Node,
  type YAMLMap,
} from 'yaml';
import { nodesRepeatedMax, locateOffset, parseTokens, type Origin } from './document.ts';
import { ScenarioError, type Problem } from '../problem.ts';
import { listSyntaxFaults } from './syntax.ts';

const depthMax = 100;

export interface ForeignYamlOptions {
  /** Refuses a key that occurs twice in one map, as Compose and Prometheus do. */
  readonly uniqueKeys?: boolean;
  /** Rewords a syntax error, for example to point out that the file is an unrendered template. */
  readonly explain?: (problem: Problem) => Problem;
}

/**
 * Returns the documents of a file, with aliases replaced by the nodes they refer to and merge keys (`<<`) applied.
 * Throws ScenarioError for the first syntax error, for deep nesting, and for aliases that multiply.
 */
export function readForeignYaml(
  origin: Origin,
  { uniqueKeys = false, explain = (problem) => problem }: ForeignYamlOptions = {},
): readonly Document.Parsed[] {
  const { text } = origin;
  const refuse: RefuseAtOffset = (offset, message, hint) => {
    const place = locateOffset(origin, offset);
    throw new ScenarioError([
      explain({ kind: 'syntax', ...place, message, ...(hint !== undefined && { hint }) }),
    ]);
  };
  const compose = (source: string): readonly Document.Parsed[] => {
    const tokens = parseTokens(source, depthMax, (offset) => refuse(offset, 'the nesting is too deep'));
    // The library's check for duplicate keys takes quadratic time.
    const composer = new Composer({ version: '1.2', merge: false, uniqueKeys: false, logLevel: 'silent' });
    return [...composer.compose(tokens)];
  };
  let documents = compose(text);
  const unfolded = documents.every(isValid) ? text : unfoldQuotes(text);
  if (unfolded !== text) {
    const second = compose(unfolded);
    if (second.every(isValid)) documents = second;
  }
  const errors = documents.flatMap((document) => document.errors);
  // After a colon the library quotes the file, which may have secrets.
  for (const error of errors) error.message = error.message.split(': ')[0]!;
  const [fault] = listSyntaxFaults(text, errors);
  if (fault !== undefined) refuse(fault.offset, fault.message, fault.hint);
  const expansion = new Expansion(nodesRepeatedMax + text.length, uniqueKeys, refuse);
  for (const document of documents) expansion.expandDocument(document);
  return documents;
}

function isValid({ errors }: Document.Parsed): boolean {
  return errors.length === 0;
}

/** Each repair scans the file again. */
const unfoldedMax = 20;

/**
 * Programs written in Go accept a quoted string whose next lines are not indented, although YAML forbids it. This puts
 * such strings on one line, and keeps all offsets.
 */
function unfoldQuotes(text: string): string {
  let result = text;
  for (let count = 0; count < unfoldedMax; count++) {
    const start = findUnclosedQuote(result);
    if (start === null) break;
    const [whole] =
      /^(?:'(?:[^']|'')*'|"(?:[^"\\]|\\[^])*")(?=[ \t]*(?:#|\r?$))/my.exec(result.slice(start)) ?? [];
    if (whole === undefined) break;
    result = result.slice(0, start) + whole.replaceAll(/[\r\n]/g, ' ') + result.slice(start + whole.length);
  }
  return result;
}

function findUnclosedQuote(text: string): number | null {
  const markers = new Set<string>([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR]);
  let offset = 0;
  let previous = '';
  for (const lexeme of new Lexer().lex(text)) {
    const isQuoted = previous !== CST.SCALAR && /^['"]/.test(lexeme);
    if (isQuoted && (lexeme.length === 1 || lexeme.at(-1) !== lexeme[0])) return offset;
    if (!markers.has(lexeme)) offset += lexeme.length;
    previous = lexeme;
  }
  return null;
}

type RefuseAtOffset = (offset: number, message: string, hint?: string) => never;

/** A node with the size that it has once all its aliases are written out. */
interface Expanded {
  readonly node: unknown;
  readonly count: number;
  readonly height: number;
}

/** Resolves aliases in one pass over the text. Repeated nodes are shared and counted, never copied. */
class Expansion {
  /** Null: the anchored node is still being read. */
  private readonly anchors = new Map<string, Expanded | null>();

  constructor(
    /** Number of nodes that aliases may still add, in all documents together. */
    private budget: number,
    private readonly uniqueKeys: boolean,
    private readonly refuse: RefuseAtOffset,
  ) {}

  expandDocument(document: Document.Parsed): void {
    this.anchors.clear();
    this.expand(document.contents, 0);
  }

  private expand(node: unknown, depth: number): Expanded {
    if (isAlias(node)) return this.follow(node.source, getOffset(node), depth);
    if (!isScalar(node) && !isMap(node) && !isSeq(node)) return { node, count: 1, height: 0 };
    if (depth > depthMax) this.refuse(getOffset(node), 'the nesting is too deep');
    if (node.anchor !== undefined) this.anchors.set(node.anchor, null);
    let count = 1;
    let height = 0;
    const child = (written: unknown): unknown => {
      const each = this.expand(written, depth + 1);
      count += each.count;
      height = Math.max(height, each.height + 1);
      return each.node;
    };
    if (isSeq(node)) node.items = node.items.map(child);
    if (isMap(node)) {
      for (const pair of node.items) {
        pair.key = child(pair.key);
        pair.value = child(pair.value);
      }
      this.merge(node);
    }
    const expanded = { node, count, height };
    if (node.anchor !== undefined) this.anchors.set(node.anchor, expanded);
    return expanded;
  }

  private follow(name: string, offset: number, depth: number): Expanded {
    const target = this.anchors.get(name);
    if (target === undefined) this.refuse(offset, 'unknown anchor', 'quote strings that start with *');
    if (target === null) this.refuse(offset, 'this alias is inside the node that it refers to');
    if (depth + target.height > depthMax) this.refuse(offset, 'the nesting is too deep');
    this.budget -= target.count;
    if (this.budget < 0) this.refuse(offset, 'the file is too large once its aliases are expanded');
    return target;
  }

  /** A map's own keys win over merged ones, and earlier merged maps win over later ones. */
  private merge(map: YAMLMap): void {
    const taken = new Set<unknown>();
    for (const { key } of map.items) {
      if (isMergeKey(key)) continue;
      if (this.uniqueKeys && taken.has(readKey(key))) this.refuse(getOffset(key), 'duplicate key');
      taken.add(readKey(key));
    }
    const isNew = (key: unknown): boolean => !taken.has(readKey(key)) && Boolean(taken.add(readKey(key)));
    map.items = map.items.flatMap((pair) => {
      if (!isMergeKey(pair.key)) return [pair];
      const sources = isSeq(pair.value) ? pair.value.items : [pair.value];
      return sources.flatMap((source) => (isMap(source) ? source.items.filter(({ key }) => isNew(key)) : []));
    });
  }
}

function isMergeKey(key: unknown): boolean {
  return isScalar(key) && key.source === '<<';
}

function readKey(key: unknown): unknown {
  return isScalar(key) ? String(key.value) : key;
}

function getOffset(node: unknown): number {
  return (node as Node | null)?.range?.[0] ?? 0;
}
