/** Baselines that earlier releases wrote open whole, and fail what is worse today. */
import { cpSync, readFileSync, rmSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readBaseline } from '../../../../sim/commands/test/baseline-file.ts';
import { isOfBaseline, type TestReport } from '../../../../sim/commands/test/report.ts';
import { fileWith, inFolder, perform } from '../captured.ts';

const OTHER = 'name: other\nrabbitmq: "4.2"\nnodes: [mq1]\n';

/** Copies the released files, and returns the path of one. */
function restore(name: string): string {
  rmSync(inFolder('released'), { recursive: true, force: true });
  cpSync('test/app/cli/released', inFolder('released'), { recursive: true });
  return inFolder(`released/${name}`);
}

async function judge(scenario: string, baseline: string, ...words: string[]) {
  const files = [inFolder(`released/${scenario}`), '--baseline', baseline];
  const { out } = await perform(['test', ...files, '--json', '--no-remedies', ...words]);
  const { files: tested, notes } = JSON.parse(out) as TestReport;
  const report = tested[0]!.cases.at(-1)!;
  return { ...report, notes, failures: report.findings.filter(isOfBaseline).map(({ kind }) => kind) };
}

test.each([
  'limit-baseline.json',
  '3.0.0/baseline.json',
  '2.2.0/races-baseline.json',
  '2.2.0/steps-baseline.json',
  ...['2.2', '2.4', '2.5', '2.6', '2.7', '2.8', '2.9'].map((minor) => `${minor}.0/baseline.json`),
])('%s opens with all its runs, and an update of another scenario keeps them', async (name) => {
  const file = restore(name);
  const stored = JSON.parse(readFileSync(file, 'utf8')) as { version: string; entries: { runs: object[] }[] };
  const { entries } = readBaseline(file)!;
  expect(entries).toMatchObject(stored.entries.map(({ runs }) => ({ runs, version: stored.version })));

  await perform(['test', fileWith('other.yaml', OTHER), '--baseline', file, '--update']);
  const updated = readBaseline(file)!.entries;
  expect(updated).toHaveLength(entries.length + 1);
  expect(updated).toEqual(expect.arrayContaining([...entries]));
});

test('each entry of a file that several releases wrote has its own release', () => {
  const file = restore('2.6.0/baseline.json');
  const stored = JSON.parse(readFileSync(file, 'utf8')) as { entries: object[] };
  const entries = stored.entries.map((entry, nth) => ({ ...entry, revision: [undefined, 3, 5, 5][nth] }));
  const mixed = readBaseline(fileWith('released/2.6.0/mixed.json', JSON.stringify({ ...stored, entries })))!;
  expect(mixed.entries.map(({ version }) => version)).toEqual([null, '2.4.0', '2.6.0', '2.6.0']);
});

test('an outage that an earlier release missed fails until an update, and says that the model changed', async () => {
  const baseline = restore('2.6.0/baseline.json');
  const command = [
    'test',
    inFolder('released/2.6.0/prefetched.yaml'),
    '--baseline',
    baseline,
    '--no-remedies',
  ];
  const { code, out } = await perform(command);
  expect(code).toBe(1);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /WORSE Outage \d+ s \(was none\).*The model has changed since Watership 2\.6\.0.*--update accepts/,
  );
  await perform([...command, '--update']);
  expect((await judge('2.6.0/prefetched.yaml', baseline)).failures).toEqual([]);
});

test('a loss that an earlier release overstated is an improvement', async () => {
  expect(await judge('2.6.0/surplus.yaml', restore('2.6.0/baseline.json'))).toMatchObject({
    failures: [],
    comparison: { verdict: 'better', other_model: { version: '2.6.0' } },
    notes: expect.arrayContaining([expect.stringContaining('the problems of each service')]) as unknown,
  });
});

test('damage that a release did not measure is not taken for new, and does not pass', async () => {
  expect(await judge('limit.yaml', restore('limit-baseline.json'), '--fail-on', 'changed')).toMatchObject({
    failures: ['uncompared'],
    moved: [],
  });
});

test('cells that were named after their Erlang cookie are still compared', async () => {
  const baseline = restore('2.2.0/steps-baseline.json');
  expect((await judge('2.2.0/cookies.yaml', baseline)).failures).toEqual([]);
  const text = readFileSync(inFolder('released/2.2.0/cookies.yaml'), 'utf8');
  fileWith('released/2.2.0/cookies.yaml', text.replace('messages: 3', 'messages: 1'));
  expect((await judge('2.2.0/cookies.yaml', baseline, '--fail-on', 'changed')).failures).toContain('moved');
});

test.each(['failover.yaml', 'grid.yaml'])(
  'the unedited %s passes a one-seed baseline of 2.9.0, and only later edits are listed',
  async (name) => {
    const baseline = restore('2.9.0/baseline.json');
    const seeds = name === 'grid.yaml' ? [] : ['--seeds', '5'];
    const { failures, status } = await judge(`2.9.0/${name}`, baseline, ...seeds);
    expect([failures, status]).toEqual([[], 'passed']);
    const edited = await judge(
      `2.9.0/${name}`,
      baseline,
      '--set',
      'workloads.desk.publish.routing_key=froms',
    );
    expect(edited.changed_settings!.map(({ path }) => path)).toEqual(['workloads.desk.publish.routing_key']);
  },
);

test('a shard of an earlier release is not compared with a baseline', async () => {
  const baseline = restore('2.6.0/baseline.json');
  const { code, err } = await perform([
    'merge',
    inFolder('released/2.6.0/shard.json'),
    '--baseline',
    baseline,
  ]);
  expect([code, err]).toEqual([2, expect.stringContaining('Watership 2.6.0')]);
});
