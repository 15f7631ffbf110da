// Remedies are searched only after single runs with an impact. They are shown as commands that a shell reads correctly.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Simulate } from '../../../sim/runner/engine-types.ts';
import type { RunResult } from '../../../sim/analysis/result/result.ts';
import { watership } from '../../../sim/app/cli/watership.ts';
import { engine, fileWith, inFolder, perform, scenarioText, terminalTo } from './captured.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';
import { isDisposable } from '../../../sim/app/shared/output-file.ts';
import { measureScorecard } from '../../../sim/analysis/scorecard/scorecard.ts';
import { createLink, needPosix } from '../../posix.ts';
import type { JsonResult } from '../../../sim/analysis/result/json-result.ts';
import { alterResult } from './altered-run.ts';
import { describeRun } from '../../../sim/output/describe-run.ts';

const file = fileWith('healing.yaml', `${scenarioText}cluster_partition_handling: autoheal\n`);

/** An engine that loses ten messages unless the cluster pauses. `runs` has the partition handling of each run. */
function losing(): { readonly runner: Simulate; readonly runs: string[] } {
  const runs: string[] = [];
  const prepared = engine(({ partitionHandling: { kind } }) => {
    runs.push(kind);
    const lost = kind === 'pause_minority' ? 0 : 10;
    const sentence = 'Autoheal threw them away (HAZ-8).';
    const cause = {
      kind: 'autoheal',
      key: 'autoheal',
      sentence,
      plainSentence: 'Autoheal threw them away.',
      text: 'Autoheal threw them away',
      hazard: 'HAZ-8',
      rule: 'PAR-26',
      fault: null,
      outcome: 'lost',
      isConfirmed: true,
      messages: 10,
      queues: [],
      publishers: [],
    } as const;
    return {
      messages: { published: 100, confirmed: 100, confirmed_lost: lost },
      run: { causeSentences: lost > 0 ? [sentence] : [], causes: lost > 0 ? [cause] : [] },
    };
  });
  const runner: Simulate = (scenario, options) => {
    const run = prepared(scenario, options);
    return alterResult(run, { scorecard: measureScorecard(run.result) });
  };
  return { runner, runs };
}

describe('when remedies are tried', () => {
  test('`run` tries a remedy after a loss, and prints its step', async () => {
    const { runner, runs } = losing();
    const { out } = await perform(['run', file, '--details'], { runner });
    expect(runs).toEqual(['autoheal', 'pause_minority']);
    expect(out).toMatch(
      /^Do this\n {2}1\. Switch to pause_minority, so that .*\. A minority\s+stops serving/m,
    );
    expect(out).toMatch(/^Step 1 .*, so that .*\n +cluster_partition_handling: pause_minority$/m);
    expect(out).toMatch(/^Try it {2}npx watership run .* --set cluster_partition_handling=pause_minority$/m);
  });

  test('`run --report` tries a remedy for the run in the report of several files', async () => {
    const { runner, runs } = losing();
    const report = inFolder('several.html');
    const other = fileWith('other.yaml', readFileSync(file, 'utf8'));
    await perform(['run', file, other, '--report', report], { runner });
    expect(runs).toContain('pause_minority');
    expect(readFileSync(report, 'utf8')).toContain('1. Switch to pause_minority');
  });

  test('the report is written before the first trial, and again with the fix', async () => {
    const { runner } = losing();
    const report = inFolder('early.html');
    const pages: string[] = [];
    const watching: Simulate = (scenario, options) => {
      if (scenario.partitionHandling.kind === 'pause_minority') pages.push(readFileSync(report, 'utf8'));
      return runner(scenario, options);
    };
    await perform(['run', file, '--report', report], { runner: watching });
    expect(pages[0]).toContain('</html>');
    expect(pages[0]).not.toContain('Switch to pause_minority');
    expect(readFileSync(report, 'utf8')).toContain('Switch to pause_minority');
  });

  test('the report of a matrix recommends the configuration that loses nothing', async () => {
    const { runner } = losing();
    const report = inFolder('unaffected.html');
    const matrix = 'matrix.cluster_partition_handling=[autoheal, pause_minority]';
    await perform(['run', file, '--set', matrix, '--report', report], { runner });
    expect(readFileSync(report, 'utf8')).toContain('<h1>Use pause_minority.</h1>');
  });

  test.each(['run', 'seeds'])('`%s` tries a remedy in the worst of several runs', async (command) => {
    const { runner, runs } = losing();
    const { out } = await perform([command, file, '--seeds', '2'], { runner });
    expect(runs.filter((kind) => kind === 'pause_minority')).toHaveLength(1);
    expect(out).toMatch(
      /^Worst run\n +npx watership run .* --seed 1$.*^Do this\b.*1\. +Switch to pause_minority/ms,
    );
  });

  test.each([
    ['run', file, '--no-remedies'],
    ['run', file, '--set', 'matrix.net_ticktime=[8s, 9s]'],
    ['run', file, '--set', 'cluster_partition_handling=pause_minority'],
    ['matrix', file, '--set', 'matrix.net_ticktime=[8s, 9s]', '--seeds', '1', '--report', 'none'],
    ['test', file, '--seeds', '1'],
  ])('no remedy is tried by %s %s %s %s', async (...args) => {
    const { runner, runs } = losing();
    const { out } = await perform(args, { runner });
    expect(new Set(runs).size).toBe(1);
    expect(out).not.toMatch(/^Do this/m);
  });
});

