/** Reads `advanced.config` and `rabbitmq.config`. Settings without a key in `rabbitmq.conf` become a remark. */
import { formatFlowValue } from '../../../scenario/text/flow-text.ts';
import { classifySetting } from '../../../scenario/queries/classify-setting.ts';
import {
  createOrigin,
  type Data,
  isDataMap,
  locateOffset,
  type Origin,
} from '../../../scenario/text/document.ts';
import { redactStaticShovel } from '../../../scenario/redaction/definitions.ts';
import type { ConfSetting } from './conf-file.ts';
import { type DefinitionFields, readTextField } from './definitions.ts';
import { readTerms, refuseAt, type Term } from './erlang-terms.ts';
import { affectsRun, noteUnreadValue } from './unread-settings.ts';

type Pair = readonly [name: string, value: Term];

const IMPORT_SETTINGS: ReadonlySet<string> = new Set([
  'rabbit.definitions',
  'rabbit.load_definitions',
  'rabbitmq_management.load_definitions',
]);

export function readAdvancedConfig(file: string, text: string): readonly ConfSetting[] {
  const origin = createOrigin(file, text);
  const [config, second] = readTerms(file, text);
  if (config === undefined) return [];
  if (second !== undefined)
    refuseAt(
      origin,
      second.at,
      'unexpected second term: the file must contain a single list of applications',
    );
  const applications = readPairs(origin, config, 'applications, such as [{rabbit, [...]}]');
  return applications.flatMap(([application, value]) => {
    const pairs = readPairs(origin, value, `${application} settings, such as [{heartbeat, 60}]`);
    const settings = pairs.map((pair) => ({
      name: pair[0],
      at: pair[1].at,
      known: translateSetting(application, pair),
    }));
    const unknown = settings.filter(({ known }) => known === null).map(({ name }) => formatFlowValue(name));
    const remark = `Erlang settings for ${formatFlowValue(application)}: ${unknown.join(', ')}`;
    const mayImport = settings.some(
      ({ name, known }) => known === null && IMPORT_SETTINGS.has(`${application}.${name}`),
    );
    return [
      ...settings.flatMap(({ name, at, known }) => {
        const isNeeded = application === (name === 'net_ticktime' ? 'kernel' : 'rabbit') && affectsRun(name);
        return known ?? (isNeeded ? noteUnreadValue(name, locateOffset(origin, at)) : []);
      }),
      ...(unknown.length > 0
        ? [{ key: application, value: '', remark, ...(mayImport && { mayImport }) }]
        : []),
    ];
  });
}

function readPairs(origin: Origin, term: Term, what: string): readonly Pair[] {
  if (term.kind !== 'list') return refuseAt(origin, term.at, `expected a list of ${what}`);
  return term.items.map((item) => {
    const [name, value, more] = item.kind === 'tuple' ? item.items : [];
    if (name?.kind !== 'atom' || value === undefined || more !== undefined)
      return refuseAt(origin, item.at, `expected {name, value} in the list of ${what}`);
    return [name.text, value];
  });
}

/** Translates a setting into keys of `rabbitmq.conf`; null if there is no translation. */
function translateSetting(application: string, [name, value]: Pair): readonly ConfSetting[] | null {
  if (application === 'kernel') return name === 'net_ticktime' ? readScalar(name, value) : null;
  if (application === 'rabbitmq_shovel' && name === 'shovels') return readShovelSettings(value);
  if (application === 'rabbitmq_management' && name === 'load_definitions')
    return readScalar(`management.${name}`, value);
  if (application !== 'rabbit') return null;
  const translate = translations.get(name);
  if (translate !== undefined) return translate(value);
  const { kind } = classifySetting(name);
  if (kind === 'modelled' || kind === 'unmodelled') return readScalar(name, value);
  if (kind !== 'advanced') return null;
  return readScalar(name, value)?.map((setting) => ({ ...setting, isAdvanced: true })) ?? null;
}

function readShovelSettings(value: Term): readonly ConfSetting[] | null {
  const rows = readShovelRows(value);
  return (
    rows && rows.map((shovel) => ({ key: `shovel ${readTextField(shovel, 'name')}`, value: '', shovel }))
  );
}

type Translation = (value: Term) => readonly ConfSetting[] | null;

