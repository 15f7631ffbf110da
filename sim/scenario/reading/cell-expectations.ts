/**
 * `expect.when`: what holds only in the cells of a matrix that have a certain value. A cell's blocks are merged into its
 * `expect` before validation, so nothing else has to know about them.
 */
import { isMap, isNode, isScalar, isSeq, type Node, type YAMLMap } from 'yaml';
import { ScenarioError } from '../problem.ts';
import { readScenarioDocument } from '../spelling/normalise.ts';
import { locatePath, readKeyText, type SourceDocument } from '../text/document.ts';
import { didYouMean } from '../text/suggest.ts';

const WHEN = ['expect', 'when'];

/** Throws ScenarioError unless each key of `when` is a value of exactly one axis, before or after `--set`. */
export function checkCellNames(document: SourceDocument): void {
  const when = document.yaml.getIn(WHEN, true);
  if (!isMap(when)) return;
  const values = [...listAxisValues(document), ...listAxisValues(readScenarioDocument('', document.text))];
  for (const pair of when.items) {
    const name = readKeyText(pair) ?? '';
    const fail = (message: string, hint?: string): never => {
      const place = locatePath(document, [...WHEN, name], 'key');
      throw new ScenarioError([{ kind: 'invalid', ...place, message, hint }]);
    };
    const [axis, other] = new Set(values.filter(({ text }) => text === name).map(({ path }) => path));
    if (values.length === 0) fail('"when" needs a matrix with a list of words or numbers');
    if (axis === undefined) {
      const known = [...new Set(values.map(({ text }) => text))];
      fail(`the matrix has no value "${name.slice(0, 80)}"`, didYouMean(name, known));
    }
    if (other !== undefined) fail(`"${name}" is a value of both ${axis} and ${other}`);
    if (!isMap(pair.value)) fail(`"${name}" needs a map of expectations`, 'for example { lost: 0 }');
    if ((pair.value as YAMLMap).has('when')) fail('"when" cannot be nested', 'write one file for each value');
  }
}

/** Replaces `when` by the blocks that these values of the matrix select. Returns whether there was a `when`. */
export function applyCellExpectations(cell: SourceDocument, values: readonly Node[]): boolean {
  const when = cell.yaml.getIn(WHEN, true);
  if (!isMap(when)) return false;
  const names = new Set(values.map(readValueText));
  const selected = when.items.filter((pair) => names.has(readKeyText(pair)));
  const writers = new Map<string, string>();
  for (const pair of selected) {
    const name = readKeyText(pair) ?? '';
    for (const path of listReplacingPaths(pair.value as YAMLMap)) {
      const rival = writers.get(path);
      writers.set(path, name);
      if (rival === undefined) continue;
      const message = `"${rival}" and "${name}" both set ${path} for the same cell`;
      throw new ScenarioError([{ kind: 'invalid', ...locatePath(cell, [...WHEN, name], 'key'), message }]);
    }
  }
  cell.yaml.deleteIn(WHEN);
  for (const pair of selected) merge(cell, cell.yaml.get('expect') as YAMLMap, pair.value as YAMLMap);
  return true;
}

/** The paths of the values that `merge` replaces. Lists of rows are joined, so two blocks may both have them. */
function listReplacingPaths(block: YAMLMap): readonly string[] {
  return block.items.flatMap((pair) => {
    const key = readKeyText(pair) ?? '';
    if (isMap(pair.value)) return listReplacingPaths(pair.value).map((path) => `${key}.${path}`);
    return isSeq(pair.value) && pair.value.items.some(isMap) ? [] : key;
  });
}

/** Maps are merged and lists of rows are joined. Any other value replaces the shared one, unless `--set` gave that. */
function merge(cell: SourceDocument, shared: YAMLMap, own: YAMLMap): void {
  for (const pair of own.items) {
    const rival = shared.items.find((each) => readKeyText(each) === readKeyText(pair));
    if (rival === undefined) shared.items.push(pair);
    else if (isMap(rival.value) && isMap(pair.value)) merge(cell, rival.value, pair.value);
    else if (isSeq(rival.value) && isSeq(pair.value) && pair.value.items.some(isMap))
      rival.value.items.push(...pair.value.items);
    else if (!isNode(rival.value) || !cell.foreign.has(rival.value)) Object.assign(rival, pair);
  }
}

function listAxisValues({ yaml }: SourceDocument): readonly { path: string; text: string }[] {
  const matrix = yaml.get('matrix');
  return (isMap(matrix) ? matrix.items : []).flatMap((pair) =>
    (isSeq(pair.value) ? pair.value.items : []).flatMap((node) => {
      const text = readValueText(node);
      return text === undefined ? [] : { path: readKeyText(pair) ?? '', text };
    }),
  );
}

/** As it is written, because YAML reads an unquoted 3.10 as the number 3.1. Undefined for a list or a map. */
function readValueText(node: unknown): string | undefined {
  if (!isScalar(node)) return undefined;
  return typeof node.value === 'string' ? node.value : (node.source ?? String(node.value));
}
