/** Lists what a mistaken key or value may mean. `add-hints.ts` tries each candidate before it is offered. */
import * as z from 'zod';
import { modelledSettings } from '../build/config.ts';
import { exchangeArguments, policyKeyNames, queueArguments } from '../checks/arguments.ts';
import type { ScenarioNames } from '../checks/names.ts';
import { listAllKeys } from '../checks/schema-keys.ts';
import { simulatedCommands } from '../commands.ts';
import { scenario } from '../schema/scenario.ts';
import { LanguageSection } from '../spelling/section.ts';
import {
  type Data,
  type DataMap,
  isDataMap,
  type Path,
  readField,
  readYaml,
  toList,
  toMap,
} from '../text/document.ts';
import { findMeantWord, findMisspelling, sameName } from '../text/suggest.ts';
import type { Correction } from './edit.ts';
import { EXAMPLES, fillNames, SAMPLE_VALUES } from './examples.ts';
import { STEP_SPELLINGS } from '../values/spellings.ts';
import { GUESSES } from './guesses.ts';
import { listIdioms } from './idiom-search.ts';
import { respellQuantity } from '../values/quantity-spellings.ts';
import { FLAG_SPELLINGS } from '../values/spellings.ts';
import { parseQuantity, size, time } from '../units.ts';

/** A key that is unknown, or whose value is wrong. */
export interface MistakenKey {
  readonly map: Path;
  readonly section: LanguageSection;
  readonly key: string;
  readonly value: Data;
  readonly siblings: DataMap;
  readonly names: ScenarioNames;
}

export interface KeyMeaning {
  /** Ways to write it, the preferred one first. */
  readonly forms: readonly Correction[];
  /** What it does, if the hint must say so even without another meaning. */
  readonly effect?: string | undefined;
  /** True if only the name suggests it, so that the whole value has to be valid. */
  readonly isRemote?: boolean;
  /** True if it is neither a misspelling nor a synonym, so that the hint must not present it as the same thing. */
  readonly isRelated?: boolean;
}

/** Maps that accept any key in the schema, with the keys that RabbitMQ knows there. */
const OPEN_MAPS: Readonly<Record<string, readonly string[]>> = {
  config: modelledSettings,
  'nodes.config': modelledSettings,
  'queues.arguments': queueArguments,
  'exchanges.arguments': exchangeArguments,
  'policies.definition': policyKeyNames,
  'operator_policies.definition': policyKeyNames,
};

/** Maps that only group keys. Creating any other map, such as `batch` or `after`, would add behaviour. */
export const GROUPS = new Set(['chaos.amqp', 'expect.messages', 'expect.availability', 'expect.work']);

/** Top-level keys that describe the brokers. A client, a proxy or a queue would mean its own memory, disk or limits. */
const OF_BROKERS = /^(?:memory|memory_limit|oom_kill|disks?|config|advanced_config|limits|timings|links)$/;
const BROKER_SECTIONS = /^(?:nodes|config|advanced_config|memory|disks?)$/;

/** A word that more keys share, such as `timeout`, says little about the meaning. */
const RELATED_KEYS_MAX = 3;

/** Looks a key up in a table whose keys list several names. */
export function findByName<Entry>(
  table: Readonly<Record<string, Entry>> | undefined,
  key: string,
): Entry | undefined {
  return Object.entries(table ?? {}).find(([keys]) =>
    keys.split(' ').some((each) => sameName(each, key)),
  )?.[1];
}

