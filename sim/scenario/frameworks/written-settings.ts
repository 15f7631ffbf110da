/** Reads `settings` as people paste them: nested or dotted, in any case, and with the rest of their file. */
import { countEdits } from '../../catalog/rules/suggestions.ts';
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import { type Data, type DataMap, isDataMap, type Path } from '../text/document.ts';
import { didYouMean } from '../text/suggest.ts';
import { time } from '../units.ts';
import type { FrameworkRole, Framework, FrameworkKey, SectionRule } from './framework.ts';

/** One value in `settings`. */
export interface WrittenSetting {
  /** Within `settings`. */
  readonly path: Path;
  /** The key without the framework's prefixes. */
  readonly name: string;
  /** The key of the framework's table; undefined if it has none. */
  readonly key: string | undefined;
  readonly value: Data;
}

/** The client that has the settings. */
interface SettingsOwner {
  readonly role: FrameworkRole;
  /** Its queues, or its exchange and routing keys. */
  readonly targets: readonly string[];
}

export interface SettingsReading {
  /** The settings that concern the client and can affect messages. A later one takes precedence. */
  readonly written: readonly WrittenSetting[];
  /** The entries of the framework's `irrelevant` that the client's other settings fall under. */
  readonly irrelevant?: readonly string[];
  /** Why it is unclear which of them concern the client. */
  readonly problem?: { readonly message: string; readonly hint: string };
}

export function readSettings(framework: Framework, settings: DataMap, owner: SettingsOwner): SettingsReading {
  let reading: SettingsReading = { written: flatten(framework, settings, []) };
  for (const rule of framework.sections ?? [])
    if (reading.problem === undefined) reading = chooseSection(framework, rule, reading.written, owner);
  const isWholeFile = reading.written.some(({ path }) => framework.namespace?.test(path.join('.')));
  const matters = (setting: WrittenSetting): boolean =>
    setting.key !== undefined ||
    findListed(framework.unmodelled, setting.name) !== undefined ||
    (!isHarmless(framework, setting) && !(isWholeFile && isForeign(framework, setting)));
  const irrelevant = reading.written.flatMap((setting) =>
    matters(setting) ? [] : (findListed(framework.irrelevant, setting.name) ?? []),
  );
  return { ...reading, written: reading.written.filter(matters), irrelevant: [...new Set(irrelevant)] };
}

/** The key of the framework's table that a pasted key stands for. */
export function findKey(framework: Framework, pasted: string): string | undefined {
  return flatten(framework, { [pasted]: null }, [])[0]?.key;
}

function flatten(framework: Framework, settings: DataMap, above: Path): WrittenSetting[] {
  const keys = Object.entries(framework.keys);
  return Object.entries(settings).flatMap(([step, value]): WrittenSetting[] => {
    const path = [...above, step];
    const name = framework.shortenings.reduce(
      (text, [pattern, by]) => text.replace(pattern, by),
      path.join('.'),
    );
    const [key, declared] = keys.find(([each]) => squeeze(each) === squeeze(name)) ?? [];
    if (isDataMap(value) && !(declared && isTable(declared))) return flatten(framework, value, path);
    if (declared) return [{ path, name, key, value: convertValue(declared, value) }];
    const [table] = keys.find(([each, own]) => name.startsWith(`${each}.`) && isTable(own)) ?? [];
    return [{ path, name, key: table, value: table ? { [name.slice(table.length + 1)]: value } : value }];
  });
}

function isTable({ type }: FrameworkKey): boolean {
  return type.safeParse({}).success;
}

function relax(key: string): string {
  return key.replaceAll(/[-_]/g, '').toLowerCase();
}

/** Environment variables have underscores in place of dots. */
function squeeze(key: string): string {
  return relax(key).replaceAll('.', '');
}

/** Properties files and environments only have text, and `${NAME:10}` stands for its default. */
function convertValue({ type }: FrameworkKey, value: Data): Data {
  if (typeof value !== 'string' && typeof value !== 'number') return value;
  const text = /^\$\{[^:}]+:(.*)\}$/.exec(String(value))?.[1] ?? String(value);
  if (text === 'None') return null;
  const number = /^-?\d+(?:\.\d+)?$/.test(text) ? Number(text) : undefined;
  const readings = [
    typeof value === 'number' ? value : text,
    number,
    SWITCHES.get(text.toLowerCase()),
    readDuration(text),
  ];
  return readings.find((each) => each !== undefined && type.safeParse(each).success) ?? number ?? text;
}

const SWITCHES: ReadonlyMap<string, boolean> = new Map([
  ...['true', 'yes', 'on', '1'].map((word) => [word, true] as const),
  ...['false', 'no', 'off', '0'].map((word) => [word, false] as const),
]);

const MICROSECONDS_IN: Readonly<Record<string, number>> = { ...time.units, ns: 1e-3, d: 86_400_000_000 };

/** Java's durations, `PT1M30S` and `1d`, as a time of a scenario. */
function readDuration(text: string): string | undefined {
  if (!/^(?:P(?=.)(?:\d+D)?(?:T(?:\d+H)?(?:\d+M)?(?:\d+(?:\.\d+)?S)?)?|\d+(?:[num]?s|[mhd]))$/i.test(text))
    return undefined;
  const parts = [...text.toLowerCase().matchAll(/([\d.]+)([num]?s|[mhd])/g)];
  const us = parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * MICROSECONDS_IN[unit]!, 0);
  return `${Math.round(us) / 1_000_000}s`;
}

