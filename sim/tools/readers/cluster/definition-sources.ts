/** Collects definitions from ConfigMaps, Secrets, Helm values and objects of the topology operator. */
import type { Part } from '../../../inputs/manifests/part.ts';
import { readExportPart } from '../../../inputs/manifests/export-part.ts';
import { type DataMap, toMap } from '../../../scenario/text/document.ts';
import type { Place } from '../../../scenario/problem.ts';
import { isolateBlock } from '../kubernetes/manifests/chart-values.ts';
import type { TextFile } from '../kubernetes/manifests/cluster-files.ts';

/** JSON has no comments, but a file that starts with some is still meant as definitions, and gets a syntax error. */
const OBJECT_START = /^\s*(?:(?:(?:\/\/|#)[^\n]*\n|\/\*(?:[^*]|\*(?!\/))*\*\/)\s*)*\{/;

/** Definitions as JSON. */
export interface DefinitionsSource extends TextFile {
  /** If the text was put together from several sources: the real place of each of its lines that holds a row. */
  readonly places?: ReadonlyMap<number, Place>;
}

export interface DefinitionRow {
  /** The list of an export that the row belongs to, such as `queues`. */
  readonly list: string;
  readonly fields: DataMap;
  readonly place: Place;
  /** The place of a key in the row. Absent if the row has no JSON text of its own. */
  readonly locateKey?: (...keys: readonly string[]) => Place;
}

export function looksLikeDefinitions(text: string): boolean {
  return (
    OBJECT_START.test(text) &&
    /"(?:queues|vhosts|exchanges|bindings|policies|permissions)"\s*:\s*\[/.test(text)
  );
}

/** The JSON in a YAML string, on the lines that it has in the YAML file. `decoded` is the content of Base64. */
export function readEmbeddedDefinitions(part: Part, decoded: string | null = null): DefinitionsSource {
  const { node, origin } = part;
  const { file } = origin;
  if (decoded === null && node !== null && part.isBlock)
    return { file, text: isolateBlock(origin.text, node) };
  const text = decoded ?? part.text;
  if (text === origin.text) return origin;
  return { file, text: '\n'.repeat(part.place.line - 1) + text.replaceAll(/[\r\n]/g, ' ') };
}

/** The rows of all lists, without secrets. Throws ScenarioError if the text is not JSON. */
export function readRows({ file, text, places }: DefinitionsSource): readonly DefinitionRow[] {
  const root = readExportPart(file, text);
  const locate = ({ place }: Part): Place => places?.get(place.line) ?? place;
  return root.entries.flatMap(([list, { items }]) =>
    items.map((row) => {
      // The brace that opens a row says nothing about it.
      const head = row.get('name') ?? row.get('source') ?? row;
      const locateKey = (...keys: readonly string[]): Place => locate(row.get(...keys) ?? head);
      return { list, fields: toMap(row.data), place: locate(head), locateKey };
    }),
  );
}

/** One export with everything in `sources` and `objects`; null if there is nothing. Throws ScenarioError. */
export function joinDefinitions(
  sources: readonly DefinitionsSource[],
  objects: readonly DefinitionRow[] = [],
): DefinitionsSource | null {
  if (objects.length === 0 && sources.length <= 1) return sources[0] ?? null;
  const lists = new Map<string, Map<string, DefinitionRow>>();
  for (const row of [...sources.flatMap(readRows), ...objects]) {
    const { name, vhost = '/', component } = row.fields;
    const identity = JSON.stringify(name === undefined ? row.fields : [vhost, component, name]);
    lists.set(row.list, (lists.get(row.list) ?? new Map<string, DefinitionRow>()).set(identity, row));
  }
  const lines = ['{'];
  const places = new Map<number, Place>();
  for (const [at, [list, rows]] of [...lists].entries()) {
    lines.push(`${at === 0 ? '' : ','}${JSON.stringify(list)}: [`);
    for (const [index, { fields, place }] of [...rows.values()].entries())
      places.set(lines.push(`${index === 0 ? '' : ','}${JSON.stringify(fields)}`), place);
    lines.push(']');
  }
  return { file: 'definitions', text: [...lines, '}'].join('\n'), places };
}
