// Each scenario in test/recordings/clauses/ aims at one branch of RabbitMQ's source, and `conform --out` recorded it on
// a real cluster. None is a race, so every seed must count exactly what every real run did.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { collectEvidence } from '../../sim/tools/conform/conformance/evidence.ts';
import { asRecording } from '../../sim/tools/conform/conformance/recording.ts';
import { loadText, simulate } from '../simulation.ts';

const FOLDER = 'test/recordings/clauses';
const SEEDS = [1, 2, 3];
const COUNTS = [
  'published',
  'confirmed',
  'nacked',
  'delivered',
  'delivered_unique',
  'duplicated',
  'drained_deliveries',
  'never_seen',
];

const files = readdirSync(FOLDER).filter((file) => file.endsWith('.yaml'));

test.each(files)('%s has the real counts of messages', (name) => {
  const file = `${FOLDER}/${name}`;
  const scenario = loadText(file, readFileSync(file, 'utf8'))[0]!;
  const recording = asRecording(JSON.parse(readFileSync(file.replace(/yaml$/, 'json'), 'utf8')));
  for (const seed of SEEDS) {
    const { metrics } = collectEvidence(simulate(scenario, { seed }).result);
    for (let repeat = 0; repeat < recording.repeats; repeat += 1)
      expect(metrics).toMatchObject(
        Object.fromEntries(COUNTS.map((count) => [count, recording.figures[count]![repeat]])),
      );
  }
});
