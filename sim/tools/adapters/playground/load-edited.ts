/**
 * Loads a scenario that was edited in the playground. An edit can make an expectation invalid, as when the run now ends
 * before its `time`. Such expectations are left out, so that there is still a result.
 */
import { isMap, isNode, isPair, isSeq, type YAMLMap, type YAMLSeq } from 'yaml';
import { isSameData } from '../../../fixes/patch-file/rewrite-yaml.ts';
import { applySplices, YamlWriter } from '../../../fixes/patch-file/yaml-writer.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Problem } from '../../../scenario/problem.ts';
import { readPath } from '../../../scenario/text/data-paths.ts';
import {
  type Path,
  readDocument,
  readKeyText,
  toList,
  tryReadYaml,
} from '../../../scenario/text/document.ts';
import { inspectAllCells, loadAllCells, type PlayExperiment, type PlaySource } from './experiment.ts';
import { hasAnchor } from './rewrite.ts';
import { isIndivisible } from './stale-expectations.ts';

export type EditedSource = PlaySource & Pick<PlayExperiment, 'written' | 'wasExpectValid'>;

interface LoadedEdit {
  /** One for each cell of the matrix. */
  readonly scenarios: readonly Scenario[];
  /** The text with blanks in place of the outdated expectations, so that every line keeps its number. */
  readonly text: string;
  /** Why each of these is invalid now. */
  readonly outdated: readonly Problem[];
}

/** A key of a map or a row of a list, on the way from `expect` to a problem. */
interface WrittenPart {
  readonly owner: YAMLMap | YAMLSeq;
  readonly item: unknown;
  readonly path: Path;
}

/** Throws ScenarioError with all other problems, which include the mistakes in newly typed expectations. */
export function loadEdited(source: EditedSource): LoadedEdit {
  const outdated: Problem[] = [];
  let { text } = source;
  // Leaving out one expectation can make another invalid, as `all_reached` is without `any_of`.
  for (;;) {
    const { scenarios, problems } = inspectAllCells({ ...source, text });
    if (problems.length === 0) return { scenarios, text, outdated };
    const known = outdated.length;
    for (const problem of problems) {
      const parts = problem.file === source.file ? locateExpectation(text, problem) : [];
      if (parts.length === 0 || !isOlderThanEdit(source, text, parts.at(-1)!.path)) continue;
      outdated.push(problem);
      text = blankOut(text, parts);
    }
    if (outdated.length === known) return { scenarios: loadAllCells({ ...source, text }), text, outdated };
  }
}

function isOlderThanEdit(source: EditedSource, text: string, path: Path): boolean {
  const { written = source.text, wasExpectValid = false } = source;
  if (wasExpectValid) return true;
  if (written === source.text) return false;
  const before = tryReadYaml(written);
  // Rows may have been added or removed above this one.
  const older =
    typeof path.at(-1) === 'number' ? toList(readPath(before, path.slice(0, -1))) : [readPath(before, path)];
  const present = readPath(tryReadYaml(text), path);
  return older.some((each) => isSameData(each, present));
}

/** The parts from `expect` down to the expectation that has the problem. Empty if the problem is elsewhere. */
function locateExpectation(text: string, { line, column }: Problem): readonly WrittenPart[] {
  const offset = text.split('\n', line - 1).reduce((sum, each) => sum + each.length + 1, column - 1);
  const contains = (node: unknown): boolean =>
    isNode(node) && node.range![0] <= offset && offset < node.range![1];
  const parts: WrittenPart[] = [];
  let owner: unknown = readDocument('', text).yaml.contents;
  while (isMap(owner) || isSeq(owner)) {
    const items: readonly unknown[] = owner.items;
    const item = items.find((each) => (isPair(each) ? [each.key, each.value] : [each]).some(contains));
    // The problem is about the whole collection, or about a part that is already left out.
    if (item === undefined) return owner.range![0] === offset ? parts : [];
    const path = [
      ...(parts.at(-1)?.path ?? []),
      isPair(item) ? (readKeyText(item) ?? '') : items.indexOf(item),
    ];
    if (path[0] !== 'expect') return [];
    parts.push({ owner, item, path });
    if (!isPair(item) || contains(item.key) || isIndivisible(path)) break;
    owner = item.value;
  }
  return parts;
}

/** Replaces the last of the parts by blanks, with the maps and lists that have nothing else. */
function blankOut(text: string, parts: readonly WrittenPart[]): string {
  const part = parts.findLast(({ owner }) => owner.items.length > 1) ?? parts[0]!;
  // Other expectations may use an anchor of this one, so then all of them go.
  const { owner, item } = hasAnchor(isPair(part.item) ? part.item.value : part.item) ? parts[0]! : part;
  const splices = new YamlWriter(text)
    .remove(owner, new Set([item]))
    .map(({ start, end }) => ({ start, end, text: text.slice(start, end).replaceAll(/[^\n]/g, ' ') }));
  return applySplices(text, splices);
}
