/** Rewrites a document to the spelling of the manual before it is validated. Every node keeps its position. */
import { isMap, isNode, isScalar, isSeq, type Node, type Pair, type Scalar, type YAMLMap } from 'yaml';
import { maskPasswords } from '../redaction/passwords.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { Place, Problem, Warning } from '../problem.ts';
import { eachNode } from '../settings/overrides.ts';
import { expandAliases } from '../text/aliases.ts';
import {
  copyPosition,
  type Data,
  type DocumentSpelling,
  locateNode,
  locateOffset,
  type Path,
  readKeyText,
  type SourceDocument,
  toData,
} from '../text/document.ts';
import { formatFlowValue } from '../text/flow-text.ts';
import { readOwnCopy } from '../text/own-copy.ts';
import { listNodeNames, mapNodeNames, replaceNodeNames } from './node-names.ts';
import { LanguageSection } from './section.ts';
import {
  ANCHOR_HOLDER,
  FLAG_SPELLINGS,
  KEY_SPELLINGS,
  type KeySpelling,
  STEP_SPELLINGS,
  type StepMeaning,
} from '../values/spellings.ts';
import { isHaproxyText, readHaproxyText, splitHaproxyWords } from './haproxy-text.ts';
import { PauseLines } from './pause-lines.ts';
import { chooseStepMeaning } from './step-meaning.ts';

export type RenamedKey = Omit<KeySpelling, 'sections'>;

type RespelledStep = StepMeaning & { readonly key: string };

export interface ScenarioDocument extends SourceDocument {
  readonly spelling: Normaliser;
}

/** Reads a scenario without aliases, merge keys and alternative spellings. Throws ScenarioError. */
export function readScenarioDocument(file: string, text: string): ScenarioDocument {
  const document = readOwnCopy(file, text);
  return normaliseDocument(document, expandAliases(document));
}

/** The text of a scenario as plain data, in the spelling of the manual. Throws ScenarioError. */
export function readScenarioYaml(file: string, text: string): Data {
  return toData(readScenarioDocument(file, text));
}

/** Changes the nodes of the document, which must have no aliases. */
export function normaliseDocument(document: SourceDocument, differsFromText = true): ScenarioDocument {
  const spelling = new Normaliser(document, differsFromText);
  spelling.normalise([]);
  return { ...document, spelling };
}

class Normaliser implements DocumentSpelling {
  readonly problems: Problem[] = [];
  readonly warnings: Warning[] = [];
  private readonly renamed = new Map<string, RenamedKey[]>();
  private readonly nodeNames = new Map<string, string>();
  /** The steps whose action is written with another word. */
  private readonly steps = new Map<unknown, RespelledStep>();
  private readonly pauseLines: PauseLines;

  constructor(
    private readonly document: SourceDocument,
    public differsFromText: boolean,
  ) {
    this.pauseLines = new PauseLines(document);
  }

  normalise(changed: Path): void {
    const { yaml } = this.document;
    if (!isMap(yaml.contents)) return;
    if (changed.length === 0) yaml.contents.items = yaml.contents.items.filter((pair) => !holdsAnchors(pair));
    if (changed.length === 0 || changed[0] === 'nodes')
      for (const [written, name] of mapNodeNames(yaml)) this.nodeNames.set(written, name);
    this.visit(yaml.contents, LanguageSection.root, [], changed);
    if (this.pauseLines.fold(yaml.contents)) this.differsFromText = true;
    this.respellProxies(findPair(yaml.contents, 'proxies'));
    this.maskProxyOptions(yaml.get('proxies'));
    const steps = (changed[0] ?? 'chaos') === 'chaos' && yaml.get('chaos');
    for (const [index, step] of isSeq(steps) ? steps.items.entries() : [])
      if (isMap(step)) this.respellStep(step, ['chaos', index], changed.length > 2);
  }

  respellPath(path: string): string {
    for (const spelling of KEY_SPELLINGS) {
      const key = formatKeyPath(spelling);
      if (!path.endsWith(key)) continue;
      const map = path.slice(0, -key.length);
      if (spelling.sections.some((section) => leadsToSection(map, section))) return map + spelling.means;
    }
    const [, index, last] = /^chaos\.(\d+)\.(\w+)$/.exec(path) ?? [];
    const step = this.steps.get(index && this.document.yaml.getIn(['chaos', index]));
    const renamed = step && listStepKeys(step).find(({ key }) => key === last);
    return renamed ? `chaos.${index}.${renamed.means}` : path;
  }

