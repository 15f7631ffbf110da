// A queue becomes a quorum queue in all of its declarations, or not at all.
import { expect, test } from 'vitest';
import { parsePathValue, setValues } from '../../../sim/tools/adapters/playground/rewrite.ts';
import { listChanges } from '../../../sim/fixes/edits/edit.ts';
import { reread } from '../../../sim/fixes/edits/reread.ts';
import { formatChange } from '../../../sim/fixes/edits/change.ts';
import { createPatch } from '../../../sim/fixes/patch-file/patch.ts';
import { loadText } from '../../simulation.ts';
import { offerSettings } from '../offered-edits.ts';
import { describeUnconvertible } from '../../../sim/output/advice/objections.ts';
import { listUnconvertible } from '../../../sim/fixes/candidates/to-quorum.ts';

function offerConversions(text: string) {
  const scenario = loadText('a.yaml', `name: a\nrabbitmq: "3.13"\nnodes: [a, b, c]\n${text}`)[0]!;
  return { scenario, edits: offerSettings(scenario, /^(?:queues|workloads)\..*type$/) };
}

test('one edit converts the queue and its clients, and keeps the arguments that it can', () => {
  const table = 'arguments: { x-max-length: 9, x-queue-mode: lazy }';
  const { scenario, edits } = offerConversions(`queues: [{ name: mail, durable: false, ${table} }]
workloads:
  - { name: desk, publish: { routing_key: mail, messages: 1, declare: { ${table} } } }
  - { name: post, consume: { queue: mail, declare: { ${table} } } }`);
  expect(edits).toHaveLength(1);
  const { topology, workloads } = reread(scenario, listChanges(edits));
  const declared = { durable: true, arguments: { 'x-max-length': 9, 'x-queue-type': 'quorum' } };
  expect([topology.queues, workloads]).toMatchObject([
    [declared],
    [{ queueDeclaration: declared }, { declare: declared }],
  ]);
});

test('queues that need what quorum queues lack are left alone, and named', () => {
  const { scenario, edits } = offerConversions(
    'queues: [{ name: mail }, { name: live, auto_delete: true }, { name: rush, arguments: { x-max-priority: 5 } }]',
  );
  expect(edits.map(({ entryName }) => entryName)).toEqual(['mail']);
  expect(describeUnconvertible(listUnconvertible(scenario, edits))).toMatch(
    /"live".*auto-delete.*"rush".*x-max-priority/,
  );
});

test('a mirroring policy goes with its last queue, in its own virtual host', () => {
  const { scenario, edits } = offerConversions(`vhosts: [{ name: v }]
queues: [{ name: one }, { name: two }, { name: three, vhost: v }]
policies:
  - { name: ha, pattern: ., definition: { ha-mode: all } }
  - name: ha
    vhost: v
    pattern: .
    definition: { ha-mode: all }
`);
  const remaining = [1, 2, 3].map((count) => {
    const changes = listChanges(edits.slice(-count));
    expect(createPatch(scenario, changes.map(formatChange))).not.toBeNull();
    const played = setValues(scenario.source.text, changes.map(formatChange).map(parsePathValue))!;
    const { policies } = reread(scenario, changes).topology;
    expect(loadText('a.yaml', played)[0]!.topology.policies).toHaveLength(policies.length);
    return policies.map(({ vhost }) => vhost);
  });
  expect(remaining).toEqual([['/'], ['/'], []]);
});
