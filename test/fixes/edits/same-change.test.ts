// A step of a fix gathers the edits that a reader takes for one change. The search decides that without their words.
import { expect, test } from 'vitest';
import { isSameChange } from '../../../sim/fixes/edits/same-change.ts';
import { omitFrameworkKeys } from '../../../sim/output/fix-text/step-parts.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { offerSettings } from '../offered-edits.ts';

const [scenario] = parse(`name: alike
rabbitmq: "4.1"
nodes: [a, b, c]
queues: [{ name: q }, { name: r, arguments: { x-queue-type: classic } }]
workloads:
  - { name: desk, publish: { via: a, routing_key: q, rate: 1/s } }
  - { name: till, publish: { via: b, routing_key: q, rate: 1/s } }
  - { name: shop, publish: { via: a, routing_key: q, rate: 1/s, client: celery } }
  - { name: relay, service: { via: a, queue: q, publish: { routing_key: r } } }
  - { name: depot, consume: { via: a, queue: r, ack: auto } }
  - { name: flaky, consume: { via: a, queue: r, ack: auto, fail: 5%, refuse_with: nothing } }`);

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
