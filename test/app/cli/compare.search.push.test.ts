// `compare` tells the differences between two runs and the point where they part. Its exit code tells whether there
// are any.
import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { RecordNumber } from '../../../sim/kernel/record-values.ts';
import type { Comparison } from '../../../sim/commands/compare/differences.ts';
import { compareRuns } from '../../../sim/commands/compare/parting.ts';
import { fileWith, inFolder, perform } from './captured.ts';
import type { ScenarioRun } from '../../../sim/output/scenario-run.ts';

const text = `name: pair
nodes: [rabbit1, rabbit2, rabbit3]
net_ticktime: 8s
queues: [{ name: q, durable: true, declare_on: rabbit1 }]
workloads: [{ name: shop, publish: { routing_key: q, via: rabbit2, rate: 20/s, stop: 20s, confirms: true } }]
chaos: [{ at: 5s, kill: rabbit1 }]
`;
const file = fileWith('pair.yaml', text);

interface Printed {
  readonly same: boolean;
  readonly figures: readonly { readonly path: string }[];
  readonly scenario: readonly { readonly path: string; readonly a: unknown; readonly b: unknown }[];
  readonly parting: {
    readonly record: RecordNumber;
    readonly before: readonly object[];
    readonly a: object;
    readonly b: object;
  } | null;
}

