// Each reporter writes valid output for its readers, with any names of scenarios.
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { fileWith, inFolder, perform, type TerminalSetup } from '../captured.ts';
import { byName, hostile, scenario } from './setting.ts';

const good = scenario('good.yaml', 'passes');
const bad = scenario('bad.yaml', `fails ${hostile}`);
const limit = scenario('limit.yaml', 'limit');
const broken = scenario('broken.yaml', 'broken');
const refused = scenario('refused.yaml', 'refused');
const flaky = scenario('flaky.yaml', 'flaky', 'seeds: 4\nmatrix: { net_ticktime: [8s, 12s] }\n');
const wrong = fileWith('wrong.yaml', 'name: wrong\nnodes: [a, b]\nwrkloads: []\n');
const all = [good, bad, limit, broken, refused, flaky, wrong];

/** The output of a reporter for all files, without the folder of this test run. */
async function told(
  reporter: string,
  files: readonly string[] = all,
  setting: TerminalSetup = {},
): Promise<string> {
  const { out } = await perform(['test', ...files, '--reporter', reporter], { runner: byName, ...setting });
  return out.replaceAll(`${inFolder('')}/`, '');
}

// oxlint-disable-next-line no-control-regex -- control characters are what it looks for
const unsafe = /[\u0000-\u0009\u000b-\u001f\u007f-\u009f\u202e]|[\ud800-\udbff](?![\udc00-\udfff])/;

describe.each(['default', 'dot', 'junit', 'tap', 'github'])('the reporter %s', (reporter) => {
  test('the reporter writes the same output for the same runs', async () => {
    expect(await told(reporter)).toBe(await told(reporter));
  });

  test('the reporter writes no control characters from names', async () => {
    expect(await told(reporter)).not.toMatch(unsafe);
  });

  test('the reporter writes the same text to a file as to stdout', async () => {
    const file = inFolder(`out-${reporter}`);
    const { out } = await perform(['test', ...all, '--reporter', `${reporter}=${file}`], { runner: byName });
    expect(readFileSync(file, 'utf8').replaceAll(`${inFolder('')}/`, '')).toBe(await told(reporter));
    expect(out).toContain(' ✓ ');
  });
});

describe('the reporter default', () => {
  test('the default reporter has a line for each case, each failure with its place, and totals', async () => {
    expect(await told('default', [good, flaky, wrong])).toMatchInlineSnapshot(`
      " ✓ good.yaml  longest outage 13 s
       ✗ flaky.yaml  [net_ticktime=8s]  2 of 4 seeds failed, 2 of 4 seeds lost confirmed messages
       ✗ flaky.yaml  [net_ticktime=12s]  2 of 4 seeds failed, 2 of 4 seeds lost confirmed messages
       ! wrong.yaml  cannot run

       FAILED  flaky.yaml [net_ticktime=8s]
      flaky.yaml:4:15: expected published = 0, observed a<b>&"c' ]]>%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, -->\\ud800\\ (2 of 4 seeds, first in seed 2)
      4 |   messages: { published: 0, confirmed_lost: 0 }
        |               ^
      LOST    2 of 100 confirmed messages were lost.
      flaky.yaml:4:29: expected confirmed_lost = 0, observed 2 (2 of 4 seeds, first in seed 2)
      4 |   messages: { published: 0, confirmed_lost: 0 }
        |                             ^
      Rerun   npx watership run flaky.yaml --seed 2 --set net_ticktime=8s

       FAILED  flaky.yaml [net_ticktime=12s]
      flaky.yaml:4:15: expected published = 0, observed a<b>&"c' ]]>%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, -->\\ud800\\ (2 of 4 seeds, first in seed 2)
      4 |   messages: { published: 0, confirmed_lost: 0 }
        |               ^
      LOST    2 of 100 confirmed messages were lost.
      flaky.yaml:4:29: expected confirmed_lost = 0, observed 2 (2 of 4 seeds, first in seed 2)
      4 |   messages: { published: 0, confirmed_lost: 0 }
        |                             ^
      Rerun   npx watership run flaky.yaml --seed 2 --set net_ticktime=12s

       CANNOT RUN  wrong.yaml
      wrong.yaml:3:1: unknown key "wrkloads"
      3 | wrkloads: []
        | ^
          did you mean "workloads"?

           Files  1 cannot run
       Scenarios  2 failed, 1 passed (3)
            Runs  4 did not pass, 5 passed (9)
      "
    `);
  });
});

