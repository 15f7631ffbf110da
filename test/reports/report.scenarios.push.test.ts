import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { toPrintableLabel } from '../../reports/page/markup.ts';
import { renderJsonBlock } from '../../reports/page/script.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { renderReport } from '../../reports/write-report.ts';
import { loadText, simulate } from '../simulation.ts';
import { sampleReport } from './sample.ts';
import { HOSTILE, largestReport, reportWithText } from './variants.ts';

/** The page without its script and the script's data. */
function stripScript(page: string): string {
  return page.replace(/<script[^>]*>[\s\S]*?<\/script>/g, '');
}

/** The page without its script, and without white space that browsers do not show. */
async function flat(report: RunReport): Promise<string> {
  return stripScript(await renderReport(report))
    .replace(/[ \n]+/g, ' ')
    .replace(/> </g, '><')
    .replace(/> /g, '>')
    .replace(/ </g, '<');
}

describe('the report', () => {
  test('a report has the same bytes for the same run', async () => {
    const first = await renderReport(sampleReport());
    await renderReport(reportWithText('other '));
    expect(await renderReport(sampleReport())).toBe(first);
  });

  test('a report runs only its own script, by its hash', async () => {
    const page = await renderReport(sampleReport());
    const scripts = [...page.matchAll(/<script([^>]*)>([\s\S]*?)<\/script>/g)];
    expect(page.match(/<script/g)).toHaveLength(scripts.length);
    const running = scripts.filter(
      ([, attributes]) => attributes?.startsWith(' type="application/') !== true,
    );
    expect(running).toHaveLength(1);
    const hash = createHash('sha256').update(running[0]![2]!).digest('base64');
    expect(page).toContain(`script-src &#39;sha256-${hash}&#39;;`);
    expect(page).not.toMatch(/unsafe-eval|script-src[^;]*unsafe/);
    expect(page.replaceAll(running[0]![2]!, '')).not.toMatch(/<[^>]* on\w+=/);
    expect(running[0]![2]).not.toMatch(
      /innerHTML|outerHTML|insertAdjacentHTML|document\.write|\beval\b|new Function|fetch\(|XMLHttpRequest|WebSocket|import\(/,
    );
  });

  test('a static report has no script and loads nothing', async () => {
    const page = await renderReport(sampleReport(), 'static');
    expect(page).toContain('default-src &#39;none&#39;; style-src');
    expect(page).not.toMatch(
      /<script|<link(?! rel="icon" href="data:,")|<iframe|<object|@import|\bsrc=|javascript:/,
    );
    expect(
      [...page.matchAll(/url\(([^)]*)\)/g)].filter(([, target]) => !target?.startsWith('#pattern-')),
    ).toEqual([]);
  });

  test('each pattern of a fill exists in the report, and ids are unique', async () => {
    const page = stripScript(await renderReport(largestReport()));
    const referred = new Set([...page.matchAll(/url\(#([^)]*)\)/g)].map(([, id]) => id));
    for (const id of referred) expect(page).toContain(`<pattern id="${id}"`);
    expect([...page.matchAll(/ id="([^"]*)"/g)].length).toBe(
      new Set([...page.matchAll(/ id="([^"]*)"/g)].map(([, id]) => id)).size,
    );
  });

  test('markup from a scenario is text in the report', async () => {
    const page = stripScript(await renderReport(reportWithText(HOSTILE)));
    expect(page).not.toMatch(/<script|<img|\]\]>/);
    expect(page.match(/<\/style>/g)).toHaveLength(1);
    expect(page.match(/<\/title>/g)).toHaveLength(1);
    expect(page).toContain('&lt;script&gt;alert(1)&lt;/script&gt;');
  });

  test('a report replaces characters that would reorder or hide text', async () => {
    const page = await renderReport(reportWithText('a\u202eb\u0000c'));
    expect(page).not.toMatch(/\u202e|(?!\n)\p{Cc}/u);
    expect(page).toContain('a\ufffdb\ufffdc');
  });

  test('a report folds a long list of queues, and shows queues that are down before it', async () => {
    const sample = sampleReport();
    const [[, queue] = []] = Object.entries(sample.result.queues);
    const named = (state: 'running' | 'down', count: number) =>
      Array.from({ length: count }, (_, n) => [`${state}-${n}`, { ...queue!, state }] as const);
    const renderPage = (down: number) =>
      flat({
        ...sample,
        result: {
          ...sample.result,
          queues: Object.fromEntries([...named('running', 50), ...named('down', down)]),
        },
      });
    const page = await renderPage(2);
    expect(page).toContain('All 52 queues');
    expect(page.match(/<code>down-1</g)).toHaveLength(2);
    expect(page.match(/<code>running-1</g)).toHaveLength(1);
    expect(page).toContain('Unhealthy queues');
  });

  test('a report shows the output of command lines, and counts those that failed', async () => {
    const sample = sampleReport();
    const said = { event: 'operator', on: 'rabbit1' };
    const timeline = [
      { time: 4, ...said, command: 'list_queues name messages', exit: 0, output: 'name\tmessages\nha.q\t7' },
      { time: 5, ...said, command: 'stop_app', exit: 69, output: 'Error: <nodedown>' },
    ];
    const page = await renderReport({ ...sample, result: { ...sample.result, timeline } });
    expect(page).toContain('>name\tmessages\nha.q\t7</pre');
    expect(page).toContain('Error: &lt;nodedown&gt;');
    expect(page).toContain('2 commands, 1 failed');
    expect(await renderReport(sample)).not.toContain('Command output');
  });

  test('a report names the tool of a command line, even if the label of its step is cut short', async () => {
    const command = `list_queues${' messages'.repeat(15)}`;
    const [scenario] = loadText(
      'long.yaml',
      `name: long\nnodes: [rabbit1]\nchaos: [{ at: 1s, rabbitmqctl: ${command} }]`,
    );
    const page = await renderReport(simulate(scenario!, { forReport: true }).report!(''));
    expect(page).toContain(`<code>rabbitmqctl ${command} on rabbit1</code>`);
  });

  test('a report shows a failed expectation before the headline, and marks its line', async () => {
    const page = await flat(sampleReport());
    expect(page).toMatch(/<tr id="L23" class="failed">.*?✗ observed 37</);
    expect(page).toMatch(
      /2 expectations failed\.<\/b><a href="#L23">Line 23 expects confirmed_lost = 0; observed 37\.<\/a>.*<h1\b/,
    );
    expect(page).toMatch(/<tr id="L22" class="held">/);
  });

  test('a report shows both leaders of a split brain, and the leader of each mirror', async () => {
    const page = await flat(sampleReport());
    expect(page).toContain('leader according to rabbit1');
    expect(page).toContain('leader according to rabbit2 and rabbit3');
    expect(page).toContain('mirror of rabbit2, synchronised');
  });

  test('a report of an uneventful run says that no message was lost', async () => {
    const sample = sampleReport();
    const page = await flat({
      ...sample,
      result: { ...sample.result, verdict: 'passed', timeline: [], causes: [], queues: {}, rules: [] },
      expectations: [],
      causeSentences: [],
      queueLanes: [],
      faults: [],
      perSecond: { bucketUs: 1_000_000, points: [] },
      depth: [],
      confirmLatency: { bucketUs: 1_000_000, points: [] },
      timelines: { causes: [], groups: [], cells: [], published: [] },
      messageLives: [],
      messageLivesTotal: 0,
      story: [],
    });
    expect(page).toContain('No message was lost');
    expect(page).toContain('The scenario has no expectations.');
    expect(page).not.toMatch(/NaN|undefined|Infinity/);
  });
});

test('jsonBlock keeps its data, and no text in them can close its element', () => {
  fc.assert(
    fc.property(
      fc.string({ unit: 'binary', maxLength: 40 }),
      fc.constantFrom('', '</script>', '<!--', ']]>', '\u2028'),
      (text, end) => {
        const { text: block } = renderJsonBlock('data', { [text + end]: [end + text] });
        const inside =
          /^<script type="application\/json" id="data">([^<]*)<\/script>$/.exec(block)?.[1] ?? '';
        const [entry] = Object.entries(JSON.parse(inside) as Record<string, string[]>);
        // The data have control characters as escapes. The script replaces them before it shows them.
        expect([toPrintableLabel(entry![0]), toPrintableLabel(entry![1][0]!)]).toEqual([
          toPrintableLabel(text + end),
          toPrintableLabel(end + text),
        ]);
      },
    ),
  );
});

describe('a report of 100,000 messages', () => {
  test('a report of 100,000 messages stays under 3 MB', async () => {
    expect(Buffer.byteLength(await renderReport(largestReport()))).toBeLessThan(3_000_000);
  });

  test('a report of 100,000 messages says how much it leaves out', async () => {
    const page = await flat(largestReport());
    const still = await renderReport(largestReport(), 'static');
    expect(still).toContain('among 2,500 of the 40,000 affected messages');
    expect(still).toContain('Showing the first 1,000 of 20,000.');
    expect(page).toContain('the first 2,000 of 4,000 lines');
    expect(page).toContain('Queues (60, grouped by history)');
    expect(still).toMatch(/more paths in this group\s+are not shown/);
  });
});

test('round numbers are shorter in the data of a page, and read as they were', () => {
  const data = { 'a "5000"': [69_400_000, -1_000, 1_000.5, 0.000_1, 10_005, 1e21, 1e20, '7000 \\', 20_000] };
  const json = />(.*)</.exec(renderJsonBlock('data', data).text)![1]!;
  expect(JSON.parse(json)).toEqual(data);
  expect(json).toContain('[694e5,-1e3,1000.5,');
});