describe('two scenarios', () => {
  test('`compare` finds no difference between files that differ in comments only', async () => {
    const commented = fileWith(
      'commented.yaml',
      `# Why not.\n\n${text.replaceAll('\nchaos', '\n# Then:\nchaos')}`,
    );
    const { code, out } = await perform(['compare', '--details', file, commented]);
    expect(out).toContain('SAME  seed 1');
    expect(code).toBe(0);
  });

  test('`compare` shows the changed setting, the figures and the first different record of two scenarios', async () => {
    const { code, out } = await perform(['compare', '--details', file, file, '--set-b', 'chaos.0.at=6s']);
    expect(code).toBe(1);
    expect(out).toContain('DIFFERENT  seed 1');
    expect(out).toMatch(/^Changed settings +A +B$/m);
    expect(out).toMatch(/^chaos\.0\.at +5s +6s$/m);
    expect(out).toMatch(/^messages\.\w+ +\d+ +\d+ +[+-]\d+$/m);
    expect(out).toMatch(/^The timelines diverge at event \d+\nA +5\.000 s .*\nB /m);
    expect(out).toMatch(
      /^The runs diverge at journal record \d+\n(?: {2} +[45]\.\d{6} s {2}.*\n){4}A +5\.0\d{5} s {2}.*\nB +5\.0/m,
    );
  });

  test('`compare` begins with the figures that decided, and leaves records to --details', async () => {
    const { out } = await perform(['compare', file, file, '--set-b', 'chaos=[]']);
    expect(out).toMatch(/^B IS BETTER {2}B \(nothing lost\) beats A \(\d+ lost/);
    expect(out).toMatch(/^ {2}seed \d+ +lost.*\n {2}A +[1-9].*\n. B +0\b/m);
    expect(out).toContain('Changed settings');
    expect(out).not.toContain('The runs diverge at');
  });

  test('`compare` shows a new first row of a list as a change of this row alone', async () => {
    const more = fileWith('more.yaml', text.replace('queues: [', 'queues: [{ name: first }, '));
    const { out } = await perform(['compare', '--details', file, more]);
    const [, changed = ''] = /^Changed settings.*\n([^]*?)\n\n/m.exec(out) ?? [];
    expect(changed).toContain('queues.first.name');
    expect(changed.split('\n').every((line) => line.startsWith('queues.first.'))).toBe(true);
  });

  test('`compare` lists only settings that a file can have, with the default of one that it omits', async () => {
    const changes = [
      '--set-b',
      'rabbitmq=4.3',
      '--set-b',
      'net_ticktime=!unset',
      '--set-b',
      'chaos.0.at=5000ms',
    ];
    const { out } = await perform(['compare', file, file, '--json', ...changes]);
    expect((JSON.parse(out) as Printed).scenario).toEqual([
      { path: 'net_ticktime', a: '8s', b: '1m' },
      { path: 'rabbitmq', a: null, b: expect.anything() },
    ]);
  });

  test('`compare` names the first record in which the journals differ', async () => {
    const changed = ['--set-b', 'chaos.0.at=6s'];
    const { out } = await perform(['compare', '--details', file, file, '--json', ...changed]);
    const { parting, same } = JSON.parse(out) as Printed;
    const journal = async (name: string, ...set: string[]): Promise<readonly unknown[]> => {
      await perform(['run', file, '--no-remedies', '--quiet', '--trace', inFolder(name), ...set]);
      const lines = readFileSync(inFolder(name), 'utf8').trimEnd().split('\n');
      return lines.map((line) => JSON.parse(line) as unknown);
    };
    const a = await journal('a.ndjson');
    const b = await journal('b.ndjson', '--set', 'chaos.0.at=6s');
    const first = a.findIndex((record, index) => JSON.stringify(record) !== JSON.stringify(b[index]));
    expect(same).toBe(false);
    expect(parting).toEqual({
      record: first + 1,
      before: a.slice(first - 4, first),
      a: a[first],
      b: b[first],
    });
  });

  test('`compare --seeds` compares two scenarios seed by seed', async () => {
    const { code, out } = await perform(['compare', '--details', file, file, '--seeds', '3', '--seed', '5']);
    expect(out.match(/^SAME {2}seed [567]$/gm)).toHaveLength(3);
    expect(out).toContain('3 pairs compared, all identical');
    expect(code).toBe(0);
  });

  test('`compare --seeds` gives one verdict, and its page opens with it', async () => {
    const report = inFolder('seeds.html');
    const args = ['compare', file, file, '--seeds', '3', '--set-b', 'chaos=[]'];
    const { code, out } = await perform([...args, '--report', report]);
    expect(code).toBe(1);
    expect(out.match(/IS BETTER/g)).toEqual(['IS BETTER']);
    expect(out).toMatch(/^B IS BETTER/);
    expect(out).toContain('A is better in 0, B in 3, and neither in 0.');
    expect(readFileSync(report, 'utf8')).toContain('Worst of 3 runs');
  });

  test('`compare` does not prefer mirroring for a few seconds, and says that it was removed', async () => {
    const mirrored = fileWith(
      'mirrored.yaml',
      `name: failover
rabbitmq: "3.13"
nodes: [rabbit1, rabbit2, rabbit3]
cluster_partition_handling: pause_minority
policies: [{ name: ha, pattern: q, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 2/s, stop: 4s, confirms: true } }
  - { name: packer, consume: { queue: q } }
`,
    );
    const slower = ['--set-b', 'queues.q.type=quorum', '--set-b', 'workloads.packer.consume.start=6s'];
    const { out } = await perform(['compare', mirrored, mirrored, ...slower, '--json']);
    const { better, answer } = JSON.parse(out) as Comparison;
    expect(better).toBeNull();
    expect(answer!.caveats).toEqual([
      'With A, you depend on classic queue mirroring (removed in RabbitMQ 4.0).',
    ]);
  });

  test('`compare` pairs the cells of two matrices, and names cells that one side lacks', async () => {
    const set = (values: string): readonly string[] => [`matrix.net_ticktime=${values}`];
    const args = ['--set-a', ...set('[8s, 60s]'), '--set-b', ...set('[60s, 90s]')];
    const { code, out } = await perform(['compare', '--details', file, file, ...args]);
    expect(code).toBe(1);
    expect(out).toContain('SAME  seed 1, {"net_ticktime":"60s"}');
    expect(out).toMatch(/DIFFERENT {2}seed 1, {"net_ticktime":"8s"}\n {2}only in .*, not in /);
    expect(out).toContain('3 pairs compared, 2 different');
  });
});

describe('saved results', () => {
  const save = async (name: string, ...args: string[]): Promise<string> =>
    fileWith(name, (await perform(['run', file, '--no-remedies', '--json', ...args])).out);

  test('`compare` pairs saved results by seed, with other results and with a scenario', async () => {
    const saved = await save('saved.json', '--seeds', '2');
    expect((await perform(['compare', '--details', saved, saved])).code).toBe(0);
    expect((await perform(['compare', '--details', saved, file])).code).toBe(0);
    const other = await save('other.json', '--seeds', '2', '--set', 'chaos.0.at=6s');
    const { code, out } = await perform(['compare', '--details', saved, other, '--json']);
    expect(code).toBe(1);
    const lines = out.trimEnd().split('\n');
    const printed = lines.map((line) => JSON.parse(line) as Printed);
    expect(printed.map(({ same, parting }) => ({ same, parting }))).toEqual([
      { same: false, parting: null },
      { same: false, parting: null },
    ]);
    expect(printed[0]?.figures.map(({ path }) => path)).toContain('messages.unreachable');
  });

  test('`compare` pairs saved results of several scenarios by name', async () => {
    const second = fileWith('second.yaml', text.replace('name: pair', 'name: second'));
    const { out: both } = await perform(['run', file, second, '--no-remedies', '--json']);
    const saved = fileWith('both.json', both);
    const changed = fileWith('changed.json', both.replace(/"confirmed_lost":\d+/, '"confirmed_lost":7'));
    const { code, out } = await perform(['compare', '--details', saved, changed]);
    expect(out).toContain('DIFFERENT  pair, seed 1');
    expect(out).toContain('SAME  second, seed 1');
    expect(code).toBe(1);
    const against = await perform(['compare', '--details', saved, second]);
    expect(against.out).toContain('SAME  second, seed 1');
    expect(against.out).toMatch(/DIFFERENT {2}pair, seed 1\n {2}only in .*both\.json, not in/);
  });

  test('`compare --seed` compares only this seed of saved results', async () => {
    const saved = await save('seeds.json', '--seeds', '3');
    const { code, out } = await perform(['compare', '--details', saved, saved, '--seed', '2']);
    expect(out).toMatch(/^SAME {2}seed 2\n/m);
    expect(out).not.toContain('seed 1');
    expect(code).toBe(0);
  });

  test('`compare` refuses saved results that have the same run twice', async () => {
    const saved = await save('once.json');
    const twice = fileWith('twice.json', readFileSync(saved, 'utf8').repeat(2));
    const { code, err } = await perform(['compare', '--details', saved, twice]);
    expect(err).toContain(`${twice} has more than one result for seed 1 of "pair"`);
    expect(code).toBe(2);
  });

  test('`compare` leaves out the figures that an older result does not have', async () => {
    const saved = await save('new.json');
    const older = readFileSync(saved, 'utf8').replace(/"availability":\{[^}]*\},/, '');
    const { out } = await perform(['compare', '--details', fileWith('older.json', older), saved]);
    expect(out).toMatch(/^SAME/);
    expect(out).not.toContain('availability');
  });

  test('`compare` refuses a result that is cut off in its first line', async () => {
    const cut = fileWith('cut.json', readFileSync(await save('whole.json'), 'utf8').slice(0, 300));
    const { code, err } = await perform(['compare', '--details', cut, file]);
    expect(err).toContain(`${cut}:1: this line is not a run result`);
    expect(code).toBe(2);
  });

  test('`compare` finds a difference in the trace hash alone, and explains it', async () => {
    const saved = await save('hash.json');
    const other = fileWith(
      'other-hash.json',
      readFileSync(saved, 'utf8').replace(/"trace_hash":"\w+"/, '"trace_hash":"0"'),
    );
    const { code, out } = await perform(['compare', '--details', saved, other]);
    expect(code).toBe(1);
    expect(out).toContain('The metrics and timelines match, but the trace hashes differ');
  });

  test.each([
    { name: 'a line that is no result', line: '{"trace_hash": 1}' },
    { name: 'a line that is cut off', line: '{"trace_hash": "' },
    {
      name: 'a line nested without end',
      line: `{"trace_hash":"","x":${'['.repeat(100_000)}${']'.repeat(100_000)}}`,
    },
  ])('`compare` refuses saved results with a broken line, and names it: $name', async ({ line }) => {
    const saved = await save('good.json');
    const bad = fileWith('bad.json', `${readFileSync(saved, 'utf8')}${line}\n`);
    const { code, err } = await perform(['compare', '--details', saved, bad]);
    expect(code).toBe(2);
    expect(err).toContain(`${bad}:2: this line is not a run result`);
  });

  test('`compare` prints no control characters from saved results', async () => {
    const hostile = '\\u001b]0;owned\\u0007\\u202e';
    const saved = await save('tame.json');
    const wild = readFileSync(saved, 'utf8')
      .replaceAll('rabbit2', `rabbit${hostile}`)
      .replace('"timeline":[', `"timeline":[{"time":0,"event":"${hostile}","x":"${hostile}"},`);
    const { out } = await perform(['compare', '--details', saved, fileWith('wild.json', wild)]);
    // oxlint-disable-next-line no-control-regex -- control characters are what it looks for
    expect(out).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202e]/);
  });
});