/** A name that would break a shell command, a page and a terminal if it were not escaped. */
const hostile = `it's $(true) \`x\` <i>b</i> "q"`;
const lossy = fileWith(
  'lossy.yaml',
  `name: lossy
nodes: [rabbit1]
queues: [{ name: q }]
workloads:
  - { name: ${JSON.stringify(hostile)}, publish: { routing_key: q, rate: 50/s, stop: 2s, confirms: true, persistent: false } }
chaos:
  - { at: 4s, rabbitmqctl: stop_app, on: rabbit1 }
  - { at: 6s, rabbitmqctl: start_app, on: rabbit1 }
settle: 4s
`,
);

/** The words of a command line, as a shell reads them. */
function splitWords(command: string): readonly string[] {
  needPosix('a POSIX shell');
  const script = `npx() { for word; do printf '%s\\0' "$word"; done; }\n${command}`;
  const { stdout, status } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
  expect(status).toBe(0);
  return stdout.split('\0').slice(0, -1);
}

describe('the command of a remedy', () => {
  test('the command of a remedy repeats the run without the loss, also with odd names', async () => {
    const { out } = await perform(['run', lossy, '--json']);
    const { messages, answer } = JSON.parse(out) as JsonResult;
    expect(messages.confirmed_lost).toBeGreaterThan(90);
    const [program, ...args] = splitWords(answer.do_this!.command);
    expect(program).toBe('watership');
    const again = JSON.parse((await perform([...args, '--json'])).out) as RunResult;
    expect(again.messages.confirmed_lost).toBe(0);
  });

  test('remedies are the same with and without a report', async () => {
    const alone = JSON.parse((await perform(['run', lossy, '--json'])).out) as RunResult;
    const page = inFolder('same.html');
    const reported = JSON.parse((await perform(['run', lossy, '--json', '--report', page])).out) as RunResult;
    expect(reported.answer.do_this).toEqual(alone.answer.do_this);
  });

  test('a remedy in a report is text, without markup from names', async () => {
    const page = inFolder('remedy.html');
    await perform(['run', lossy, '--report', `static=${page}`]);
    const text = readFileSync(page, 'utf8');
    expect(text).toMatch(/>\s*Let [^<]* publish persistent messages, to [^<]*</);
    expect(text).not.toContain('<i>b</i>');
  });
});

test('for a queue that is down, the answer says what helps now and what helps the next time', async () => {
  const down = fileWith(
    'down.yaml',
    `name: down
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, stop: 9s, confirms: true } }]
chaos: [{ at: 3s, kill: rabbit1 }]
`,
  );
  const { out } = await perform(['run', down, '--details']);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(/Recover Start rabbit1\..* \d\. Make "orders" a quorum queue/);
});

