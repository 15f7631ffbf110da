/** Reads the definition of a shovel or an upstream, key by key. Each problem is a sentence about its key. */
import { isTable, type FieldTable, type FieldValue } from '../../broker/amqp/basic-message.ts';
import { parseAmqpUri, type AmqpUri } from '../../broker/amqp/uri.ts';

export interface DefinitionProblem {
  /** The key with the problem. Empty: the problem concerns the whole definition. */
  readonly key: string;
  readonly message: string;
  /** A later version may know the key. */
  readonly isUnknownKey?: true;
  /** True: RabbitMQ has this key or value, but the simulator does not model it. */
  readonly unmodelled?: true;
}

export class DefinitionReader {
  readonly problems: DefinitionProblem[] = [];
  private readonly table: FieldTable;
  private readonly asked = new Set<string>();

  constructor(value: FieldValue) {
    this.table = isTable(value) ? value : {};
    if (!isTable(value)) this.problem('', 'a definition is a map of keys and values');
  }

  problem(key: string, message: string): void {
    this.problems.push({ key, message });
  }

  has(key: string): boolean {
    this.asked.add(key);
    return Object.hasOwn(this.table, key);
  }

  private value(key: string): FieldValue | undefined {
    return this.has(key) ? this.table[key] : undefined;
  }

  /** The text under this key. Null: the key is absent. */
  text(key: string): string | null {
    const value = this.value(key);
    if (value === undefined) return null;
    if (typeof value === 'string') return value;
    this.problem(key, `${key} is a text`);
    return null;
  }

  word<Word extends string>(key: string, words: readonly Word[], otherwise: Word): Word {
    const value = this.value(key);
    if (value === undefined) return otherwise;
    const word = words.find((each) => each === value);
    if (word === undefined) this.problem(key, `${key} is one of ${words.join(', ')}`);
    return word ?? otherwise;
  }

  /** The whole number under this key, 0 or more. */
  number(key: string, otherwise: number): number {
    const value = this.value(key);
    if (value === undefined) return otherwise;
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value;
    this.problem(key, `${key} is a whole number`);
    return otherwise;
  }

  textOrNumber(key: string): string | number | null {
    const value = this.value(key);
    return typeof value === 'string' || typeof value === 'number' ? value : null;
  }

  flag(key: string): boolean {
    const value = this.value(key);
    if (value !== undefined && typeof value !== 'boolean') this.problem(key, `${key} is true or false`);
    return value === true;
  }

  map(key: string): FieldTable {
    const value = this.value(key);
    // An export writes an empty map as an empty list.
    if (value === undefined || (Array.isArray(value) && value.length === 0)) return {};
    if (isTable(value)) return value;
    this.problem(key, `${key} is a map`);
    return {};
  }

  /** The list of maps under this key. Empty if the key is absent. */
  list(key: string): readonly FieldTable[] {
    const value = this.value(key);
    if (value === undefined) return [];
    if (Array.isArray(value) && (value as readonly FieldValue[]).every(isTable))
      return value as readonly FieldTable[];
    this.problem(key, `${key} is a list of maps`);
    return [];
  }

  /** The URIs under this key: one URI or a list of them. The key is required. */
  uris(key: string): readonly AmqpUri[] {
    const value = this.value(key);
    if (value === undefined) {
      this.problem('', `${key} is missing`);
      return [];
    }
    const texts = Array.isArray(value) ? (value as readonly FieldValue[]) : [value];
    if (texts.length === 0) this.problem(key, `${key} is empty`);
    return texts.flatMap((text) => {
      const uri =
        typeof text === 'string' ? parseAmqpUri(text) : { problem: `${key} is a URI or a list of them` };
      if (!('problem' in uri)) return [uri];
      this.problem(key, uri.problem);
      return [];
    });
  }

  /** Reports these keys as not modelled, if the definition has them. RabbitMQ knows them. */
  unmodelled(...keys: readonly string[]): void {
    for (const key of keys)
      if (this.has(key)) this.problems.push({ key, message: `${key} is not modelled`, unmodelled: true });
  }

  /** Reports all keys that no other method has asked for: a definition has no other keys. Must be called last. */
  end(what: string): void {
    for (const key of Object.keys(this.table))
      if (!this.asked.has(key))
        this.problems.push({ key, message: `${what} has no key "${key.slice(0, 60)}"`, isUnknownKey: true });
  }
}
