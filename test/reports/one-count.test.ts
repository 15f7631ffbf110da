/** Promise: the metrics, lanes, replay and tables of a page have the numbers of its headline. */
import { describe, expect, test } from 'vitest';
import { drawFrame } from '../../reports/replay/frame.ts';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import { renderReport } from '../../reports/write-report.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { formatNumber } from '../../sim/text/phrases.ts';
import { renderHtml } from '../../reports/page/render-html.ts';
import { flatten } from '../../sim/output/document/blocks.ts';
import { renderTerminal } from '../../sim/output/document/terminal/render-terminal.ts';
import { describeReasons } from '../../sim/output/document/run-answer.ts';
import { loadText, simulate } from '../simulation.ts';

function simulateReport(text: string): RunReport {
  const [scenario] = loadText('shop.yaml', `name: shop\n${text}`);
  return simulate(scenario!, { seed: 1, forReport: true }).report!('');
}

const MIRRORED = `rabbitmq: "3.13"
nodes: [mq1, mq2, mq3]
net_ticktime: 5s
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all, ha-sync-mode: automatic } }]
queues: [{ name: orders, declare_on: mq1 }]
`;

/** In each, some of the lost messages had been delivered, so `confirmed_lost` is less than the headline's count. */
const LOSSES = {
  'a split-brain with a slow consumer': `${MIRRORED}cluster_partition_handling: autoheal
workloads:
  - { name: till, publish: { routing_key: orders, via: mq1, rate: 5/s, stop: 25s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: mq1, prefetch: 10, processing_time: 1s } }
  - { name: idler, count: 3, consume: { queue: orders, via: mq2 } }
chaos: [{ at: 2s, partition: [[mq1], [mq2, mq3]], for: 20s }]
`,
  'a transient queue that dies with every message delivered': `rabbitmq: "3.13"
nodes: [mq1]
queues: [{ name: orders, durable: false }]
workloads:
  - { name: till, publish: { routing_key: orders, rate: 5/s, stop: 2s, confirms: true } }
  - { name: packer, consume: { queue: orders, prefetch: 20, processing_time: 1s } }
chaos: [{ at: 3s, kill: mq1 }]
`,
};

describe.each(Object.entries(LOSSES))('the page of %s', (_, text) => {
  const report = simulateReport(text);
  const { answer, messages } = report.result;
  const lost = answer.lead!.count!;
  const shown = formatNumber(lost);
  const read = async (pattern: RegExp): Promise<string | undefined> =>
    pattern.exec(await renderReport(report, 'static'))?.[1];

  test('has the loss of its headline in its figure, lane and table', async () => {
    expect(lost).toBeGreaterThan(messages.confirmed_lost);
    const page = await renderReport(report, 'static');
    const causes = [...page.matchAll(/class="cause"[^>]*>\s*<b\s*>(\d+) lost</g)];
    expect({
      headline: await read(/class="opening[^]*?<h1[^>]*>\s*([\d,]+) of/),
      metric: await read(/class="figure-lost"[^]*?class="value">([\d,]+)</),
      lane: await read(/class="row row-lost"[^]*?<b>([\d,]+)</),
      table: formatNumber(causes.reduce((sum, [, count]) => sum + Number(count), 0)),
    }).toEqual({ headline: shown, metric: shown, lane: shown, table: shown });
  });

  test('has the same loss in its replay, below the nodes and at the publisher', () => {
    const { nodes, clients } = buildReplay(report);
    expect(nodes.flatMap(({ losses }) => losses).reduce((sum, loss) => sum + loss.messages, 0)).toBe(lost);
    expect(
      clients
        .find(({ name }) => name === 'till')!
        .impacts.at(-1)!
        .slice(1),
    ).toEqual([lost, 'lost']);
  });

  test('explains the smaller count of its metrics', async () => {
    expect(await read(/Of \d+ confirmed messages? lost, (\d+) never reached a consumer/)).toBe(
      String(messages.confirmed_lost),
    );
  });
});

test('a page says which node autoheal restarted', async () => {
  const report = simulateReport(LOSSES['a split-brain with a slow consumer']);
  const restarted = report.nodeLanes.filter(({ spans }) => spans.some(({ by }) => by === 'autoheal'));
  expect(restarted.map(({ node }) => node)).toContain('mq1');
  expect(await renderReport(report, 'static')).toMatch(/>← [^<]*autoheal/);
});

test('a page has the causes for which the terminal needs --details', () => {
  const { result } = simulateReport(LOSSES['a split-brain with a slow consumer']);
  const { in_chain: _, ...lost } = result.answer.problems[0]!;
  const texts = [1, 2, 3, 4, 5, 6, 7].map((nth) => `Cause ${nth}`);
  const problems = texts.map((text) => ({
    ...lost,
    key: text.toLowerCase(),
    causes: [{ kind: 'autoheal', text: `${text}.`, settings: [], faults: [] }],
  }));
  const blocks = flatten(describeReasons({ ...result, answer: { ...result.answer, problems } }));
  expect(renderTerminal(blocks)).toContain('--details');
  expect(renderHtml(blocks).text.match(/Cause \d|--details/g)).toEqual(texts);
});

describe('the page of a partition with pause_minority', () => {
  const report = simulateReport(`${MIRRORED}cluster_partition_handling: pause_minority
proxies: [{ name: balancer, balance: roundrobin, check: inter 1s rise 1 fall 1 }]
workloads:
  - { name: till, publish: { routing_key: orders, via: balancer, rate: 5/s, stop: 30s, confirms: true } }
  - { name: packer, consume: { queue: orders, via: mq2 } }
chaos: [{ at: 2s, partition: [[mq1], [mq2, mq3]], for: 20s }]
`);

  test('does not count unconfirmed messages as lost, and names them', async () => {
    expect(report.result.messages.unconfirmed_lost).toBeGreaterThan(0);
    expect(await renderReport(report, 'static')).toMatch(
      /figure-lost is-zero[^]*?class="value">0<\/dd>\s*<dd>but \d+ unconfirmed/,
    );
  });

  test('shows the mirror that rejoins', () => {
    const [lane] = report.queueLanes;
    expect(lane!.mirrors.findLast(({ node }) => node === 'mq1')).toMatchObject({
      synchronised: true,
      toUs: report.endUs,
    });
  });

  test('draws the proxy, and the node that it skips', () => {
    const replay = buildReplay(report);
    expect(drawFrame(replay, 1_000_000, 600)).toContain('>proxy balancer<');
    // The proxy checks every second.
    const closedAt = report.result.timeline.find(({ event }) => event === 'connection_lost')!.time;
    expect(drawFrame(replay, Math.round((closedAt + 1.5) * 1_000_000), 600)).toContain(
      '>balancer: skips mq1<',
    );
  });
});
