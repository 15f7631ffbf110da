// A baseline from before 3.1.0 shows its safeguards through its stored settings.
import { expect, test } from 'vitest';
import { inferSafeguards } from '../../../sim/commands/test/migrate-safeguards.ts';
import { collectSettings } from '../../../sim/commands/test/settings.ts';
import { loadText } from '../../../sim/scenario/load.ts';

test.each([
  ['false', ['late_ack']],
  ['true', ['late_ack', 'dedupe']],
  ['shared', ['late_ack', 'dedupe', 'shared_dedupe']],
])('a stored consumer with dedupe: %s had the safeguards %j', (dedupe, safeguards) => {
  const text = `name: shop
nodes: [a]
queues: [{ name: jobs }]
workloads: [{ name: worker, consume: { queue: jobs, dedupe: ${dedupe} } }]`;
  const settings = collectSettings(loadText('shop.yaml', text)[0]!);
  expect(inferSafeguards({ settings }).consumers).toEqual({ worker: safeguards });
});
