/**
 * Promise: if all nodes have the same domain, the page names the domain once and shortens the names of nodes. The
 * scenario's text does not change.
 */
import { describe, expect, test } from 'vitest';
import { shortenNames } from '../../reports/data/short-names.ts';
import type { RunReport } from '../../sim/output/report-data/format/run-report.ts';
import { sampleReport } from './sample.ts';

/** The sample with other names for its nodes. */
function named(nodes: readonly string[]): RunReport {
  const sample = sampleReport();
  const entries = sample.nodes.map((node, index) => [node, nodes[index] ?? node] as const);
  const text = entries.reduce(
    (json, [node, name]) => json.replaceAll(new RegExp(`\\b${node}\\b`, 'g'), name),
    JSON.stringify({ ...sample, flow: null }),
  );
  return { ...(JSON.parse(text) as RunReport), flow: sample.flow };
}

const HOSTS = ['mq-01.prod.example.com', 'mq-02.prod.example.com', 'mq-03.prod.example.com'];

describe('short names of nodes', () => {
  test("a report leaves out the domain that all nodes share, except in the scenario's text", () => {
    const { report, domain } = shortenNames(named(HOSTS));
    expect(domain).toBe('prod.example.com');
    expect(report.nodes).toEqual(['mq-01', 'mq-02', 'mq-03']);
    expect(Object.keys(report.result.nodes)).toEqual(report.nodes);
    expect(report.nodeLanes.map(({ node }) => node)).toEqual(report.nodes);
    const { nodeLanes, queueLanes, story: keyEvents, events, clusterMoments, messageLives } = report;
    const shortened = [nodeLanes, queueLanes, keyEvents, events, clusterMoments, messageLives];
    expect(JSON.stringify(shortened)).not.toContain('example.com');
    expect(report.scenarioSource).toContain('mq-01.prod.example.com');
  });

  test.each([[['rabbit1', 'rabbit2', 'rabbit3']], [['10.0.0.1', '10.1.0.1', '10.2.0.1']]])(
    'a report does not shorten the names %j',
    (nodes) => {
      const report = named(nodes);
      expect(shortenNames(report)).toEqual({ report, domain: '' });
    },
  );
});