/** Groups of meanings, the likeliest first. */
export function* listMeanings(mistake: MistakenKey): Generator<readonly KeyMeaning[]> {
  const { section, key } = mistake;
  const guesses = findByName(GUESSES[section.name], key);
  if (guesses !== undefined) return yield guesses.map((guess) => readGuess(mistake, guess));
  if (section.keys.size === 0) return yield listConversions(mistake);
  if (section.keys.has(key)) return;
  const keys = [...section.keys, ...section.keySpellings.map((each) => each.key)];
  if (section.name === 'chaos') keys.push(...STEP_SPELLINGS.keys());
  const rename = (meant: string | undefined): KeyMeaning[] => (meant ? [readGuess(mistake, meant)] : []);
  yield rename(keys.find((each) => sameName(each, key)));
  yield [...listMoves(mistake), ...listCommands(mistake)];
  yield rename(findMisspelling(key, keys));
  const related = [...section.keys].filter((each) => findMeantWord(key, [each]) !== undefined);
  if (related.length > RELATED_KEYS_MAX) return;
  // A recognised concept says more than a shared word does.
  if (listIdioms(mistake).length > 0 && !related.some((each) => each.startsWith(key))) return;
  yield related.map((each) => ({
    ...readGuess(mistake, `${each}: $`),
    effect: describeKey(section, each),
    isRemote: true,
    // A further word changes the meaning: `prefetch_size` is not `prefetch`.
    isRelated: !each.startsWith(key),
  }));
}

