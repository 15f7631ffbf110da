/** Reads YAML as plain data with positions. Dangerous files are refused before recursive code reads them. */
import {
  Composer,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  Parser,
  type CST,
  type Document,
  type Node,
  type Pair,
  type YAMLMap,
} from 'yaml';
import {
  problemLimit,
  ScenarioError,
  toQuotableText,
  type Place,
  type Problem,
  type Warning,
} from '../problem.ts';
import { findMisleadingText, listSyntaxFaults } from './syntax.ts';
import { findSplitNumber } from './split-number.ts';
import { formatNumber } from '../../text/phrases.ts';

/** Maximum length of a text: about 20,000 queues, each with a publisher and a consumer. */
export const SCENARIO_CHARACTERS_MAX = 10_000_000;
const depthLimit = 40;
/**
 * Number of nodes that aliases may add by repetition. Without aliases, a text never has more nodes than characters.
 * Imported nodes are counted separately, because the imported file has its own size limit.
 */
export const nodesRepeatedMax = 100_000;

/** The keys and list indexes that lead to a value. */
export type Path = readonly (string | number)[];
/** A value that JSON can hold. */
export type Data = string | number | boolean | null | readonly Data[] | { readonly [key: string]: Data };

export type DataMap = { readonly [key: string]: Data };

export function isDataMap(data: Data | undefined): data is DataMap {
  return typeof data === 'object' && data !== null && !Array.isArray(data);
}

/** Empty for anything but a map. */
export function toMap(data: Data | undefined): DataMap {
  return isDataMap(data) ? data : {};
}

/** Empty for anything but a list. */
export function toList(data: Data | undefined): readonly Data[] {
  return Array.isArray(data) ? (data as readonly Data[]) : [];
}

/** Undefined unless `data` is a map with this key of its own, so `constructor` finds nothing. */
export function readField(data: Data | undefined, key: string): Data | undefined {
  const map = toMap(data);
  return Object.hasOwn(map, key) ? map[key] : undefined;
}

/** A text in which values have places: a file, or one `--set`. */
export interface Origin {
  readonly file: string;
  readonly text: string;
  readonly lines: LineCounter;
  /** The text is the output of a template, and the line numbers are those of the template. */
  readonly isRendered?: true;
}

export interface SourceDocument extends Origin {
  readonly yaml: Document.Parsed;
  /** Nodes from other sources, with their source and the offset of their text there. */
  readonly foreign: Map<Node, { readonly origin: Origin; readonly shift: number }>;
  /** Definitions file that was merged into the document, if there is one. */
  readonly imported?: Origin;
  /** Reasons why parts of the import are missing, by kind and name: `queue shop/log`. */
  readonly missing?: ReadonlyMap<string, string>;
  /** Present in a scenario, whose alternative spellings have been replaced. */
  readonly spelling?: DocumentSpelling;
}

export interface DocumentSpelling {
  /** Alternative spellings that have a wrong value, or disagree with another one. */
  readonly problems: readonly Problem[];
  readonly warnings: readonly Warning[];
  /** Replaces the alternative spellings on and below a path that was set. */
  normalise(changed: Path): void;
  /** A path of `--set` with the usual spelling of its last key. */
  respellPath(path: string): string;
}

/** Indexes the lines of a text, for `locateOffset`. */
export function createOrigin(file: string, text: string): Origin {
  const lines = new LineCounter();
  lines.addNewLine(0);
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) lines.addNewLine(at + 1);
  return { file, text, lines };
}

/** Reads one YAML document. Throws a ScenarioError with all syntax problems. */
export function readDocument(file: string, text: string): SourceDocument {
  const origin = createOrigin(file, text);
  const refuse = (offset: number, message: string, hint?: string): never => {
    throw new ScenarioError([createSyntaxProblem(origin, offset, message, hint)]);
  };
  if (text.length > SCENARIO_CHARACTERS_MAX)
    refuse(0, `the file exceeds the limit of ${formatNumber(SCENARIO_CHARACTERS_MAX)} characters`);
  const tokens = parseTokens(text, depthLimit, (offset) => refuse(offset, 'the nesting is too deep'));
  // `toData` applies merge keys. It also finds duplicate keys, for which the library takes quadratic time.
  const composer = new Composer({ version: '1.2', merge: false, uniqueKeys: false });
  const documents = [...composer.compose(tokens, true, text.length)];
  const [first = documents[0], second] = documents.filter((each) => !isEmptyDocument(each));
  if (!first || first.errors.length + first.warnings.length > 0) {
    const faults = listSyntaxFaults(text, [...(first?.errors ?? []), ...(first?.warnings ?? [])]);
    throw new ScenarioError(
      faults
        .slice(0, problemLimit)
        .map(({ offset, message, hint }) => createSyntaxProblem(origin, offset, message, hint)),
    );
  }
  if (second) refuse(second.range[0], 'a scenario file must contain only one YAML document');
  return { ...origin, yaml: first, foreign: new Map() };
}

