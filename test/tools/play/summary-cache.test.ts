/** Promise: the page remembers a limited number of outcomes, even if it stays open all day. */
import { expect, test } from 'vitest';
import { summariseResult } from '../../../sim/tools/adapters/playground/summary.ts';
import type { EngineRequest } from '../../../sim/tools/play/engine/engine.ts';
import { SUMMARIES_MAX, SummaryCache } from '../../../sim/tools/play/page/summary-cache.ts';
import { openExperiment } from '../../../sim/tools/play/state/state.ts';
import { simulateResult } from '../../language/one-run.ts';

const state = openExperiment({ file: 'a.yaml', text: 'name: a', seed: null });

function question(seed: number): EngineRequest {
  return { ask: 'summary', state, action: { kind: 'seed', seed } };
}

test('the play page keeps the latest answers, and forgets the oldest', () => {
  const known = new SummaryCache();
  const seeds = Array.from({ length: 2 * SUMMARIES_MAX }, (_, nth) => nth);
  const summary = summariseResult(simulateResult('nodes: [mq1]'));
  for (const seed of seeds) known.keep(question(seed), { ...summary, waitS: seed });
  const kept = seeds.filter((seed) => known.get(question(seed)) !== undefined);
  expect(kept).toEqual(seeds.slice(-SUMMARIES_MAX));
  expect(known.get(question(kept[0]!))?.waitS).toBe(kept[0]);
});