describe('wrong use of `compare`', () => {
  test.each([
    { name: 'one file', args: [file], said: 'A or B is missing' },
    { name: 'three files', args: [file, file, file], said: 'unexpected argument' },
    { name: 'a missing file', args: [file, inFolder('none.yaml')], said: 'cannot read' },
    {
      name: 'an unknown setting',
      args: [file, file, '--set-b', 'nodez=[a]'],
      said: 'did you mean "nodes"',
    },
  ])('`compare` ends with 2 for $name', async ({ args, said }) => {
    const { code, err } = await perform(['compare', '--details', ...args]);
    expect(code).toBe(2);
    expect(err).toContain(said);
  });
});

test('compareRuns finds the first record that differs, also if one journal is shorter', async () => {
  const records = fc.array(fc.nat(2), { maxLength: 12 });
  const run = (values: readonly number[]) => (onLine: (line: string) => void) => {
    for (const value of values) onLine(`${JSON.stringify({ time: '0.0', record: 'r', value })}\n`);
    return Promise.resolve({} as ScenarioRun);
  };
  await fc.assert(
    fc.asyncProperty(records, records, async (a, b) => {
      const { parting } = await compareRuns(run(a), run(b));
      const first = Array.from({ length: 12 }, (_, index) => index).find((index) => a[index] !== b[index]);
      const readValue = (record: object | null): unknown =>
        record === null ? undefined : (record as { value: number }).value;
      if (first === undefined) expect(parting).toBeNull();
      else {
        expect(parting?.record).toBe(first + 1);
        expect([readValue(parting!.a), readValue(parting!.b)]).toEqual([a[first], b[first]]);
        expect(parting?.before.map(readValue)).toEqual(a.slice(Math.max(0, first - 4), first));
      }
    }),
  );
});

