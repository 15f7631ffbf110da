// The task that draws races, stores their real runs, and sums up the comparison.
import { mkdtempSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { expect, test } from 'vitest';
import { judgeAdvice } from '../../bench/races/advice.ts';
import { formatMatchSummary, formatRaceSummary, listRequiredOutcomes } from '../../bench/races/compare.ts';
import { drawFailovers } from '../../bench/races/draw-failovers.ts';
import { drawSites } from '../../bench/races/draw-sites.ts';
import { drawStreams } from '../../bench/races/draw-streams.ts';
import { drawTraffic } from '../../bench/races/draw-traffic.ts';
import { drawRaces, type RaceTraits } from '../../bench/races/draw.ts';
import { appendRun, readRaces, saveCompactly, writeScenarios } from '../../bench/races/folder.ts';
import { type ComparedMetrics, matchRuns } from '../../sim/tools/conform/conformance/match.ts';
import { compareOutcomes } from '../../sim/tools/conform/conformance/outcome.ts';
import { showsOutcome } from '../../sim/tools/conform/recording.ts';
import { refuseUndoable } from '../../sim/tools/conform/refusals.ts';
import { loadText } from '../simulation.ts';

test.each([1, 2, 3, 4])('draw %i covers every trait, and a real cluster can run it', (seed) => {
  const races = drawRaces(seed, 15);
  const traits = races.map((race) => race.traits);
  const countKinds = (key: keyof RaceTraits): number => new Set(traits.map((one) => one[key])).size;
  expect((['release', 'strategy', 'size', 'fault', 'length'] as const).map(countKinds)).toEqual([
    3, 4, 3, 6, 4,
  ]);
  // Packet loss may go undetected however long it lasts.
  const detected = traits.filter(
    ({ queue, fault, length }) => queue === 'mirrored' && fault !== 'loss' && length.endsWith('above'),
  );
  expect(detected.length).toBeGreaterThanOrEqual(8);
  for (const { name, text } of races) {
    const scenario = loadText(`${name}.yaml`, text)[0]!;
    refuseUndoable(scenario);
    expect(showsOutcome(scenario)).toBe(true);
  }
  expect(drawRaces(seed, 20).slice(0, 15)).toEqual(races);
});

test('saving keeps every outcome, with one timeline for each, and replaces no other scenario', () => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'races-'));
  const { name, text } = drawRaces(1, 1)[0]!;
  writeScenarios(folder, [{ name, text }]);
  for (const outcome of ['kept', 'lost', 'lost'] as const)
    appendRun(folder, name, { outcome, broker: 'any', machine: 'quiet', counts: {}, timeline: ['1 event'] });
  const saved = path.join(folder, 'saved');
  saveCompactly(saved, readRaces(folder));
  expect(readRaces(saved)[0]!.runs.map(({ outcome, timeline }) => [outcome, timeline?.length])).toEqual([
    ['kept', 1],
    ['lost', 1],
    ['lost', undefined],
  ]);
  expect(() => writeScenarios(saved, [{ name, text: 'nodes: [a]' }])).toThrow('another scenario');
});

test('one real loss must be reached, and other outcomes if they occurred twice', () => {
  expect(listRequiredOutcomes(['kept', 'kept', 'queue down', 'lost, partitioned'])).toEqual([
    'kept',
    'lost, partitioned',
  ]);
});

test('the summary counts misses, shares outside their intervals, and noise', () => {
  const summary = formatRaceSummary([
    { name: 'same', shares: compareOutcomes(['kept', 'lost'], ['kept', 'lost']) },
    { name: 'other', shares: compareOutcomes(['kept', 'lost'], ['kept', 'queue down']) },
  ]);
  expect(summary.match(/(?<=: )\d+ of \d+/g)).toEqual(['1 of 4', '1 of 2', '0 of 0', '1 of 2', '1 of 2']);
  expect(summary).toContain('other: lost (1 of 2)');
});

test.each([1, 2])('failovers %i have each fault with each queue, and a real cluster can run them', (seed) => {
  const failovers = drawFailovers(seed, 12);
  const traits = failovers.map((one) => one.traits);
  expect(new Set(traits.map(({ queue, fault }) => `${queue} ${fault}`)).size).toBe(12);
  expect(new Set(traits.map(({ queue, release }) => `${queue} ${release}`)).size).toBe(8);
  expect(traits.filter(({ ticktimeS }) => ticktimeS === 60)).toHaveLength(6);
  for (const { name, text } of failovers) refuseUndoable(loadText(`${name}.yaml`, text)[0]!);
  expect(drawFailovers(seed, 24).slice(0, 12)).toEqual(failovers);
});

