// Promise: promtool's limit of 10,000 samples in a query hides no alert, however many are on at once.
import { expect, test } from 'vitest';
import { listFirings } from '../../../sim/tools/alerts/firing.ts';
import { readRuleGroups } from '../../../sim/tools/alerts/rule-file.ts';
import { evaluate } from '../../../sim/tools/alerts/evaluate.ts';
import { Promtool } from '../../../sim/tools/alerts/promtool.ts';
import { spawnSync } from '../../../bench/shared/processes.ts';

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

test.skipIf(!hasPromtool).each([
  { queues: 250, rules: 1, count: 60 },
  { queues: 900, rules: 6, count: 2 },
])('$rules rules on $queues queues all fire', async ({ queues, rules, count }) => {
  const text = `groups: [{ name: g, rules: [${'{ alert: Idle, expr: consumers == 0 },'.repeat(rules)}] }]`;
  const series = new Map(
    Array.from({ length: queues }, (_, n) => [`consumers{queue="q${n}"}`, `1 0+0x${count}`]),
  );
  const promtool = new Promtool('promtool', {});
  try {
    const evaluation = await evaluate(promtool, readRuleGroups('rules.yml', text), { series, count });
    expect([evaluation.error, evaluation.failed, evaluation.series.length]).toEqual([
      null,
      [],
      queues * rules,
    ]);
    expect(listFirings(evaluation.series.at(-1)!)).toEqual([{ activeS: 15, firesS: 15, untilS: null }]);
  } finally {
    await promtool.close();
  }
});