/** What follows a final `---`. */
function isEmptyDocument({ contents, errors }: Document.Parsed): boolean {
  return errors.length === 0 && isScalar(contents) && contents.value === null && contents.source === '';
}

/** Parses without recursion, and calls `tooDeep` before the nesting could overflow the stack of later steps. */
export function parseTokens(text: string, depthMax: number, tooDeep: (offset: number) => never): CST.Token[] {
  const tokens = [];
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    for (const token of parser.next(lexeme)) tokens.push(token);
    if (parser.stack.length > depthMax * 2) tooDeep(parser.offset);
  }
  for (const token of parser.end()) tokens.push(token);
  return tokens;
}

function createSyntaxProblem(origin: Origin, offset: number, message: string, hint?: string): Problem {
  return { kind: 'syntax', ...locateOffset(origin, offset), message, hint };
}

/** Line and column of the character at `offset` in an origin's text. */
export function locateOffset(origin: Origin, offset: number): Place {
  const { line, col } = origin.lines.linePos(Math.min(offset, origin.text.length));
  const start = origin.lines.lineStarts[line - 1] ?? 0;
  // An export may be a single line of several megabytes, and this function is called for each of its rows. So it never
  // scans the whole line.
  const next = origin.lines.lineStarts[line];
  const end = next === undefined ? origin.text.length : next - 1;
  const quoted = toQuotableText(origin);
  const excerpt = quoted.slice(start, quoted[end - 1] === '\r' ? end - 1 : end);
  return { file: origin.file, line: Math.max(1, line), column: Math.max(1, col), excerpt };
}

/** Reads one YAML document as plain data, with the rules and limits of a scenario. Throws ScenarioError. */
export function readYaml(file: string, text: string): Data {
  return toData(readDocument(file, text));
}

/** Null if the text is not valid. */
export function tryReadYaml(text: string): Data {
  try {
    return readYaml('', text);
  } catch (error) {
    if (error instanceof ScenarioError) return null;
    throw error;
  }
}

/** Converts the document to plain data, aliases included. Throws a ScenarioError for values that it cannot hold. */
export function toData(document: SourceDocument): Data {
  const anchors = new Map<string, Node>();
  const problems: Problem[] = [];
  let nodes = 0;
  const open = new Set<unknown>();
  const report = (node: Node, message: string, hint?: string): null => {
    problems.push({ ...createSyntaxProblem(document, 0, message, hint), ...locateNode(document, node) });
    return null;
  };
  const merge = (object: Record<string, Data>, pair: Pair, depth: number): void => {
    const known = problems.length;
    const sources = [convert(pair.value, depth + 1)].flat();
    if (problems.length === known && !sources.every(isDataMap))
      report(pair.key as Node, 'a merge key takes a map or a list of maps', 'write <<: *NAME');
    for (const source of sources)
      for (const [key, value] of Object.entries(toMap(source)))
        if (!Object.hasOwn(object, key)) object[key] = value;
  };
  const convert = (node: unknown, depth: number, isItem = false): Data => {
    if (++nodes > nodesRepeatedMax + document.text.length + document.foreign.size)
      throw new ScenarioError([
        createSyntaxProblem(document, 0, 'the scenario is too large once its aliases are expanded'),
      ]);
    if (node === null || node === undefined) return null;
    if (isAlias(node)) {
      const target = anchors.get(node.source);
      if (!target)
        return report(
          node,
          `unknown anchor &${node.source}`,
          `quote strings that start with *: "*${node.source}"`,
        );
      if (open.has(target))
        return report(node, `the alias *${node.source} is inside the node that it refers to`);
      return depth > depthLimit ? report(node, 'the nesting is too deep') : convert(target, depth + 1);
    }
    if ((isScalar(node) || isMap(node) || isSeq(node)) && node.anchor !== undefined)
      anchors.set(node.anchor, node);
    if (isScalar(node) && node.value === null) return null;
    const trap = findTrap(node, 'value');
    if (trap) return report(node as Node, trap.message, trap.hint);
    if (isScalar(node)) return toScalarData(node.value) ?? report(node, 'this number is out of range');
    if (depth > depthLimit) return report(node as Node, 'the nesting is too deep');
    open.add(node);
    let data: Data = null;
    if (isSeq(node)) data = node.items.map((item) => convert(item, depth + 1, node.flow !== true));
    if (isMap(node)) {
      const object: Record<string, Data> = {};
      const ownKeys = new Set<string>();
      for (const [index, pair] of node.items.entries()) {
        const split = findSplitNumber(node, index);
        if (split) {
          report(split.node, split.message, split.hint);
          break;
        }
        const key = readKeyText(pair);
        const trap = findTrap(pair.key, 'key');
        if (trap) report(pair.key as Node, trap.message, trap.hint);
        else if (key === undefined) report(pair.key as Node, 'keys must be strings');
        else if (key === '__proto__') report(pair.key as Node, '__proto__ is not allowed as a key');
        else if (ownKeys.has(key))
          report(pair.key as Node, 'duplicate key', isItem ? suggestDash(node, key) : undefined);
        else if (isMergePair(pair)) merge(object, pair, depth);
        else object[key] = convert(pair.value, depth + 1);
        if (key !== undefined) ownKeys.add(key);
      }
      data = object;
    }
    open.delete(node);
    return data;
  };
  const data = convert(document.yaml.contents, 0);
  if (problems.length > 0) throw new ScenarioError(problems.slice(0, problemLimit));
  return data;
}

