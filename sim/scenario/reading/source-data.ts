/** A loaded scenario as its author wrote it, with the parts that are not simulated and the place of each value. */
import { isNode, type Node } from 'yaml';
import { mergeDefinitions } from '../imports/definitions.ts';
import {
  type DataMap,
  locatePath,
  type Path,
  readField,
  type SourceDocument,
  toData,
  toList,
  toMap,
} from '../text/document.ts';
import { readDefinitionsFile } from '../load.ts';
import type { Scenario } from '../model.ts';
import { applyOverride, type Override, setPath } from '../settings/overrides.ts';
import type { Place } from '../problem.ts';
import { UNSET } from '../settings/setting.ts';
import { readScenarioDocument } from '../spelling/normalise.ts';
import { restoreCookies } from '../redaction/cookies.ts';

interface SourceData {
  readonly data: DataMap;
  /** Finds the key at this path, or the element of the list or of the matrix that has its value. */
  readonly locate: (...path: Path) => Pick<Place, 'file' | 'line' | 'column'>;
  /** The definitions export that the scenario imports, without its passwords. */
  readonly imported: { readonly file: string; readonly text: string } | null;
}

/** The scenario's file with its imports, overrides and matrix values, and without defaults. Throws ScenarioError. */
export function readSourceData({ source, matrix }: Scenario): SourceData {
  const own = readScenarioDocument(source.file, source.text);
  const written = findCellValues(own, matrix);
  // While the matrix is there, a value for one of its axes only selects cells.
  applyOverride(own, ['matrix', UNSET]);
  const restore = ([path, value]: Override): Override => [path, restoreCookies(value, source)];
  const overrides = (source.overrides ?? []).map(restore);
  const isImport = ([path]: Override): boolean => path === 'definitions';
  for (const override of overrides.filter(isImport)) applyOverride(own, override);
  const { definitions } = toMap(toData(own));
  const exported =
    typeof definitions === 'string'
      ? readDefinitionsFile(source.file, definitions, locatePath(own, ['definitions'], 'value'))
      : null;
  const ignoreNotes = { note: () => {}, noteField: () => {}, reasons: new Map() };
  const document = exported === null ? own : mergeDefinitions(own, exported, [], ignoreNotes);
  for (const override of overrides.filter((each) => !isImport(each) && !each[0].startsWith('matrix')))
    applyOverride(document, override);
  for (const [path, value] of Object.entries(matrix)) {
    const node = written.get(path);
    if (node === undefined) applyOverride(document, restore([path, JSON.stringify(value)]));
    else setPath(document, path, node);
  }
  const isVaried = (path: Path): boolean =>
    [...written.values()].includes(document.yaml.getIn(path, true) as Node);
  return {
    data: toMap(toData(document)),
    locate: (...path) => {
      const part = typeof path.at(-1) === 'number' || isVaried(path) ? 'value' : 'key';
      const { file, line, column } = locatePath(document, path, part);
      return { file, line, column };
    },
    imported: exported && { file: exported.origin.file, text: exported.text },
  };
}

/** The values of the cell that the file's own matrix has. Unlike an override, they have a place in the file. */
function findCellValues(document: SourceDocument, cell: Scenario['matrix']): ReadonlyMap<string, Node> {
  const nodes = new Map<string, Node>();
  for (const [path, value] of Object.entries(cell)) {
    const values = toList(readField(readField(toData(document), 'matrix'), path));
    const index = values.findIndex((each) => JSON.stringify(each) === JSON.stringify(value));
    const node: unknown = document.yaml.getIn(['matrix', path, index], true);
    if (isNode(node)) nodes.set(path, node);
  }
  return nodes;
}
