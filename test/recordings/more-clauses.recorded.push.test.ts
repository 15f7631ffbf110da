// Each scenario in test/recordings/clauses/more/ aims at one branch of RabbitMQ's or HAProxy's source, and
// `conform --out` recorded it on a real cluster. Its faults and commands act while clients work, so timing can shift a
// few messages.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { collectEvidence } from '../../sim/tools/conform/conformance/evidence.ts';
import { asRecording, type ConformanceRecording } from '../../sim/tools/conform/conformance/recording.ts';
import { loadText, simulate } from '../simulation.ts';

const FOLDER = 'test/recordings/clauses/more';
const TOLERANCE_MESSAGES = 2;
const MOST_SEEDS = { seeds: 5, needed: 3 };
const SOME_SEEDS = { seeds: 20, needed: 2 };
const RACES = new Set(['n5-returned-peer-keeps-its-queues.yaml', 'httpchk-isolated-for-long.yaml']);
/** Timing decides the size of the damage, so only its kind is compared. */
const SIZED_BY_TIMING = new Set([
  'k1-stream-failover-inside-a-chunk.yaml',
  'l2-policy-edit-restarts-link.yaml',
]);

type Metrics = Readonly<Record<string, number>>;

function compareCounts(metrics: Metrics, recording: ConformanceRecording): string[] {
  return Object.entries(recording.workload_figures!).flatMap(([workload, counts]) =>
    ['confirmed', 'delivered'].flatMap((count) => {
      const name = `${count} of workload ${workload}`;
      const [simulated, real] = [metrics[name] ?? 0, counts[count]?.[0] ?? 0];
      return Math.abs(simulated - real) <= TOLERANCE_MESSAGES ? [] : `${name}: ${simulated}, really ${real}`;
    }),
  );
}

function compareDamage(metrics: Metrics, recording: ConformanceRecording): string[] {
  return ['confirmed_lost', 'unconfirmed_lost', 'duplicated'].flatMap((name) => {
    const [simulated, real] = [metrics[name]!, recording.figures[name]?.[0]];
    // A real run cannot count the losses of a stream.
    return real === undefined || simulated > 0 === real > 0 ? [] : `${name}: ${simulated}, really ${real}`;
  });
}

const files = readdirSync(FOLDER).filter((file) => file.endsWith('.yaml'));

test.each(files)('%s agrees with the real run', (name) => {
  const file = `${FOLDER}/${name}`;
  const scenario = loadText(file, readFileSync(file, 'utf8'))[0]!;
  const recording = asRecording(JSON.parse(readFileSync(file.replace(/yaml$/, 'json'), 'utf8')));
  const compare = SIZED_BY_TIMING.has(name) ? compareDamage : compareCounts;
  const { seeds, needed } = RACES.has(name) ? SOME_SEEDS : MOST_SEEDS;
  const differences = Array.from({ length: seeds }, (_, index) =>
    compare(collectEvidence(simulate(scenario, { seed: index + 1 }).result).metrics, recording),
  );
  const agreeing = differences.filter((found) => found.length === 0);
  expect(agreeing.length >= needed ? [] : differences.flat()).toEqual([]);
});
