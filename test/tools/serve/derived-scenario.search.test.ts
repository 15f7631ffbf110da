// A served scenario, read through its management API, gives a scenario that behaves alike.
import { afterAll, beforeAll, expect, test } from 'vitest';
import { audit } from '../../../sim/tools/audit/audit.ts';
import type { HttpPorts } from '../../../sim/tools/serve/http-ports.ts';
import { LiveCluster } from '../../../sim/tools/serve/live-cluster.ts';
import { openManagement } from '../../../sim/tools/serve/management/management-ports.ts';
import { init } from '../../../sim/tools/init/init.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';
import { fileWith } from '../../app/cli/captured.ts';

const SCENARIO = `name: served
rabbitmq: "4.3"
nodes: [mq1, mq2, mq3]
net_ticktime: 20s
exchanges: [{ name: events, type: fanout }]
queues:
  - { name: orders, type: quorum, members: [mq1, mq2, mq3] }
  - { name: mails, type: quorum, members: [mq2, mq3] }
  - { name: clicks, type: classic, declare_on: mq1 }
bindings: [{ source: events, destination: orders }, { source: events, destination: mails }]
workloads:
  - name: shop
    publish: { exchange: events, rate: 4/s, stop: 60s, confirms: false, client: pika, via: [mq2, mq3, mq1] }
  - name: tracker
    publish:
      { routing_key: clicks, rate: 4/s, stop: 60s, confirms: true, republish_unconfirmed: true, persistent: false, via: [mq3, mq1, mq2] }
  - { name: warehouse, count: 2, consume: { queue: orders, prefetch: 5, processing_time: 100ms, via: [mq1, mq2, mq3] } }
  - { name: mailer, consume: { queue: mails, ack: auto, processing_time: 100ms, via: [mq3, mq1, mq2] } }
`;

// The test owns the clock: ten seconds pass at once, and then a millisecond with each reading.
let [nowMs, stepMs] = [0, 0];
const cluster = new LiveCluster(parse(SCENARIO)[0]!, {
  version: '0',
  seed: 1,
  speed: 1,
  forReport: false,
  nowMs: () => (nowMs += stepMs),
  epochSeconds: 0,
  countsMetrics: true,
});
let ports: HttpPorts;
const login = { user: 'guest', password: 'guest' };
const url = (): string => `http://127.0.0.1:${ports.ports[0]!.port}`;

beforeAll(async () => {
  nowMs += 10_000;
  await new Promise<void>((resolve) => cluster.onTurn(() => cluster.nowUs >= 10_000_000 && resolve()));
  stepMs = 1;
  ports = (await openManagement(cluster, '127.0.0.1', 0))!;
});

afterAll(() => {
  ports.close();
  cluster.finish();
});

test('a killed node costs the twin the same messages as the scenario', async () => {
  const { scenario: derived } = await init({ sources: [url()], ...login });
  const fault = derived.slice(derived.indexOf('\nchaos:'));
  const simulateOutcome = (text: string) => {
    const { verdict, by_queue: queues } = simulate(parse(text)[0]!).result;
    return { verdict, loses: Object.keys(queues).filter((name) => queues[name]?.confirmed_lost) };
  };
  expect(simulateOutcome(derived)).toEqual({ verdict: 'failed', loses: ['clicks'] });
  expect(simulateOutcome(SCENARIO + fault)).toEqual(simulateOutcome(derived));
});

test('an audit proves the same risks for the twin as for the scenario', async () => {
  const auditRisks = async (request: Parameters<typeof audit>[0]) =>
    (await audit(request)).findings
      .filter(({ proven }) => proven)
      .map(({ kind, queues, clients }) => [kind, ...queues.toSorted(), ...clients.toSorted()].join(' '))
      .toSorted();
  const ofDerived = await auditRisks({ sources: url(), ...login });
  expect(ofDerived).toEqual(await auditRisks({ sources: fileWith('served.yaml', SCENARIO) }));
  expect(ofDerived).toContain('auto_ack mails mailer');
});
