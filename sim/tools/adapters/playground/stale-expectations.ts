/** Takes expectations out of a scenario's text, and leaves a comment in their place. */
import type { CheckedExpectation } from '../../../analysis/result/checked-expectation.ts';
import type { Problem } from '../../../scenario/problem.ts';
import { readScenarioYaml } from '../../../scenario/spelling/normalise.ts';
import { readPath } from '../../../scenario/text/data-paths.ts';
import type { Data, Path } from '../../../scenario/text/document.ts';
import { removeValue } from './rewrite.ts';

/** True for the keys of `expect` whose parts mean nothing on their own. */
export function isIndivisible(path: Path): boolean {
  return path.length === 2 && (path[1] === 'any_of' || path[1] === 'hazard');
}

/** Removes those of the checks that the text spells out. */
export function removeExpectations(text: string, checks: readonly CheckedExpectation[]): string {
  const data = readScenarioYaml('', text);
  const written = checks
    .map(({ path, expected }) => ({ path: findWrittenPart(data, path), expected }))
    .filter(({ path }) => path.length > 1);
  // Later rows go first, so that the others keep their indexes.
  const paths = [...new Map(written.map(({ path }) => [path.join(), path])).values()].toSorted(
    (a, b) => readRow(b) - readRow(a),
  );
  const comments = written.map(
    ({ expected }) => `# No longer expected: ${expected.replaceAll(/\s+/g, ' ')}\n`,
  );
  return `${paths.reduce(removeValue, text).trimEnd()}\n${comments.join('')}`;
}

/** `blanked` is `text` as `loadEdited` returns it. The blanks go, and a comment says why each expectation did. */
export function removeOutdatedExpectations(
  text: string,
  blanked: string,
  outdated: readonly Problem[],
): string {
  if (outdated.length === 0) return text;
  const lines = text.split('\n');
  const kept = blanked.split('\n').filter((line, nth) => line === lines[nth] || line.trim() !== '');
  const comments = outdated.map(
    ({ message }) => `# An expectation was removed: ${message.replaceAll(/\s+/g, ' ')}\n`,
  );
  return `${kept.join('\n').trimEnd()}\n${comments.join('')}`;
}

/** Without `expect`, `run` only asks a question, and `test` still fails on any damage. */
export function removeAllExpectations(text: string): string {
  return `${removeValue(text, ['expect']).trimEnd()}\n# The expectations were written for the scenario before its changes.\n`;
}

/** The path as far as the text has it. A row of a list is only removed whole. */
function findWrittenPart(data: Data, path: Path): Path {
  const length = path.findIndex(
    (_, nth) =>
      typeof path[nth - 1] === 'number' ||
      isIndivisible(path.slice(0, nth)) ||
      readPath(data, path.slice(0, nth + 1)) === undefined,
  );
  return length === -1 ? path : path.slice(0, length);
}

function readRow(path: Path): number {
  const last = path.at(-1);
  return typeof last === 'number' ? last : -1;
}
