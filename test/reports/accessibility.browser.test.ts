// Promise: axe-core finds nothing on any page, in light and in dark.
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { renderPage } from '../../reports/page/render-page.ts';
import { drawSketch } from '../../reports/sketch/sketch.ts';
import { rulesHook } from '../../sim/app/shared/rules-hook.ts';
import { compare } from '../../sim/commands/compare/compare.ts';
import { find } from '../../sim/commands/find/find.ts';
import { parse } from '../../sim/inputs/load.ts';
import { drill } from '../../sim/tools/drill/library.ts';
import { describeAlerts } from '../../sim/tools/alerts/document.ts';
import { drawAlerts } from '../../sim/tools/alerts/figures.ts';
import { describeCapacity } from '../../sim/tools/capacity/document.ts';
import { drawCapacity } from '../../sim/tools/capacity/figures.ts';
import { describeDrill } from '../../sim/tools/drill/document.ts';
import { drawDrill } from '../../sim/tools/drill/figures.ts';
import { describeSearch } from '../../sim/commands/find/document.ts';
import { drawSearch } from '../../sim/commands/find/figures.ts';
import { describeUpgrade } from '../../sim/tools/upgrade/document.ts';
import { drawUpgrade } from '../../sim/tools/upgrade/figures.ts';
import { sampleAudit } from '../tools/audit/sample-audit.ts';
import { LiveCluster } from '../../sim/tools/serve/live-cluster.ts';
import { ControlServer } from '../../sim/tools/serve/live/control-server.ts';
import { fileWith } from '../app/cli/captured.ts';
import { ignoresCancel } from '../tools/drill/applications.ts';
import { renderLive } from '../../sim/tools/serve/write-page.ts';
import { renderReport } from '../../reports/write-report.ts';
import { TABS } from '../../reports/page/tab-names.ts';
import { clusterWith, quorumQueue } from '../commands/find/find-in.ts';
import { diagnosedIncident, sampleIncident } from '../tools/incident/answer/incident-sample.ts';
import { readPackageVersion } from '../../sim/engine/package.ts';
import { renderPlay } from '../../sim/tools/play/write-page.ts';
import { capacity } from '../../sim/tools/capacity/capacity.ts';
import { buildAlertsAnswer } from '../../sim/tools/alerts/answer.ts';
import { readRuleGroups } from '../../sim/tools/alerts/rule-file.ts';
import { summariseTriedRules } from '../../sim/tools/alerts/tried-rules.ts';
import { NO_CHROMIUM, launchChromium } from '../../bench/shared/chromium.ts';
import { barriers } from './accessible.ts';
import { sampleGallery } from './gallery-sample.ts';
import { follow, Opener } from '../../bench/shared/opened.ts';
import { renderGallery, renderSweep } from './pages.ts';
import { renderAudit, renderIncident } from '../tools/pages.ts';
import { sampleReport } from './sample.ts';
import { sampleSweep } from './sweep-sample.ts';
import { kinds, upgraded } from '../tools/upgrade/every-kind.ts';
import { drawRunView } from '../../reports/sketch/run-view.ts';
import { loadText } from '../simulation.ts';

const browser = await launchChromium();
const opener = browser && new Opener(browser);
const skipped = browser === null ? ` (skipped: ${NO_CHROMIUM})` : '';

afterAll(async () => opener?.close());

const queue = {
  problem: { kind: 'queue_down', waitCause: 'queue_down' },
  sentence: 'Nobody can use queue orders.',
  fromS: 60,
  queues: [],
} as const;
const tried = summariseTriedRules(
  [
    {
      name: 'outage',
      result: sampleReport().result,
      impacts: [
        { ...queue, untilS: 90 },
        { ...queue, fromS: 200, untilS: null },
      ],
      stepS: 60,
      seen: new Map(),
      failed: [],
      error: null,
      series: [
        {
          alert: 0,
          labels: {},
          pending: [],
          firing: Array.from({ length: 40 }, (_, at) => at > 13),
          count: 40,
        },
      ],
    },
  ],
  {
    never: [],
    notModelled: [
      {
        alert: 1,
        name: 'Files',
        gap: 'metric',
        missing: 'rabbitmq_process_open_fds',
        replacedBy: null,
        isPartial: false,
      },
    ],
  },
);
const alerts = readRuleGroups(
  'rules.yml',
  'groups: [{ name: g, rules: [{ alert: Down, expr: up == 0 }, { alert: Files, expr: rabbitmq_process_open_fds > 9 }] }]',
).flatMap(({ rules }) => rules);
const judged = buildAlertsAnswer(tried, {
  alerts,
  copies: [],
  ownRules: alerts,
  guesses: [],
  prerequisites: [],
});

const lost = `name: shop
nodes: [rabbit1, rabbit2]
queues: [{ name: orders }]
workloads: [{ name: shop, publish: { routing_key: orders, rate: 10/s, stop: 8s } }]
chaos: [{ at: 5s, kill: rabbit1 }]
`;
const sketch = drawSketch(sampleReport());

