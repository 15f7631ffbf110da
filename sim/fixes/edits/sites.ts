/**
 * Lists the sites of a scenario: each place where a setting is written or could be. It walks the data along the schema.
 */
import { findSharedIds } from '../../scenario/queries/shared-ids.ts';
import type { z } from 'zod';
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import { type ReadDefinitions, redactDefinitions } from '../../scenario/imports/definitions-text.ts';
import {
  type Data,
  type DataMap,
  readField,
  isDataMap,
  toList,
  toMap,
} from '../../scenario/text/document.ts';
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import type { Override } from '../../scenario/settings/overrides.ts';
import { inspect, type Inspection, recallWritten } from '../../scenario/reading/load-text.ts';
import type { Scenario } from '../../scenario/model.ts';
import { getElementSchema, getShape, unwrap } from '../../scenario/checks/schema-keys.ts';
import { scenario as scenarioSchema } from '../../scenario/schema/scenario.ts';
import {
  findDeclaration,
  type Setting,
  type SettingContext,
  type SettingsByKey,
} from '../../scenario/settings/setting.ts';
import { formatDefault } from '../../scenario/generators/type-text.ts';
import { toOverrides, toRereadOptions } from './change.ts';
import { acceptsKey } from '../../scenario/protocol-keys.ts';
import { DEAD_LETTER_PROBE, isForwarder } from '../../scenario/workload-roles.ts';

/** One place in a scenario at which a setting stands, or could stand. */
export interface SettingSite {
  readonly setting: Setting;
  readonly context: SettingContext;
  /** The path for `--set`. */
  readonly path: string;
  /** The same path with a number for each list entry. */
  readonly numberedPath: string;
  /** The name of the workload, queue, policy or node; empty for a setting of the whole scenario. */
  readonly entryName: string;
  /** The values that the setting can take, if it is an enum or a boolean. */
  readonly typeValues: readonly Data[];
  /** The documented default. A client library may have another one. */
  readonly defaultValue: Data | undefined;
  /** The value of this or a sibling key, or else its default if that is certain. */
  readonly readEffective: (key: string) => Data | undefined;
  /** In a free-form map: the declarations of all its keys. */
  readonly table?: SettingsByKey;
}

type Schema = z.core.$ZodType;
type SiteLocation = Pick<SettingSite, 'context' | 'path' | 'numberedPath' | 'entryName' | 'readEffective'>;

const writtenForms = new WeakMap<Scenario, DataMap>();
/** Caches the sites by scenario and then by its shortages, because a search asks for them dozens of times. */
const knownSites = new WeakMap<Scenario, Map<string, readonly SettingSite[]>>();

export function listSites(
  scenario: Scenario,
  shortages: SettingContext['shortages'],
): readonly SettingSite[] {
  const sitesByShortage = getOrInsert(knownSites, scenario, () => new Map<string, readonly SettingSite[]>());
  return getOrInsert(sitesByShortage, shortages.join(), () => findSites(scenario, shortages));
}

function findSites(scenario: Scenario, shortages: SettingContext['shortages']): readonly SettingSite[] {
  const value = toWrittenForm(scenario);
  const wouldShareIds = (): boolean => findSharedIds(scenario, isForwarder).size > 0;
  const context = { scenario, shortages, wouldShareIds, key: '', value, siblings: {}, entry: value };
  const root = { context, path: '', numberedPath: '', entryName: '', readEffective: () => undefined };
  return [...visit(scenarioSchema, root)].filter(
    ({ setting, context: own, path }) =>
      !path.startsWith(`workloads.${DEAD_LETTER_PROBE}`) && (setting.applies?.(own) ?? true),
  );
}

/** Equal for the sites of one setting in different entries, if they have the same value. */
export function classifySite({ numberedPath, context }: SettingSite): string {
  return JSON.stringify([numberedPath.replace(/\.\d+/, ''), context.value]);
}

/** The scenario as one file would have it. */
export function toWrittenForm(scenario: Scenario): DataMap {
  return getOrInsert(writtenForms, scenario, () =>
    toMap(recallWritten(scenario) ?? inspectCopy(scenario, scenario.source.text).written()[0]),
  );
}

/** Imports come from the scenario's own copies, which have no passwords. */
function createCopyReader({ source: { files = {} } }: Scenario): ReadDefinitions {
  return (_, name) => redactDefinitions(name, files[name] ?? '{}');
}

/** Loads a text in the place of the scenario's own, without reading a file. */
export function inspectCopy(scenario: Scenario, text: string, more: readonly Override[] = []): Inspection {
  const { file, allowUnmodelled = false } = scenario.source;
  return inspect(file, text, {
    overrides: [...toOverrides(toRereadOptions(scenario, [])), ...more],
    allowUnmodelled,
    realClients: true,
    readDefinitions: createCopyReader(scenario),
    readHandler: (written) => listHandlerModules(scenario)[written]!,
  });
}

