/**
 * Names for the configurations of a matrix: only what distinguishes each one, and never JSON. A list of nodes is named
 * by its length, and a map by those of its values that differ from the other configurations.
 */
import type { Scalar } from '../../analysis/result/result.ts';

/** The values of a configuration by path. Lists and maps are JSON, as in results. */
type ValuesByPath = Readonly<Record<string, Scalar>>;

const NAME_CHARACTERS_MAX = 60;

/** A name for each configuration, in order. Two equal names get their numbers. */
export function nameConfigurations(configurations: readonly ValuesByPath[]): readonly string[] {
  const paths = [...new Set(configurations.flatMap((values) => Object.keys(values)))];
  const parts = configurations.map((): string[] => []);
  for (const path of paths) {
    const names = nameValues(
      path,
      configurations.map((values) => parseValue(values[path] ?? null)),
    );
    // A setting that is the same everywhere distinguishes nothing.
    if (new Set(names).size > 1 || paths.length === 1) names.forEach((name, nth) => parts[nth]!.push(name));
  }
  const all = parts.map((own) => truncateName(own.filter((part) => part !== '').join(', ')));
  return all.map((name, nth) =>
    name === '' || all.indexOf(name) !== all.lastIndexOf(name) ? `${nth + 1}. ${name}`.trimEnd() : name,
  );
}

function truncateName(name: string): string {
  return name.length <= NAME_CHARACTERS_MAX ? name : `${name.slice(0, NAME_CHARACTERS_MAX - 1)}…`;
}

/** True for a list or a map, which results have as JSON. */
export function isStructured(value: Scalar): boolean {
  return parseValue(value) !== value;
}

function parseValue(value: Scalar): unknown {
  if (typeof value !== 'string' || !/^[[{]/.test(value)) return value;
  try {
    return JSON.parse(value);
  } catch {
    return value;
  }
}

function nameValues(path: string, values: readonly unknown[]): readonly string[] {
  if (/^chaos(\.\d+)?$/.test(path)) return nameFaults(values.map((value) => [value ?? []].flat()));
  if (values.every(Array.isArray)) return values.map((list) => listName(path, list as readonly unknown[]));
  if (!values.some(isMap)) return values.map((value) => nameScalar(path, value));
  // Some settings take either a word or a map, such as `autoheal` or `pause_if_all_down`.
  return mapNames(path, values).map((name, nth) =>
    typeof values[nth] === 'object' ? name : nameScalar(path, values[nth]),
  );
}

/** Names each list of steps by those that not all lists have: `partition mq1 for 30s`. */
function nameFaults(lists: readonly (readonly unknown[])[]): readonly string[] {
  const texts = lists.map((steps) => steps.map((step) => JSON.stringify(step)));
  const isShared = (step: unknown): boolean => texts.every((own) => own.includes(JSON.stringify(step)));
  const name = (omittedKey?: string): readonly string[] =>
    lists.map((steps) => {
      const own = steps.filter((step) => lists.length === 1 || !isShared(step));
      const words = own.map((step) =>
        Object.entries(isMap(step) ? step : {})
          .flatMap(([key, value]) => (key === omittedKey ? [] : nameEntry(key, value)))
          .join(' '),
      );
      return words.join(', ') || (steps.length === 0 ? 'no fault' : 'no further fault');
    });
  // The time of a step is only named if nothing else distinguishes two of them.
  const brief = name('at');
  return new Set(brief).size === new Set(texts.map(String)).size ? brief : name();
}

/** Keys whose values say what they are: `autoheal`, `quorum`, `spring`. */
const SELF_NAMING = ['cluster_partition_handling', 'type', 'x-queue-type', 'client', 'file'];

/** The last word of the path, and the value. */
function nameScalar(path: string, value: unknown): string {
  const word = getLastWord(path);
  if (value === null) return `no ${word}`;
  if (typeof value === 'boolean') return value ? word : `not ${word}`;
  return typeof value === 'string' && SELF_NAMING.includes(word) ? value : `${word} ${toPlainText(value)}`;
}

function listName(path: string, list: readonly unknown[]): string {
  if (getLastWord(path) === 'nodes') return `${list.length} nodes`;
  return list.length > 0 && list.every((each) => typeof each !== 'object')
    ? nameScalar(path, list)
    : `${list.length} ${getLastWord(path)}`;
}

/** Names maps by the values in which they differ. */
function mapNames(path: string, values: readonly unknown[]): readonly string[] {
  const maps = values.map((value) => new Map(Object.entries(isMap(value) ? value : {})));
  const keys = [...new Set(maps.flatMap((each) => [...each.keys()]))];
  const differing = keys.filter((key) => new Set(maps.map((each) => JSON.stringify(each.get(key)))).size > 1);
  const byKey = differing.map((key) => {
    const own = maps.map((each) => each.get(key));
    return own.every(isMap) ? mapNames(key, own) : own.map((value) => nameEntry(key, value));
  });
  return values.map((_, nth) => {
    const details = byKey.map((names) => names[nth]!).filter((name) => name !== '');
    return details.length > 0
      ? details.slice(0, ENTRIES_SHOWN_MAX).join(', ')
      : `no ${getLastWord(differing[0] ?? path)}`;
  });
}

const ENTRIES_SHOWN_MAX = 2;

/** Empty if this map has no such entry. */
function nameEntry(key: string, value: unknown): string {
  if (value === undefined) return '';
  if (isMap(value) || value === true) return key;
  if (value === false) return `not ${key}`;
  return `${key} ${toPlainText(value)}`;
}

function toPlainText(value: unknown): string {
  if (Array.isArray(value)) return value.map(toPlainText).join(value.some(Array.isArray) ? ' | ' : ' + ');
  if (isMap(value))
    return Object.entries(value)
      .map(([key, inner]) => nameEntry(key, inner))
      .join(' ');
  return typeof value === 'string' ? value : JSON.stringify(value);
}

function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function getLastWord(path: string): string {
  return path.slice(path.lastIndexOf('.') + 1);
}
