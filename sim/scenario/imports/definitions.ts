/**
 * `definitions: FILE` names an export of a real cluster (`rabbitmqctl export_definitions`). The export is merged into
 * the scenario before all other checks. Its rows come first. A row of the scenario replaces the exported row with the
 * same name, as a new declaration would. After that the same code checks all rows, but errors in exported rows point
 * into the export.
 *
 * Versions, passwords and descriptions are left out, because nothing here depends on them. Parts that RabbitMQ would
 * import and the simulator does not model are left out with a notice (`left-out.ts`).
 */
import { isMap, isScalar, isSeq, Pair, Scalar, YAMLMap, YAMLSeq, type Node } from 'yaml';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { readKeyText, locatePath, locateOffset, type Origin, type SourceDocument } from '../text/document.ts';
import type { DefinitionsFile, ReadDefinitions } from './definitions-text.ts';
import { readJson } from '../text/json.ts';
import type { LeftOut } from './left-out.ts';
import { eachNode } from '../settings/overrides.ts';
import { ScenarioError, type Problem } from '../problem.ts';
import { scenario as schema } from '../schema/scenario.ts';
import { findKeys } from '../checks/schema-keys.ts';
import { didYouMean } from '../text/suggest.ts';

/** Lists that a scenario has too, with the fields that identify a row. Bindings have no name. */
const lists: ReadonlyMap<string, readonly string[]> = new Map([
  ['vhosts', ['name']],
  ['users', ['name']],
  ['permissions', ['vhost', 'user']],
  ['topic_permissions', ['vhost', 'user', 'exchange']],
  ['exchanges', ['vhost', 'name']],
  ['queues', ['vhost', 'name']],
  ['bindings', []],
  ['policies', ['vhost', 'name']],
  ['operator_policies', ['vhost', 'name']],
  ['parameters', ['vhost', 'component', 'name']],
]);

/** Parameters of the whole cluster. Only definitions files have this list. */
const globalParameters = 'global_parameters';

/** Top-level keys of exports from several RabbitMQ versions that have no effect here. */
export const remarksOfDefinitions: readonly string[] = (
  'rabbit_version rabbitmq_version product_name product_version rabbitmq_definition_format ' +
  'original_cluster_name original_vhost_name explanation metadata description default_queue_type'
).split(' ');

const idleFields: ReadonlyMap<string, readonly string[]> = new Map([
  ['users', ['password', 'password_hash', 'hashing_algorithm']],
  ['vhosts', ['metadata', 'description', 'tags', 'tracing', 'cluster_state']],
  // The argument `x-queue-type` has the same information.
  ['queues', ['type']],
  ['bindings', ['properties_key']],
]);

const clusterName = 'cluster_name';

/** Parameters of the whole cluster that have another place in a scenario, or no effect here. */
export const idleParameters: readonly string[] = [clusterName, 'internal_cluster_id', 'cluster_tags'];

/** Component under which exports list operator policies among the parameters. */
const operatorPolicy = 'operator_policy';

/** Whether exports can have this key at their top level. */
export function isPartOfDefinitions(key: string): boolean {
  return lists.has(key) || key === globalParameters || remarksOfDefinitions.includes(key);
}

/** Reads the file that a scenario's `definitions` names; null if there is no such text. */
export function loadDefinitions(document: SourceDocument, read: ReadDefinitions): DefinitionsFile | null {
  const root = document.yaml.contents;
  const value: unknown = isMap(root) ? root.get('definitions', true) : undefined;
  if (!isScalar(value) || typeof value.value !== 'string') return null;
  return read(document.file, value.value, locatePath(document, ['definitions'], 'value'));
}

/**
 * Merges an export into the document. Mistakes in the export are added to `problems`; parts without a place in a
 * scenario are passed to `leftOut`. `isFirst` is true for the export at time 0: then every name in its rows must exist
 * in the export or the document. Throws ScenarioError.
 */
