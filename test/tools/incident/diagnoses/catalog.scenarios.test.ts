// Every signature has a log that shows it: a trimmed recording of a real broker, or a line written after its source.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { groupBy } from '../../../../sim/kernel/get-or-insert.ts';
import { signatures } from '../../../../sim/tools/incident/diagnoses/catalog/catalog.ts';
import { components } from '../../../../sim/tools/incident/diagnoses/catalog/components.ts';
import type { BrokerComponent } from '../../../../sim/tools/incident/diagnoses/signature.ts';
import { diagnosed } from './diagnosed.ts';

function readSections(file: string): readonly (readonly [name: string, log: string])[] {
  const text = readFileSync(new URL(file, import.meta.url), 'utf8');
  return text
    .split(/^==> /m)
    .slice(1)
    .map((section) => [section.slice(0, section.indexOf(' <==')), section.slice(section.indexOf('\n') + 1)]);
}

/** The name of a recording is the failure that was provoked, followed by the diagnosis that must come first. */
const recordings = ['3.10', '4.2'].flatMap((version) =>
  readSections(`recorded/${version}.txt`).map(([name, log]) => {
    const [failure = '', kind = ''] = name.split(': ');
    return { version, failure, kind, log };
  }),
);
const samples = readSections('samples.txt').map(([kind, log]) => ({ kind, log }));

test.each(recordings.filter(({ kind }) => kind !== 'none'))(
  'RabbitMQ $version, $failure: $kind',
  async ({ kind, log }) => {
    const { data, answer } = await diagnosed(log);
    expect(data.diagnoses[0]?.kind).toBe(kind);
    expect(answer.kind).not.toBe('nothing');
    expect(JSON.stringify([data, answer])).not.toMatch(/SECRET|4111|hunter2|undefined|NaN/);
  },
);

test.each(recordings.filter(({ kind }) => kind === 'none'))(
  'RabbitMQ $version, $failure: stays quiet',
  async ({ log }) => {
    const { data, answer } = await diagnosed(log);
    expect(answer).toMatchObject({ kind: 'nothing', gravity: 'good' });
    expect(data.diagnoses.filter(({ severity }) => severity !== 'info')).toEqual([]);
    expect(data.unrecognized).toEqual([]);
  },
);

test.each(samples)('the sample of $kind is diagnosed as that and nothing else', async ({ kind, log }) => {
  const { data } = await diagnosed(log);
  // The crash of a known component is reported beside the problem that is its reason.
  expect(
    data.diagnoses.filter(({ caused_by: cause }) => cause !== kind).map((diagnosis) => diagnosis.kind),
  ).toEqual([kind]);
  expect(data.diagnoses.flatMap(({ summary, cause, fix }) => [summary, cause, fix]).join('\n')).not.toMatch(
    /undefined|NaN| {2}|\(\)|""/,
  );
});

test('every signature has a recording or a sample', async () => {
  const results = await Promise.all(recordings.map(({ log }) => diagnosed(log)));
  const recorded = new Set(results.flatMap(({ data }) => data.diagnoses.map(({ kind }) => kind)));
  const sampled = new Set(samples.map(({ kind }) => kind));
  // A sample must not silently stand in for a recording of a real broker.
  expect([...recorded].toSorted()).toMatchSnapshot();
  const missing = signatures.filter(({ kind }) => !recorded.has(kind) && !sampled.has(kind));
  expect(missing.map(({ kind }) => kind)).toEqual([]);
});

test('the variants of each kind are unique, and their relations name known kinds and form no cycle', () => {
  const byKind = groupBy(signatures, ({ kind }) => kind);
  expect(new Set(signatures.map(({ kind, variant }) => `${kind} ${variant}`)).size).toBe(signatures.length);
  const ofCrashes = Object.values<BrokerComponent>(components).map(
    ({ crash }) => crash?.kind ?? 'process_crashed',
  );
  const related = signatures.flatMap(({ explains = [], refines = [] }) => [...explains, ...refines]);
  expect(related.filter((kind) => !byKind.has(kind) && !ofCrashes.includes(kind))).toEqual([]);
  const cyclesFrom = (path: readonly string[]): readonly string[] =>
    (byKind.get(path.at(-1)!) ?? [])
      .flatMap(({ explains = [] }) => explains)
      .flatMap((next) => (path.includes(next) ? [[...path, next].join(' > ')] : cyclesFrom([...path, next])));
  expect(signatures.flatMap(({ kind }) => cyclesFrom([kind]))).toEqual([]);
});