function isHarmless({ irrelevant }: Framework, { key, name, value }: WrittenSetting): boolean {
  return key === undefined && (value === null || findListed(irrelevant, name) !== undefined);
}

/** True for a key of the application or of another library. */
function isForeign({ namespace, keys }: Framework, { path }: WrittenSetting): boolean {
  const findRoot = (key: string): string => relax(key.split('.')[0]!);
  const pasted = path.join('.');
  return namespace?.test(pasted) === false && !Object.keys(keys).map(findRoot).includes(findRoot(pasted));
}

const patterns = new Map<string, RegExp>();

function findListed(list: readonly string[], name: string): string | undefined {
  const compile = (entry: string): RegExp =>
    new RegExp(`^${relax(entry).replaceAll('.', '\\.').replaceAll('*', '.*')}(?:\\.|$)`);
  // The underscores in the name of an environment variable can stand for dots.
  const spellings = [name, ...(/^[A-Z\d_]+$/.test(name) ? [name.replaceAll('_', '.')] : [])].map(relax);
  return list.find((entry) =>
    spellings.some((each) => getOrInsert(patterns, entry, () => compile(entry)).test(each)),
  );
}

/** The name under which a caveat lists a setting that can affect messages and is not modelled. */
export function findUnmodelled(
  framework: Framework,
  { name, key, value }: WrittenSetting,
): string | undefined {
  if (key === undefined)
    return (
      findListed(framework.unmodelled, name) ??
      (findMisspeltKey(framework, name) === undefined ? name.slice(0, NAME_CHARACTERS_MAX) : undefined)
    );
  const { onlyDefault, default: usual, unmodelledWords = [] } = framework.keys[key]!;
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  // Only the application's environment has the value of a placeholder without a default.
  const isUnknown = /^\$\{[^:}]+\}$/.test(text) || findListed(unmodelledWords, text) !== undefined;
  return isUnknown || (onlyDefault === true && value !== usual) ? key : undefined;
}

const NAME_CHARACTERS_MAX = 80;
/** One typing mistake is assumed for this many characters, and two at most. Real keys differ by more. */
const CHARACTERS_PER_MISTAKE = 5;

/** The key of the table that an unknown name was meant to be. No table has all keys that its framework accepts. */
export function findMisspeltKey({ keys }: Framework, name: string): string | undefined {
  const written = squeeze(name.slice(0, NAME_CHARACTERS_MAX));
  const mistakesMax = Math.min(2, Math.floor(written.length / CHARACTERS_PER_MISTAKE));
  return Object.keys(keys).find((key) => countEdits(written, squeeze(key)) <= mistakesMax);
}

/** Leaves out the sections of other clients, and puts the client's own section after the general settings. */
function chooseSection(
  framework: Framework,
  { noun, selector, pattern, describe }: SectionRule,
  written: readonly WrittenSetting[],
  { role, targets }: SettingsOwner,
): SettingsReading {
  const general: WrittenSetting[] = [];
  const sections = new Map<string, WrittenSetting[]>();
  for (const setting of written) {
    const name = pattern.exec(setting.path.join('.'))?.[1];
    (name === undefined ? general : getOrInsert(sections, name, () => [])).push(setting);
  }
  const keep = (name = ''): SettingsReading => ({
    written: [
      ...general,
      ...[...sections].flatMap(([each, own]) => (relax(each) === relax(name) ? own : [])),
    ],
  });
  const usual = selector === undefined ? undefined : framework.keys[selector]!.default;
  const selected = general.findLast(({ key }) => key !== undefined && key === selector)?.value ?? usual;
  if (typeof selected === 'string') {
    if (usual !== undefined || sections.size === 0 || sections.has(selected)) return keep(selected);
    const hint = didYouMean(selected, sections.keys()) ?? `use one of ${[...sections.keys()].join(', ')}`;
    return { written: general, problem: { message: `these settings have no ${noun} "${selected}"`, hint } };
  }
  const candidates = [...sections]
    .map(([name, own]) => ({
      name,
      ...describe?.(name, (key) => [...general, ...own].findLast((each) => each.key === key)?.value),
    }))
    .filter(({ serves = role }) => serves === role);
  const matching = candidates.filter(({ name, target = name }) => targets.includes(target));
  const configured = candidates.filter(({ name }) =>
    sections.get(name)!.some((each) => !isHarmless(framework, each)),
  );
  const names = (matching.length > 0 ? matching : configured).map(({ name }) => name);
  if (names.length <= 1) return keep(names[0]);
  const message = `these settings have more than one ${noun}: ${names.join(', ')}`;
  const hint =
    selector === undefined ? 'keep only that of this client' : `choose one, as in ${selector}: ${names[0]}`;
  return { written: general, problem: { message, hint } };
}

/** The value of each key in the engine's units. The default stands in for a value that is not valid. */
export function readValues(
  framework: Framework,
  written: readonly WrittenSetting[],
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(framework.keys).map(([key, { type, default: usual }]) => {
      const given = written.filter((each) => each.key === key).map(({ value }) => value);
      const value: unknown = given.every(isDataMap) ? Object.assign({}, ...given) : given.at(-1);
      const parsed = given.length === 0 ? undefined : type.safeParse(value);
      if (parsed?.success === true) return [key, parsed.data];
      return [key, usual === undefined ? undefined : type.parse(usual)];
    }),
  );
}
