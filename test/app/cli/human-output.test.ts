// The output for people fits the screen, shows the important facts, and cannot control the terminal.
import { describe, expect, test } from 'vitest';
import { type FakeOutcome, engine, fileWith, inFolder, perform, scenarioText } from './captured.ts';

const quiet = fileWith('quiet.yaml', scenarioText);
const matrix = fileWith(
  'matrix.yaml',
  `${scenarioText}matrix: { cluster_partition_handling: [ignore, autoheal], net_ticktime: [8s] }\n`,
);
const lossy = engine((_, { seed }) => ({
  verdict: 'failed',
  failures: [{ line: 2, expected: 'confirmed_lost = 0', observed: seed }],
  messages: { published: 1_000, confirmed: 900 + seed, confirmed_lost: seed },
  texts: ['Autoheal threw them away.'],
  problems: [
    {
      key: 'lost:till',
      kind: 'lost',
      service: 'till',
      size: seed,
      substantial: true,
      in_chain: true,
      causes: [
        {
          kind: 'found_autoheal',
          text: { statement: 0 },
          count: seed,
          settings: [],
          faults: [],
          hazard: 'HAZ-8',
          in_chain: true,
        },
      ],
    },
  ],
  run: {
    verdictSentence: 'Confirmed messages are gone.',
    causeSentences: ['Autoheal threw them away (HAZ-8).', 'A second cause.'],
    story: Array.from({ length: 40 }, (_, nth) => ({
      timeUs: nth * 1_000_000,
      sentence: `event ${nth}`,
    })),
  },
}));

describe('the output for a single run', () => {
  test('a failed expectation is printed first, then the answer', async () => {
    const { out } = await perform(['run', quiet, '--seed', '6'], { runner: lossy });
    expect(out.replaceAll(quiet, 'quiet.yaml')).toMatchInlineSnapshot(`
      "FAILED  quiet.yaml:2  expected confirmed_lost = 0, observed 6
      LOST    6 of 906 confirmed messages were lost.

      Why
        6 messages for "till" were lost: Autoheal threw them away.
      "
    `);
    expect(out.split('\n').length).toBeLessThanOrEqual(40);
  });

  test('a run without a failed expectation prints a few lines, and --details adds the figures', async () => {
    const runner = engine(() => ({ messages: { published: 9, confirmed: 9, duplicated: 2 } }));
    const { out } = await perform(['run', quiet], { runner });
    expect(out.replaceAll(quiet, 'quiet.yaml')).toMatchInlineSnapshot(`
      "DUPLICATES  2 of 9 messages were processed more than once by a consumer.

      Do this
        1. Make handlers idempotent: a message must be safe to process twice, even
           concurrently (not tested).
      "
    `);
    const { out: details } = await perform(['run', quiet, '--details'], { runner });
    expect(details).toContain(out);
    expect(details).toMatch(/duplicates\nall .* 2$/m);
  });

  test('--details adds the counts, causes, events and the command', async () => {
    const { out } = await perform(['run', quiet, '--seed', '6', '--details'], { runner: lossy });
    expect(out.replaceAll(quiet, 'quiet.yaml')).toMatchInlineSnapshot(`
      "FAILED  quiet.yaml:2  expected confirmed_lost = 0, observed 6
      LOST    6 of 906 confirmed messages were lost.

      Why
        6 messages for "till" were lost: Autoheal threw them away.

      Messages  total  processed once  lost
      all       1,000             994     6
      Confirm latency: median 2 ms, p99 5.5 s
      End-to-end latency: median 21 ms, max 5.7 s

      Causes
        - 6 messages for "till" were lost: Autoheal threw them away. See HAZ-8.

      Events
       0.000 s  event 0
       1.000 s  event 1
       2.000 s  event 2
       3.000 s  event 3
       4.000 s  event 4
       5.000 s  event 5
       6.000 s  event 6
       7.000 s  event 7
       8.000 s  event 8
       9.000 s  event 9
      10.000 s  event 10
      11.000 s  event 11
      12.000 s  event 12
      13.000 s  event 13
      14.000 s  event 14
      and 25 more in the report (--report FILE)

      quiet-cluster, RabbitMQ 3.10, seed 6: ✗ the only expectation failed
      Rerun   npx watership run quiet.yaml --seed 6
      "
    `);
  });

  test('the output has colours only if the terminal wants them', async () => {
    const { out } = await perform(['run', quiet], { runner: lossy, colour: true });
    expect(out).toContain('<bold><red>LOST</red></bold>');
    expect((await perform(['run', quiet], { runner: lossy })).out).not.toContain('<red>');
  });
});

