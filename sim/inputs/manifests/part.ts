/** Values of YAML and JSON documents with their places. */
import { Document, isMap, isScalar, isSeq, Scalar, type Node } from 'yaml';
import { createOrigin, locateOffset, type Data, type Origin } from '../../scenario/text/document.ts';
import { ScenarioError, type Place, type Problem } from '../../scenario/problem.ts';

/** The error for an unrendered Helm template. */
export function describeTemplateProblem(place: Place): Problem {
  const message = 'this is an unrendered Helm template';
  const hint = 'helm template NAME CHART --values values.yaml | npx watership init --conf -';
  return { kind: 'syntax', ...place, message, hint };
}

/** Helm and Kubernetes read YAML 1.1, which has these booleans, too. */
const OLD_BOOLEANS: ReadonlyMap<string, boolean> = new Map([
  ...'y Y yes Yes YES on On ON'.split(' ').map((word) => [word, true] as const),
  ...'n N no No NO off Off OFF'.split(' ').map((word) => [word, false] as const),
]);

/** A value of a YAML or JSON document, with its place. It never changes: the methods that edit it return copies. */
export class Part {
  private constructor(
    readonly origin: Origin,
    /** Node of the YAML library. An alias stands for the node that it repeats. */
    readonly node: Node | null,
    /** Offset of the key, or of the value if the value has no key. */
    readonly offset: number,
    private readonly fields: ReadonlyMap<string, Part>,
    readonly items: readonly Part[],
  ) {}

  /** `document` comes from `readForeignYaml`. Throws ScenarioError if it is an unrendered template. */
  static fromDocument(origin: Origin, document: Pick<Document, 'contents'>, start = 0): Part {
    const convert = (written: unknown, offset?: number): Part => {
      const node = written as Node | null;
      const at = offset ?? node?.range?.[0] ?? start;
      if (isScalar(node) && node.type === Scalar.PLAIN && node.tag === undefined)
        node.value = OLD_BOOLEANS.get(node.source ?? '') ?? node.value;
      const fields = new Map<string, Part>();
      for (const { key, value } of isMap(node) ? node.items : []) {
        // `{{ .Values.name }}` is a map whose key is a map.
        if (isMap(key)) throw new ScenarioError([describeTemplateProblem(locateOffset(origin, at))]);
        const name = isScalar<string | number | boolean | null>(key) ? String(key.value ?? '') : '';
        fields.set(name, convert(value, (key as Node | null)?.range?.[0]));
      }
      return new Part(origin, node, at, fields, isSeq(node) ? node.items.map((item) => convert(item)) : []);
    };
    return convert(document.contents);
  }

  /** A value that no file spells out, such as the result of a patch. It has the place of `cause`. */
  static made(data: Data, cause: Part): Part {
    return Part.fromDocument(
      cause.origin,
      new Document(data, { aliasDuplicateObjects: false }),
      cause.offset,
    );
  }

  /** A whole file as a string, as a generated ConfigMap holds it. */
  static fromFile(file: string, text: string, offset = 0): Part {
    return new Part(createOrigin(file, text), new Scalar(text), offset, new Map(), []);
  }

  /** This map with another value for a key, or without the key. */
  replaceField(key: string, value: Part | null): Part {
    const fields = new Map(this.fields);
    if (value === null) fields.delete(key);
    else fields.set(key, value);
    return new Part(this.origin, this.node, this.offset, fields, []);
  }

  /** This value, with another part of the same file in the place of its key. */
  replaceKey(key: Part): Part {
    return new Part(this.origin, this.node, key.offset, this.fields, this.items);
  }

  replaceItems(items: readonly Part[]): Part {
    return new Part(this.origin, this.node, this.offset, new Map(), items);
  }

  /** This part with all that `later` says, as Helm joins two files with values. */
  with(later: Part): Part {
    if (!this.isMap || !later.isMap) return later;
    const fields = new Map(this.fields);
    for (const [key, part] of later.fields) fields.set(key, fields.get(key)?.with(part) ?? part);
    return new Part(later.origin, later.node, later.offset, fields, []);
  }

  /** The value under the keys, one below the other. Null for a missing value, and for `null`. */
  get(...path: readonly string[]): Part | null {
    const [key, ...below] = path;
    if (key === undefined) return this;
    const part = this.fields.get(key);
    return part === undefined || part.isNull ? null : part.get(...below);
  }

  has(key: string): boolean {
    return this.fields.has(key);
  }

  get entries(): readonly (readonly [key: string, value: Part])[] {
    return [...this.fields];
  }

  get isMap(): boolean {
    return isMap(this.node);
  }

  /** True for a literal block whose lines are those of the file. */
  get isBlock(): boolean {
    return isScalar(this.node) && this.node.type === Scalar.BLOCK_LITERAL && this.origin.isRendered !== true;
  }

  get isList(): boolean {
    return isSeq(this.node);
  }

  get isNull(): boolean {
    return this.node === null || (isScalar(this.node) && this.node.value === null);
  }

  /** The value as text, without quotes. A map, a list and `null` have none: the text is empty. */
  get text(): string {
    if (!isScalar(this.node) || this.isNull) return '';
    const { value, source } = this.node;
    // `4.10` is a number to YAML, and would lose its zero.
    return typeof value === 'number' && source !== undefined ? source : String(value);
  }

  /** The value as it is spelt, for files in which `no` is a word. */
  get spelling(): string {
    return isScalar(this.node) && !this.isNull ? (this.node.source ?? this.text) : '';
  }

  textAt(...path: readonly string[]): string {
    return this.get(...path)?.text ?? '';
  }

  /** The items of the list under the keys; none if there is no such list. */
  itemsAt(...path: readonly string[]): readonly Part[] {
    return this.get(...path)?.items ?? [];
  }

  /** Every scalar in this part, at any depth. */
  get scalars(): readonly Part[] {
    if (isScalar(this.node)) return [this];
    return [...this.items, ...this.fields.values()].flatMap(({ scalars }) => scalars);
  }

  get data(): Data {
    if (isMap(this.node)) return Object.fromEntries(this.entries.map(([key, part]) => [key, part.data]));
    if (isSeq(this.node)) return this.items.map(({ data }) => data);
    if (!isScalar(this.node)) return null;
    const { value } = this.node;
    return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
      ? value
      : null;
  }

  get place(): Place {
    return locateOffset(this.origin, this.offset);
  }

  /** The place of the key, unless the value stands on another line. */
  get valuePlace(): Place {
    const { place } = this;
    const own = locateOffset(this.origin, this.valueOffset);
    return own.line === place.line ? place : own;
  }

  /** Offset of the value itself, for messages about a wrong value. */
  get valueOffset(): number {
    return this.node?.range?.[0] ?? this.offset;
  }
}
