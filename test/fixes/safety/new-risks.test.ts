// A finding only vetoes a change if the scenario does not have it already, and a refusal says what it refuses.
import { expect, test } from 'vitest';
import { listNewRisks } from '../../../sim/fixes/safety/new-risks.ts';
import { formatNamedLabel } from '../../../sim/output/fix-text/instructions.ts';
import { selectCritical } from '../../../sim/runs/setup-risks.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import { loadText } from '../../simulation.ts';
import { offerSettings } from '../offered-edits.ts';

const load = (declare: string) =>
  loadText(
    'risks.yaml',
    `name: risks
rabbitmq: "4.2"
nodes: [n1, n2, n3]
exchanges: [{ name: maps, type: fanout, auto_delete: true }]
workloads: [{ name: painter, consume: { queue: tiles, prefetch: 5, declare: ${declare} } }]`,
  )[0]!;

test.each([
  ['{ auto_delete: true }', 0],
  ['{ exclusive: true }', 0],
  ['{ durable: false }', 0],
  ['{ type: quorum }', 1],
])('a durable classic queue instead of %s brings %i findings', (declare, count) => {
  const [written, fixed] = [load(declare), load('{ durable: true }')];
  const [before, after] = [written, fixed].map((each) => selectCritical(findSetupRisks(each)));
  expect([...after!.keys()]).toContain('unreplicated_queue');
  expect(listNewRisks(written, before!, after!)).toHaveLength(count);
});

test('a refused change names what each edit applies to', () => {
  expect(formatNamedLabel(offerSettings(load('{ auto_delete: true }'), /auto_delete$/))).toBe(
    'auto_delete: false for "maps", auto_delete: false for "painter"',
  );
});