test.each([1, 2])(
  'streams %i have each release with a replaced node, and a real cluster can run them',
  (seed) => {
    const streams = drawStreams(seed, 12);
    const traits = streams.map((one) => one.traits);
    expect(
      new Set(traits.filter(({ fault }) => fault === 'replace').map(({ release }) => release)).size,
    ).toBe(4);
    expect(traits.filter(({ publishesElsewhere }) => publishesElsewhere)).toHaveLength(6);
    expect(traits.filter(({ storesOffset }) => storesOffset)).toHaveLength(6);
    for (const { name, text } of streams) refuseUndoable(loadText(`${name}.yaml`, text)[0]!);
    expect(drawStreams(seed, 24).slice(0, 12)).toEqual(streams);
  },
);

test.each([1, 2])('sites %i have each fault, and each link on each release', (seed) => {
  const sites = drawSites(seed, 6);
  expect(new Set(sites.map(({ traits }) => traits.fault)).size).toBe(6);
  expect(new Set(sites.map(({ traits }) => `${traits.link} ${traits.release.name}`)).size).toBe(6);
  for (const { name, text } of sites) refuseUndoable(loadText(`${name}.yaml`, text)[0]!);
  expect(drawSites(seed, 12).slice(0, 6)).toEqual(sites);
});

test('traffic has each fault with light and heavy traffic, and a real cluster can run it', () => {
  const drawn = drawTraffic(1, 14);
  expect(new Set(drawn.map(({ traits }) => `${traits.traffic} ${traits.fault}`)).size).toBe(14);
  for (const { name, text } of drawn) refuseUndoable(loadText(`${name}.yaml`, text)[0]!);
  expect(drawTraffic(1, 20).slice(0, 14)).toEqual(drawn);
});

test('a folder can hold the metrics of another recorder, but none that is unknown', () => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'races-'));
  writeScenarios(folder, [{ name: 'one', text: 'name: one\nnodes: [a]' }]);
  writeFileSync(path.join(folder, 'figures.json'), '{ "one": [{ "drained": 3 }] }');
  expect(readRaces(folder)[0]!.imported).toEqual([{ metrics: { drained: 3 } }]);
  writeFileSync(path.join(folder, 'figures.json'), '{ "one": [{ "draind": 3 }] }');
  expect(() => readRaces(folder)).toThrow('figures.json');
});

const matchOne = (real: ComparedMetrics, ...seeds: ComparedMetrics[]) =>
  matchRuns(
    [real],
    seeds.map((metrics, index) => ({ seed: index + 1, metrics })),
  );

test('the summary counts likely and matched runs, the mirrored ones, and near seeds', () => {
  const summary = formatMatchSummary([
    { name: 'a', isMirrored: false, matches: matchOne({ outage: 10 }, { outage: 70 }, { outage: 11 }) },
    { name: 'b', isMirrored: true, matches: matchOne({ duplicates: 1 }, { duplicates: 250 }) },
    {
      name: 'c',
      isMirrored: false,
      matches: matchOne({ lost: 1 }, { lost: 1 }, ...Array.from({ length: 10 }, () => ({ lost: 0 }))),
    },
  ]);
  expect(summary.match(/(?<=: )\d+ of \d+/g)).toEqual(['1 of 3', '2 of 3', '1 of 11', '0 of 1', '2 of 14']);
  expect(summary).toContain('c: Run 1 is UNLIKELY');
});

test('advice is judged by column on each side, and an unmeasured column is no improvement', () => {
  const before = { lost: 500, stuck: 90, outage: 80, duplicates: 0, partitioned: 1 };
  const advised = matchOne(
    { lost: 0, outage: 79, duplicates: 50, partitioned: 0 },
    { lost: 0, stuck: 0, outage: 11, duplicates: 0, partitioned: 0 },
  );
  expect(judgeAdvice(matchOne(before, before), advised).map(Object.values)).toEqual([
    ['lost', 'better', 'better'],
    ['stuck', 'better', 'not measured'],
    ['duplicates', 'same', 'worse'],
    ['outage', 'better', 'same'],
    ['ends', 'better', 'better'],
  ]);
});
