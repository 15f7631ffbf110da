// Records are written with named fields, and the compiler checks them.
/* oxlint-disable typescript/ban-ts-comment -- the expected errors are what this file tests */
import { expect, test } from 'vitest';
import { rulesByName } from '../../../sim/catalog/rules/registry.ts';
import { Journal } from '../../../sim/kernel/journal.ts';
import { renderRecord } from '../../../sim/kernel/journal-text.ts';
import { NO_RECORD } from '../../../sim/kernel/record-values.ts';
import { callAnswered } from '../../../sim/world/records/applications.ts';
import { nodedown, syncStarted } from '../../../sim/world/records/cluster.ts';
import { recordRouted } from '../../../sim/world/records/message-path.ts';
import { copyRequeued, rejectSent } from '../../../sim/world/records/messages.ts';
import type { NodeId, NodeName, QueueId } from '../../../sim/world/records/names.ts';

const { BRK_13 } = rulesByName;
const message = { publisher: 3, sequence: 17 };

test('named fields reach their slots in any order, and a missing one is refused', () => {
  const journal = new Journal({ nowUs: 0 });
  const heard: unknown[] = [];
  journal.onAny((type, { timeUs, slots }) => heard.push(renderRecord(type, timeUs, slots, journal)));
  const queue = journal.intern('orders');
  const because = journal.record(callAnswered, { latencyUs: 250, message, workload: 'shop' });
  journal.record(rejectSent, { requeue: true, queue, message, workload: 'shop' });
  journal.record(copyRequeued, { because, rule: BRK_13, node: 'rabbit1', queue, message });
  expect(heard).toMatchObject([
    { workload: 'shop', message: '3-17', latency: '0.000250' },
    { workload: 'shop', message: '3-17', queue: 'orders', requeue: true },
    { message: '3-17', queue: 'orders', node: 'rabbit1', rule: BRK_13.index, because: 1 },
  ]);
  // @ts-expect-error: an omitted field
  expect(() => journal.record(callAnswered, { workload: 'shop', message })).toThrow('latencyUs is missing');
});

/** Never called: `npm run typecheck` fails if one of these mistakes compiles. */
export function makeMistakes(journal: Journal, queue: QueueId, node: NodeId, self: NodeName): void {
  const because = journal.record(syncStarted, { queue, node, messages: 5, because: NO_RECORD });
  // @ts-expect-error: a misspelt field
  journal.record(syncStarted, { queue, node, message: 5, because });
  // @ts-expect-error: an excess field
  journal.record(syncStarted, { queue, node, messages: 5, because, why: 'policy' });
  // @ts-expect-error: a text for a number
  journal.record(syncStarted, { queue, node, messages: '5', because });
  // @ts-expect-error: queue and node swapped
  journal.record(syncStarted, { queue: node, node: queue, messages: 5, because });
  // @ts-expect-error: a count and a record's number swapped
  journal.record(syncStarted, { queue, node, messages: because, because: 5 });
  // @ts-expect-error: a text's number for a record's number
  journal.record(syncStarted, { queue, node, messages: 5, because: journal.intern('') });
  // @ts-expect-error: a node and its peer swapped
  journal.record(nodedown, { node: 'rabbit2', peer: self, reason: 'disconnect', because });
  // @ts-expect-error: a misspelt value
  journal.record(nodedown, { node: self, peer: 'rabbit2', reason: 'disconect', because });
  // @ts-expect-error: swapped on the path of a message
  recordRouted(journal, message, node, queue);
  // @ts-expect-error: a write by position
  journal.writeSlots(syncStarted, queue, node, 5, because);
}