/** An item of a list whose first key comes again has run into the next item. */
function suggestDash({ flow, items: [first] }: YAMLMap, key: string): string | undefined {
  return flow !== true && readKeyText(first!) === key
    ? `if this begins another item of the list, it lacks its dash: write "- ${key.slice(0, 60)}:", aligned with the dash above`
    : undefined;
}

/** In quotes, `<<` is an ordinary key. */
export function isMergePair({ key }: Pair): boolean {
  return isScalar(key) && key.type === 'PLAIN' && key.source === '<<';
}

function findTrap(node: unknown, at: 'key' | 'value'): ReturnType<typeof findMisleadingText> {
  return isScalar(node) && node.type === 'PLAIN' && typeof node.value === 'string'
    ? findMisleadingText(node.value, at)
    : undefined;
}

/** Returns a scalar as JSON data; undefined if JSON has no such value. */
function toScalarData(value: unknown): Data | undefined {
  if (typeof value === 'number') return Number.isFinite(value) ? value : undefined;
  if (typeof value === 'string' || typeof value === 'boolean') return value;
  return undefined;
}

/** Text of a pair's key as written in the file. `1` and `true` are names too. */
export function readKeyText(pair: Pair): string | undefined {
  const { key } = pair;
  if (!isScalar(key)) return undefined;
  if (typeof key.value === 'string') return key.value;
  return key.source === undefined || key.source === '' ? undefined : key.source;
}

/** Follows a path as far as it exists, including aliases. Returns the last node and its key. */
export function follow(
  document: SourceDocument,
  path: Path,
): { readonly node: Node | null; readonly key: Node | null } {
  let node: unknown = document.yaml.contents;
  let key: Node | null = null;
  for (const step of path) {
    if (isAlias(node)) node = node.resolve(document.yaml);
    if (isMap(node)) {
      // The file may have the full name of a node (`rabbit@rabbit1`), while the data has the short name.
      const pair = node.items.find((each) =>
        [String(step), `rabbit@${step}`].includes(readKeyText(each) ?? ''),
      );
      if (!pair) break;
      key = pair.key as Node;
      node = pair.value;
    } else if (isSeq(node) && typeof step === 'number' && step < node.items.length) {
      key = null;
      node = node.items[step];
    } else break;
  }
  return { node: (node as Node | null) ?? null, key };
}

/** Position of the value at `path`, or of its key, or else of the nearest existing parent. */
export function locatePath(document: SourceDocument, path: Path, at: 'key' | 'value'): Place {
  const { node, key } = follow(document, path);
  const empty = node === null || (isScalar(node) && node.source === '');
  const target = key !== null && (at === 'key' || empty) ? key : (node ?? document.yaml.contents);
  return target ? locateNode(document, target) : locateOffset(document, 0);
}

/** Whether a comment takes the place of the value at `path`, as in `routing_key: #`. */
export function hasCommentForValue(document: SourceDocument, path: Path): boolean {
  const { node, key } = follow(document, path);
  const behind = key?.range?.[1];
  if (behind === undefined || document.foreign.has(key!) || (node !== null && !isScalar(node))) return false;
  return (
    (node?.value ?? null) === null &&
    /^[ \t]*:[ \t]+#/.test(document.text.slice(behind, behind + timelineLimit))
  );
}

/** Makes messages about a new node point to the place of an existing one. */
export function copyPosition<Target extends Node>(document: SourceDocument, from: Node, to: Target): Target {
  const foreign = document.foreign.get(from);
  if (foreign) document.foreign.set(to, foreign);
  return Object.assign(to, { range: from.range });
}

export function locateNode(document: SourceDocument, node: Node): Place {
  const foreign = document.foreign.get(node);
  const offset = node.range?.[0] ?? 0;
  return foreign ? locateOffset(foreign.origin, offset + foreign.shift) : locateOffset(document, offset);
}

/** Maximum length of a step's text in timelines. Longer ones are truncated. */
const timelineLimit = 1_000;

/** Source text of the value at `path` on one line, without comments and with single spaces. */
export function readSourceText(document: SourceDocument, path: Path): string {
  const { node } = follow(document, path);
  const range = node?.range;
  if (!node || !range) return '';
  const text = document.foreign.get(node)?.origin.text ?? document.text;
  const shift = document.foreign.get(node)?.shift ?? 0;
  return text
    .slice(range[0] + shift, Math.min(range[1], range[0] + timelineLimit) + shift)
    .replaceAll(/\s+#[^\n]*(?=\n|$)/g, '')
    .replaceAll(/\s+/g, ' ')
    .trim();
}
