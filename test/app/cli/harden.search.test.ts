// A plain run stops at the cure. `--harden` adds optional steps against other faults.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { JsonResult } from '../../../sim/analysis/result/json-result.ts';
import { fileWith, inFolder, perform } from './captured.ts';
import { findFix } from '../../../sim/app/shared/find-fix.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { applyAdvice } from '../../../sim/commands/run/apply-advice.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import { simulate } from '../../simulation.ts';

const file = fileWith(
  'transient.yaml',
  `name: transient
nodes: [rabbit1]
queues: [{ name: orders }]
workloads:
  - { name: shop, publish: { routing_key: orders, rate: 2/s, stop: 5s, confirms: true, persistent: false } }
  - { name: till, consume: { queue: orders, start: 10s } }
chaos: [{ at: 6s, kill: rabbit1, for: 1s }]
`,
);

async function listRows(...flags: readonly string[]) {
  const { answer } = JSON.parse((await perform(['run', file, '--json', ...flags])).out) as JsonResult;
  return answer.do_this!.steps.map(({ is_optional: isOptional, changes }) => ({ isOptional, changes }));
}

test('JSON has optional steps only with --harden, after the same cure', async () => {
  const [cure, ...others] = await listRows('--harden');
  expect(cure).toEqual({ isOptional: false, changes: ['workloads.shop.publish.persistent=true'] });
  expect(new Set(others.map(({ isOptional }) => isOptional))).toEqual(new Set([true]));
  expect(await listRows()).toEqual([cure]);
});

test('a plain run names the options that patch what it shows', async () => {
  const { out } = await perform(['run', file]);
  expect(out).not.toContain('optional)');
  expect(out).toContain('--seed 1 --patch fix.diff');
  expect((await perform(['run', file, '--harden'])).out).toMatch(/optional\)[^]* --harden --patch /);
});

test('a patch has the optional steps only with --harden', async () => {
  vi.spyOn(process, 'cwd').mockReturnValue(path.dirname(file));
  onTestFinished(() => void vi.restoreAllMocks());
  const [whole, cure] = [inFolder('whole.diff'), inFolder('cure.diff')];
  await perform(['run', file, '--patch', whole, '--harden']);
  await perform(['run', file, '--patch', cure]);
  expect(readFileSync(whole, 'utf8')).toMatch(/republish_unconfirmed|outbox/);
  expect(readFileSync(cure, 'utf8')).not.toMatch(/republish_unconfirmed|outbox/);
});

test('--harden is refused beside --no-remedies', async () => {
  const report = inFolder('refused.html');
  expect((await perform(['run', file, '--harden', '--no-remedies', '--report', report])).code).toBe(2);
  expect(existsSync(report)).toBe(false);
});

test('hardening also removes a risk that fails `survives`, although no run shows it', () => {
  const [scenario] = parse(`name: mirrored
nodes: [mq1, mq2, mq3]
cluster_partition_handling: pause_minority
net_ticktime: 10s
queues: [{ name: orders, declare_on: mq1 }]
policies: [{ name: ha, pattern: orders, definition: { ha-mode: all, ha-sync-mode: manual } }]
workloads:
  - { name: shop, publish: { routing_key: orders, via: mq3, rate: 2/s, stop: 30s, confirms: true } }
  - { name: till, consume: { queue: orders, via: [mq1, mq2, mq3], prefetch: 10 } }
chaos: [{ at: 5s, kill: mq3, for: 20s }]
`);
  const { set, step_table: table } = findFix(scenario!, simulate(scenario!)).result.answer.do_this!;
  const failsSurvives = [scenario!, applyAdvice(scenario!, set!)].map((each) =>
    findSetupRisks(each).risks.some((risk) => risk.failsSurvives),
  );
  expect(failsSurvives).toEqual([true, false]);
  expect(table!.rows.find(({ changes }) => changes.includes('queues.orders.type=quorum'))!.role).toBe(
    'optional',
  );
});