const pages: Readonly<Record<string, () => string | Promise<string>>> = {
  sweep: () =>
    renderSweep(sampleSweep(), {
      runs: [{ title: 'seed 1', verdict: '', rerun: 'run', opened: null, source: 0, note: '' }],
      sources: [],
      selected: 0,
      view: drawRunView(sampleReport()),
      examples: [],
      isStacked: false,
      picture: null,
    }),
  comparison: async () => {
    const file = fileWith('shop.yaml', lost);
    return (
      await compare({ a: file, b: file, setB: { 'queues.orders.type': 'quorum' }, seeds: 2 }, rulesHook)
    ).report();
  },
  drill: async () => {
    const result = await drill(ignoresCancel, { only: ['connection-closed', 'consumer-cancelled'] });
    const run = { rerun: 'npx watership', seconds: 1, realTimeReason: null, isOneByOne: false };
    return renderPage(describeDrill(result, run), drawDrill(result));
  },
  'finished audit': () => renderAudit(sampleAudit(), 'npx watership audit'),
  'search for faults': async () => {
    const cluster = fileWith('sound.yaml', clusterWith({ queues: quorumQueue }));
    const found = await find({ cluster, budget: { experiments: 1 } }, { jobs: 1 });
    return renderPage(describeSearch(found), drawSearch(found));
  },
  'reconstructed incident': () => renderIncident(sampleIncident),
  'diagnosed incident': () => renderIncident(diagnosedIncident),
  'trial of alert rules': () =>
    renderPage(
      describeAlerts(judged, { title: 'rules.yml', rerun: 'npx watership', builtInRules: 'groups: []' }),
      drawAlerts(judged),
    ),
  gallery: () => renderGallery(sampleGallery(), { 'HAZ-3': sketch }),
  'capacity plan': async () => {
    const [cluster] = loadText(
      'shop.yaml',
      `{ name: shop, nodes: [mq1], memory: 2GiB, disk: 100MB, queues: [{ name: orders }],
        workloads: [{ name: shop, publish: { routing_key: orders, rate: 10/s, body: 20kB } }] }`,
    );
    const request = { cluster: cluster!, consumersAway: '10m' };
    const { internal } = await capacity(request, { jobs: 1 });
    return renderPage(describeCapacity(internal), drawCapacity(internal));
  },
  'planned upgrade': () => {
    const upgrade = upgraded(kinds.mirrored, '3.10', '4.3');
    return renderPage(describeUpgrade(upgrade), drawUpgrade(upgrade));
  },
};

const OPEN_ALL = `document.querySelectorAll('details').forEach((details) => { details.open = true; })`;

describe.skipIf(browser === null)(`axe-core finds nothing${skipped}`, () => {
  test.each(Object.keys(pages))('axe-core finds no problem on the page of a %s', async (name) => {
    const { page } = await opener!.open(await pages[name]!());
    await page.evaluate(OPEN_ALL);
    expect(await barriers(page)).toEqual([]);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await barriers(page, 'contrast')).toEqual([]);
    await page.context().close();
  });

  test('axe-core finds no problem on the page of a live cluster, whose nodes take faults', async () => {
    const options = { version: '0', seed: 1, speed: 1, forReport: false, nowMs: null, epochSeconds: 0 };
    const cluster = new LiveCluster(parse(lost)[0]!, options);
    const control = await ControlServer.open(cluster, renderLive('shop'));
    onTestFinished(() => control.close());
    cluster.broker.advance(6_000_000);
    const page = await browser!.newPage();
    await page.goto(control.url);
    await page.locator('[data-node="rabbit2"]').click();
    await page.getByRole('button', { name: 'Freeze for 30 s' }).click();
    await page.getByRole('button', { name: 'Unfreeze' }).waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await barriers(page, 'contrast')).toEqual([]);
    await page.close();
  });

  test('axe-core finds no problem on a played page, before and after a change', async () => {
    const { page } = await opener!.open(
      renderPlay({ file: 'shop.yaml', text: lost, seed: null }, [], readPackageVersion()),
    );
    await page.locator('.next').waitFor({ state: 'attached', timeout: 120_000 });
    await page.evaluate(OPEN_ALL);
    expect(await barriers(page)).toEqual([]);
    await page.locator('[data-node="rabbit2"]').click();
    expect(await barriers(page)).toEqual([]);
    await page.emulateMedia({ colorScheme: 'dark' });
    expect(await barriers(page, 'contrast')).toEqual([]);
    // The page would go on with its trials beside the next tests.
    await page.context().close();
  });

  test('axe-core finds no problem in any view of a report', async () => {
    const { page } = await opener!.open(await renderReport(sampleReport()));
    await page.evaluate(OPEN_ALL);
    for (const view of TABS) {
      if (view !== 'overview') await follow(page, view);
      // test/reports/report.browser.test.ts looks at the contrast in all views.
      expect({ view, barriers: await barriers(page, 'all but contrast') }).toEqual({ view, barriers: [] });
    }
  });
});
