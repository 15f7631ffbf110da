// Promise: clients of MQTT, STOMP and AMQP 1.0 fare as they did on real clusters.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { loadText, simulate } from '../../simulation.ts';
import { listMisses, measureCounts } from './figures.ts';
import recorded from './figures.json' with { type: 'json' };

type RecordingName = keyof typeof recorded;

/** The first seed that matches, where that is not 1. */
const SEEDS: Readonly<Partial<Record<RecordingName, number>>> = {
  'a3-classic-kill-3.13': 3,
  'm06-mirrored-partition-3.13': 6,
};

/** For each real run, the figures in which that seed differs. */
const KNOWN_MISSES: Readonly<Partial<Record<RecordingName, readonly (readonly string[])[]>>> = {
  // Where autoheal keeps the majority's copy, the simulated subscriber stays with the other leader.
  'm06-mirrored-partition-3.13': [[], ['confirmed_lost']],
  // A PINGREQ coincides with the freeze. In the second real run it was still answered.
  'm13-sensors-freeze-4.2': [[], ['unconfirmed_lost']],
  // Two publishes coincide with the kill. The real node still took them.
  'm15-sensors-kill-3.13': [['unconfirmed_lost'], ['unconfirmed_lost']],
};

function listRunMisses(name: RecordingName, edit = (text: string) => text) {
  const file = `test/recordings/protocols/${name}.yaml`;
  const scenario = loadText(file, edit(readFileSync(file, 'utf8')))[0]!;
  const simulated = measureCounts(scenario, simulate(scenario, { seed: SEEDS[name] ?? 1 }).result);
  return recorded[name].map((real) => listMisses(real, simulated));
}

test.each(Object.keys(recorded) as RecordingName[])(
  '%s agrees with its real runs, apart from known misses',
  (name) => {
    expect(listRunMisses(name)).toEqual(KNOWN_MISSES[name] ?? [[], []]);
  },
);

test('the runs with a coincidence agree if the fault comes 20 ms later', () => {
  const delay = (text: string): string => text.replace('at: 8s', 'at: 8020ms');
  expect(listRunMisses('m13-sensors-freeze-4.2', delay)[1]).toEqual([]);
  expect(listRunMisses('m15-sensors-kill-3.13', delay)).toEqual([[], []]);
});
