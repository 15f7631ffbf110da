// `conform` with a stored recording, which needs no broker.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  asRecording,
  type ConformanceRecording,
} from '../../../../sim/tools/conform/conformance/recording.ts';
import { hashScenario } from '../../../../sim/tools/conform/scenario-hash.ts';
import { readRecording } from '../../../../sim/tools/conform/stored-recording.ts';
import { loadText } from '../../../simulation.ts';
import { scenarioWith } from '../../../tools/conform/scenario.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const read = (file: string): string => readFileSync(file, 'utf8');
const TEXT = `name: small
rabbitmq: "3.13"
nodes: [mq1]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 1/s, messages: 5, confirms: true } }
chaos: [{ at: 8s, freeze: mq1, for: 1s }]
settle: 2s
`;
const NONE = { lost: [], duplicated: [], redelivered: [], traffic: [] };
const OLD = { scenario_hash: undefined, timelines: undefined };
const hash = (text: string): string => hashScenario(loadText('any.yaml', text)[0]!);

function conform(changes: Partial<ConformanceRecording>, words: readonly string[] = [], text = TEXT) {
  const recording: ConformanceRecording = {
    name: 'small',
    description: '',
    broker: 'RabbitMQ 3.13.7',
    machine: 'quiet',
    scenario_hash: hash(TEXT),
    repeats: 2,
    figures: { published: [5, 5] },
    queue_figures: {},
    confirm_latency: {},
    answers: {},
    times: {},
    command_seconds: [],
    runs: [{ lost: 0 }, { lost: 0 }],
    timelines: [{ ...NONE, lost: [[30, 1_234_567]] }, NONE],
    ...changes,
  };
  const stored = fileWith('small.json', JSON.stringify(recording));
  return perform(['conform', fileWith('small.yaml', text), '--recording', stored, '--seeds', '3', ...words]);
}

test('timelines are compared, and do not decide the exit code', async () => {
  const { code, out } = await conform({}, ['--json']);
  expect(JSON.parse(out).timelines.real).toMatchObject([
    { lost: { count: 1_234_567, median_second: 30 }, near_seeds: 0, likely: false },
    { lost: { count: 0, median_second: null }, likely: true },
  ]);
  expect(code).toBe(0);
  expect((await conform({ figures: { published: [500, 500] } })).code).toBe(1);
});

test('a real run that no seed matches fails, and the first line says so', async () => {
  const slow = { runs: [{ lost: 0 }, { outage: 120 }] };
  const { code, out } = await conform(slow);
  expect([code, out]).toEqual([
    1,
    expect.stringMatching(/^DIFFERS +None of 60 seeds matches the real run 2\./),
  ]);
  expect(JSON.parse((await conform(slow, ['--json'])).out)).toMatchObject({ passed: false, differences: [] });
});

test('a recording without scorecards opens, but cannot pass', async () => {
  const { code, out } = await conform({ runs: undefined });
  expect([code, out]).toEqual([1, expect.stringMatching(/^NOT MATCHED .* Record the scenario again/)]);
});

test("the first real run and the scenario's own seed are drawn, on one axis", async () => {
  const picture = inFolder('both.svg');
  const { out } = await conform({}, ['--picture', picture], `${TEXT}seed: 7`);
  expect(out).toMatch(/Real: run 1[^]*\nlost +1,234,567 [^]*Simulated: seed 7[^]*\nlost +0 /);
  const axes = out.match(/^ +0:00 .*/gm)!;
  expect(axes).toEqual([axes[0], axes[0]]);
  expect(read(picture)).toMatch(/>run 1<[^]*>1,234,567<[^]*>seed 7</);
  expect(read(picture)).not.toMatch(/NaN|Infinity|var\(/);
  expect(read(picture)).toContain('>0–1,234,567 in 2 real runs, 0 in 3 simulations<');
  // The picture is recognised as a result, and replaced.
  await conform({}, ['--picture', picture]);
  expect(read(picture)).toContain('>seed 1<');
});

test('unknown losses are not shown as zero', async () => {
  const unknown = { ...NONE, lost: undefined };
  const picture = inFolder('unknown.svg');
  const { out } = await conform({ timelines: [unknown, unknown] }, ['--picture', picture]);
  expect(out).toMatch(/real run 1 +unknown/);
  expect(read(picture)).toContain('>unknown in 2 real runs, 0 in ');
});

test("a seed's faults are not drawn as real if a role chose their nodes", async () => {
  expect((await conform({})).out.match(/━+/g)).toHaveLength(2);
  const text = TEXT.replace('at: 8s, freeze: mq1', 'at: 2s, freeze: { node_of: shop }');
  expect((await conform({ scenario_hash: hash(text) }, [], text)).out.match(/━+/g)).toHaveLength(1);
});

test('comments, the order of keys, a new name and expectations leave a recording valid', () => {
  const edited = `# A note\nsettle: 2s # another\n${TEXT.replace('settle: 2s', 'expect: { lost: 0 }')}`;
  expect(hash(edited.replace('small', 'renamed'))).toBe(hash(TEXT));
});

test("the README's scenario is the one that was recorded", () => {
  const [, text = ''] = /```yaml\n([^]*?)```/.exec(read('README.md'))!;
  expect(hash(text)).toBe(asRecording(JSON.parse(read('docs/recordings/partition.json'))).scenario_hash);
});

test.each<[string, Partial<ConformanceRecording>, string[]]>([
  ['another version of "small"', { scenario_hash: hash(TEXT.replace('1/s', '2/s')) }, []],
  ['another version of "small"', {}, ['--set', 'net_ticktime=8s']],
  ['another scenario, "large"', { ...OLD, name: 'large' }, []],
  ['one result for each of its runs', { timelines: [NONE] }, []],
  ['one result for each of its runs', { figures: {} }, []],
  ['at timelines.0.lost', { timelines: [{ ...NONE, lost: [[1e12, 1]] }, NONE] }, []],
  ['--repeat needs real brokers', {}, ['--repeat', '2']],
  ['has no timelines', OLD, []],
])('refused: %s', async (message, changes, words) => {
  const picture = inFolder('refused.svg');
  const { code, out, err } = await conform(changes, [...words, '--picture', picture]);
  expect([code, out, existsSync(picture)]).toEqual([2, '', false]);
  expect(err).toContain(message);
});

test('a recording without timelines is compared, and says what was not checked', async () => {
  const { code, out, err } = await conform(OLD);
  expect(code).toBe(0);
  expect(out).toContain('Timelines were not compared');
  expect(err).toContain('only the name');
  expect(JSON.parse((await conform(OLD, ['--json'])).out).timelines).toBeNull();
});

test('every recording of the conformance suite opens', () => {
  const folder = 'test/recordings/conformance/experiments';
  const files = readdirSync(folder).filter((file) => file.endsWith('.observed.json'));
  expect(files).not.toEqual([]);
  const scenario = scenarioWith();
  for (const file of files.map((name) => `${folder}/${name}`)) {
    const stored = JSON.parse(read(file)) as ConformanceRecording;
    expect(readRecording(file, { ...scenario, name: stored.name }, () => {})).toEqual(stored);
  }
});
