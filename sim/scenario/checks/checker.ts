/** Validates the data of a scenario file. A checker points to one place, and `in` returns the checker of a child. */
import { formatDisplayName } from '../../world/records/resource-name.ts';
import {
  locatePath,
  readField,
  readSourceText,
  toList,
  toMap,
  type Data,
  type Path,
  type SourceDocument,
} from '../text/document.ts';
import type { ReadHandler } from '../files/handler-modules.ts';
import { modelledInSome, notModelledYet } from './not-modelled.ts';
import type { ProblemDetail, Problem, Warning } from '../problem.ts';
import {
  joinAlternatives,
  getVersion,
  listVersionsWith,
  type Version,
} from '../../catalog/versions/versions.ts';
import { findNewFeature } from '../../catalog/versions/new-features.ts';
import { findPlugin } from '../../catalog/versions/plugins.ts';
import type { PluginPart } from '../model-parts.ts';
import type { StepImport } from '../step-import.ts';
import type { ShapeProblem } from './shape-problem.ts';
import { didYouMean, formatSuggestion } from '../text/suggest.ts';
import { METADATA_STORE, type NodeRole, parseRole } from '../values/roles.ts';
import { CLIENT_NUMBER, isNumberedName, numberClient } from '../workload-clients.ts';
import {
  FEDERATION_PREFIX,
  isClient,
  predeclaredExchanges,
  type NameKind,
  type ScenarioNames,
} from './names.ts';
import { suggestDeclared } from './suggest-declared.ts';
import { suggestRole } from './suggest-role.ts';
import type { Zone } from '../zones.ts';
import {
  type Addition,
  describeAddition,
  findLacking,
} from '../../catalog/versions/old-releases/additions.ts';
import { findArrival } from '../../catalog/versions/old-releases/releases.ts';

const kindWords: Readonly<Record<NameKind, string>> = {
  node: 'node',
  proxy: 'proxy',
  workload: 'workload',
  client: 'client',
  queue: 'queue',
  exchange: 'exchange',
  vhost: 'vhost',
  user: 'user',
  machine: 'worker node',
};

const KEYS_WITHOUT_ROLES = ['after', 'apply', 'kubectl', 'move_clients'];

const LINK_KEYS = ['links', 'delay', 'drop', 'throttle'];

const notExported = 'exports leave internal exchanges out: declare it in the scenario';

export interface FileContext {
  readonly document: SourceDocument;
  /** The data that the schema has accepted, without its defaults. Absent where no builder needs it. */
  readonly data?: Data;
  readonly names: ScenarioNames;
  /** True to accept settings of RabbitMQ that the simulator does not model. */
  readonly allowUnmodelled: boolean;
  /** Positions in the file of the elements of top-level lists, for lists that lost elements (see `prune.ts`). */
  readonly kept: ReadonlyMap<string, readonly number[]>;
  /** Definitions files that steps import, by their names in the steps. */
  readonly imports: ReadonlyMap<string, StepImport>;
  /** True if `expect` and `after` may name clients that the scenario does not declare. */
  readonly realClients: boolean;
  /** Absent if the text may not have code run. */
  readonly readHandler?: ReadHandler | undefined;
  version: Version;
  /** The release whose features the file may use, where that is older than its model. */
  release?: string | undefined;
  /** What the file uses although that release lacks it, in a sentence each. */
  readonly lacking: Set<string>;
  /** Known once nodes, proxies and workloads have been built. */
  zones: readonly Zone[];
  readonly problems: Problem[];
  readonly warnings: Warning[];
  /** Where each problem is in the document. */
  readonly paths: Map<Problem, Path>;
  /** The parts of plugins that were accepted without a model. */
  readonly pluginParts: PluginPart[];
  /** Paths of data that did not fit the schema and were removed. */
  readonly removed: Path[];
}

function formatVersionKey(names: readonly string[]): string {
  return `rabbitmq: ${joinAlternatives(names.map((name) => `"${name}"`))}`;
}