function* visit(schema: Schema, place: SiteLocation, inherited?: Setting): Generator<SettingSite> {
  const declaration = findDeclaration(schema) ?? inherited;
  if (declaration !== undefined && 'keys' in declaration)
    return yield* visitTable(declaration.keys(place.context), place);
  if (declaration?.owner === 'nobody') return;
  if (declaration !== undefined)
    yield {
      ...place,
      setting: declaration,
      typeValues: listTypeValues(schema),
      defaultValue: declaration.default ?? formatDefault(schema),
    };
  const { value } = place.context;
  if (isDataMap(value)) yield* visitMap(unwrap(schema), value, place, declaration);
  else yield* visitList(unwrap(schema), toList(value), place);
}

function* visitTable(keys: SettingsByKey, place: SiteLocation): Generator<SettingSite> {
  const table = toMap(place.context.value);
  const readEffective = (key: string): Data | undefined => {
    const keyDeclaration = keys[key];
    return (
      readDotted(table, key) ?? (keyDeclaration?.owner === 'nobody' ? undefined : keyDeclaration?.default)
    );
  };
  for (const [key, setting] of Object.entries(keys)) {
    if (setting.owner === 'nobody') continue;
    const entered = enter(place, key);
    const inner = {
      ...entered,
      context: { ...entered.context, value: readDotted(table, key) },
      readEffective,
    };
    const isFlag = typeof readEffective(key) === 'boolean';
    yield {
      ...inner,
      setting,
      table: keys,
      typeValues: isFlag ? [true, false] : [],
      defaultValue: setting.default,
    };
  }
}

/** Reads a key with dots, any part of which the table may have as a nested map. */
function readDotted(table: DataMap, key: string): Data | undefined {
  if (Object.hasOwn(table, key) || !key.includes('.')) return readField(table, key);
  return Object.entries(table)
    .filter(([outer]) => key.startsWith(`${outer}.`))
    .map(([outer, inner]) => readDotted(toMap(inner), key.slice(outer.length + 1)))
    .find((value) => value !== undefined);
}

function* visitMap(
  branches: readonly Schema[],
  map: DataMap,
  place: SiteLocation,
  outer?: Setting,
): Generator<SettingSite> {
  const keys = Object.keys(map);
  const shape = branches
    .map(getShape)
    .find((each) => Object.keys(each).length > 0 && keys.every((key) => key in each));
  if (shape !== undefined) {
    const readEffective = (key: string): Data | undefined =>
      key in map || shape[key]?._zod.def.type !== 'default' ? map[key] : formatDefault(shape[key]);
    const isClient = 'protocol' in shape && 'via' in shape;
    for (const [key, schema] of Object.entries(shape).filter(([each]) => !isClient || acceptsKey(map, each)))
      yield* visit(schema, { ...enter(place, key), readEffective });
    return;
  }
  const element = findElement(branches, 'record');
  if (element === undefined) return;
  // In a map by names, such as the disk of each node, a plain value is the outer setting for that name.
  for (const key of keys)
    yield* visit(element, { ...enter(place, key), entryName: key }, isDataMap(map[key]) ? undefined : outer);
}

function* visitList(
  branches: readonly Schema[],
  items: readonly Data[],
  place: SiteLocation,
): Generator<SettingSite> {
  const element = findElement(branches, 'array');
  if (element === undefined) return;
  const steps = listPathSteps(items);
  for (const [index, item] of items.entries()) {
    if (!isDataMap(item)) continue;
    const label = item['name'] ?? item['destination'];
    yield* visit(element, {
      context: { ...place.context, value: item, entry: place.entryName === '' ? item : place.context.entry },
      path: `${place.path}.${steps[index]}`,
      numberedPath: `${place.numberedPath}.${index}`,
      entryName: typeof label === 'string' ? label : place.entryName,
      readEffective: () => undefined,
    });
  }
}

/** How a path selects each entry of a list: by its name if that is unambiguous, or else by its number. */
export function listPathSteps(items: readonly Data[]): readonly string[] {
  const byName = groupBy(items, (item) => readField(item, 'name'));
  return items.map((item, index) => {
    const name = readField(item, 'name');
    const isAddressable =
      typeof name === 'string' && byName.get(name)?.length === 1 && !/=|^\+$|^\.|\.\.|\.$/.test(name);
    return isAddressable ? name : String(index);
  });
}

/** Finds the schema of the entries. It takes the last form, because an earlier one may have names only. */
function findElement(branches: readonly Schema[], type: 'array' | 'record'): Schema | undefined {
  const branch = branches.findLast(({ _zod: { def } }) => def.type === type);
  return branch && getElementSchema(branch);
}

function enter(place: SiteLocation, key: string): SiteLocation {
  const siblings = toMap(place.context.value);
  const extend = (path: string): string => (path === '' ? key : `${path}.${key}`);
  return {
    ...place,
    context: { ...place.context, key, siblings, value: readField(siblings, key) },
    path: extend(place.path),
    numberedPath: extend(place.numberedPath),
  };
}

function listTypeValues(schema: Schema): readonly Data[] {
  return unwrap(schema).flatMap(({ _zod: { def } }): readonly Data[] => {
    if (def.type === 'boolean') return [true, false];
    return def.type === 'enum' ? Object.values((def as z.core.$ZodEnumDef).entries) : [];
  });
}
