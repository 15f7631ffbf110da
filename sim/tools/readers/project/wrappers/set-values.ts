/** The syntax of Helm's `--set` and its relatives, which Terraform's `set` shares. */
import { type Data, isDataMap } from '../../../../scenario/text/document.ts';
import { Part } from '../../../../inputs/manifests/part.ts';
import { tryParseJson } from '../../../../scenario/text/json.ts';
import { createUnknownMap, UNKNOWN } from './unknown-values.ts';

/** In the order in which Helm applies them, wherever they stand in the command. */
export const SET_OPTIONS = ['--set-json', '--set', '--set-string', '--set-file', '--set-literal'] as const;
export type SetOption = (typeof SET_OPTIONS)[number];

export interface HelmAssignment {
  readonly path: readonly (string | number)[];
  readonly value: Part;
}

const KEY = /((?:\\.|[^\\=,])*)(=?)/sy;
const VALUE = /\{(?:\\.|[^\\}])*\}|(?:\\.|[^\\,])*/sy;
/** Helm refuses a larger index. */
const INDEX_MAX = 65_536;

/** `place` turns data into a value that stands at this index of `text`. */
export function parseAssignments(
  option: SetOption,
  text: string,
  place: (data: Data, index: number) => Part,
): readonly HelmAssignment[] {
  const whole = option === '--set-json' ? (tryParseJson(text) as Data) : null;
  if (isDataMap(whole)) return listLeaves(place(whole, 0), []);
  const assignments: HelmAssignment[] = [];
  for (let at = 0; at < text.length;) {
    KEY.lastIndex = at;
    const [head, key = '', equals] = KEY.exec(text)!;
    const start = at + head.length;
    const written = equals === '' ? '' : readValue(option, text, start);
    if (equals !== '') assignments.push({ path: parsePath(key), value: place(toData(option, written), at) });
    else if (key.includes(UNKNOWN)) assignments.push({ path: [UNKNOWN], value: place(UNKNOWN, at) });
    at = start + written.length + 1;
  }
  return assignments;
}

function listLeaves(value: Part, path: readonly string[]): readonly HelmAssignment[] {
  return value.isMap
    ? value.entries.flatMap(([key, each]) => listLeaves(each, [...path, key]))
    : [{ path, value }];
}

function readValue(option: SetOption, text: string, start: number): string {
  if (option === '--set-literal') return text.slice(start);
  if (option !== '--set-json') {
    VALUE.lastIndex = start;
    return VALUE.exec(text)![0];
  }
  let depth = 0;
  for (const { 0: token, index } of text.slice(start).matchAll(/"(?:\\.|[^"\\])*"|[[\]{},]/g)) {
    if (token === ',' && depth === 0) return text.slice(start, start + index);
    depth += Number('[{'.includes(token)) - Number(']}'.includes(token));
  }
  return text.slice(start);
}

function unescape(text: string): string {
  return text.replaceAll(/\\(.)/gs, '$1');
}

export function parsePath(key: string): HelmAssignment['path'] {
  return [...key.matchAll(/\[(\d+)\]|(?:\\.|[^\\.[])+/gs)].map(([name, index]) =>
    index === undefined ? unescape(name) : Math.min(Number(index), INDEX_MAX),
  );
}

function toData(option: SetOption, written: string): Data {
  if (option === '--set-file') return UNKNOWN;
  if (option === '--set-json')
    return written === 'null' ? null : ((tryParseJson(written) as Data) ?? UNKNOWN);
  if (option !== '--set-literal' && /^\{.*\}$/s.test(written))
    return (written.slice(1, -1).match(/(?:\\.|[^\\,])+/gs) ?? []).map((item) => toScalar(option, item));
  return toScalar(option, written);
}

function toScalar(option: SetOption, written: string): Data {
  const text = option === '--set-literal' ? written : unescape(written);
  // A template takes the string "false" as true, unless the chart compares it or its schema refuses it.
  if (option !== '--set') return text === 'false' ? UNKNOWN : text;
  if (/^(?:true|false|null)$/i.test(text)) return JSON.parse(text.toLowerCase()) as Data;
  return /^(?:0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text;
}

/** The maps on the path keep their places, so a missing key is still looked for in the values file. */
export function assign(base: Part | null, { path: [step, ...rest], value }: HelmAssignment): Part {
  if (step === undefined) return value;
  if (typeof step === 'number') {
    const list = base?.isList === true ? base : Part.made([], value);
    const filler = Part.made(null, value);
    const items = Array.from(
      { length: Math.max(list.items.length, step + 1) },
      (_, nth) => list.items[nth] ?? filler,
    );
    return list.replaceItems(items.with(step, assign(list.items[step] ?? null, { path: rest, value })));
  }
  const empty = base?.text.includes(UNKNOWN) === true ? createUnknownMap(base) : Part.made({}, value);
  const map = base?.isMap === true ? base : empty;
  return map.replaceField(step, assign(map.get(step), { path: rest, value }));
}
