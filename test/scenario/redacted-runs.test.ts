// A page runs the redacted scenario, which has to give the result of the original.
import { expect, test } from 'vitest';
import { toExperiment } from '../../reports/page/experiment.ts';
import { loadChosenCell, type PlayExperiment } from '../../sim/tools/adapters/playground/experiment.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { redactCell } from '../../sim/scenario/redaction/scenario-text.ts';
import { loadFile, simulate } from '../simulation.ts';
import { fileWith } from '../app/cli/captured.ts';
import { BROKERS, PODS } from '../app/cli/planted-secrets.ts';

const tokens = Array.from({ length: 12 }, (_, nth) => `{ token: PLANTED-${nth} }`).join(', ');
const HASHED = `name: t
nodes: [mq1]
exchanges: [{ name: shards, type: x-consistent-hash, arguments: { hash-header: token } }]
queues: [{ name: a }, { name: b }, { name: c }]
bindings:
  - { source: shards, destination: a, routing_key: "1" }
  - { source: shards, destination: b, routing_key: "20" }
  - { source: shards, destination: c, routing_key: "10" }
workloads: [{ name: shop, publish: { exchange: shards, rate: 10/s, messages: 17, headers: [${tokens}] } }]
chaos: [{ at: 1s, amqp: { queue.delete: { queue: b } } }]
`;

fileWith(
  'broker.json',
  JSON.stringify({
    queues: [{ name: 'a', durable: true }],
    bindings: [
      {
        source: 'amq.match',
        destination: 'a',
        destination_type: 'queue',
        routing_key: '',
        arguments: { token: 'PLANTED-right', region: 'eu' },
      },
    ],
  }),
);
const IMPORTED = `name: t
nodes: [mq1]
definitions: broker.json
workloads:
  - { name: shop, publish: { exchange: amq.match, rate: 5/s, messages: 3, headers: { token: none, region: eu } } }
matrix: { workloads.shop.publish.headers.token: [PLANTED-wrong, PLANTED-right] }
`;

function observe(scenario: Scenario): unknown {
  const { messages, by_queue: byQueue, expectations, timeline } = simulate(scenario).result;
  return { messages, byQueue, expectations, timeline };
}

test.each(Object.entries({ BROKERS, PODS, HASHED, IMPORTED }))('%s', (name, text) => {
  const cells = loadFile(fileWith(`${name}.yaml`, text), { allowUnmodelled: true });
  const originals = cells.map(observe);
  const experiments = cells.map((cell) => toExperiment(cell.source.file, redactCell(cell), 1).experiment);
  expect(JSON.stringify(experiments)).not.toContain('PLANTED');
  expect(experiments.map((each) => observe(loadChosenCell(each as PlayExperiment)))).toEqual(originals);
  expect(new Set(originals.map((each) => JSON.stringify(each))).size).toBe(cells.length);
});
