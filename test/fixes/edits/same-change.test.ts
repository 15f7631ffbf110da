// A step of a fix gathers the edits that a reader takes for one change. The search decides that without their words.
import { expect, test } from 'vitest';
import { isGenericFrameworkEdit, isSameChange } from '../../../sim/fixes/edits/same-change.ts';
import { omitFrameworkKeys } from '../../../sim/output/fix-text/step-parts.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { listEdits } from '../../../sim/fixes/candidates/setting-edits.ts';
import { listSites } from '../../../sim/fixes/edits/sites.ts';
import { createEdit } from '../../../sim/fixes/edits/edit.ts';
import { makeAction } from '../../../sim/fixes/edits/edit-kinds.ts';
import { offerSettings } from '../offered-edits.ts';

const [scenario] = parse(`name: alike
rabbitmq: "4.3"
nodes: [a, b, c]
queues: [{ name: q }, { name: r, arguments: { x-queue-type: classic } }]
workloads:
  - { name: desk, publish: { via: a, routing_key: q, rate: 1/s } }
  - { name: till, publish: { via: b, routing_key: q, rate: 1/s } }
  - { name: shop, publish: { via: a, routing_key: q, rate: 1/s, client: celery } }
  - { name: relay, service: { via: a, queue: q, publish: { routing_key: r } } }
  - { name: depot, consume: { via: a, queue: r, ack: auto } }
  - { name: flaky, consume: { via: a, queue: r, ack: auto, fail: 5%, refuse_with: nothing } }
  - { name: nacker, consume: { via: a, queue: q, fail: 5%, refuse_with: nack, resubscribe: never } }
  - { name: looper, consume: { via: a, queue: q, fail: 5%, requeue: true, resubscribe: false } }
  - { name: spring, consume: { via: a, queue: q, fail: 5%, client: spring-boot } }
  - { name: minded, consume: { via: a, queue: q, supervisor: { delay: 30s } } }
  - { name: patient, consume: { via: a, queue: q, fail: 5%, retry: { delay: 30s } } }`);

test.each([
  [/desk.*\.confirms$/, /till.*\.confirms$/, true],
  [/desk.*\.confirms$/, /shop.*confirm_publish$/, true],
  [/desk.*\.confirms$/, /relay.*\.confirms$/, false],
  [/desk.*\.via$/, /till.*\.via$/, true],
  [/desk.*\.heartbeat$/, /depot.*\.heartbeat$/, true],
  [/desk.*\.watchdog$/, /depot.*\.watchdog$/, false],
  [/depot.*\.ack$/, /flaky.*\.ack$/, false],
  [/^queues\.q\.type$/, /^queues\.r\..*x-queue-type$/, true],
])('%s and %s are the same change, and read alike: %s', (first, second, isSame) => {
  const [a, b] = [first, second].map((paths) => offerSettings(scenario!, paths)[0]!);
  expect(isSameChange(a!, b!)).toBe(isSame);
  expect(omitFrameworkKeys(a!).instruction === omitFrameworkKeys(b!).instruction).toBe(isSame);
});

test('of all edits of settings, exactly those that read alike are the same change', () => {
  const edits = listSites(scenario!, [])
    .flatMap((site) => listEdits(site).edits)
    .map((edit) => ({ edit, words: omitFrameworkKeys(edit).instruction }));
  const disagreements = edits.flatMap((a, nth) =>
    edits
      .slice(nth + 1)
      // Unrelated keys of frameworks all read "change the settings of".
      .filter((b) => !isGenericFrameworkEdit(a.edit) || !isGenericFrameworkEdit(b.edit))
      .filter((b) => a.edit.entryName !== b.edit.entryName)
      .filter((b) => isSameChange(a.edit, b.edit) !== (a.words === b.words))
      .map((b) => `${a.edit.target}: ${a.words} / ${b.edit.target}: ${b.words}`),
  );
  expect(edits.map(({ edit }) => edit.target.split('.').slice(1).join('.'))).toEqual(
    expect.arrayContaining([
      'minded.consume.supervisor.delay',
      'patient.consume.retry.delay',
      'looper.consume.requeue',
      'nacker.consume.refuse_with',
      'flaky.consume.refuse_with',
      'nacker.consume.resubscribe',
      'looper.consume.resubscribe',
      expect.stringMatching(/^spring.*default-requeue-rejected$/),
    ]),
  );
  expect(disagreements).toEqual([]);
});

test.each([
  [false, true],
  [true, false],
])(
  'a delivery limit by policy (with a new queue: %s) is the same as one by argument: %s',
  (addsQueue, isSame) => {
    const byArgument = createEdit({ action: makeAction('deliveryLimitArgument', 2), changes: [] });
    const byPolicy = createEdit({ action: makeAction('deliveryLimit', 2, addsQueue), changes: [] });
    expect(isSameChange(byArgument, byPolicy)).toBe(isSame);
  },
);