/** A key's description, without its defaults and further sentences. */
export function describeKey(section: LanguageSection, key: string): string | undefined {
  const description = section
    .enter(key)
    .declared.flatMap((schema) => (schema instanceof z.ZodOptional ? [schema, schema.unwrap()] : [schema]))
    .map((schema) => z.globalRegistry.get(schema)?.description)
    .find((text) => text !== undefined);
  return description?.split(/\. |; (?=[^;]*(?:default|accepts|required|`\{))/)[0]!.replaceAll(/"?`"?/g, '"');
}

export function findSampleValue(section: LanguageSection): string | undefined {
  const isText = section.parse('text') !== undefined;
  const choices = section.schemas.flatMap((each) =>
    each instanceof z.ZodEnum ? each.options.map(String) : [],
  );
  return (
    EXAMPLES[section.name] ??
    EXAMPLES[section.name.replace('.service.', '.consume.')] ??
    [...SAMPLE_VALUES, ...choices].find((each) => !isText && section.parse(readYaml('', each)) !== undefined)
  );
}

function listMoves(mistake: MistakenKey): readonly KeyMeaning[] {
  const { map, section, key, value, siblings } = mistake;
  const moveTo = (target: Path, inner?: string): KeyMeaning[] => {
    const to = LanguageSection.at(inner === undefined ? target : [...target, inner]);
    const keys = OPEN_MAPS[to.name] ?? [...to.keys, ...to.keySpellings.map((each) => each.key)];
    const name = keys.find((each) => sameName(each, key) || sameName(each, `x-${key}`));
    if (name === undefined) return [];
    const converted = listConversions({ ...mistake, section: to, key: name }).flatMap(({ forms }) => forms);
    const forms = [{ [name]: value }, ...converted.map(({ adds }) => adds)].map((own) => ({
      removes: [[...map, key]],
      target,
      adds: inner === undefined ? own : { [inner]: own },
      isExample: false,
    }));
    return [{ forms, isRemote: true }];
  };
  const below = [...section.keys].filter((inner) => {
    const { name } = section.enter(inner);
    return isDataMap(readField(siblings, inner)) || GROUPS.has(name) || Object.hasOwn(OPEN_MAPS, name);
  });
  const parent = map.slice(0, -1);
  const outer = LanguageSection.at(parent);
  const beside = GROUPS.has(section.name)
    ? [...outer.keys].filter((each) => GROUPS.has(outer.enter(each).name))
    : [];
  const hasParent = outer.keys.has(String(map.at(-1)));
  // At the top level, a setting in a step would apply from the start. Expectations cover the whole run anyway.
  const isGlobal =
    map.length > 1 &&
    (map[0] !== 'chaos' || key === 'expect') &&
    (!OF_BROKERS.test(key) || BROKER_SECTIONS.test(String(map[0]))) &&
    listAllKeys(scenario).every((each) => each.key !== key || each.within.length === 0);
  return [
    ...below.flatMap((inner) => moveTo(map, inner)),
    ...beside.flatMap((inner) => moveTo(parent, inner)),
    ...(hasParent ? moveTo(parent) : []),
    ...(isGlobal ? moveTo([]) : []),
  ];
}

/** The values that RabbitMQ itself reads have no units, and `yes` is a string there. */
function listConversions(mistake: MistakenKey): readonly KeyMeaning[] {
  const { section, key, value } = mistake;
  if (typeof value !== 'string' || OPEN_MAPS[section.name]?.includes(key) !== true) return [];
  const [us, bytes] = [time, size].map((quantity) =>
    parseQuantity(quantity, respellQuantity(quantity, value)),
  );
  const offer = (converted: Data, effect?: string): KeyMeaning[] => [
    { forms: [replaceValue(mistake, converted)], effect },
  ];
  if (us !== undefined && /(?:ttl|expires|consumer.timeout)$/.test(key))
    return offer(us / 1000, 'in milliseconds');
  if (bytes !== undefined && /(?:bytes|message_size)$/.test(key)) return offer(bytes, 'in bytes');
  return FLAG_SPELLINGS.has(value) ? offer(FLAG_SPELLINGS.get(value)!) : [];
}

export function replaceValue({ map, key }: MistakenKey, value: Data): Correction {
  return { removes: [[...map, key]], target: map, adds: { [key]: value }, isExample: false };
}

/** For a step that is named after a command: `stop_app: rabbit1`. */
function listCommands(mistake: MistakenKey): readonly KeyMeaning[] {
  if (mistake.section.name !== 'chaos') return [];
  return Object.entries(simulatedCommands).flatMap(([tool, commands]) =>
    commands
      .filter((command) => sameName(command, mistake.key))
      .map((command) => readGuess(mistake, `${tool}: ${command}, on: $ | ${tool}: ${command} $`)),
  );
}

/** Reads a meaning in the notation of `guesses.ts`. */
function readGuess(mistake: MistakenKey, guess: string): KeyMeaning {
  const [forms = '', effect] = guess.split(/ [#~] /);
  return {
    forms: forms.split(' | ').flatMap((form) => readForm(mistake, form)),
    effect,
    isRelated: guess.includes(' ~ '),
  };
}

function readForm(mistake: MistakenKey, written: string): readonly Correction[] {
  const { map, key, value, siblings, names } = mistake;
  const form = written.replace('../', '');
  const target = form === written ? map : map.slice(0, -1);
  if (!form.includes(':')) {
    const example = findSampleValue(LanguageSection.at([...target, form]));
    return ['$', ...(example ? [example] : [])].flatMap((each) => readForm(mistake, `${written}: ${each}`));
  }
  const used = [...form.matchAll(/\$(\w+)/g)].map(([, sibling]) => sibling!);
  if (used.some((sibling) => sibling === key || !Object.hasOwn(siblings, sibling))) return [];
  if (/\w \$/.test(form) && typeof value !== 'string') return [];
  const fill = (data: Data): Data => {
    if (isDataMap(data))
      return Object.fromEntries(Object.entries(data).map(([name, each]) => [name, fill(each)]));
    if (Array.isArray(data)) return toList(data).map(fill);
    if (typeof data !== 'string') return data;
    return data.startsWith('$') ? siblings[data.slice(1) || key]! : data.replace('$', () => value as string);
  };
  const adds = toMap(fill(readYaml('', `{ ${fillNames(form, names)} }`)));
  return [
    { removes: [key, ...used].map((each) => [...map, each]), target, adds, isExample: !form.includes('$') },
  ];
}

/** The same value as a list of maps, for a single entry, for bare names, or for a map by name. */
export function listReshapings(mistake: MistakenKey): readonly KeyMeaning[] {
  const { section, key, value } = mistake;
  const { keys } = section.enter(key).enter(0);
  if (!section.enter(key).isOptionalList) return [];
  const isByName = isDataMap(value) && keys.has('name') && !Object.keys(value).some((each) => keys.has(each));
  const rows = isByName
    ? Object.entries(value).map(([name, row]) => (isDataMap(row ?? {}) ? { name, ...toMap(row) } : row))
    : [value].flat().map((row) => (typeof row === 'string' && keys.has('name') ? { name: row } : row));
  if (!rows.every(isDataMap) || rows.every((row, index) => row === toList(value)[index])) return [];
  return [{ forms: [replaceValue(mistake, rows)] }];
}
