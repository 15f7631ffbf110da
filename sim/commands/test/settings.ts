/** A scenario's settings as a baseline stores them, and what has changed between two such maps. */
import { hashText } from '../../kernel/digest.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { formatCounted } from '../../text/phrases.ts';
import { toScenarioData } from '../../fixes/edits/reread.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isPasswordPath, maskPasswords, maskSetting } from '../../scenario/redaction/passwords.ts';
import { ReadHeaders } from '../../scenario/redaction/read-headers.ts';
import { isSecretName } from '../../scenario/text/secret-name.ts';
import { WITHHELD } from '../../scenario/redaction/values.ts';
import {
  type Data,
  type DataMap,
  toMap,
  locatePath,
  type Path,
  toData,
  readDocument,
} from '../../scenario/text/document.ts';
import { ANCHOR_HOLDER } from '../../scenario/values/spellings.ts';
import type { ChangedSetting } from './report.ts';
import { readScenarioDocument } from '../../scenario/spelling/normalise.ts';
import { tryIfValid, type Change } from '../../fixes/edits/change.ts';
import { UNSET } from '../../scenario/settings/setting.ts';

export type StoredSettings = Readonly<Record<string, string>>;
type StoredSetting = readonly [path: string, value: string];

/** The value of an item of a list, whose path has its name, or else its content. */
const PRESENT = '';
/** A cell's values are among its settings, so the matrix adds nothing. */
const NO_SETTINGS = ['name', 'description', 'assumed', 'matrix'];
/** A whole entry, by its name in the default virtual host, or else by its content. */
const DEFINITION = /^(policies|queues|exchanges|bindings)(?:\.([^./"]+|"[^/"]+")|: (.+))$/;
const AUTHORIZATION = /(?:^|[-_])(?:auth|authorization|jwt)$/i;
const SECTION_SETTINGS_MAX = 1_000;
const VALUE_CHARACTERS_MAX = 300;
const DIGEST_DIGITS = 8;

/** False for the top-level keys that only describe a scenario, or that hold values for its other keys. */
function isSetting(key: string): boolean {
  return !NO_SETTINGS.includes(key) && !ANCHOR_HOLDER.test(key);
}

/** By path, with imported definitions and overrides, and without secrets. A huge section is only a digest. */
export function collectSettings(scenario: Scenario): StoredSettings {
  const data = toScenarioData(scenario);
  const { isSecret } = new ReadHeaders(scenario.source);
  const sections = Object.entries(data)
    .filter(([key]) => isSetting(key))
    .flatMap(([key, value]) => {
      const settings = flattenSetting(key, withholdSecrets(key, maskSetting(key, value, isSecret)));
      return settings.length > SECTION_SETTINGS_MAX ? [condenseSection(key, settings)] : settings;
    });
  const ofSteps = Object.entries(scenario.source.files ?? {})
    .filter(([name]) => name !== data['definitions'])
    .map(([name, text]) => [`chaos.${JSON.stringify(name)}`, formatDigest(text.replaceAll(/\s/g, ''))]);
  return Object.fromEntries([...sections, ...ofSteps]);
}

/** A baseline is committed and never run, so it also withholds numbers, headers and whatever else may be secret. */
function withholdSecrets(key: string, value: Data): Data {
  if (Array.isArray(value)) return value.map((each: Data) => withholdSecrets(key, each));
  if (value === null || typeof value === 'boolean') return value;
  if (isPasswordPath(key) || isSecretName(key) || AUTHORIZATION.test(key)) return WITHHELD;
  if (typeof value !== 'object') return value;
  const row = toMap(value);
  return Object.fromEntries(
    Object.entries(row).map(([own, each]) => [
      own,
      withholdSecrets(own === 'value' ? formatPlainly(row['name'] ?? '') : own, each),
    ]),
  );
}

function flattenSetting(path: string, value: Data): readonly StoredSetting[] {
  if (typeof value === 'string' && value.includes('\n')) return flattenLines(path, value);
  if (typeof value !== 'object' || value === null) return [[path, formatBounded(value)]];
  if (Array.isArray(value))
    return value.some((each) => typeof each === 'object')
      ? flattenRows(path, value)
      : [[path, formatBounded(value)]];
  const entries = Object.entries(toMap(value));
  return entries.length === 0
    ? [[path, '{}']]
    : entries.flatMap(([key, each]) => flattenSetting(`${path}.${key}`, each));
}

/** No path has an index, so that inserting or moving a row changes no other. */
function flattenRows(path: string, rows: readonly Data[]): readonly StoredSetting[] {
  return [...groupBy(rows, nameRow)].flatMap(([name, alike]): readonly StoredSetting[] => {
    if (name === null || alike.length > 1)
      return alike.map((row) => [`${path}: ${formatBounded(row)}`, PRESENT]);
    const fields = Object.entries(toMap(alike[0])).filter(([key]) => key !== 'name' && key !== 'vhost');
    return [
      [`${path}.${name}`, PRESENT],
      ...fields.flatMap(([key, each]) => flattenSetting(`${path}.${name}.${key}`, each)),
    ];
  });
}

function nameRow(row: Data): string | null {
  const { name = row, vhost = '/' } = toMap(row);
  if (typeof name !== 'string') return null;
  const whole = vhost === '/' ? name : `${formatPlainly(vhost)}/${name}`;
  return whole.includes('.') ? JSON.stringify(whole) : whole;
}

/** Pasted configuration, without its comments. */
function flattenLines(path: string, text: string): readonly StoredSetting[] {
  return text
    .split('\n')
    .map((line) => line.replace(/(?<!\S)#.*/, '').trim())
    .filter((line) => line !== '')
    .map((line) => [`${path}: ${formatBounded(line)}`, PRESENT]);
}

function formatBounded(value: Data): string {
  const text = formatPlainly(value);
  return text.length > VALUE_CHARACTERS_MAX
    ? `${text.slice(0, VALUE_CHARACTERS_MAX)}… (${formatDigest(text)})`
    : text;
}

/** Only people read it, so nothing is quoted. */
function formatPlainly(value: Data): string {
  if (typeof value !== 'object' || value === null) return String(value) || '""';
  if (!Array.isArray(value)) {
    const fields = Object.entries(toMap(value)).map(([key, each]) => `${key}: ${formatPlainly(each)}`);
    return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`;
  }
  const items = value.map(formatPlainly);
  // The items may be the words of a command line.
  const masked = maskPasswords(items.join(' '));
  return masked === items.join(' ') ? `[${items.join(', ')}]` : masked;
}

function formatDigest(text: string): string {
  return `digest ${hashText(text).slice(0, DIGEST_DIGITS)}`;
}

function condenseSection(section: string, settings: readonly StoredSetting[]): StoredSetting {
  const lines = settings.map((setting) => setting.join(' ')).toSorted();
  return [`${section}.*`, `${formatCounted(lines.length, 'setting')} (${formatDigest(lines.join('\n'))})`];
}

/** Condenses the sections that are condensed in `other`, so that the two compare. */
function alignSections(settings: StoredSettings, other: StoredSettings): ReadonlyMap<string, string> {
  const sections = groupBy(Object.entries(settings), ([path]) => path.split(/[.:]/)[0]!);
  return new Map(
    [...sections].flatMap(([section, own]) =>
      `${section}.*` in other && !(`${section}.*` in settings) ? [condenseSection(section, own)] : own,
    ),
  );
}

/** Changed values, then removed settings, then added ones. */
export function listChangedSettings(
  before: StoredSettings,
  after: StoredSettings,
): readonly ChangedSetting[] {
  const [old, current] = [alignSections(before, after), alignSections(after, before)];
  return [
    ...[...old]
      .map(([path, was]) => ({ path, was, is: current.get(path) ?? was }))
      // An earlier release may have stored a value that is now withheld.
      .filter(({ was, is }) => was !== is && is !== WITHHELD),
    ...listMissing(old, current).map(([path, was]) => ({ path, was, is: null })),
    ...listMissing(current, old).map(([path, is]) => ({ path, was: null, is })),
  ];
}

/** The overrides that would undo these edits, as far as the baseline has kept their values. */
export function listEarlierValues(edits: readonly ChangedSetting[]): readonly Change[] {
  return edits.flatMap(({ path, was, is }) => {
    if (`${path}${was}`.includes(WITHHELD)) return [];
    const [, section, name, row] = (is === null && DEFINITION.exec(path)) || [];
    if (section === undefined && was === PRESENT) return [];
    const value = was === null ? UNSET : tryIfValid(() => toData(readDocument('', row ?? (was || '{}'))));
    if (value === null) return [];
    if (section === undefined) return { path: path.replaceAll('"', ''), value };
    return {
      path: `${section}.+`,
      value: name === undefined ? value : { name: name.replaceAll('"', ''), ...nestFields(value) },
    };
  });
}

/** A definition has only one level of maps, such as `arguments`. */
function nestFields(flat: Data): DataMap {
  const fields = new Map<string, Data>();
  for (const [path, value] of Object.entries(toMap(flat))) {
    const [key = '', ...inner] = path.split('.');
    fields.set(key, inner.length === 0 ? value : { ...toMap(fields.get(key)), [inner.join('.')]: value });
  }
  return Object.fromEntries(fields);
}

/** The settings that `other` lacks. A whole item, such as a policy, counts as one. */
function listMissing(
  settings: ReadonlyMap<string, string>,
  other: ReadonlyMap<string, string>,
): readonly StoredSetting[] {
  const missing = [...settings].filter(([path]) => !other.has(path));
  const items = missing.filter(([, value]) => value === PRESENT).map(([path]) => path);
  const byItem = groupBy(missing, ([path]) => items.find((item) => path.startsWith(`${item}.`)) ?? path);
  return [...byItem].map(([item, own]) => {
    const fields = own
      .filter(([path]) => path !== item)
      .map(([path, value]) => [path.slice(item.length + 1), value]);
    return fields.length === 0 ? own[0]! : [item, formatBounded(Object.fromEntries(fields))];
  });
}

interface PlacedSetting {
  readonly path: string;
  readonly value: Data;
  readonly keys: Path;
}

/** The setting and all below it, by the paths that a baseline gives them. */
function listWritten(path: string, value: Data, keys: Path): readonly PlacedSetting[] {
  const below = Array.isArray(value)
    ? value.flatMap((row: Data, nth) => {
        const name = nameRow(row);
        return listWritten(name === null ? `${path}: ${formatBounded(row)}` : `${path}.${name}`, row, [
          ...keys,
          nth,
        ]);
      })
    : Object.entries(toMap(value)).flatMap(([key, each]) =>
        listWritten(`${path}.${key}`, each, [...keys, key]),
      );
  return [{ path, value, keys }, ...below];
}

/** A value from an imported file, a matrix or `--set` gets no line. */
export function locateChangedSettings(
  { file, text }: Pick<Scenario['source'], 'file' | 'text'>,
  changes: readonly ChangedSetting[],
): readonly ChangedSetting[] {
  const document = tryIfValid(() => readScenarioDocument(file, text));
  if (document === null) return changes;
  const written = Object.entries(toMap(toData(document))).flatMap(([key, value]) =>
    listWritten(key, value, [key]),
  );
  return changes.map((change) => {
    const { was, is } = change;
    const nearest = written.findLast(({ path }) => `${change.path}.`.startsWith(`${path}.`));
    if (nearest === undefined) return change;
    const { path, value, keys } = nearest;
    const isInFile =
      path === change.path
        ? formatBounded(value) === is || (was === null && typeof value === 'object')
        : is === null && !Array.isArray(value);
    return isInFile ? { ...change, line: locatePath(document, keys, 'key').line } : change;
  });
}

/** `line 4: net_ticktime: 60s → 300s`, `queues.orders.type: quorum (removed)`. */
export function formatChangedSetting({ path, was, is, line }: ChangedSetting): string {
  const name = line === undefined ? path : `line ${line}: ${path}`;
  if (was !== null && is !== null) return `${name}: ${was} → ${is}`;
  const value = was ?? is;
  return `${name}${value === PRESENT ? '' : `: ${value}`} (${was === null ? 'added' : 'removed'})`;
}