export function mergeDefinitions(
  document: SourceDocument,
  { origin, text }: DefinitionsFile,
  problems: Problem[],
  leftOut: Pick<LeftOut, 'note' | 'noteField' | 'reasons'>,
  isFirst = true,
): SourceDocument {
  const merged: SourceDocument = { ...document, imported: origin, missing: leftOut.reasons };
  const root = readJson(origin, text);
  const target = document.yaml.contents;
  if (!isMap(root)) {
    const message = 'expected a JSON object as written by rabbitmqctl export_definitions';
    throw new ScenarioError([{ kind: 'invalid', ...locateInOrigin(origin, root), message }]);
  }
  normaliseExport(root);
  if (isFirst) problems.push(...findUnknownNames(root, target, origin));
  moveVhostLimits(root);
  if (isFirst) {
    for (const list of ['policies', 'operator_policies'])
      for (const row of readRows(root, list)) readPriority(row);
    addImplied(root);
  }
  // From here on, errors in these nodes point into the export.
  const register = (node: Node): void => void document.foreign.set(node, { origin, shift: 0 });
  eachNode(root, register);
  for (const pair of root.items) {
    const name = readKeyText(pair) ?? '';
    if (remarksOfDefinitions.includes(name) || (!lists.has(name) && isEmpty(pair.value))) continue;
    if (!lists.has(name) && name !== globalParameters) {
      const hint = formatHint(name, [...lists.keys(), globalParameters]);
      leftOut.note(`"${name.slice(0, 60)}"`, `unknown key${hint}`);
    } else if (!isSeq(pair.value)) {
      const message = `"${name}" must be a list`;
      problems.push({ kind: 'invalid', ...locateInOrigin(origin, pair.value), message });
    } else if (name === globalParameters) {
      for (const row of pair.value.items) {
        if (readTextField(row, 'name') === clusterName && isMap(target))
          nameCluster(target, row as YAMLMap, register);
        if (!idleParameters.includes(readTextField(row, 'name')))
          leftOut.note(
            `global parameter ${readTextField(row, 'name')}`,
            'parameters of a whole cluster are not modelled',
          );
      }
    } else if (isMap(target)) {
      const known = findKeys(schema, [name, 0]).keys;
      for (const row of pair.value.items) if (isMap(row)) dropIdle(name, row, known, leftOut);
      addRows(target, name, pair.key as Node, pair.value as YAMLSeq<Node>);
    }
  }
  return merged;
}

/** Gives parameters, default queue types and operator policies one form, whichever version has exported them. */
export function normaliseExport(root: YAMLMap): void {
  for (const row of readRows(root, 'parameters')) {
    const value = row.items.find((pair) => readKeyText(pair) === 'value');
    if (value !== undefined) value.value = restoreMaps(value.value as Node);
  }
  moveDefaultTypes(root);
  moveOperatorPolicies(root);
}

/** Moves the cluster's name into `config`, unless the scenario has a name there. `register` gets all new nodes. */
function nameCluster(target: YAMLMap, row: YAMLMap, register: (node: Node) => void): void {
  const value = row.get('value', true) as Node | undefined;
  if (value === undefined || readTextField(row, 'value') === '') return;
  const named = mapFrom(value, [new Pair(createKeyNode(clusterName, value), value)]);
  eachNode(named, register);
  const config: unknown = target.get('config', true);
  if (config === undefined) {
    const key = createKeyNode('config', value);
    register(key);
    target.items.push(new Pair(key, named));
  } else if (isMap(config) && !config.has(clusterName)) config.items.push(...named.items);
}

/** Removes imported bindings without a queue, as RabbitMQ does. Exports keep bindings of exclusive queues. */
export function dropStrayBindings(document: SourceDocument): void {
  const root = document.yaml.contents;
  const bindings: unknown = isMap(root) ? root.get('bindings') : undefined;
  if (!isMap(root) || !isSeq(bindings)) return;
  const queues: unknown = root.get('queues');
  const toRowId = (row: unknown, field: string): string =>
    JSON.stringify([readTextField(row, 'vhost') || '/', readTextField(row, field)]);
  const declared = new Set(isSeq(queues) ? queues.items.map((row) => toRowId(row, 'name')) : []);
  const isLeftOut = (row: unknown, field: string): boolean =>
    document.missing?.has(
      `exchange ${formatDisplayName(readTextField(row, 'vhost') || '/', readTextField(row, field))}`,
    ) === true;
  const isStray = (row: unknown): boolean => {
    const isImported = document.foreign.get(row as Node)?.origin === document.imported;
    if (!isImported) return false;
    const isFromDefaultExchange = isMap(row) && row.get('source') === '';
    if (isFromDefaultExchange || isLeftOut(row, 'source')) return true;
    if (readTextField(row, 'destination_type') === 'exchange') return isLeftOut(row, 'destination');
    return !declared.has(toRowId(row, 'destination'));
  };
  bindings.items = bindings.items.filter((row) => !isStray(row));
}

