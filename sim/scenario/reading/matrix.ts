/** `matrix`: makes one scenario for each combination of values. The last path varies fastest, as in a CI matrix. */
import { isMap, isScalar, isSeq, type Node } from 'yaml';
import { readKeyText, locatePath, toData, type SourceDocument } from '../text/document.ts';
import type { FieldValue } from '../model-parts.ts';
import { setPath } from '../settings/overrides.ts';
import { ScenarioError } from '../problem.ts';
import { applyCellExpectations, checkCellNames } from './cell-expectations.ts';
import { formatNumber } from '../../text/phrases.ts';

export interface ExpandedCell {
  readonly document: SourceDocument;
  /** Values of this cell by path; `{}` for the single cell of a scenario without a matrix. */
  readonly values: { readonly [path: string]: FieldValue };
  /** True if `expect` has a `when`, so that other cells may expect something else. */
  readonly expectsByCell: boolean;
}

const cellLimit = 1_000;
/** Maximum number of characters that all cells read together. This many take a few seconds. */
const characterLimit = 8_000_000;

/** Makes a document for each cell. An invalid matrix gives one cell; validation reports it. Throws ScenarioError. */
export function expandMatrix(document: SourceDocument, read: () => SourceDocument): readonly ExpandedCell[] {
  const axes = readAxes(document);
  checkCellNames(document);
  if (axes.length === 0)
    return [{ document, values: {}, expectsByCell: applyCellExpectations(document, []) }];
  if (axes.some(({ path }) => path === 'definitions'))
    fail(document, ['matrix', 'definitions'], 'a matrix cannot vary the definitions file');
  const count = axes.reduce((product, { length }) => product * length, 1);
  if (count > cellLimit)
    fail(
      document,
      ['matrix'],
      `the matrix has ${formatNumber(count)} combinations, but the limit is ${formatNumber(cellLimit)}`,
    );
  if (count * (document.text.length + (document.imported?.text.length ?? 0)) > characterLimit)
    fail(document, ['matrix'], `the file is too large for a matrix of ${formatNumber(count)} combinations`);
  const cells: ExpandedCell[] = [];
  for (let index = 0; index < count; index++) {
    const cell = read();
    const data = toData(cell) as { readonly matrix?: { readonly [path: string]: readonly FieldValue[] } };
    const values: Record<string, FieldValue> = {};
    const chosen: Node[] = [];
    let rest = index;
    const strict = cell.yaml.getIn(['expect', 'strict'], true);
    for (const { path, length } of axes.toReversed()) {
      const choice = rest % length;
      rest = Math.floor(rest / length);
      const node = cell.yaml.getIn(['matrix', path, choice], true) as Node;
      chosen.push(node);
      const problem = setPath(cell, path, node);
      if (problem) fail(cell, ['matrix', path], problem.message, problem.hint);
      // An axis that replaces all expectations must not undo `--strict`.
      if (path === 'expect' && isScalar(strict)) setPath(cell, 'expect.strict', strict);
      // The source text is used, because YAML reads an unquoted 3.10 as the number 3.1.
      const isVersion = path === 'rabbitmq' && isScalar(node) && typeof node.source === 'string';
      values[path] = isVersion ? node.source! : (data.matrix?.[path]?.[choice] ?? null);
    }
    const ordered = axes.map(({ path }): [string, FieldValue] => [path, values[path] ?? null]);
    const expectsByCell = applyCellExpectations(cell, chosen);
    cells.push({ document: cell, values: Object.fromEntries(ordered), expectsByCell });
  }
  return cells;
}

function readAxes(document: SourceDocument): readonly { readonly path: string; readonly length: number }[] {
  const matrix: unknown = document.yaml.get('matrix');
  if (!isMap(matrix)) return [];
  const axes = matrix.items.map((pair) => ({
    path: readKeyText(pair) ?? '',
    length: isSeq(pair.value) ? pair.value.items.length : 0,
  }));
  return axes.every(({ length }) => length > 0) ? axes : [];
}

function fail(document: SourceDocument, path: readonly string[], message: string, hint?: string): never {
  throw new ScenarioError([{ kind: 'invalid', ...locatePath(document, path, 'key'), message, hint }]);
}