  /** The keys of a map that the text spells differently. */
  listRenamed(map: Path): readonly RenamedKey[] {
    return this.renamed.get(JSON.stringify(map)) ?? [];
  }

  /** Returns the node or its replacement. Only what lies on or below the path `changed` is visited. */
  private visit(node: unknown, section: LanguageSection, path: Path, changed: Path = []): unknown {
    if (isScalar(node)) return this.respellValue(node, section);
    const only = changed[path.length];
    if (isSeq(node))
      for (const index of typeof only === 'number' ? [only] : node.items.keys())
        node.items[index] = this.visit(node.items[index], section.enter(index), [...path, index], changed);
    if (!isMap(node)) return node;
    for (const pair of node.items) {
      const key = readKeyText(pair) ?? '';
      if (only !== undefined && key !== only) continue;
      const means = this.nodeNames.get(key);
      if (means !== undefined) this.rename(pair, path, { key, means });
      pair.value = this.visit(pair.value, section.enter(key), [...path, means ?? key], changed);
    }
    for (const spelling of section.keySpellings) this.respellKey(node, path, spelling, only !== undefined);
    return node;
  }

  private respellStep(step: YAMLMap, path: Path, overrides: boolean): void {
    const [pair, second] = step.items.filter((each) => STEP_SPELLINGS.has(readKeyText(each) ?? ''));
    if (second !== undefined) {
      this.report(second.key, 'a step has only one action', 'move it to a separate step');
      step.delete(second.key);
    }
    if (pair !== undefined) {
      // `--set` may name a client where the file has a node.
      const earlier = this.steps.get(step);
      if (earlier) step.delete(earlier.verb);
      if (earlier?.grace) step.delete('grace');
      const key = readKeyText(pair)!;
      const value = isNode(pair.value) ? (pair.value.toJSON() as Data) : null;
      const meaning = chooseStepMeaning(this.document.yaml, key, value, (message, hint) =>
        this.report(pair.value, message, hint),
      );
      this.steps.set(step, { ...meaning, key });
      if (meaning.grace && !step.has('grace'))
        step.set(this.replace(pair.key as Node, 'grace'), this.replace(pair.key as Node, meaning.grace));
    }
    const respelled = this.steps.get(step);
    for (const key of respelled ? listStepKeys(respelled) : []) this.respellKey(step, path, key, overrides);
  }

  /** Sections of `haproxy.cfg` may stand for the whole list, or for one of its entries. */
  private respellProxies(pair: Pair | undefined): void {
    const isPasted = (node: unknown): node is Scalar<string> => isScalar(node) && isHaproxyText(node.value);
    if (pair === undefined) return;
    if (isPasted(pair.value)) pair.value = this.replace(pair.value, this.readProxies(pair.value));
    if (!isSeq(pair.value)) return;
    pair.value.items = pair.value.items.flatMap((item) => {
      if (!isPasted(item)) return item;
      const proxies = this.readProxies(item);
      if (proxies.length > 1)
        this.report(item, 'this entry has several proxies', 'paste them without the dash, as in proxies: |');
      return proxies.map((proxy) => this.replace(item, proxy));
    });
  }

  /** Masks the credentials in the options of proxies. The run does not need them, and a fix quotes all the options. */
  private maskProxyOptions(proxies: unknown): void {
    for (const proxy of isSeq(proxies) ? proxies.items : []) {
      const options = isMap(proxy) && proxy.get('options');
      if (!isSeq(options)) continue;
      options.items = options.items.map((line) => {
        if (!isScalar(line) || typeof line.value !== 'string') return line;
        const masked = maskPasswords(line.value);
        return masked === line.value ? line : this.replace(line, masked);
      });
    }
  }

  private readProxies(pasted: Scalar<string>): readonly Data[] {
    return readHaproxyText(pasted.value, {
      nodes: listNodeNames(this.document.yaml).map((name) => name.slice(name.indexOf('@') + 1)),
      warn: (words, message, hint) =>
        this.warnings.push({ ...this.locateLine(pasted, words), message, hint }),
      refuse: (words, message, hint) =>
        this.problems.push({ kind: 'invalid', ...this.locateLine(pasted, words), message, hint }),
    });
  }

  /** The line of a block of text that has these words, or else the beginning of the block. */
  private locateLine(block: Scalar, words: readonly string[]): Place {
    const { document } = this;
    const [from = 0, to = 0] = (document.foreign.has(block) ? null : block.range) ?? [];
    const found = [...document.text.slice(from, to).matchAll(/\S.*/g)].find(
      ([line]) => words.length > 0 && splitHaproxyWords(line).join(' ') === words.join(' '),
    );
    return found ? locateOffset(document, from + found.index) : locateNode(document, block);
  }