/** Adds the rows of the export before the scenario's own rows. Rows that the scenario has itself are skipped. */
function addRows(target: YAMLMap, name: string, key: Node, rows: YAMLSeq<Node>): void {
  const identity = lists.get(name) ?? [];
  // A row with a `cluster` never replaces an exported row, because exports do not name clusters.
  const toRowId = (row: unknown): string =>
    isMap(row) && row.has('cluster')
      ? ''
      : JSON.stringify(identity.map((field) => readTextField(row, field) || (field === 'vhost' ? '/' : '')));
  const there = target.items.find((each) => readKeyText(each) === name);
  const own: unknown = there === undefined ? undefined : target.get(readKeyText(there) ?? '', true);
  const empty = own === undefined || own === null || (isScalar(own) && own.value === null);
  if (!empty && !isSeq(own)) return;
  const ownRows = isSeq(own) ? own.items : [];
  const ids = new Set(identity.length === 0 ? [] : ownRows.map(toRowId));
  const imported = rows.items.filter((row) => !ids.has(toRowId(row)));
  const amendable = new Map(name === 'queues' ? rows.items.map((row) => [toRowId(row), row]) : []);
  if (isSeq(own))
    own.items = [...imported, ...ownRows.map((row) => amendRow(row, amendable.get(toRowId(row))))];
  else if (there !== undefined) there.value = Object.assign(rows, { items: imported });
  else target.items.push(new Pair(key, Object.assign(rows, { items: imported })));
}

/** A row with `imported: true` adds its keys to the exported row. Any other replaces it. */
function amendRow(own: unknown, exported: Node | undefined): unknown {
  if (!isMap(own) || !isMap(exported) || own.get('imported') !== true) return own;
  const added = own.items.filter((pair) => !['name', 'vhost', 'imported'].includes(readKeyText(pair) ?? ''));
  const keys = added.map(readKeyText);
  exported.items = [...exported.items.filter((pair) => !keys.includes(readKeyText(pair))), ...added];
  return exported;
}

/** Default type of queues in a virtual host. An export may have a value that stands for no type. */
const defaultType = 'default_queue_type';

/** Moves the default queue type to the top level of its virtual host. RabbitMQ 4.3 exports it under `metadata`. */
function moveDefaultTypes(root: YAMLMap): void {
  for (const row of readRows(root, 'vhosts')) {
    const metadata: unknown = row.get('metadata', true);
    const written = isMap(metadata)
      ? metadata.items.find((pair) => readKeyText(pair) === defaultType)
      : undefined;
    if (written !== undefined && !row.has(defaultType)) row.items.push(written);
  }
}

function isTypeName(value: unknown): boolean {
  return isScalar(value) && ['classic', 'quorum', 'stream'].includes(String(value.value));
}

/** Removes fields without effect, empty limits, and fields that only other versions have. */
function dropIdle(
  list: string,
  row: YAMLMap,
  known: readonly string[],
  leftOut: Pick<LeftOut, 'noteField'>,
): void {
  const idle = idleFields.get(list) ?? [];
  row.items = row.items.filter((pair) => {
    const name = readKeyText(pair) ?? '';
    if (idle.includes(name) || (name === 'limits' && isEmpty(pair.value))) return false;
    if (name === defaultType && !isTypeName(pair.value)) return false;
    if (known.includes(name) || name === '__proto__') return true;
    leftOut.noteField(list, name.slice(0, 60), `the simulator knows no such field${formatHint(name, known)}`);
    return false;
  });
}