describe('the price and ties', () => {
  const split = fileWith(
    'split.yaml',
    `name: split
rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 8s
cluster_partition_handling: autoheal
policies: [{ name: ha, pattern: q, definition: { ha-mode: all } }]
queues: [{ name: q, declare_on: mq1 }]
workloads:
  - { name: shop, publish: { routing_key: q, via: [mq1, mq2], rate: 2/s, stop: 40s, confirms: true } }
  - { name: work, consume: { queue: q, via: mq2 } }
chaos: [{ at: 5s, partition: [[mq1], [mq2, mq3]], for: 25s }]
`,
  );
  const headline = async (change: string): Promise<string> =>
    (await perform(['compare', split, split, '--set-b', change])).out
      .split('\n\n')[0]!
      .replaceAll(/\s+/g, ' ');

  test('`compare` states what the better side costs', async () => {
    expect(await headline('cluster_partition_handling=pause_minority')).toMatch(
      /^B IS BETTER B \(nothing lost as written, \d+ unconfirmed.*\) beats A \(\d+ lost/,
    );
  });

  test('`compare` says that a change without an effect on messages makes no difference', async () => {
    expect(await headline('workloads.work.consume.prefetch=50')).toContain(
      'This scenario cannot tell A and B apart',
    );
  });
});
