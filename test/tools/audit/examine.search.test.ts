// Promise: an examination reports early, and never hides what a budget, an interruption or a crash left undone.
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getDefaultHost } from '../../../sim/runner/host.ts';
import { runFeature } from '../../../sim/runner/runner.ts';
import type { AuditExamination } from '../../../sim/tools/audit/audit-finding.ts';
import { examine } from '../../../sim/tools/audit/examine.ts';
import { inFolder } from '../../file-folder.ts';
import { examined, getOnlyFinding, provenIn, scenarioSource } from './examined.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';

const twoMistakes = scenarioSource(`rabbitmq: "3.13"
nodes: [mq]
policies: [{ name: ha, pattern: "^ha", definition: { ha-mode: all } }]
queues: [{ name: q, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 2/s, stop: 1s } }
  - { name: worker, consume: { queue: q, ack: auto } }`);

const provenKinds = (examination: AuditExamination): readonly string[] =>
  provenIn(examination).map(({ kind }) => kind);
const gapsIn = ({ skipped }: AuditExamination): string =>
  skipped.flatMap(({ essential, message }) => (essential ? message : [])).join('\n');

test('a budget goes to the worst risk first, and the rest is observed and named', async () => {
  const order: string[] = [];
  const examination = await examined(twoMistakes, {
    budget: { experiments: 2 },
    onFinding: ({ kind }) => order.push(kind),
  });
  expect(order).toEqual(['unused_policy', 'single_node', 'upgrade_mirroring', 'auto_ack', 'no_confirms']);
  expect(provenKinds(examination)).toEqual(['auto_ack']);
  expect(getOnlyFinding(examination, 'no_confirms').fix!.tested).toBe(false);
  expect(examination).toMatchObject({ cut_short: true, runs: 2 });
  expect(gapsIn(examination)).toMatch(
    /\(no_confirms\), because the budget ran out[^]*failure tests were not run/,
  );
});

test('a cluster of many queues is checked for capacity', async () => {
  const queues = Array.from({ length: 30 }, (_, nth) => `{ name: q${nth + 1} }`).join(', ');
  const examination = await examined(
    scenarioSource(`rabbitmq: "4.2"
nodes: [mq]
memory: 4GiB
disk: 300MB
queues: [${queues}]
workloads:
  - { name: shop, count: 30, publish: { routing_key: "q{n}", rate: 1/s, body: 10kB, confirms: true, stop: 1s } }
  - { name: desk, count: 30, consume: { queue: "q{n}", prefetch: 10 } }`),
  );
  expect(getOnlyFinding(examination, 'consumer_outage')).toMatchObject({
    title: 'The cluster cannot hold an hour of consumer downtime',
    message: expect.stringMatching(/blocked after about 1[34] min/),
    evidence: expect.arrayContaining([expect.stringContaining('27 queues were merged into 1')]),
    fix: { summary: 'Give each node 2 GiB of disk.', tested: true },
  });
});

test('an interruption keeps what was found', async () => {
  const controller = new AbortController();
  let kept: AuditExamination | undefined;
  const running = runFeature(
    async function* (session) {
      kept = yield* examine(twoMistakes, session, {
        onFinding: ({ proven }) => void (proven && controller.abort()),
      });
    },
    { jobs: 1, signal: controller.signal },
  );
  await expect(running).rejects.toThrow('aborted');
  expect(provenKinds(kept!)).toEqual(['auto_ack']);
  expect(kept!.cut_short).toBe(true);
  expect(gapsIn(kept!)).toContain('because the audit was interrupted');
});

test('a crashed run is a skipped check, never a pass', async () => {
  const loadEngine = () =>
    Promise.resolve(() => {
      throw new Error('a bug');
    });
  const examination = await examined(twoMistakes, { host: { ...getDefaultHost(), loadEngine } });
  expect(provenKinds(examination)).toEqual([]);
  expect(getOnlyFinding(examination, 'auto_ack').proven).toBe(false);
  expect(examination.clusters[0]!.tried).toEqual([]);
  expect(gapsIn(examination)).toMatch(/\(auto_ack\) failed: a bug[^]*could not be simulated: a bug/);
});

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

test.skipIf(!hasPromtool)('each proof says which alerts fire because of its failure', async () => {
  const rules = inFolder('rules.yml');
  writeFileSync(
    rules,
    `groups:
  - name: rabbitmq
    rules:
      - { alert: AlwaysOn, expr: rabbitmq_queues > 0 }
      - { alert: Restarted, expr: "resets(rabbitmq_erlang_uptime_seconds[5m]) > 0" }`,
  );
  const examination = await examined(twoMistakes, { alertRules: [rules] });
  expect(getOnlyFinding(examination, 'no_confirms').proof!.alerting).toEqual({
    noticed: true,
    alerts: ['Restarted'],
  });
  expect(getOnlyFinding(examination, 'auto_ack').proof!.alerting).toEqual({ noticed: false, alerts: [] });
});

test.skipIf(!hasPromtool)('an alert that reads more history than the run has decides nothing', async () => {
  const rules = inFolder('long-rules.yml');
  writeFileSync(
    rules,
    `groups:
  - name: rabbitmq
    rules:
      - { alert: RestartedToday, expr: "resets(rabbitmq_erlang_uptime_seconds[1d]) > 0" }`,
  );
  const examination = await examined(twoMistakes, { alertRules: [rules] });
  expect(getOnlyFinding(examination, 'no_confirms').proof!.alerting).toEqual({
    noticed: null,
    alerts: ['RestartedToday'],
  });
  expect(getOnlyFinding(examination, 'auto_ack').proof!.alerting).toEqual({ noticed: null, alerts: [] });
});