function formatHint(name: string, known: readonly string[]): string {
  const hint = didYouMean(name, known);
  return hint === undefined ? '' : `, ${hint}`;
}

/**
 * Reads a priority that is written as text (`"priority": "0"`), as scripts and templates write it. RabbitMQ refuses to
 * import such a file, but the file describes a cluster that has the policy.
 */
function readPriority(policy: YAMLMap): void {
  const value: unknown = policy.get('priority', true);
  if (isScalar(value) && typeof value.value === 'string' && /^-?\d{1,9}$/.test(value.value))
    value.value = Number(value.value);
}

/** Moves operator policies from the parameters to a list of their own, as in a scenario. */
function moveOperatorPolicies(root: YAMLMap): void {
  const parameters: unknown = root.get('parameters', true);
  if (!isSeq(parameters)) return;
  const isOperators = (row: unknown): boolean =>
    readTextField(row, 'component') === operatorPolicy && isMap(row) && isMap(row.get('value', true));
  const moved = parameters.items.filter(isOperators) as YAMLMap[];
  if (moved.length === 0) return;
  parameters.items = parameters.items.filter((row) => !isOperators(row));
  for (const row of moved) {
    const { items } = row.get('value', true) as unknown as YAMLMap;
    row.items = [
      ...row.items.filter((pair) => !['component', 'value'].includes(readKeyText(pair) ?? '')),
      ...items,
    ];
  }
  appendRows(root, 'operator_policies', moved);
}

/** Lists whose names occur in other rows: the field, the word for messages, and the name that every broker has. */
const referredTo = [
  { list: 'vhosts', field: 'vhost', what: 'virtual host', always: '/' },
  { list: 'users', field: 'user', what: 'user', always: 'guest' },
] as const;
/** Lists that RabbitMQ imports without checking the virtual host. */
const unasked: readonly string[] = ['exchanges', 'bindings'];

/** Reports names of missing virtual hosts and users, each once. RabbitMQ stops an import at such a row. */
function findUnknownNames(root: YAMLMap, scenario: unknown, origin: Origin): readonly Problem[] {
  return referredTo.flatMap(({ list, field, what, always }) => {
    const listed = readRows(root, list);
    // A file without such a list is for a broker that already has these objects.
    if (listed.length === 0) return [];
    const own = isMap(scenario) ? readRows(scenario, list) : [];
    const known = [always, ...[...listed, ...own].map((row) => readTextField(row, 'name'))];
    const places = new Map<string, unknown>();
    for (const row of [...lists.keys()].flatMap((each) =>
      unasked.includes(each) ? [] : readRows(root, each),
    )) {
      const name = readTextField(row, field);
      if (name !== '' && !places.has(name)) places.set(name, row.get(field, true));
    }
    for (const name of known) places.delete(name);
    return [...places].map(([name, node]): Problem => {
      const message = `unknown ${what} "${name.slice(0, 60)}": RabbitMQ would reject this import`;
      const hint = didYouMean(name, known);
      const fault = { kind: 'unknown_name' } as const;
      const place = locateInOrigin(origin, node);
      return { kind: 'invalid', ...place, message, ...(hint !== undefined && { hint }), fault };
    });
  });
}

/** Adds virtual hosts and users that no list contains, because the export is for a broker that already has them. */
function addImplied(root: YAMLMap): void {
  for (const { list, field, always } of referredTo) {
    const names = new Set([
      always as string,
      ...readRows(root, list).map((row) => readTextField(row, 'name')),
    ]);
    const rows: YAMLMap[] = [];
    for (const each of lists.keys()) {
      if (each === list) continue;
      for (const row of readRows(root, each)) {
        const name = readTextField(row, field);
        const node = row.get(field, true) as Node | undefined;
        if (name === '' || node === undefined || names.has(name)) continue;
        names.add(name);
        rows.push(mapFrom(node, [new Pair(createKeyNode('name', node), node)]));
      }
    }
    if (rows.length > 0) appendRows(root, list, rows);
  }
}

