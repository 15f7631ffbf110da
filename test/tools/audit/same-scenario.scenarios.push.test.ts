// Promise: audit runs the scenario that test runs, or one from which parts were removed, and judges it alike.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { SurvivalGrid } from '../../../sim/commands/survival/index.ts';
import { tryIfValid } from '../../../sim/fixes/edits/change.ts';
import { toScenarioData } from '../../../sim/fixes/edits/reread.ts';
import { sampleQueues } from '../../../sim/fixes/large-clusters/sample.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { describeOutcome, isSurvived } from '../../../sim/tools/audit/failure-table.ts';
import { judge } from '../../../sim/tools/audit/gate/gate.ts';
import { createGrid } from '../../../sim/tools/audit/sweep/setup.ts';
import { readAuditSources } from '../../../sim/tools/readers/audit-sources.ts';
import { describeScenario } from '../../../sim/tools/rules/index.ts';
import { listSchemaKeys, listSchemaValues } from '../../../bench/laws/incidents/schema-keys.ts';
import { compose, repository } from '../readers/project/repository.ts';
import { examined, getOnlyFinding, scenarioSource } from './examined.ts';
import { compareFaults } from '../../../bench/audit/same-fault.ts';
import { loadText } from '../../simulation.ts';

const load = (data: object): Scenario =>
  loadText('mill.yaml', JSON.stringify({ name: 'mill', rabbitmq: '4.2', nodes: ['mq'], ...data }))[0]!;
const planAudit = (scenario: Scenario) => createGrid(describeScenario('mill', scenario));
const nameQueues = (count: number) => Array.from({ length: count }, (_, nth) => `q${nth + 1}`);
const declare = (count: number) => nameQueues(count).map((name) => ({ name }));

const CLIENTS = {
  publish: { routing_key: 'q1', rate: '0.5/s', stop: '1m', confirms: true },
  consume: { queue: 'q2' },
  service: { queue: 'q1', publish: { routing_key: 'q2' } },
};

test.each(Object.keys(CLIENTS))(
  'each key of "%s" in the schema reaches the runs, also in a reduced setup',
  (kind) => {
    const loadWith = (keys: object, queues: number): Scenario =>
      load({
        queues: declare(queues),
        workloads: Object.entries(CLIENTS).map(([name, own]) => ({
          name,
          [name]: { ...own, ...(name === kind && keys) },
        })),
        expect: { survives: 'any_node' },
      });
    const drawn = listSchemaKeys(`workloads.${kind}`).flatMap<object>(
      (key) =>
        listSchemaValues(`workloads.${kind}.${key}`)
          .map((value) => ({ [key]: value }))
          .find((keys) => tryIfValid(() => loadWith(keys, 2))) ?? [],
    );
    expect(drawn.length).toBeGreaterThan(15);
    for (const keys of drawn) {
      const [ofTest, ofAudit] = [new SurvivalGrid(loadWith(keys, 2)), planAudit(loadWith(keys, 2))];
      expect(toScenarioData(ofAudit.stage(ofAudit.cells[1]!))).toEqual(
        toScenarioData(ofTest.stageFault(ofTest.faults[0]!)),
      );
      const setup = sampleQueues(loadWith(keys, 16))!.scenario;
      expect(setup.topology.queues).toHaveLength(3);
      expect(toScenarioData(setup)['workloads']).toContainEqual({
        name: kind,
        [kind]: expect.objectContaining(keys) as object,
      });
    }
  },
);

test.each([0, 1, 2])('both commands report the same damage and outage for drawn setup %i', async (index) => {
  const compared = await compareFaults(1, index, 2);
  expect(compared).toHaveLength(2);
  for (const { ofAudit, ofTest } of compared) expect(ofAudit).toEqual(ofTest);
});

