// Promise: the blamed step is a cause, and the advice does what it says. Both checks need further runs, so each takes a
// share of the files.
import { expect, test } from 'vitest';
import { checkRun, type Depth } from '../../bench/checker/check.ts';
import { writeResult } from '../../sim/output/document/json/write-result.ts';
import { listBreaches } from '../output/document/json/result-contract.ts';
import { share } from '../share.ts';
import { type BundledFile, bundledPaths, isIncident } from '../../bench/shared/bundled-file.ts';

const paths = bundledPaths.filter((path) => !isIncident(path));
const blamePaths = share(paths, 10);
/** A trial of the first comes close to the search's limit of events. */
const advicePaths = ['scenarios/broker/poison-message.yaml', ...share(paths, 50)];

export function testBlame(file: BundledFile): void {
  if (!blamePaths.includes(file.path)) return;
  test('the answer blames steps without which the effect goes away', () => {
    expect(findViolations(file, { blame: true })).toEqual([]);
  });
}

export function testPublicResult(file: BundledFile): void {
  test('the result in JSON keeps its schema, and its outcomes add up', () => {
    const results = file.recordFirstRuns().map(({ run }) => writeResult(run.result, true));
    expect(results.flatMap(listBreaches)).toEqual([]);
  });
}

export function testAdvice(file: BundledFile): void {
  if (!advicePaths.includes(file.path)) return;
  test('the answer gives advice that does what it says', () => {
    expect(findViolations(file, { advice: true })).toEqual([]);
  });
}

function findViolations(file: BundledFile, depth: Depth): readonly object[] {
  return file.recordFirstRuns().flatMap((recording) =>
    checkRun(recording, { ...depth, pictures: false }).map((violation) => ({
      matrix: recording.scenario.matrix,
      ...violation,
    })),
  );
}
