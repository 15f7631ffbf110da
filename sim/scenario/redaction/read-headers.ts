/** Finds the message headers that a run can read. The text of any other is withheld, whatever the header is called. */
import { parse } from 'jsonc-parser';
import { type Data, isDataMap, tryReadYaml } from '../text/document.ts';
import { isPasswordPath, isSecretPath, type SecretTest } from './passwords.ts';
import { findArgumentName, findHeaderName } from './table-entries.ts';

export interface HeaderSource {
  readonly text: string;
  readonly overrides?: readonly (readonly [path: string, yamlText: string])[];
  /** Imported definitions, as JSON. */
  readonly files?: Readonly<Record<string, string>>;
}

/** The headers whose text the broker or a simulated client reads by itself. */
const BUILT_IN =
  /^(?:B?CC|X-B3-TraceId|x-(?:death|delay|original-message|received-from|stream-[\w-]+))(?:\.|$)/;

export class ReadHeaders {
  /** The names of the headers by which a consistent hash exchange routes. */
  readonly hashed = new Set<string>();
  /** The names in tables of arguments, which a headers exchange may compare with headers. */
  readonly matched = new Set<string>();
  /** True if the scenario has a handler, or imports definitions that are not at hand. */
  private mayReadAny = false;

  constructor({ text, overrides = [], files }: HeaderSource) {
    const texts = [['', text] as const, ...overrides];
    const imported = Object.values(files ?? {});
    if (![...texts.flat(), ...imported].some((each) => /headers|amq\.match/.test(each))) return;
    for (const [path, yaml] of texts) this.collect(path, tryReadYaml(yaml));
    for (const json of imported) this.collect('', parse(json) as Data);
    this.mayReadAny ||= files === undefined && /\b(?:import_)?definitions["']?(?::| \S+\.json)/.test(text);
  }

  /** True for the values that can be masked without an effect on the run. */
  readonly isIdleSecret: SecretTest = (path, value) => isPasswordPath(path) || this.isUnread(path, value);

  /** True for all the values that no output may show. */
  readonly isSecret: SecretTest = (path, value) => isSecretPath(path) || this.isUnread(path, value);

  private isUnread(path: string, value: string | number): boolean {
    const name = findHeaderName(path);
    // The values of a matrix are the names of its cells.
    if (name === undefined || typeof value === 'number' || /^\.?matrix\./.test(path)) return false;
    return !this.mayReadAny && !BUILT_IN.test(name) && !this.hashed.has(name) && !this.matched.has(name);
  }

  private collect(path: string, data: Data): void {
    if (Array.isArray(data)) for (const item of data as readonly Data[]) this.collect(path, item);
    else if (isDataMap(data))
      for (const [key, each] of Object.entries(data)) this.collect(`${path}.${key}`, each);
    else if (path.endsWith('.handler')) this.mayReadAny = true;
    else {
      const name = findArgumentName(path);
      if (name === 'hash-header' && typeof data === 'string') this.hashed.add(data);
      else if (name !== undefined) this.matched.add(name);
    }
  }
}