describe('the colours of verdicts', () => {
  const first = async (answer: FakeOutcome): Promise<string> =>
    (await perform(['run', quiet], { runner: engine(() => answer), colour: true })).out;

  test.each([
    {
      what: 'lost messages are red',
      answer: { messages: { published: 9, confirmed: 9, confirmed_lost: 1 } },
      shown: '<bold><red>LOST</red></bold>',
    },
    {
      what: 'duplicates are yellow',
      answer: { messages: { published: 9, duplicated: 2 } },
      shown: '<bold><yellow>DUPLICATES</yellow></bold>',
    },
    {
      what: 'other verdicts have no colour',
      answer: { messages: { published: 9, delivered_unique: 9 } },
      shown: '<bold>NOTHING LOST</bold>',
    },
  ])('the colour of a verdict depends on the messages: $what', async ({ answer, shown }) => {
    expect(await first(answer)).toContain(shown);
  });

  test('only the failed expectation is red if nothing was lost', async () => {
    const runner = engine(() => ({
      verdict: 'failed' as const,
      failures: [{ line: 2, expected: 'published = 9', observed: 10 }],
      messages: { published: 9, duplicated: 3 },
    }));
    const { out } = await perform(['run', quiet, '--seeds', '3'], { runner, colour: true });
    expect(out.match(/<red>\w+/g)).toEqual(['<red>FAILED']);
  });
});

describe('the output for several seeds', () => {
  test('several seeds have one answer, with the number of failed runs', async () => {
    const runner = engine((scenario, options) =>
      options.seed % 2 === 0 ? {} : lossy(scenario, options).result,
    );
    const { out } = await perform(['run', quiet, '--seeds', '20'], { runner });
    expect(out).toMatch(/^FAILED .*; 10 of 20 runs failed\nLOST {4}10 of 20 runs lost confirmed messages/);
    expect(out).toMatch(/^ {2}best run +0 .*\n {2}median run +1 .*\n {2}worst of all +19 /m);
    expect(out).toContain(`Rerun\n  npx watership run ${quiet} --seed 1\n\nNext\n`);
  });

  test('--details prints a table of figures over all seeds, and the first failed seeds', async () => {
    const runner = engine((scenario, options) =>
      options.seed % 2 === 0 ? {} : lossy(scenario, options).result,
    );
    const { out } = await perform(['run', quiet, '--seeds', '20', '--details'], { runner });
    expect(out).toContain('10 of 20 seeds lost confirmed messages');
    expect(out).toContain('✗ expectations failed in 10 of 20 seeds');
    expect(out).toMatch(/^ +min +median +max$/m);
    expect(out).toMatch(/^confirmed_lost +0 +0 +19$/m);
    expect(out).toContain('seed 1 failed, as did seeds 3, 5, 7, 9');
    expect(out).toContain(`watership run ${quiet} --seed 1\n`);
    expect(out).toContain('and 5 more');
  });

  test('an expectation under `sometimes` is judged only over several seeds', async () => {
    const wants = fileWith(
      'wants.yaml',
      `${scenarioText}expect:\n  sometimes: { messages: { confirmed_lost: { min: 1 } } }\n`,
    );
    const happens = (sometimes: number) =>
      engine((_, { seed }) => ({
        run: {
          judgement: { checked: [], failures: [], anyOf: [], sometimes: seed === sometimes, hazard: null },
        },
      }));
    const never = await perform(['run', wants, '--seeds', '3'], { runner: happens(0) });
    expect(never.code).toBe(1);
    expect(never.out).toContain('observed 0 of 3 seeds');
    expect((await perform(['run', wants, '--seeds', '3'], { runner: happens(2) })).code).toBe(0);
    const one = await perform(['run', wants, '--seed', '1'], { runner: happens(0) });
    expect(one.code).toBe(0);
    expect(one.out).toContain('not judged');
  });
});

