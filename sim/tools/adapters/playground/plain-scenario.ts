/** Writes changes and the cells of a matrix into a scenario's text, so that the text alone says what runs. */
import { isMap, isNode, isScalar, isSeq } from 'yaml';
import { fail } from '../../../kernel/invariant.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import { inspectCopy, toWrittenForm } from '../../../fixes/edits/sites.ts';
import { createPatch } from '../../../fixes/patch-file/patch.ts';
import { rewriteScenario } from '../../../fixes/patch-file/rewrite-scenario.ts';
import { isSameData } from '../../../fixes/patch-file/rewrite-yaml.ts';
import type { FieldValue, Scenario } from '../../../scenario/model.ts';
import { type Override, parseOverride } from '../../../scenario/settings/overrides.ts';
import { UNSET } from '../../../scenario/settings/setting.ts';
import { readScenarioDocument } from '../../../scenario/spelling/normalise.ts';
import { replacePath } from '../../../scenario/text/data-paths.ts';
import { readKeyText } from '../../../scenario/text/document.ts';
import { findChosenCell, loadAllCells, type PlayExperiment, type PlaySource } from './experiment.ts';
import { type EditedSource, loadEdited } from './load-edited.ts';
import { type PathValue, removeValue, setValue, setValues, toPathValue } from './rewrite.ts';

/** The text with these values, in their order. Null if one of them has no place. */
export function changeValues(source: EditedSource, values: readonly PathValue[]): string | null {
  const patched = source.files && tryIfValid(() => patchImporting(source, values));
  return patched ?? setValues(source.text, values);
}

/** A row of an imported file is not in the text. A patch knows these rows, and adds one that replaces it. */
function patchImporting(source: EditedSource, values: readonly PathValue[]): string | null {
  const scenario = loadEdited(source).scenarios[0]!;
  const set = values.map(([path, value]) => `${path}=${value === UNSET ? value : JSON.stringify(value)}`);
  const [wanted] = inspectCopy(scenario, scenario.source.text, set.map(parseOverride)).written();
  if (isSameData(wanted, toWrittenForm(scenario))) return source.text;
  const patch = createPatch(scenario, set);
  if (patch === null) return null;
  // The unchanged lines come from the source, because the patch lacks the outdated expectations.
  const lines = source.text.split(/(?<=\n)/).values();
  return patch.lines
    .flatMap(({ sign, text }) => {
      if (sign === '+') return text;
      const { value = '' } = lines.next();
      return sign === '-' ? [] : value;
    })
    .join('');
}

/** The text with the changes of `--set`. Throws if one has no place, which cannot happen if it was loaded with them. */
export function applyOverrides(source: PlaySource, overrides: readonly Override[]): string {
  return overrides.map(toPathValue).reduce((text, [path, value]) => {
    const isAxis = Object.hasOwn(listCells(text)[0] ?? {}, path);
    // As on the command line, a value for an axis becomes its only value.
    const changed = isAxis
      ? setValue(text, `matrix.${path}`, value === UNSET ? value : [value])
      : changeValues({ ...source, text }, [[path, value]]);
    return changed ?? fail('a value has no place in the scenario, although it could be read with it');
  }, source.text);
}

/** The values of each cell, in the order in which the cells run. Empty if the text has no valid matrix. */
export function listCells(text: string): readonly Scenario['matrix'][] {
  const matrix = tryIfValid(() => readScenarioDocument('', text).yaml.get('matrix'));
  if (!isMap(matrix) || matrix.items.length === 0) return [];
  return matrix.items.reduce<readonly Scenario['matrix'][]>(
    (cells, pair) => {
      const path = readKeyText(pair) ?? '';
      const values = isSeq(pair.value) ? pair.value.items.map((item) => readAxisValue(path, item)) : [];
      return cells.flatMap((cell) => values.map((value) => ({ ...cell, [path]: value })));
    },
    [{}],
  );
}

/** A version keeps its text, because YAML reads an unquoted 3.10 as the number 3.1. */
function readAxisValue(path: string, node: unknown): FieldValue {
  if (path.endsWith('rabbitmq') && isScalar(node) && node.source !== undefined) return node.source;
  return isNode(node) ? (node.toJSON() as FieldValue) : null;
}

/** The index of the cell that an experiment names. 0 if it names none, or cannot be loaded. */
export function findCellIndex(experiment: PlayExperiment): number {
  if (Object.keys(experiment.matrix ?? {}).length === 0) return 0;
  const scenarios = tryIfValid(() => loadAllCells(experiment));
  return scenarios === null ? 0 : scenarios.indexOf(findChosenCell(scenarios, experiment));
}

/** The text of one cell, without the matrix. A text without that cell, or with errors, stays as it is. */
export function writeCell(source: EditedSource, index: number): string {
  const cell = listCells(source.text)[index];
  const scenario = cell && tryIfValid(() => loadEdited(source).scenarios[index]);
  if (!cell || !scenario) return source.text;
  const { hazard, isOfCell, written } = scenario.expect ?? {};
  // `expect.when` needs the matrix, so the cell gets the expectations that apply to it.
  const own = isOfCell
    ? rewriteScenario(source.text, (data) => replacePath(data, ['expect'], written))
    : source.text;
  const text = removeValue(own, ['matrix']);
  // The expectation of a hazard names the cells in which it occurs, and these are gone.
  const expecting =
    hazard === undefined ? text : removeValue(text, ['expect', 'hazard', ...(hazard.here ? ['cells'] : [])]);
  return changeValues({ ...source, text: expecting }, Object.entries(cell)) ?? source.text;
}
