// The report of a mixed cluster shows the version of each node, and when an upgrade changed it.
import { expect, test } from 'vitest';
import { renderClusterSection } from '../../reports/sections/cluster.ts';
import { renderReportBar } from '../../reports/sections/bar.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { parse } from '../../sim/inputs/load.ts';
import { runToVerdict } from '../../sim/engine/run-to-verdict.ts';
import { createNarrator } from '../../sim/output/narrate-run.ts';

function simulateReport(text: string): RunReport {
  return runToVerdict(createNarrator('0'), parse(text)[0]!, { forReport: true, seed: 1 }).report!('');
}

const extractText = (html: string): string => html.replaceAll(/<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ');

test('a report shows the versions of a mixed cluster in its head, its chart and its table of nodes', () => {
  const report = simulateReport(`name: shop
rabbitmq: "4.1"
nodes: [rabbit1, { name: rabbit2, rabbitmq: "4.2" }]
chaos: [{ at: 5s, upgrade: rabbit1, to: "4.2" }]
`);
  expect(extractText(renderReportBar(report, { scripted: false }, '').text)).toContain(
    'RabbitMQ 4.1 and 4.2',
  );
  const [upgraded, other] = report.nodeLanes;
  expect(upgraded!.spans.map(({ state, version }) => `${state} ${version}`)).toEqual(
    expect.arrayContaining(['running 4.1', 'down 4.1', 'booting 4.2', 'running 4.2']),
  );
  const booting = upgraded!.spans.find(({ state }) => state === 'booting')!;
  const since = `0:${(booting.fromUs / 1_000_000).toFixed(3).padStart(6, '0')}`;
  const nodes = extractText(renderClusterSection(report).text);
  expect(nodes).toContain(`rabbit1 4.2 since ${since}, 4.1 before running`);
  expect(nodes).toContain('rabbit2 4.2 running');
  expect(new Set(other!.spans.map(({ version }) => version))).toEqual(new Set(['4.2']));
  expect(report.result.nodes['rabbit1']).toEqual({ state: 'running', partitions: [], version: '4.2' });
});

test('a report of a single version has no column for versions', () => {
  const report = simulateReport('name: shop\nrabbitmq: "4.1"\nnodes: [rabbit1, rabbit2]\n');
  expect(extractText(renderClusterSection(report).text)).not.toContain('version');
  expect(extractText(renderReportBar(report, { scripted: false }, '').text)).toContain('RabbitMQ 4.1,');
  expect(report.result.nodes['rabbit1']).toEqual({ state: 'running', partitions: [] });
});
