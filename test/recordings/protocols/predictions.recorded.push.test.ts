// Promise: MQTT, STOMP and AMQP 1.0 clients fare as in real runs of random scenarios, and of hazards with their advice.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseOverride } from '../../../sim/scenario/settings/overrides.ts';
import { loadText, simulate } from '../../simulation.ts';
import { isWhole } from '../../share.ts';
import { listMisses, measureCounts, type ProtocolCounts } from './figures.ts';

interface RealProtocolRun {
  readonly counts: ProtocolCounts;
  /** The number of messages that each watcher of wills or of retained messages received. */
  readonly received?: Readonly<Record<string, number>>;
  /** How long the real node took to stop and to boot, and how long the recorder therefore waited at the end. */
  readonly measured?: readonly string[];
  /** The first seed that matches. If none does, the nearest one, and the figures that it misses. */
  readonly seed: number;
  readonly misses?: readonly string[];
}

function readRuns(set: string): Readonly<Record<string, readonly RealProtocolRun[]>> {
  return JSON.parse(readFileSync(`test/recordings/protocols/${set}/figures.json`, 'utf8'));
}

function replay(set: string, name: string, { measured = [], seed }: RealProtocolRun) {
  const file = `test/recordings/protocols/${set}/${name}.yaml`;
  const scenario = loadText(file, readFileSync(file, 'utf8'), { overrides: measured.map(parseOverride) })[0]!;
  const { result } = simulate(scenario, { seed });
  return { counts: measureCounts(scenario, result), byWorkload: result.by_workload };
}

describe.each(['drawn-58340', 'drawn-90813', 'drawn-63259', 'drawn-27185', 'designed'])('%s', (set) => {
  test.each(Object.entries(readRuns(set)))(
    '%s agrees with reality, apart from known misses',
    (name, runs) => {
      for (const run of isWhole ? runs : runs.slice(0, 1)) {
        const { counts, byWorkload } = replay(set, name, run);
        expect(listMisses(run.counts, counts)).toEqual(run.misses ?? []);
        for (const [watcher, messages] of Object.entries(run.received ?? {}))
          expect(byWorkload).toMatchObject({ [watcher]: { delivered_unique: messages } });
      }
    },
  );
});