describe('the output for a matrix', () => {
  test('a matrix prints one row for each cell, each failure, and a command for the first', async () => {
    const { out } = await perform(['run', matrix], { runner: lossy });
    expect(out.match(/^. (?:ignore|autoheal) +5 /gm)).toHaveLength(2);
    expect(out.match(/^FAILED .*\((?:ignore|autoheal)\)$/gm)).toHaveLength(2);
    expect(/Rerun\n {2}(.*)/.exec(out)?.[1]).toContain(`--set cluster_partition_handling=ignore`);
  });

  test('--details prints the answer of each cell, with its command', async () => {
    const { out } = await perform(['run', matrix, '--details'], { runner: lossy });
    expect(out.match(/^LOST +1 of 901 confirmed messages was lost\./gm)).toHaveLength(2);
    expect(out).toContain(`--set cluster_partition_handling=autoheal`);
  });

  test('the command of a failed cell runs only this cell', async () => {
    const seen: string[] = [];
    const runner = engine((scenario) => {
      seen.push(`${scenario.partitionHandling.kind} ${scenario.netTicktimeUs}`);
      return {};
    });
    await perform(['run', matrix, '--set', 'matrix.cluster_partition_handling=["autoheal"]'], { runner });
    expect(seen).toEqual(['autoheal 8000000']);
  });
});

describe('--quiet', () => {
  test('--quiet prints nothing for a passed run, and a few lines for a failed run', async () => {
    expect((await perform(['run', quiet, '--quiet'], { runner: engine(() => ({})) })).out).toBe('');
    const { out } = await perform(['run', quiet, '--quiet'], { runner: lossy });
    expect(out).toContain('LOST');
    expect(out.split('\n').length).toBeLessThan(10);
  });
});

describe('--answer', () => {
  const only = async (form: string): Promise<string> =>
    (await perform(['run', quiet, '--answer', form], { runner: lossy })).out;

  test('--answer markdown prints the answer, and names cannot add markup', async () => {
    const named = fileWith('named.yaml', 'name: "*a_b* <i>"\nnodes: [a]\n');
    const { out } = await perform(['run', named, '--answer', 'markdown'], { runner: lossy });
    expect(out.replaceAll(named, 'named.yaml')).toMatchInlineSnapshot(`
      "#### &#42;a_b&#42; &#60;i&#62;

      **Failed:** expected confirmed_lost = 0, observed 1

      **Lost:** 1 of 901 confirmed messages was lost.

      **Why**

      - 1 message for "till" was lost&#58; Autoheal threw them away.

      <details><summary>Rerun</summary>

      \`\`\`sh
      npx watership run named.yaml --seed 1
      \`\`\`

      </details>
      "
    `);
  });

  test('--answer json prints the answer as one line', async () => {
    expect(JSON.parse(await only('json'))).toMatchObject({
      about: 'quiet-cluster',
      headline: { label: 'Lost', sentence: '1 of 901 confirmed messages was lost.' },
      failures: ['expected confirmed_lost = 0, observed 1'],
      command: `npx watership run ${quiet} --seed 1`,
    });
  });

  test('--answer is refused together with --json, or with an unknown form', async () => {
    const { code, err } = await perform(['run', quiet, '--answer', 'json', '--json'], { runner: lossy });
    expect([code, err]).toEqual([2, expect.stringContaining('--answer and --json both write to stdout')]);
    const wrong = await perform(['run', quiet, '--answer', 'markdwon'], { runner: lossy });
    expect([wrong.code, wrong.err]).toEqual([2, expect.stringContaining('did you mean "markdown"?')]);
  });
});