interface CheckerFinding {
  readonly kind: Problem['kind'];
  readonly message: string;
  readonly hint?: string | undefined;
  readonly fault?: ProblemDetail | undefined;
}

export class Checker {
  /** Problems point to the value at the path, or to its key. */
  readonly #at: 'key' | 'value';

  constructor(
    readonly file: FileContext,
    readonly path: Path = [],
    at: 'key' | 'value' = 'value',
  ) {
    this.#at = at;
  }

  static of(file: Pick<FileContext, 'document' | 'names'> & Partial<FileContext>): Checker {
    return new Checker({
      allowUnmodelled: false,
      kept: new Map(),
      imports: new Map(),
      realClients: false,
      version: getVersion(),
      lacking: new Set(),
      zones: [],
      problems: [],
      warnings: [],
      paths: new Map(),
      pluginParts: [],
      removed: [],
      ...file,
    });
  }

  in(...steps: Path): Checker {
    return new Checker(this.file, [...this.path, ...steps]);
  }

  /** Checker for the same place, whose problems point to the key instead of the value. */
  get key(): Checker {
    return new Checker(this.file, this.path, 'key');
  }

  /** Path in the file. Removed elements of a list shift the elements behind them. */
  get #original(): Path {
    const [list, index, ...rest] = this.path;
    const kept = this.file.kept.get(String(list));
    return kept && typeof index === 'number' ? [String(list), kept[index] ?? index, ...rest] : this.path;
  }

  /** True if data at or below this place was removed. Then missing data may not be a mistake of the file. */
  get isIncomplete(): boolean {
    const original = this.#original;
    return this.file.removed.some((path) => original.every((step, index) => path[index] === step));
  }

  get isImported(): boolean {
    const { document } = this.file;
    const { imported } = document;
    return imported !== undefined && locatePath(document, this.#original, 'value').file === imported.file;
  }

  /** Line (from 1) of the key. Imported data has the line where the scenario imports its file. */
  get line(): number {
    const { document } = this.file;
    const { file, line } = locatePath(document, this.#original, 'key');
    return document.imported?.file === file ? locatePath(document, ['definitions'], 'key').line : line;
  }

  /** The keys that the map at this place has in the file. */
  get writtenKeys(): readonly string[] {
    const step = (data: Data | undefined, key: Path[number]) =>
      typeof key === 'number' ? toList(data)[key] : readField(data, key);
    return Object.keys(toMap(this.path.reduce(step, this.file.data)));
  }

  get text(): string {
    return readSourceText(this.file.document, this.#original);
  }

  /** Reports a problem that the schema found. The data there is removed and not checked further. */
  remove({ path, at, ...found }: ShapeProblem): void {
    this.#report({ kind: 'invalid', ...found }, path, at);
    this.file.removed.push(path);
  }

  problem(message: string, hint?: string, fault?: ProblemDetail): void {
    if (!this.isIncomplete) this.#report({ kind: 'invalid', message, hint, fault });
  }

  /** Reports a likely mistake. The scenario still loads. */
  warn(message: string, hint?: string, traits?: Pick<Warning, 'cannotFail'>): void {
    const place = locatePath(this.file.document, this.#original, this.#at);
    const [list, step, key] = this.path;
    this.file.warnings.push({
      ...place,
      ...traits,
      message,
      ...(list === 'chaos' && typeof step === 'number' && key !== 'after' && { step }),
      ...(hint !== undefined && { hint }),
    });
  }

  unknownKey(message: string, meant: string | undefined): void {
    this.key.problem(message, formatSuggestion(meant), { kind: 'unknown_key', path: this.#original, meant });
  }

  /** Picks the text for this place: `imported` within an imported definitions file. */
  wording(text: string, imported: string): string {
    return this.isImported ? imported : text;
  }

  /** Reports a mistake that RabbitMQ accepts. In an export it is deliberate, so that part is skipped. */
  mistake(message: string, hint?: string, fault?: ProblemDetail): void {
    const kind = this.isImported ? 'unmodelled' : 'invalid';
    if (!this.isIncomplete) this.#report({ kind, message, hint, fault });
  }

  /** Reports a value that RabbitMQ refuses. In an export, that part is skipped with a warning. */
  refused(message: string, hint?: string): void {
    this.mistake(message, hint, this.isImported ? { kind: 'refused_value' } : undefined);
  }

  unmodelled(message: string, hint?: string, fault?: ProblemDetail): void {
    this.#report({ kind: 'unmodelled', message, hint, fault });
  }

  /** Reports a part of a plugin, unless unmodelled parts are allowed. The plugin need not be a known one. */
  usesPlugin(part: PluginPart): void {
    const { kind, name } = part;
    const plugin = findPlugin(kind, name);
    const message =
      plugin === undefined
        ? `unknown ${kind} "${name.slice(0, 60)}"`
        : `the ${kind} "${name}" belongs to the plugin ${plugin.name}, which is not modelled`;
    const hint = 'pass --allow-unmodelled to run without it';
    const feature = findNewFeature(kind, name);
    if (this.file.allowUnmodelled) this.file.pluginParts.push(part);
    else if (feature !== undefined)
      this.unmodelled(`the ${kind} "${name}" is new in RabbitMQ ${feature.since}, and is not modelled`, hint);
    else if (plugin === undefined) this.problem(message, `if a plugin defines it, ${hint}`);
    else this.unmodelled(message, hint);
  }

  #report({ kind, message, hint, fault }: CheckerFinding, path = this.#original, at = this.#at): void {
    const place = locatePath(this.file.document, path, at);
    const problem = {
      kind,
      ...place,
      message,
      ...(hint !== undefined && { hint }),
      ...(fault !== undefined && { fault }),
    };
    this.file.problems.push(problem);
    this.file.paths.set(problem, path);
  }

  /** Notes a part of the language that the scenario uses. Reports it if the version has no model of it. */
  uses(part: string): void {
    this.#checkRelease(part);
    const sentence = notModelledYet.get(part);
    if (sentence !== undefined) this.unmodelled(sentence);
    const newer = modelledInSome.get(part);
    if (newer === undefined || newer.isIn(this.file.version)) return;
    const names = listVersionsWith(newer.isIn);
    this.unmodelled(
      `${newer.what} only modelled for RabbitMQ ${joinAlternatives(names)}`,
      `set ${formatVersionKey(names)}`,
    );
  }

  #checkRelease(part: string): void {
    const { release = '' } = this.file;
    const row = findLacking(release, part);
    if (row === undefined) return;
    const instead = row.equivalent === undefined ? row.instead : `use "${row.equivalent}"`;
    this.mistake(
      `RabbitMQ ${release} lacks ${row.name}`,
      `this needs ${findArrival(row.since, release)} or later${instead === undefined ? '' : `; until then, ${instead}`}`,
    );
  }

  noteLack(row: Addition, consequence: string): void {
    const { release = '', lacking } = this.file;
    const message = `${describeAddition(row, release)}. The scenario is for ${release}, ${consequence}`;
    if (!lacking.has(`${message}.`)) this.warn(message);
    lacking.add(`${message}.`);
  }

  /** Reports a key that the scenario's version does not know. `has` returns whether a version knows the key. */
  needs(has: (version: Version) => boolean): void {
    const { version } = this.file;
    if (has(version)) return;
    const names = listVersionsWith(has);
    const isOnlyOne = names.length === 1;
    this.key.mistake(
      this.wording(
        isOnlyOne ? `this requires RabbitMQ ${names[0]}` : `RabbitMQ ${version.name} does not support this`,
        isOnlyOne ? `only RabbitMQ ${names[0]} knows this` : `RabbitMQ ${version.name} does not know this`,
      ),
      this.wording(`set ${formatVersionKey(names)}`, `${formatVersionKey(names)} runs it`),
    );
  }

  known(name: string, ...kinds: readonly NameKind[]): void {
    const { names, realClients } = this.file;
    const role = this.#takesRole(kinds) ? parseRole(name) : null;
    if (role !== null) return this.#checkRole(role);
    const isObserved = this.path[0] === 'expect' || this.path.includes('after');
    if (realClients && isObserved && kinds.includes('workload')) return;
    if (kinds.includes('exchange')) this.uses(`predeclared exchange ${name}`);
    const sets = kinds.flatMap((kind) => (kind === 'client' ? [] : [names[kind]]));
    if (sets.some((set) => set.has(name)) || (kinds.includes('client') && isClient(names, name))) return;
    // An unknown name is not reported separately if the list that declares the names is itself invalid.
    if (kinds.some((kind) => this.#isListWrong(kind))) return;
    if (kinds.includes('queue') && names.federates && name.startsWith(FEDERATION_PREFIX)) return;
    if (kinds.includes('queue') && isNumberedName(names.numbered, name)) return;
    const what = kinds.filter((kind) => kind !== 'client').map((kind) => kindWords[kind]);
    const quoted = `"${name.slice(0, 60)}"`;
    const message = this.wording(
      `unknown ${what.join(' or ')} ${quoted}`,
      `nothing declares ${what.map((each) => `${each === 'exchange' ? 'an' : 'a'} ${each}`).join(' or ')} called ${quoted}`,
    );
    const fault = { kind: 'unknown_name' } as const;
    // An export has no spelling mistakes, and may have thousands of such rows. So no similar name is looked for.
    if (this.isImported) this.mistake(message, kinds[0] === 'exchange' ? notExported : undefined, fault);
    else this.problem(message, this.#hintFor(kinds, name, sets), fault);
  }

  /** Steps take roles for their own nodes, but not inside an event, a manifest or a command line. */
  #takesRole(kinds: readonly NameKind[]): boolean {
    const [list, , key] = this.path;
    return kinds.includes('node') && list === 'chaos' && !KEYS_WITHOUT_ROLES.includes(String(key));
  }

  #checkRole({ kind, of }: NodeRole): void {
    const at = this.in(`${kind}_of`);
    if (kind !== 'node' && of !== METADATA_STORE) at.known(of, 'queue');
    if (kind === 'node' && !this.file.realClients) at.known(of, 'workload');
  }

  #isListWrong(kind: NameKind): boolean {
    const { names, removed } = this.file;
    if (
      kind === 'node' &&
      (names.node.size === 0 || removed.some((path) => path.length === 2 && path[0] === 'nodes'))
    )
      return true;
    const list = `${kind}s`;
    return removed.some((path) => path.length === 1 && path[0] === list);
  }

  /** Hint for an unknown name: another kind has it, an import left it out, or a similar name exists. */
  #hintFor(
    kinds: readonly NameKind[],
    name: string,
    sets: readonly ReadonlySet<string>[],
  ): string | undefined {
    const { names, document } = this.file;
    if (names.numbered.has(name)) return `each client has its own, such as ${numberClient(name, 1)}`;
    if (name.includes(CLIENT_NUMBER))
      return `${CLIENT_NUMBER} stands for the client number, and is only valid in a workload with a count`;
    const listed = name.split(/[\s,;]+/).filter((each) => each !== '');
    if (
      listed.length > 1 &&
      listed.some((each) => sets.some((set) => set.has(each))) &&
      (/[,;]/.test(name) || kinds.includes('node'))
    )
      return `this is read as one name: for a list, write [${listed.join(', ')}]`;
    if (kinds.includes('exchange') && names.queue.has(name))
      return `"${name}" is a queue: omit the exchange and use it as the routing_key`;
    if (this.path.at(-1) === 'leader_of' && /metadata|khepri/i.test(name)) return `write ${METADATA_STORE}`;
    if (this.path.at(-1) === 'node_of' && names.queue.has(name))
      return `"${name}" is a queue: write { leader_of: ${name} }`;
    if (['leader_of', 'follower_of'].includes(String(this.path.at(-1))) && names.workload.has(name))
      return `"${name}" is a workload: write { node_of: ${name} }`;
    if (kinds.includes('node') && names.clusters.has(name))
      return `"${name}" is a cluster: name its nodes, ${names.clusters.get(name)!.join(', ')}`;
    if (names.workload.has(name) && this.path.includes('cut'))
      return `"cut" separates two nodes; partition: [${name}] cuts this client off from all nodes`;
    if (names.workload.has(name) && this.path.some((key) => LINK_KEYS.includes(String(key))))
      return 'the links of clients are set for the whole run, as in links: [{ clients: { latency: 200ms } }]';
    const { missing, imported } = document;
    const reason = kinds.map((kind) => missing?.get(`${kind} ${name}`)).find((each) => each !== undefined);
    return reason === undefined
      ? (didYouMean(name, new Set(sets.flatMap((set) => [...set]))) ??
          (this.#takesRole(kinds) ? suggestRole(name, names) : undefined) ??
          (this.path.some((key) => key === 'kill' || key === 'rolling_restart') && !names.workload.has(name)
            ? didYouMean(name, names.workload)
            : undefined) ??
          suggestDeclared(name, kinds, names))
      : `it is defined in ${imported?.file ?? 'the definitions file'}, but was skipped: ${reason}`;
  }

  /** Checks a queue or exchange in a virtual host. Results call it `vhost/name`. */
  knownIn(vhost: string, name: string, kind: 'queue' | 'exchange'): void {
    if (kind === 'exchange' && predeclaredExchanges.includes(name)) this.uses(`predeclared exchange ${name}`);
    else this.known(formatDisplayName(vhost, name), kind);
  }

  /** Checks one name, or a list of names, each at its own place. */
  eachKnown(names: readonly string[], ...kinds: readonly NameKind[]): void {
    names.forEach((name, index) => (names.length > 1 ? this.in(index) : this).known(name, ...kinds));
  }

  /** Checks that all names are hosts: nodes, or proxies and machines if the scenario has any. */
  hosts(...names: readonly string[]): void {
    const { proxy, machine } = this.file.names;
    this.eachKnown(
      names,
      'node',
      ...(proxy.size > 0 ? (['proxy'] as const) : []),
      ...(machine.size > 0 ? (['machine'] as const) : []),
    );
  }

  /** Reports an unknown zone, unless an invalid row may have named it. */
  findZone({ zone }: { readonly zone: string }): Zone | undefined {
    const { zones, removed } = this.file;
    const found = zones.find(({ name }) => name === zone);
    if (found !== undefined || removed.length > 0) return found;
    const names = zones.map(({ name }) => name);
    const hint =
      names.length === 0
        ? 'give each node a zone, as in nodes: { mq1: { zone: a } }, or each of the "machines" of a StatefulSet'
        : (didYouMean(zone, names) ?? `the zones are ${names.join(', ')}`);
    this.in('zone').problem(`unknown zone "${zone.slice(0, 60)}"`, hint);
    return undefined;
  }

  /** Reports names that occur twice. `locate` gives the place of the nth name. */
  distinct(
    what: string,
    names: readonly string[],
    locate = (index: number): Checker => this.in(index),
  ): void {
    const seen = new Set<string>();
    names.forEach((name, index) => {
      if (seen.has(name)) {
        const place = locate(index);
        const quoted = `"${name.slice(0, 60)}"`;
        place.mistake(place.wording(`duplicate ${what} ${quoted}`, `a second ${what} called ${quoted}`));
      }
      seen.add(name);
    });
  }
}