const translations: ReadonlyMap<string, Translation> = new Map<string, Translation>([
  ['vm_memory_high_watermark', (value) => readLimit('vm_memory_high_watermark', value)],
  ['disk_free_limit', (value) => readLimit('disk_free_limit', value)],
  ['cluster_partition_handling', readPartitionHandling],
  ['cluster_nodes', (value) => readNodeNames(value)],
]);

/** Reads a limit: `0.4`, `{relative, 0.4}`, `{mem_relative, 1.0}`, `{absolute, "2GB"}`, `50000000`, `"2GB"`. */
function readLimit(key: string, value: Term): readonly ConfSetting[] | null {
  const [kind, amount = value] = value.kind === 'tuple' ? value.items : [];
  const isShare =
    kind?.kind === 'atom'
      ? kind.text !== 'absolute'
      : key === 'vm_memory_high_watermark' && amount.kind === 'number';
  return readScalar(`${key}.${isShare ? 'relative' : 'absolute'}`, amount);
}

/** Reads the partition handling: an atom, or `{pause_if_all_down, [rabbit@a], autoheal}`. */
function readPartitionHandling(value: Term): readonly ConfSetting[] | null {
  const key = 'cluster_partition_handling';
  if (value.kind !== 'tuple') return readScalar(key, value);
  const [strategy, nodes, recover] = value.items;
  if (strategy === undefined || nodes?.kind !== 'list' || recover === undefined) return null;
  const settings = [
    readScalar(key, strategy),
    ...nodes.items.map((node, at) => readScalar(`${key}.pause_if_all_down.nodes.${at + 1}`, node)),
    readScalar(`${key}.pause_if_all_down.recover`, recover),
  ];
  return settings.flatMap((setting) => setting ?? []);
}

/** Reads the nodes of the cluster: `{[rabbit@a, rabbit@b], disc}`, or the list alone. */
function readNodeNames(value: Term): readonly ConfSetting[] | null {
  const nodes = value.kind === 'tuple' ? value.items[0] : value;
  if (nodes?.kind !== 'list') return null;
  return nodes.items.flatMap(
    (node, at) => readScalar(`cluster_formation.classic_config.nodes.${at + 1}`, node) ?? [],
  );
}

function readScalar(key: string, value: Term): readonly ConfSetting[] | null {
  if (value.kind === 'number') return [{ key, value: String(value.value) }];
  return 'text' in value ? [{ key, value: value.text }] : null;
}

/** Returns a row for each `{name, [{source, [...]}, ...]}`, without passwords; null if the term has another form. */
function readShovelRows(shovels: Term): readonly DefinitionFields[] | null {
  if (shovels.kind !== 'list') return null;
  const rows = shovels.items.map((shovel) => {
    const [name, settings] = shovel.kind === 'tuple' ? shovel.items : [];
    const data = settings === undefined ? null : redactStaticShovel(toData(settings));
    return name?.kind === 'atom' && isDataMap(data) ? { name: name.text, ...data } : null;
  });
  return rows.every((row) => row !== null) ? rows : null;
}

/** Converts a term into data. `[{queue, <<"q">>}, durable]` and `[{<<"x-max-length">>, long, 5}]` become maps. */
function toData(term: Term): Data {
  if (term.kind === 'number') return term.value;
  if (term.kind === 'map')
    return Object.fromEntries(term.entries.map(([key, value]) => [readName(key), toData(value)]));
  if (term.kind === 'atom' && ['true', 'false'].includes(term.text)) return term.text === 'true';
  if (term.kind === 'other') return null;
  if (!('items' in term)) return term.text;
  const entries = term.items.map(toEntry);
  const isTable = term.kind === 'list' && entries.length > 0 && entries.every((entry) => entry !== null);
  return isTable ? Object.fromEntries(entries) : term.items.map(toData);
}

function toEntry(term: Term): readonly [string, Data] | null {
  if (term.kind === 'atom') return [term.text, true];
  const [key, ...rest] = term.kind === 'tuple' ? term.items : [];
  const value = rest.at(-1);
  if (key === undefined || value === undefined || rest.length > 2) return null;
  // Declarations are a list, because the same method can be called twice.
  return [readName(key), readName(key) === 'declarations' ? readMethods(value) : toData(value)];
}

function readMethods(term: Term): Data {
  if (term.kind !== 'list') return toData(term);
  return term.items.map((item) => {
    const method = toEntry(item);
    return method === null ? toData(item) : Object.fromEntries([method]);
  });
}

function readName(key: Term): string {
  return 'text' in key ? key.text : '';
}