  private respellValue(node: Scalar, section: LanguageSection): Node {
    const value = typeof node.value === 'string' ? replaceNodeNames(node.value, this.nodeNames) : node.value;
    const usual = section.respell(value) ?? (value as Data);
    return Object.is(usual, node.value) ? node : this.replace(node, usual);
  }

  /** `overrides` is true for a key that `--set` or a matrix has just added. */
  private respellKey(map: YAMLMap, path: Path, spelling: RenamedKey, overrides: boolean): void {
    const { under, key, means } = spelling;
    const owner = under === undefined ? map : map.get(under);
    if (!isMap(owner)) return;
    const pair = findPair(owner, key);
    if (pair === undefined) return;
    owner.items = owner.items.filter((each) => each !== pair);
    if (!this.translateValue(pair, spelling)) return;
    pair.value = this.visit(pair.value, LanguageSection.at([...path, means]), [...path, means]);
    const usual = findPair(map, means);
    this.rename(pair, path, spelling);
    if (usual === undefined) map.items.push(pair);
    else if (overrides) Object.assign(usual, { key: pair.key, value: pair.value });
    else if (!isSameValue(usual.value, pair.value, LanguageSection.at([...path, means]))) {
      const { line } = locateNode(this.document, usual.key as Node);
      const message = `"${formatKeyPath(spelling)}" means "${means}", which has another value on line ${line}`;
      this.report(pair.key, message, 'remove one of them');
    }
  }

  /** Returns false, and reports it, if the alternative key has no such value. */
  private translateValue(pair: Pair, { key, values, unit }: RenamedKey): boolean {
    const value = isScalar(pair.value) ? pair.value.value : undefined;
    if (unit !== undefined && /^\d+$/.test(String(value)))
      pair.value = this.replace(pair.value as Node, `${String(value)}${unit}`);
    if (values === undefined) return true;
    const meaning = values.find(([written]) => written === (FLAG_SPELLINGS.get(value) ?? value));
    if (meaning) pair.value = this.replace(pair.value as Node, meaning[1]);
    else {
      const allowed = values.map(([written]) => formatFlowValue(written)).join(' or ');
      this.report(pair.value ?? pair.key, `"${key}" must be ${allowed}`);
    }
    return meaning !== undefined;
  }

  private rename(pair: Pair, map: Path, renamed: RenamedKey): void {
    pair.key = this.replace(pair.key as Node, renamed.means);
    getOrInsert(this.renamed, JSON.stringify(map), () => []).push(renamed);
  }

  private replace(old: Node, data: Data): Node {
    const node = this.document.yaml.createNode(data);
    eachNode(node, (each) => copyPosition(this.document, old, each));
    this.differsFromText = true;
    return node;
  }

  private report(node: unknown, message: string, hint?: string): void {
    this.problems.push({ kind: 'invalid', ...locateNode(this.document, node as Node), message, hint });
  }
}

function listStepKeys({ key, verb, lasts }: RespelledStep): readonly RenamedKey[] {
  return [
    { key, means: verb },
    { key: lasts === 'for' ? 'downtime' : 'for', means: lasts },
  ];
}

export function formatKeyPath({ under, key }: RenamedKey): string {
  return under === undefined ? key : `${under}.${key}`;
}

/** `map` is the beginning of a path, with its final dot. The name of a list's entry may have dots of its own. */
function leadsToSection(map: string, section: string): boolean {
  const [list, ...inner] = section.split('.');
  if (section === '') return map === '';
  return (
    map.startsWith(`${list}.`) && map.endsWith(['', ...inner, ''].join('.')) && !map.endsWith('.arguments.')
  );
}

function findPair(map: YAMLMap, key: string): Pair | undefined {
  return map.items.find((pair) => readKeyText(pair) === key);
}

/** Compares meanings, so that `60s` agrees with `1m`. */
function isSameValue(a: unknown, b: unknown, section: LanguageSection): boolean {
  const format = (node: unknown): string => {
    const data = isNode(node) ? (node.toJSON() as Data) : null;
    return JSON.stringify(section.parse(data) ?? data);
  };
  return format(a) === format(b);
}

/** Without an anchor, such a key is more likely a misplaced argument, which must not be ignored. */
function holdsAnchors(pair: Pair): boolean {
  if (!ANCHOR_HOLDER.test(readKeyText(pair) ?? '')) return false;
  let hasAnchor = false;
  eachNode(pair.value, ({ anchor }) => (hasAnchor ||= anchor !== undefined));
  return hasAnchor;
}
