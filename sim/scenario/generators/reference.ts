/**
 * Makes the tables of the language reference from the schema. The text and examples of its pages are written by hand.
 * A comment in a page says which table follows, and `<!-- end -->` ends the table.
 *
 *     <!-- keys of links -->                               keys of a row of `links`, including those of maps inside it
 *     <!-- keys shared by workloads.get workloads.rpc -->  keys that these maps share; their own tables leave them out
 *     <!-- actions -->                                     actions of `chaos`
 *     <!-- events -->                                      events of the timeline
 *     <!-- spellings -->                                   alternative spellings
 */
import type * as z from 'zod';
import { verbs } from '../chaos/verbs.ts';
import { type EventField, timelineEvents } from '../events/event-table.ts';
import { scenario } from '../schema/scenario.ts';
import { statefulSet } from '../values/stateful-set.ts';
import { getElementSchema, getShape, unwrap } from '../checks/schema-keys.ts';
import { getDescription, formatType, formatDefault } from './type-text.ts';
import { listSpellingRows } from './spellings.ts';

interface KeyRow {
  readonly key: string;
  readonly type: string;
  /** Default value as a file would write it; empty if there is none. */
  readonly default: string;
  readonly words: string;
}

const tablePattern =
  /<!-- (keys of|keys shared by|actions|events|spellings) ?([^>]*) -->\n[\s\S]*?<!-- end -->/g;

/** Maps that the text describes, because a table would repeat one row for each column and each fault. */
const IN_PROSE = ['expect.under_faults'];

export const REFERENCE_PAGES: readonly string[] = [
  '',
  '-cluster',
  '-clients',
  '-faults',
  '-expectations',
  '-counters',
].map((topic) => `docs/reference/scenario${topic}.md`);

/** Takes the texts of all pages at once, because a table leaves out the maps that have a table on any page. */
export function fillTables(pages: readonly string[]): readonly string[] {
  const headings = pages.flatMap((page) => [...page.matchAll(tablePattern)]);
  const ownTables = new Set([...IN_PROSE, ...headings.flatMap(([, , paths = '']) => paths.split(' '))]);
  /** Keys that a shared table has described. The tables of the single maps leave them out. */
  const described = new Map<string, Set<string>>();
  const undescribed = (path: string): readonly KeyRow[] =>
    listRowsAt(path, ownTables).filter(({ key }) => described.get(path)?.has(key) !== true);
  const tabulateShared = (names: string): readonly string[] => {
    const paths = names.split(' ');
    const [first = [], ...others] = paths.map(undescribed);
    const common = first.filter((row) => others.every((rows) => hasRow(rows, row)));
    for (const path of paths)
      described.set(path, new Set([...(described.get(path) ?? []), ...common.map(({ key }) => key)]));
    return formatKeyTable(common);
  };
  // These are made first, so that a shared table can also stand below the tables that it shortens.
  const shared = new Map(
    headings
      .filter(([, kind]) => kind === 'keys shared by')
      .map(([, , names = '']) => [names, tabulateShared(names)]),
  );
  const table = (kind: string, names: string): readonly string[] => {
    if (kind === 'actions') return formatActionTable();
    if (kind === 'spellings') return formatTable(['Where', 'Also accepted', 'Means'], listSpellingRows());
    if (kind === 'events') return formatEventTable();
    return kind === 'keys of' ? formatKeyTable(undescribed(names)) : shared.get(names)!;
  };
  return pages.map((page) =>
    page.replaceAll(tablePattern, (_, kind: string, names: string) =>
      [`<!-- ${`${kind} ${names}`.trim()} -->`, '', ...table(kind, names), '', '<!-- end -->'].join('\n'),
    ),
  );
}

/** True if a table has the same key with the same description. */
function hasRow(rows: readonly KeyRow[], { key, words }: KeyRow): boolean {
  return rows.some((row) => row.key === key && row.words === words);
}

function formatKeyTable(rows: readonly KeyRow[]): readonly string[] {
  // A table of metrics has no column of types, because the text above it says that each takes a bound.
  const hasOnlyBounds = rows.every(({ type }) => type === 'bound');
  const cells = rows.map((row) => [`\`${row.key}\``, hasOnlyBounds ? '' : row.type, row.default, row.words]);
  return formatTable(['Key', 'Type', 'Default', 'Description'], cells);
}

function formatTable(heads: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const isEmpty = (column: number): boolean => rows.every((row) => row[column] === '');
  const line = (cells: readonly string[]): string =>
    `| ${cells.filter((_, column) => !isEmpty(column)).join(' | ')} |`.replaceAll('|  |', '| |');
  return [line(heads), line(heads).replaceAll(/ [^|]*(?=\|)/g, '---'), ...rows.map((row) => line(row))];
}

/** Maps of the language that have a table of their own beside other forms of the same value. */
const ownForms: ReadonlyMap<string, z.core.$ZodType> = new Map([['StatefulSet', statefulSet]]);

