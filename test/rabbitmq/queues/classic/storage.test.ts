import { expect, test } from 'vitest';
import { simulateResult } from '../../../language/one-run.ts';

interface PowerFailure {
  readonly rabbitmq?: string;
  readonly body?: string;
  readonly argument?: string;
  readonly more?: string;
  readonly steps?: string;
}

const VERSION_2 = 'policies: [{ name: p, pattern: q, definition: { queue-version: 2 } }]';
const setPolicy = (definition: object): string =>
  `{ at: 1s, on: a, rabbitmqctl: 'set_policy p q ''${JSON.stringify(definition)}''' },`;

test.each<[string, number, PowerFailure]>([
  ['version 1', 0, {}],
  ['version 2 by argument', 10, { rabbitmq: '3.10', argument: 'x-queue-version: 2' }],
  ['version 2 by policy', 10, { more: VERSION_2 }],
  ['version 2 by default', 10, { more: 'config: { classic_queue.default_version: 2 }' }],
  ['version 2 by a later policy', 10, { steps: setPolicy({ 'queue-version': 2 }) }],
  [
    'version 1 by an argument that overrides the policy',
    0,
    { more: VERSION_2, argument: 'x-queue-version: 1' },
  ],
  [
    'a promoted mirror that had followed its leader to version 2',
    10,
    {
      more: 'policies: [{ name: p, pattern: q, definition: { ha-mode: all } }]',
      steps: `${setPolicy({ 'ha-mode': 'all', 'queue-version': 2 })} { at: 8s, kill: a },`,
    },
  ],
  ['large bodies on 3.12', 0, { rabbitmq: '3.12', body: '5kB' }],
  ['large bodies on 3.13', 10, { body: '5kB' }],
])('BRK-88: with %s, a power failure loses %i confirmed messages', (_, lost, failure) => {
  const { rabbitmq = '3.13', body = '4kB', argument = '', more = '', steps = '' } = failure;
  const { messages } = simulateResult(`rabbitmq: "${rabbitmq}"
nodes: [a, b]
${more}
queues: [{ name: q, declare_on: a, arguments: { ${argument} } }]
workloads: [{ name: shop, publish: { routing_key: q, rate: 10/s, start: 5s, messages: 10, body: ${body}, confirms: true } }]
chaos: [${steps} { at: 10s, power_off: a, for: 2s }, { at: 10s, power_off: b, for: 2s }]
`);
  expect(messages).toMatchObject({ confirmed: 10, confirmed_lost: lost });
});