describe('--patch', () => {
  test.each([{ flags: [] }, { flags: ['--quiet'] }])(
    'writes the fix for git apply, and leaves the scenario alone: $flags',
    async ({ flags }) => {
      const patch = inFolder(`fix${flags.join('')}.patch`);
      vi.spyOn(process, 'cwd').mockReturnValue(path.dirname(file));
      onTestFinished(() => void vi.restoreAllMocks());
      const text = readFileSync(file, 'utf8');
      await perform(['run', file, '--patch', patch, ...flags], losing());
      expect(readFileSync(patch, 'utf8')).toMatch(/^--- a\/healing.yaml\n[^]*^\+.*: pause_minority$/m);
      expect((await perform(['run', file, '--patch', file], losing())).code).toBe(2);
      expect(readFileSync(file, 'utf8')).toBe(text);
    },
  );

  test('replaces its own patch, and backs up one that was edited', async () => {
    vi.spyOn(process, 'cwd').mockReturnValue(path.dirname(file));
    onTestFinished(() => void vi.restoreAllMocks());
    const patch = inFolder('edited.patch');
    await perform(['run', file, '--patch', patch], losing());
    expect(isDisposable(patch)).toBe(true);
    const edited = readFileSync(patch, 'utf8').replace('pause_minority', 'ignore');
    writeFileSync(patch, edited);
    await perform(['run', file, '--patch', patch], losing());
    expect(readFileSync(`${patch}.bak`, 'utf8')).toBe(edited);
  });

  test('patches the bytes of the file behind a link, and refuses UTF-16', async () => {
    vi.spyOn(process, 'cwd').mockReturnValue(path.dirname(file));
    onTestFinished(() => void vi.restoreAllMocks());
    const text = `\uFEFFcluster_partition_handling: autoheal\n${readFileSync(file, 'utf8').replace(/^cluster_partition_handling.*\n/m, '')}`;
    writeFileSync(inFolder('marked.yaml'), text);
    createLink('marked.yaml', inFolder('link.yaml'));
    await perform(['run', inFolder('link.yaml'), '--patch', inFolder('marked.patch')], losing());
    expect(readFileSync(inFolder('marked.patch'), 'utf8')).toMatch(
      /^--- a\/marked.yaml\n[^]*^-\uFEFFcluster.*\n\+\uFEFFcluster/m,
    );
    writeFileSync(inFolder('wide.yaml'), text, 'utf16le');
    const { err } = await perform(
      ['run', inFolder('wide.yaml'), '--patch', inFolder('wide.patch')],
      losing(),
    );
    expect(err).toContain('git can only patch UTF-8');
  });

  test('writes no file if there is no fix', async () => {
    const sound = ['--set', 'cluster_partition_handling=pause_minority'];
    const { err } = await perform(['run', file, ...sound, '--patch', inFolder('none.patch')], losing());
    expect(err).toContain('No patch was written');
    expect(existsSync(inFolder('none.patch'))).toBe(false);
  });
});

test('Ctrl-C during the search for remedies prints the result without them', async () => {
  let interrupt: (signal: 'SIGINT') => void = () => undefined;
  let out = '';
  const { runner } = losing();
  const terminal = {
    ...terminalTo({ out: (text) => void (out += text), err: () => undefined }),
    onInterrupt: (listener: typeof interrupt) => {
      interrupt = listener;
      return () => undefined;
    },
    breathe: () => Promise.resolve(interrupt('SIGINT')),
  };
  const code = await watership(['run', file], terminal, {
    load: () => Promise.resolve(runner),
    workers: null,
  });
  expect(code).toBe(130);
  expect(out).toMatch(/^LOST {4}10 of 100 confirmed messages were lost\./);
  expect(out).not.toContain('pause_minority');
});

test('the verdict and its cause are printed before the first trial, and only once', async () => {
  let out = '';
  const printedBefore: string[] = [];
  const { runner } = losing();
  const watched: Simulate = (scenario, options) => {
    printedBefore.push(out);
    const run = runner(scenario, options);
    // The prepared engine has no journal from which a chain could be traced.
    const why = { withoutChain: 'Autoheal threw them away.' };
    return describeRun({ ...run, narration: { ...run.narration, why } });
  };
  const terminal = terminalTo({ out: (text) => void (out += text), err: () => undefined });
  await watership(['run', file], terminal, { load: () => Promise.resolve(watched), workers: null });
  expect(printedBefore[1]).toMatch(/^LOST .*\nWhy\n {2}Autoheal threw them away\.\n$/s);
  expect(out.slice(printedBefore[1]!.length)).toMatch(/^\nDo this\n.*1\. +Switch to pause_minority/s);
});