/** Rows for the keys of the map at a path such as `workloads.publish`. `file` stands for the whole scenario. */
function listRowsAt(path: string, ownTables: ReadonlySet<string>): readonly KeyRow[] {
  const form = ownForms.get(path);
  if (form !== undefined) return listRows(form, ['nodes'], [], ownTables);
  const steps = path === 'file' ? [] : path.split('.');
  let at: readonly z.core.$ZodType[] = [scenario];
  for (const step of steps) {
    at = at.flatMap(listMaps).flatMap((map) => getShape(map)[step] ?? []);
    if (at.length === 0) throw new Error(`The reference has a table of ${path}, which the language lacks`);
  }
  // Two branches of a value may have the same map.
  const maps = new Set(at.flatMap(listMaps));
  for (const other of ownForms.values()) maps.delete(other);
  const rows = [...maps].flatMap((map) => listRows(map, steps, [], ownTables));
  // Two forms of a value may share keys, as the list and the map of `nodes` do.
  return rows.filter((row, index) => !hasRow(rows.slice(0, index), row));
}

/** Maps with fixed keys in a value: the value itself, or the maps in its lists and branches. */
function listMaps(schema: z.core.$ZodType): readonly z.core.$ZodType[] {
  return unwrap(schema).flatMap((one) => {
    const element = getElementSchema(one);
    if (element !== undefined) return listMaps(element);
    return one._zod.def.type === 'object' ? [one] : [];
  });
}

function listRows(
  map: z.core.$ZodType,
  path: readonly string[],
  above: readonly string[],
  ownTables: ReadonlySet<string>,
): readonly KeyRow[] {
  /** The first key with each nested map. Later ones, such as the other probes of a pod, refer to it. */
  const firstKeys = new Map<z.core.$ZodType, string>();
  return Object.entries(getShape(map)).flatMap(([key, value]) => {
    const words = getDescription(value);
    // Fields of events (beside `event`) and actions (beside `at`) are left out here, because they have their own
    // tables.
    if (words === undefined || (path.at(-1) === 'chaos' && Object.hasOwn(verbs, key))) return [];
    const row = {
      key: [...above, key].join('.'),
      type: formatValue(value),
      default: formatKeyDefault(value),
      words,
    };
    const deeper = [...path, key];
    if (ownTables.has(deeper.join('.')) || isNamed(value)) return [row];
    const maps = listMaps(value);
    const first = maps.length === 1 ? firstKeys.get(maps[0]!) : undefined;
    if (first !== undefined) return [{ ...row, type: `like \`${first}\`` }];
    for (const inner of maps) firstKeys.set(inner, row.key);
    return [row, ...maps.flatMap((inner) => listRows(inner, deeper, [...above, key], ownTables))];
  });
}

/** Whether the type of a value has a name, in which case it is documented separately. */
function isNamed(value: z.core.$ZodType): boolean {
  return !/\bmaps?\b/.test(formatType(value));
}

function formatKeyDefault(value: z.core.$ZodType): string {
  const { def } = value._zod;
  const written = formatDefault(value);
  if (written !== undefined) return written === '' ? 'empty' : `\`${written}\``;
  return def.type === 'optional' || def.type === 'default' ? '' : 'required';
}

function formatActionTable(): readonly string[] {
  const rows = Object.entries(verbs).map(([verb, { schema, takesFor }]) => [
    `\`${verb}\``,
    formatActionValue(schema),
    takesFor ? 'yes' : '',
    getDescription(schema) ?? '',
  ]);
  return formatTable(['Action', 'Type', 'Accepts `for`', 'Description'], rows);
}

/** Text for the type of a key. For a map whose keys have no description, the text lists the keys. */
function formatValue(value: z.core.$ZodType): string {
  const text = formatType(value);
  const [map] = text === 'map' ? listMaps(value) : [];
  const keys = Object.entries(map ? getShape(map) : {});
  const undescribed = keys
    .filter(([, inner]) => getDescription(inner) === undefined)
    .map(([key]) => `\`${key}\``);
  return undescribed.length > 0 && undescribed.length === keys.length
    ? `map with ${undescribed.join(', ')}`
    : text;
}

/** The type of an action's value. The keys of a small map are listed on separate lines. */
function formatActionValue(schema: z.ZodType): string {
  const [map] = formatType(schema) === 'map' ? listMaps(schema) : [];
  const keys = Object.entries(map ? getShape(map) : {});
  if (keys.length === 0 || keys.length > 5) return formatType(schema);
  return keys.map(([key, value]) => `\`${key}\`: ${formatType(value)}`).join('<br>');
}

function formatEventTable(): readonly string[] {
  const rows = Object.entries(timelineEvents).map(([event, { fields, meaning, whyNoTrigger }]) => [
    `\`${event}\``,
    Object.entries(fields).map(formatEventField).join(', '),
    whyNoTrigger === undefined ? meaning : `${meaning}. It cannot start a step: ${whyNoTrigger}`,
  ]);
  return formatTable(['Event', 'Fields', 'Description'], rows);
}

function formatEventField([name, field]: readonly [string, EventField]): string {
  return typeof field === 'string' ? `\`${name}\`` : `\`${name}\` (${field.join(', ')})`;
}