describe('the reporter dot', () => {
  test('the dot reporter has one character for each case', async () => {
    expect((await told('dot')).split('\n')[0]).toBe('.x?!!xx!');
  });
});

describe('the reporter json', () => {
  test('the json reporter has every run with its figures, and no durations', async () => {
    const report = JSON.parse(await told('json', [flaky])) as {
      files: { cases: { status: string; runs: unknown[]; findings: unknown[] }[] }[];
    };
    const [first] = report.files[0]!.cases;
    expect(first).toMatchObject({
      scenario: 'flaky',
      matrix: { net_ticktime: '8s' },
      status: 'failed',
      seeds: { first: 1, count: 4 },
      story: { seed: 2, answer: { headline: { label: 'Lost' } } },
    });
    expect(first!.runs).toHaveLength(4);
    expect(first!.runs[1]).toMatchObject({
      seed: 2,
      verdict: 'failed',
      figures: { published: 100, confirmed_lost: 2 },
    });
    expect(first!.findings[1]).toEqual({
      kind: 'expectation',
      line: 4,
      column: 29,
      excerpt: '  messages: { published: 0, confirmed_lost: 0 }',
      message: 'expected confirmed_lost = 0, observed 2',
      seed: 2,
      seeds: 2,
      replay: `npx watership run flaky.yaml --seed 2 --set net_ticktime=8s`,
    });
    expect(await told('json')).not.toMatch(/duration|elapsed/);
  });

  test('the json reporter writes a single line', async () => {
    expect((await told('json')).trimEnd()).not.toContain('\n');
  });
});