function appendRows(root: YAMLMap, list: string, rows: readonly YAMLMap[]): void {
  const there: unknown = root.get(list, true);
  if (isSeq(there)) there.items.push(...rows);
  // If the value is not a list, the schema reports that later.
  else if (there === undefined) {
    const sequence = new YAMLSeq();
    sequence.items = [...rows];
    root.items.push(new Pair(createKeyNode(list, rows[0]!), sequence));
  }
}

/** Makes a map. Errors in the map point to the position of `node`. */
function mapFrom(node: Node, items: Pair[]): YAMLMap {
  return Object.assign(new YAMLMap(), { range: node.range, items });
}

/** Moves the limits of virtual hosts to their rows, as a map. An export has them twice, in other forms. */
function moveVhostLimits(root: YAMLMap): void {
  const limits = new Map<string, Node>();
  const vhosts = [...readRows(root, 'vhosts')];
  const parameters: unknown = root.get('parameters');
  if (isSeq(parameters)) {
    parameters.items = parameters.items.filter((row) => {
      const isLimits = isMap(row) && readTextField(row, 'component') === 'vhost-limits';
      if (isLimits) limits.set(readTextField(row, 'vhost') || '/', row.get('value', true) as Node);
      return !isLimits;
    });
    const names = new Set(vhosts.map((row) => readTextField(row, 'name')));
    const unlisted = [...limits].filter(([vhost]) => !names.has(vhost));
    const rows = unlisted.map(([vhost, value]) =>
      mapFrom(value, [new Pair(createKeyNode('name', value), createKeyNode(vhost, value))]),
    );
    if (rows.length > 0) appendRows(root, 'vhosts', rows);
    vhosts.push(...rows);
  }
  for (const row of vhosts) {
    const written: unknown = row.get('limits', true);
    const moved = limits.get(readTextField(row, 'name'));
    const value = moved ?? (isSeq(written) ? convertPairsToMap(written) : undefined);
    if (value === undefined) continue;
    row.delete('limits');
    row.items.push(new Pair(createKeyNode('limits', value), value));
  }
}

/** Converts lists of pairs in parameter values back to maps. RabbitMQ exports maps in this form. */
function restoreMaps(node: Node): Node {
  const isPair = (item: unknown): boolean =>
    isSeq(item) &&
    item.items.length === 2 &&
    isScalar(item.items[0]) &&
    typeof item.items[0].value === 'string';
  const whole =
    isSeq(node) && node.items.length > 0 && node.items.every(isPair) ? convertPairsToMap(node) : node;
  if (isSeq(whole)) whole.items = whole.items.map((item) => restoreMaps(item as Node));
  if (isMap(whole)) for (const pair of whole.items) pair.value = restoreMaps(pair.value as Node);
  return whole;
}

/** Converts `[[a, 1], [b, 2]]` to a map. Other lists stay as they are. */
function convertPairsToMap(list: YAMLSeq): Node {
  const pairs = list.items.filter((item) => isSeq(item) && item.items.length === 2) as YAMLSeq[];
  if (pairs.length < list.items.length) return list;
  const entries = pairs.map(({ items: [key, value] }) => new Pair(key as Node, value as Node));
  return mapFrom(list, entries);
}

/** Makes a key or another text. Errors there point to the position of `value`. */
function createKeyNode(name: string, value: Node): Node {
  return Object.assign(new Scalar(name), { range: value.range });
}

function readRows(root: YAMLMap, list: string): readonly YAMLMap[] {
  const rows: unknown = root.get(list);
  return isSeq(rows) ? rows.items.filter((row) => isMap(row)) : [];
}

function isEmpty(node: unknown): boolean {
  return (isMap(node) || isSeq(node)) && node.items.length === 0;
}

function readTextField(row: unknown, field: string): string {
  const value: unknown = isMap(row) ? row.get(field) : undefined;
  return typeof value === 'string' ? value : '';
}

function locateInOrigin(origin: Origin, node: unknown): ReturnType<typeof locateOffset> {
  return locateOffset(origin, (node as Node | null)?.range?.[0] ?? 0);
}
