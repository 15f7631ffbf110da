// Promise: a real broker did what each claim of scenarios/ha-semantics says, and `conform` agrees with its recording.
import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import {
  CLAIM_RECORDINGS_FOLDER,
  listClaimFiles,
  locateRecording,
  UNRECORDED_CLAIMS,
} from '../../bench/ha-semantics/claims.ts';
import { checkRecordedRun } from '../../bench/ha-semantics/recorded-checks.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { compareWithSeeds } from '../../sim/tools/conform/compare-with-seeds.ts';
import { sumPublishingRate } from '../../sim/tools/conform/conformance/tolerance.ts';
import { simulateSeeds } from '../../sim/tools/conform/simulate-seeds.ts';
import { readRecording } from '../../sim/tools/conform/stored-recording.ts';
import { loadFile } from '../simulation.ts';

/** More seeds run only if these differ from the recording. */
const SEEDS = 3;

const files = listClaimFiles()
  .filter((file) => !UNRECORDED_CLAIMS.has(file))
  .map((file) => [file, loadFile(file)] as const);
const cells = files.flatMap(([, own]) => own);

/** Throws if the scenario has changed since it was recorded. */
function read(cell: Scenario) {
  return readRecording(locateRecording(cell), cell, expect.unreachable);
}

test('each cell has a recording, and each recording a cell', () => {
  const stored = readdirSync(CLAIM_RECORDINGS_FOLDER).map((file) => `${CLAIM_RECORDINGS_FOLDER}/${file}`);
  expect(stored.toSorted()).toEqual(cells.map(locateRecording).toSorted());
});

describe.each(cells.map((cell) => [locateRecording(cell), cell] as const))('%s', (_, cell) => {
  test('the real run meets the expectations of the claim', () => {
    const checks = checkRecordedRun(cell, read(cell));
    expect(checks).not.toEqual([]);
    expect(checks.filter(({ held }) => !held)).toEqual([]);
  });

  test('conform agrees with it', async () => {
    const { agrees, rows, matches } = await compareWithSeeds(
      { recording: read(cell), seeds: SEEDS, ratePerSecond: sumPublishingRate(cell.workloads) },
      (more) => simulateSeeds(cell, { ...more, observe: null }, { jobs: 1 }),
    );
    expect({
      agrees,
      differences: [
        ...rows.filter(({ verdict }) => verdict === 'unexplained'),
        ...matches!.real[0]!.differences,
      ],
    }).toEqual({ agrees: true, differences: [] });
  });
});

test.each(files.filter(([, own]) => own.length > 1))('%s: the real runs tell its cells apart', (_, own) => {
  const [first, last] = [own[0]!, own.at(-1)!];
  const crossed = [...checkRecordedRun(first, read(last)), ...checkRecordedRun(last, read(first))];
  expect(crossed.some(({ held }) => !held)).toBe(true);
});