describe('the reporter junit', () => {
  test('the junit reporter writes no double hyphen into an XML comment', async () => {
    const file = inFolder('a---b--.json');
    await perform(['test', good, '--baseline', file, '--update'], { runner: byName });
    const args = ['test', good, '--baseline', file, '--seeds', '9', '--reporter', 'junit'];
    const { out } = await perform(args, { runner: byName });
    const [, comment = ''] = /<!--(.*)-->/.exec(out) ?? [];
    expect(comment).toContain('a- - -b- -.json yet: use - -update');
    expect(comment).not.toContain('--');
  });

  test('the junit reporter has a test suite for each file and a test case for each cell', async () => {
    expect(await told('junit', [good, bad, flaky, wrong])).toMatchInlineSnapshot(`
      "<?xml version="1.0" encoding="UTF-8"?>
      <testsuites name="watership" tests="5" failures="3" errors="1" time="0.000">
      <testsuite name="good.yaml" tests="1" failures="0" errors="0" skipped="0" time="0.000">
      <testcase name="passes" classname="good" time="0.000">
      <system-out>longest outage 13 s</system-out>
      </testcase>
      </testsuite>
      <testsuite name="bad.yaml" tests="1" failures="1" errors="0" skipped="0" time="0.000">
      <testcase name="fails a&lt;b&gt;&amp;&quot;c&apos; ]]&gt;%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, --&gt;\\ud800\\" classname="bad" time="0.000">
      <failure message="Lost: 1 of 100 confirmed messages was lost. expected published = 0, observed a&lt;b&gt;&amp;&quot;c&apos; ]]&gt;%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, --&gt;\\ud800\\ (and 1 more)" type="expectation">Lost: 1 of 100 confirmed messages was lost.
      bad.yaml:4:15: expected published = 0, observed a&lt;b&gt;&amp;&quot;c&apos; ]]&gt;%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, --&gt;\\ud800\\
      bad.yaml:4:29: expected confirmed_lost = 0, observed 1
      Rerun: npx watership run bad.yaml --seed 1</failure>
      <system-out>lost confirmed messages</system-out>
      </testcase>
      </testsuite>
      <testsuite name="flaky.yaml" tests="2" failures="2" errors="0" skipped="0" time="0.000">
      <testcase name="flaky [net_ticktime=8s]" classname="flaky" time="0.000">
      <failure message="Lost: 2 of 100 confirmed messages were lost. expected published = 0, observed a&lt;b&gt;&amp;&quot;c&apos; ]]&gt;%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, --&gt;\\ud800\\ (2 of 4 seeds, first in seed 2) (and 1 more)" type="expectation">Lost: 2 of 100 confirmed messages were lost.
      flaky.yaml:4:15: expected published = 0, observed a&lt;b&gt;&amp;&quot;c&apos; ]]&gt;%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, --&gt;\\ud800\\ (2 of 4 seeds, first in seed 2)
      flaky.yaml:4:29: expected confirmed_lost = 0, observed 2 (2 of 4 seeds, first in seed 2)
      Rerun: npx watership run flaky.yaml --seed 2 --set net_ticktime=8s</failure>
      <system-out>2 of 4 seeds lost confirmed messages</system-out>
      </testcase>
      <testcase name="flaky [net_ticktime=12s]" classname="flaky" time="0.000">
      <failure message="Lost: 2 of 100 confirmed messages were lost. expected published = 0, observed a&lt;b&gt;&amp;&quot;c&apos; ]]&gt;%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, --&gt;\\ud800\\ (2 of 4 seeds, first in seed 2) (and 1 more)" type="expectation">Lost: 2 of 100 confirmed messages were lost.
      flaky.yaml:4:15: expected published = 0, observed a&lt;b&gt;&amp;&quot;c&apos; ]]&gt;%0A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, --&gt;\\ud800\\ (2 of 4 seeds, first in seed 2)
      flaky.yaml:4:29: expected confirmed_lost = 0, observed 2 (2 of 4 seeds, first in seed 2)
      Rerun: npx watership run flaky.yaml --seed 2 --set net_ticktime=12s</failure>
      <system-out>2 of 4 seeds lost confirmed messages</system-out>
      </testcase>
      </testsuite>
      <testsuite name="wrong.yaml" tests="1" failures="0" errors="1" skipped="0" time="0.000">
      <testcase name="wrong.yaml" classname="wrong">
      <error message="unknown key &quot;wrkloads&quot;: did you mean &quot;workloads&quot;?" type="scenario">wrong.yaml:3:1: unknown key &quot;wrkloads&quot;: did you mean &quot;workloads&quot;?</error>
      </testcase>
      </testsuite>
      </testsuites>
      "
    `);
  });

  test('the totals of the junit reporter agree with its test cases', async () => {
    const text = await told('junit');
    expect(text).toContain('<testsuites name="watership" tests="8" failures="4" errors="3"');
    expect(text.match(/<testcase /g)).toHaveLength(8);
    expect(text.match(/<failure /g)).toHaveLength(4);
    expect(text.match(/<error /g)).toHaveLength(3);
  });

  test('the junit reporter writes valid XML characters and closes its elements', async () => {
    const text = await told('junit');
    expect(text).not.toMatch(/[\ufffe\uffff]/);
    expect(text).not.toMatch(/&(?!amp;|lt;|gt;|quot;|apos;)/);
    const open: string[] = [];
    for (const [, close, name = '', attributes = '', empty] of text.matchAll(
      /<(\/?)([a-z-]+)((?: [a-z]+="[^"<]*")*)(\/?)>/g,
    )) {
      expect(attributes).not.toContain('<');
      if (close === '/') expect(open.pop()).toBe(name);
      else if (empty !== '/') open.push(name);
    }
    expect(open).toEqual([]);
    expect(text.replaceAll(/<\/?[a-z-]+(?: [a-z]+="[^"<]*")*\/?>|<\?xml[^>]*\?>/g, '')).not.toMatch(/[<>]/);
  });
});

describe('the reporter tap', () => {
  test('the tap reporter writes TAP 14 with a YAML block for each failure', async () => {
    expect(await told('tap', [good, bad, wrong])).toMatchInlineSnapshot(`
      "TAP version 14
      1..3
      ok 1 - good.yaml > passes
      # longest outage 13 s
      not ok 2 - bad.yaml > fails a<b>&"c' ]]>%0A::error::\\#x|\`y\`\\\\x1b[31m\\\\x0a@team\\\\u202e \\# SKIP, -->\\\\ud800\\\\
        ---
        message: "4:15: expected published = 0, observed a<b>&\\"c' ]]>%0A::error::#x|\`y\`\\\\x1b[31m\\\\x0a@team\\\\u202e # SKIP, -->\\\\ud800\\\\\\n4:29: expected confirmed_lost = 0, observed 1"
        severity: "fail"
        file: "bad.yaml"
        line: 4
        column: 15
        story: "1 of 100 confirmed messages was lost."
        replay: "npx watership run bad.yaml --seed 1"
        ...
      # lost confirmed messages
      not ok 3 - wrong.yaml
        ---
        message: "3:1: unknown key \\"wrkloads\\": did you mean \\"workloads\\"?"
        severity: "error"
        file: "wrong.yaml"
        line: 3
        column: 1
        ...
      "
    `);
  });

  test('the tap reporter numbers its test points as planned, and its YAML blocks are valid', async () => {
    const text = await told('tap');
    expect(text).toMatch(/^TAP version 14\n1\.\.8\n/);
    const points = [...text.matchAll(/^(?:not )?ok (\d+) - /gm)].map(([, nth]) => Number(nth));
    expect(points).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
    const blocks = [...text.matchAll(/^ {2}---\n([\s\S]*?)^ {2}\.\.\.$/gm)].map(
      ([, block = '']) => parse(block) as { file: string; line: number; column: number },
    );
    expect(blocks).toHaveLength(7);
    expect(blocks[0]).toMatchObject({ file: 'bad.yaml', line: 4, column: 15 });
  });

  test('the tap reporter escapes # in names', async () => {
    expect(await told('tap')).not.toMatch(/^(?:not )?ok .*[^\\\n]#/m);
  });
});

describe('the reporter github', () => {
  test('the github reporter writes an annotation for the line of each failed expectation', async () => {
    expect(await told('github', [good, bad, wrong])).toMatchInlineSnapshot(`
      "::error file=bad.yaml,line=4,col=15,title=fails a<b>&"c' ]]>%250A%3A%3Aerror%3A%3A#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP%2C -->\\ud800\\::expected published = 0, observed a<b>&"c' ]]>%250A::error::#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP, -->\\ud800\\%0ALost: 1 of 100 confirmed messages was lost.%0ARerun: npx watership run bad.yaml --seed 1
      ::error file=bad.yaml,line=4,col=29,title=fails a<b>&"c' ]]>%250A%3A%3Aerror%3A%3A#x|\`y\`\\x1b[31m\\x0a@team\\u202e # SKIP%2C -->\\ud800\\::expected confirmed_lost = 0, observed 1%0ARerun: npx watership run bad.yaml --seed 1
      ::error file=wrong.yaml,line=3,col=1,title=scenario::unknown key "wrkloads": did you mean "workloads"?
      "
    `);
  });

  test('the github reporter writes one valid command on each line, with any names', async () => {
    for (const line of (await told('github')).trimEnd().split('\n')) {
      expect(line).toMatch(/^::(?:error|notice) file=[^:,]+,line=\d+,col=\d+,title=[^:,]*::[^\r\n]*$/);
      expect(line).not.toMatch(/%(?!25|0A|0D|3A|2C)/);
    }
  });

  test('the github reporter writes paths relative to the repository', async () => {
    const out = await told('github', [bad], { environment: { GITHUB_WORKSPACE: inFolder('..') } });
    expect(out).toMatch(/^::error file=watership-cli-[^/]+\/bad\.yaml,/);
  });

  test('the github reporter writes at most ten annotations, and the tenth names the rest', async () => {
    const many = (wrong: number): string =>
      fileWith('many.yaml', `name: many\nnodes: [a]\n${wrongKeys(wrong)}`);
    const wrongKeys = (count: number): string =>
      Array.from({ length: count }, (_, index) => `wrong-${index + 1}: 1\n`).join('');
    const errors = async (count: number): Promise<string[]> =>
      (await told('github', [many(count)])).split('\n').filter((line) => line.startsWith('::error '));
    expect(await errors(10)).toHaveLength(10);
    const lines = await errors(12);
    expect(lines).toHaveLength(10);
    expect(lines.at(-1)).toMatch(/^::error file=many\.yaml,line=12,col=1,title=3 more::/);
    for (const number of [10, 11, 12]) expect(lines.at(-1)).toContain(`many.yaml:${number + 2} scenario`);
  });

  test('`test` adds annotations in GitHub Actions, unless a reporter is chosen', async () => {
    const setting = { runner: byName, environment: { GITHUB_ACTIONS: 'true' } };
    const { out } = await perform(['test', bad], setting);
    expect(out).toContain(' ✗ ');
    expect(out).toContain('::error ');
    expect((await perform(['test', bad, '--reporter', 'dot'], setting)).out).not.toContain('::error ');
  });

  test('the github reporter appends a Markdown summary to the file of earlier steps', async () => {
    const file = fileWith('summary.md', 'of another step\n');
    await told('github', [good, bad, flaky, wrong], { environment: { GITHUB_STEP_SUMMARY: file } });
    const summary = readFileSync(file, 'utf8').replaceAll(`${inFolder('')}/`, '');
    expect(summary).toMatchInlineSnapshot(`
      "of another step
      ## ❌ Watership

      1 file cannot run.

      Scenarios&#58; 3 failed, 1 passed; runs&#58; 5 of 10 passed.

      | Location | Scenario | Status | Details |
      | :-- | :-- | :-- | :-- |
      | bad.yaml&#58;4 | fails a&#60;b&#62;&#38;"c' &#93;&#93;&#62;%0A&#58;&#58;error&#58;&#58;&#35;x&#124;&#96;y&#96;&#92;x1b&#91;31m&#92;x0a&#64;team&#92;u202e &#35; SKIP, --&#62;&#92;ud800&#92; | ❌ failed | expected published = 0, observed a&#60;b&#62;&#38;"c' &#93;&#93;&#62;%0A&#58;&#58;error&#58;&#58;&#35;x&#124;&#96;y&#96;&#92;x1b&#91;31m&#92;x0a&#64;team&#92;u202e &#35; SKIP, --&#62;&#92;ud800&#92; |
      | bad.yaml&#58;4 | fails a&#60;b&#62;&#38;"c' &#93;&#93;&#62;%0A&#58;&#58;error&#58;&#58;&#35;x&#124;&#96;y&#96;&#92;x1b&#91;31m&#92;x0a&#64;team&#92;u202e &#35; SKIP, --&#62;&#92;ud800&#92; | ❌ failed | expected confirmed_lost = 0, observed 1 |
      | flaky.yaml&#58;4 | flaky &#91;net_ticktime=8s&#93; | ❌ failed | expected published = 0, observed a&#60;b&#62;&#38;"c' &#93;&#93;&#62;%0A&#58;&#58;error&#58;&#58;&#35;x&#124;&#96;y&#96;&#92;x1b&#91;31m&#92;x0a&#64;team&#92;u202e &#35; SKIP, --&#62;&#92;ud800&#92; &#40;2 of 4 seeds, first in seed 2&#41; |
      | flaky.yaml&#58;4 | flaky &#91;net_ticktime=8s&#93; | ❌ failed | expected confirmed_lost = 0, observed 2 &#40;2 of 4 seeds, first in seed 2&#41; |
      | flaky.yaml&#58;4 | flaky &#91;net_ticktime=12s&#93; | ❌ failed | expected published = 0, observed a&#60;b&#62;&#38;"c' &#93;&#93;&#62;%0A&#58;&#58;error&#58;&#58;&#35;x&#124;&#96;y&#96;&#92;x1b&#91;31m&#92;x0a&#64;team&#92;u202e &#35; SKIP, --&#62;&#92;ud800&#92; &#40;2 of 4 seeds, first in seed 2&#41; |
      | flaky.yaml&#58;4 | flaky &#91;net_ticktime=12s&#93; | ❌ failed | expected confirmed_lost = 0, observed 2 &#40;2 of 4 seeds, first in seed 2&#41; |
      | wrong.yaml&#58;3 |  | 🚫 cannot run | unknown key "wrkloads"&#58; did you mean "workloads"? |
      | good.yaml&#58;1 | passes | passed | longest outage 13 s |

      ### fails a&#60;b&#62;&#38;"c' &#93;&#93;&#62;%0A&#58;&#58;error&#58;&#58;&#35;x&#124;&#96;y&#96;&#92;x1b&#91;31m&#92;x0a&#64;team&#92;u202e &#35; SKIP, --&#62;&#92;ud800&#92;, seed 1

      **Lost:** 1 of 100 confirmed messages was lost.

      \`\`\`mermaid
      flowchart TD
        s1["0:10.000: kill rabbit1"]
        s2["0:10.106: rabbit3 a#60;b#62;#38;#34;c' #93;#93;#62;#37;0A#58;#58;error#58;#58;#35;x#124;#96;y#96;#92;x1b#91;31m#92;x0a#64;team#92;u202e #35; SKIP, --#62;#92;ud800#92; is promoted"]
        s1 --- s2
      \`\`\`

      <details><summary>Rerun</summary>

      \`\`\`sh
      npx watership run bad.yaml --seed 1
      \`\`\`

      </details>

      ### flaky &#91;net_ticktime=8s&#93;, seed 2

      **Lost:** 2 of 100 confirmed messages were lost.

      \`\`\`mermaid
      flowchart TD
        s1["0:10.000: kill rabbit1"]
        s2["0:10.106: rabbit3 a#60;b#62;#38;#34;c' #93;#93;#62;#37;0A#58;#58;error#58;#58;#35;x#124;#96;y#96;#92;x1b#91;31m#92;x0a#64;team#92;u202e #35; SKIP, --#62;#92;ud800#92; is promoted"]
        s1 --- s2
      \`\`\`

      <details><summary>Rerun</summary>

      \`\`\`sh
      npx watership run flaky.yaml --seed 2 --set net_ticktime=8s
      \`\`\`

      </details>

      ### flaky &#91;net_ticktime=12s&#93;, seed 2

      **Lost:** 2 of 100 confirmed messages were lost.

      \`\`\`mermaid
      flowchart TD
        s1["0:10.000: kill rabbit1"]
        s2["0:10.106: rabbit3 a#60;b#62;#38;#34;c' #93;#93;#62;#37;0A#58;#58;error#58;#58;#35;x#124;#96;y#96;#92;x1b#91;31m#92;x0a#64;team#92;u202e #35; SKIP, --#62;#92;ud800#92; is promoted"]
        s1 --- s2
      \`\`\`

      <details><summary>Rerun</summary>

      \`\`\`sh
      npx watership run flaky.yaml --seed 2 --set net_ticktime=12s
      \`\`\`

      </details>
      "
    `);
  });

  test('names cannot add markup to the summary of the github reporter', async () => {
    const file = fileWith('hostile.md', '');
    await told('github', [bad], { environment: { GITHUB_STEP_SUMMARY: file } });
    const summary = readFileSync(file, 'utf8');
    for (const row of summary.split('\n').filter((line) => line.startsWith('|')))
      expect(row.match(/\|/g)).toHaveLength(5);
    for (const line of summary.split('\n').filter((each) => /^ {2}s\d+\[/.test(each)))
      expect(line).toMatch(/^ {2}s\d+\["[^"<>`[\]]*"\]$/);
    expect(summary.match(/^```/gm)).toHaveLength(4);
    expect(summary).not.toContain('<b>');
    expect(summary).not.toContain('@team');
  });

  test('`test` ends with 2 if the summary of the github reporter cannot be written', async () => {
    writeFileSync(inFolder('a-file'), '');
    const environment = { GITHUB_STEP_SUMMARY: inFolder('a-file/summary.md') };
    const { code, err } = await perform(['test', good, '--reporter', 'github'], {
      runner: byName,
      environment,
    });
    expect(code).toBe(2);
    expect(err).toContain('cannot be written');
  });
});

test.each(['default', 'github', 'junit'])(
  'the %s reporter shows the lost messages, and the line of the scenario that explains them',
  async (reporter) => {
    const file = fileWith(
      'unmirrored.yaml',
      `name: unmirrored
nodes: [rabbit1, rabbit2, rabbit3]
policies: [{ name: ha, pattern: "^order$", definition: { ha-mode: all } }]
queues: [{ name: orders, declare_on: rabbit1 }]
workloads: [{ name: shop, publish: { routing_key: orders, via: rabbit2, rate: 5/s, stop: 5s, confirms: true } }]
chaos: [{ at: 2s, kill: rabbit1 }]
expect: { messages: { confirmed_lost: 0 } }
`,
    );
    const { code, out } = await perform(['test', file, '--reporter', reporter]);
    expect(code).toBe(1);
    expect(out).toMatch(/lost\W+\d+ of \d+ confirmed messages/i);
    expect(out).toMatch(/line 3: Policy (?:"|&quot;)ha(?:"|&quot;) has no effect/);
  },
);
