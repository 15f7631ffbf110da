// Promise: `watership find` reports its findings and the number of its experiments, with an exit code for scripts.
// Invalid options are refused.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { clusterWith, quorumQueue } from '../../commands/find/find-in.ts';
import { watership } from '../../../sim/app/cli/watership.ts';
import { appendChecksum } from '../../../sim/app/shared/checksum.ts';
import { fileWith, inFolder, perform, scenarioText, terminalTo } from './captured.ts';

const sound = fileWith('sound.yaml', clusterWith({ queues: quorumQueue }));
const weak = fileWith('weak.yaml', clusterWith({ queues: '{ name: orders, declare_on: rabbit2 }' }));
const folder = inFolder('found');
const page = inFolder('found.html');
let searched: ReturnType<typeof perform> | undefined;

/** A search with all of its output, shared by several tests. */
function weakness(): ReturnType<typeof perform> {
  return (searched ??= perform([
    'find',
    weak,
    '--budget',
    '4',
    '--out',
    folder,
    '--report',
    page,
    '--details',
  ]));
}

describe('find', () => {
  test('`find` ends with 0 if it finds no weakness, but a search that was cut short is not green', async () => {
    const { code, out } = await perform(['find', sound, '--budget', '2', '--details'], { colour: true });
    expect(code).toBe(0);
    expect(out).toMatch(
      /^<bold><yellow>INCOMPLETE<\/yellow><\/bold> {2}The search stopped after 2 experiments/,
    );
    expect(out).toMatch(/Tested<\/bold>\n {2}2 of \d+ single faults\./);
    expect(out).not.toMatch(/green|NOTHING FOUND/);
    const { headline, complete } = JSON.parse(
      (await perform(['find', sound, '--budget', '1', '--json'])).out,
    );
    expect([headline.gravity, complete]).toEqual(['unsure', false]);
  });

  test('`find` ends with 1 if it finds a weakness, and suggests a remedy', async () => {
    const { code, out } = await weakness();
    expect(code).toBe(1);
    expect(out).toMatch(/^LOST {4}Confirmed messages are lost when rabbit2 is shut down gracefully /);
    expect(out).toMatch(/^Do this\b.*^ +1\. [^\n]*quorum.*^ +\+ [^\n]* loses [1-9][^\n]* → 0 messages/ms);
    expect(out).toMatch(/Prevented by .*quorum queue/);
    expect(out).toMatch(/Prevents all: a quorum queue\n/);
    expect(out).toMatch(/With this change, none of the \d+ single faults exposes a weakness/);
    expect(out).toMatch(/Rerun {3}npx watership find \S*weak.yaml --budget 4 --set /);
  });

  test('`find` prints and saves its findings when it is interrupted', async () => {
    let interrupt: (signal: 'SIGINT') => void = () => undefined;
    let out = '';
    let runs = 0;
    const terminal = {
      ...terminalTo({ out: (text) => void (out += text), err: () => undefined }),
      onInterrupt: (listener: typeof interrupt) => {
        interrupt = listener;
        return () => undefined;
      },
      breathe: () => {
        runs += 1;
        if (runs === 8) interrupt('SIGINT');
        return Promise.resolve();
      },
    };
    expect(await watership(['find', weak, '--out', inFolder('so-far')], terminal)).toBe(130);
    expect(out).toMatch(/^Found before the search was interrupted:\n1\. {2}\S.*rabbit2/);
    expect(out).toContain('cluster-1.yaml');
    expect(readFileSync(inFolder('so-far/cluster-1.yaml'), 'utf8')).toMatch(/^expect:[^]*lost/m);
    expect((await perform(['test', inFolder('so-far')])).code).toBe(0);
  });

  test('`find --out` writes scenarios of its findings that pass `test`', async () => {
    const { out } = await weakness();
    expect(out).toContain('cluster-1.yaml');
    const tested = await perform(['test', folder]);
    expect(tested.out + tested.err).toContain('passed');
    expect(tested.code).toBe(0);
  });

  test('`find --out` keeps only the failed expectation in the smallest scenario', async () => {
    const strict = fileWith(
      'strict.yaml',
      clusterWith({
        queues: quorumQueue,
        more: 'expect: { messages: { confirmed_lost: 0 }, availability: { longest_without_confirm: "< 3" } }',
      }).replace('via: [rabbit1, rabbit2, rabbit3]', 'via: rabbit1'),
    );
    const { out } = await perform(['find', strict, '--budget', '6', '--out', inFolder('strict')]);
    expect(out).toContain('Expected longest_without_confirm < 3, but got 1');
    const [file] = readdirSync(inFolder('strict'));
    const text = readFileSync(path.join(inFolder('strict'), file!), 'utf8');
    expect(text).toContain('availability: { longest_without_confirm: "< 3" }');
    expect(text).not.toContain('confirmed_lost');
    expect((await perform(['test', inFolder('strict')])).code).toBe(1);
  });

  test('`find --report` shows the finding, its scenario and its remedy', async () => {
    await weakness();
    const text = readFileSync(page, 'utf8');
    expect(text).toContain('name: cluster-1');
    expect(text).toContain('Prevented by');
    expect(text).toContain('Affected messages by the fault');
    expect(text).toContain('Faults and their impact over time');
    expect(text).not.toContain('<script');
  });

  test('`find --keep` continues an interrupted search, and `merge` gives the answer of a single search', async () => {
    const parts = [1, 2].map((nth) => inFolder(`part-${nth}.ndjson`));
    const part = (nth: number, budget = '4'): string[] =>
      ['find', weak, '--budget', budget].concat('--shard', `${nth}/2`, '--keep', parts[nth - 1]!);
    expect((await perform(part(1))).code).toBe(0);
    const kept = readFileSync(parts[0]!, 'utf8');
    // The file ends as if the machine had gone down while it wrote the last line.
    writeFileSync(parts[0]!, kept.slice(0, -5));
    await perform(part(1));
    expect(readFileSync(parts[0]!, 'utf8')).toBe(kept);
    await perform(part(2));
    const merged = await perform(['merge', ...parts, '--json']);
    expect(merged.code).toBe(1);
    const answer = JSON.parse(merged.out);
    expect(answer).toMatchObject({ watership_find: 1, scenario: weak });
    expect(answer.findings[0]).toMatchObject({ kind: 'confirmed_lost', faults: [{ at: 5 }] });
    expect(answer).toMatchObject({ cures: expect.any(Array), best_cure: { cures: [0] } });
    const { out } = await weakness();
    expect(out).toContain(`Tested: ${answer.covered[0].tried} of ${answer.covered[0].of} single faults`);
    expect(answer.findings.map(({ file }: { file: { text: string } }) => appendChecksum(file.text))).toEqual(
      readdirSync(folder).map((name) => readFileSync(path.join(folder, name), 'utf8')),
    );
    const other = await perform(part(1, '7'));
    expect(other).toMatchObject({ code: 2, err: expect.stringContaining('belongs to a different search') });
  });

  test('`find --keep` continues a search that was stored with its passwords', async () => {
    const more = 'users: [{ name: packer, password: tulip-4711 }]';
    const text = clusterWith({ queues: quorumQueue, more });
    const kept = inFolder('earlier.ndjson');
    const words = ['find', fileWith('users.yaml', text), '--budget', '1', '--keep', kept];
    await perform(words);
    const [first, ...lines] = readFileSync(kept, 'utf8').split('\n');
    expect(first).not.toContain('4711');
    expect((await perform(words)).code).toBe(0);
    const head = JSON.parse(first!);
    const earlier = [
      JSON.stringify({ ...head, version: '2.2.0', source: { ...head.source, text } }),
      ...lines,
    ];
    writeFileSync(kept, earlier.join('\n'));
    expect((await perform(words)).code).toBe(0);
    expect(readFileSync(kept, 'utf8')).toBe(earlier.join('\n'));
  });

  test.each([
    [['find'], 'FILE is missing'],
    [['find', sound, '--nodes', 'a,b'], '--nodes cannot be combined with'],
    [
      ['find', sound, '--budget', 'soon'],
      '--budget must be a number of experiments or a duration, not "soon"',
    ],
    [['find', sound, '--max-outage', '30'], '--max-outage must be a duration, not "30"'],
    [['find', sound, '--rack', 'rabbit1,rabit2'], 'did you mean "rabbit2"?'],
    [['find', sound, '--rack', 'rabbit1,rabbit2', '--rack', 'rabbit2'], '--rack names rabbit2 twice'],
    [['find', sound, '--shard', '1/2'], '--shard requires --keep'],
    [['merge', sound, '--json'], 'is not a Watership test result'],
    [['find', fileWith('idle.yaml', scenarioText)], 'has no publisher'],
  ])('`find` and `merge` refuse %j', async (args, message) => {
    const { code, out, err } = await perform(args);
    expect(err).toContain(message);
    expect({ code, out }).toEqual({ code: 2, out: '' });
  });
});