test('one busy flow of many queues is reduced, and keeps its rare client', () => {
  const { setup, sample } = planAudit(
    load({
      queues: nameQueues(40).map((name) => ({ name, backlog: 5_000 })),
      workloads: [
        { name: 'farm', count: 50, publish: { routing_key: nameQueues(40), rate: '100/s', stop: '1m' } },
        { name: 'mill', consume: { queue: nameQueues(39) } },
        { name: 'oven', consume: { queue: 'q40', reconnect: 'never' } },
      ],
    }),
  );
  expect(toScenarioData(setup)).toMatchObject({
    queues: [{ name: 'q1', backlog: { messages: 20 } }, { name: 'q40' }],
    workloads: [
      { count: 2, publish: { routing_key: ['q1', 'q40'], rate: '1/s' } },
      { consume: { queue: ['q1'] } },
      { consume: { reconnect: 'never' } },
    ],
  });
  expect(sample!.alike.get('q1')).toHaveLength(38);
});

test('a cell of a matrix keeps its values, also if an axis varies a step', () => {
  const { setup } = planAudit(
    load({
      queues: declare(1),
      chaos: [{ at: '1s', freeze: 'mq', for: '1s' }],
      matrix: { 'chaos.0.for': ['2s', '3s'], net_ticktime: ['20s', '30s'] },
    }),
  );
  expect(setup).toMatchObject({ chaos: [], netTicktimeUs: 20_000_000 });
});

test('expectations that name a cell of the matrix are no obstacle', () => {
  const file = 'scenarios/hazards/HAZ-34-failing-message-spins.yaml';
  expect(planAudit(loadText(file, readFileSync(file, 'utf8'))[0]!).setup.matrix).toEqual({});
});

/** The budget ends after the run without a fault and the three kills. */
async function killEachNode(consumer: string) {
  const source = scenarioSource(`rabbitmq: "4.2"
nodes: [a, b, c]
queues: [{ name: sacks, type: quorum }]
workloads:
  - { name: farm, publish: { routing_key: sacks, via: [a, b, c], rate: 1/s, stop: 9s, confirms: true, buffer: outbox } }
  - { name: mill, consume: { queue: sacks, via: [b, c, a], ${consumer} } }`);
  const examination = await examined(source, { budget: { experiments: 4 } });
  const listFailing = () =>
    judge(examination.findings, {
      failOn: 'warning',
      accepted: [],
      baseline: null,
    }).flatMap(({ kind, fails }) => (fails ? kind : []));
  return { examination, row: examination.clusters[0]!.tried[0]!, listFailing };
}

test('a consumer that its supervisor restarts recovers', async () => {
  const { row, listFailing } = await killEachNode('prefetch: 5, reconnect: never, supervisor: { delay: 2s }');
  expect(isSurvived(row)).toBe(true);
  expect(listFailing()).toEqual([]);
});

test("a consumer's wait is an outage, and a missing failover fails the audit", async () => {
  const { row, listFailing } = await killEachNode('prefetch: 5, reconnect: 100s');
  expect(describeOutcome(row)).toMatch(/^no failover, with an outage of 10\d s/);
  expect(row.outage_s).toBeLessThan(10);
  expect(listFailing()).toEqual(['outage']);
});

test("a framework's setting that stops a consumer fails the audit", async () => {
  const { examination, listFailing } = await killEachNode(
    'client: celery, settings: { broker_connection_retry: false, task_acks_late: true }',
  );
  expect(getOnlyFinding(examination, 'consumer_starved').queues).toEqual(['sacks']);
  expect(listFailing()).toEqual(['consumer_starved']);
});

test('a worker that the broker refuses is named, and a wait that was not measured is not zero', async () => {
  const root = repository({
    'compose.yaml': compose({ image: 'rabbitmq:4.3' }),
    'mill.py':
      'from celery import Celery\napp = Celery(broker="amqp://mq")\n@app.task\ndef grind(): pass\ngrind.delay()',
  });
  const { clusters, skipped } = await examined(await readAuditSources([root], {}));
  expect(skipped.find(({ kind }) => kind === 'consumer_starved')).toMatchObject({
    essential: true,
    message: expect.stringMatching(/even without a failure.*transient_nonexcl_queues/) as string,
  });
  const row = clusters[0]!.tried.find(({ failure }) => failure === 'a node loses power')!;
  expect([row.outage_s, row.outage?.end]).toEqual([undefined, 'never']);
});