describe('--json', () => {
  test('--json prints one result on each line and nothing else', async () => {
    const { out } = await perform(['run', matrix, quiet, '--json', '--report', inFolder('j.html')], {
      runner: lossy,
    });
    const lines = out.trimEnd().split('\n');
    const results = lines.map(
      (line) => JSON.parse(line) as { scenario: string; messages: { confirmed_lost: number } },
    );
    expect(results.map(({ messages }) => messages.confirmed_lost)).toEqual([1, 1, 1]);
  });
});

describe('control characters in names', () => {
  const hostile = 'x\u001b]0;owned\u0007\u202e\u009b31m';
  const file = fileWith('hostile.yaml', `name: ${JSON.stringify(hostile)}\nnodes: [a]\n`);

  test.each([
    { name: 'a run', args: ['run', file] },
    { name: 'a set of seeds', args: ['run', file, '--seeds', '2'] },
    { name: 'several files', args: ['run', file, quiet] },
    { name: 'a file that is not there', args: ['run', `${file}${hostile}`] },
    { name: 'a command', args: [hostile] },
    { name: 'an option', args: ['run', `--${hostile}`, file] },
    { name: 'a check', args: ['check', file] },
  ])('names with control characters cannot control the terminal: $name', async ({ args }) => {
    const runner = engine(() => ({
      verdict: 'failed',
      failures: [{ line: 1, expected: hostile, observed: hostile }],
      run: {
        verdictSentence: hostile,
        causeSentences: [hostile],
        story: [{ timeUs: 0, sentence: hostile }],
      },
    }));
    const { out, err } = await perform(args, { runner });
    // oxlint-disable-next-line no-control-regex -- control characters are what it looks for
    expect(`${out}${err}`).not.toMatch(/[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202e]/);
  });
});

describe('the progress line', () => {
  /** An engine whose runs advance the clock of the terminal by `stepMs` for each simulated minute. */
  const slowly = (stepMs: number) => {
    let nowMs = 0;
    const runner = engine((_, { seed, onProgress }) => {
      for (let minute = 1; minute <= 5; minute++) {
        nowMs += stepMs;
        onProgress?.(minute * 60_000_000);
      }
      return seed === 2 ? { verdict: 'failed' } : {};
    });
    return { runner, nowMs: () => nowMs };
  };

  test('the progress line appears after a second, and is removed before the verdict', async () => {
    const { err, out } = await perform(['run', quiet], { ...slowly(400), errIsTerminal: true });
    expect(err).toContain('quiet-cluster, seed 1, 300 s simulated');
    expect(err).not.toContain(' 120 s simulated');
    expect(err.endsWith('\r\u001b[2K')).toBe(true);
    expect(out).toContain('NO MESSAGES');
  });

  test('the progress line of many runs counts finished and failed runs, and estimates the rest', async () => {
    const { err } = await perform(['run', quiet, '--seeds', '8'], { ...slowly(400), errIsTerminal: true });
    expect(err).toContain('[======                  ] 2 of 8 done, 1 failed');
    expect(err).toMatch(/\[={12} {12}\] 4 of 8 done, 1 failed, \d+ s left/);
    expect(err.endsWith('\r\u001b[2K')).toBe(true);
  });

  test.each([
    {
      name: 'a run of less than a second',
      setting: { errIsTerminal: true, ...slowly(10) },
      args: [],
    },
    { name: 'no terminal', setting: { errIsTerminal: false, ...slowly(400) }, args: [] },
    { name: '--quiet', setting: { errIsTerminal: true, ...slowly(400) }, args: ['--quiet'] },
  ])('the progress line does not appear for $name', async ({ setting, args }) => {
    expect((await perform(['run', quiet, ...args], setting)).err).toBe('');
  });
});

test('a misspelled queue is given as the reason for lost messages', async () => {
  const text = `name: typo
nodes: [rabbit1]
queues: [{ name: orders }]
workloads: [{ name: shop, publish: { routing_key: order, rate: 10/s, stop: 2s, confirms: true } }]
`;
  const { out } = await perform(['run', fileWith('typo.yaml', text), '--no-remedies']);
  expect(out.replaceAll(/\s+/g, ' ')).toMatch(
    /^LOST 19 of .* Why .*Client "shop" publishes to "order".* did you mean "orders"\?/,
  );
});
