// The simulator's clients on real connections. The broker is a simulated node that listens on a port of this machine.

import { expect, onTestFinished, test, vi } from 'vitest';
import type { AmqpCall } from '../../../sim/rabbitmq/broker/amqp/amqp-call.ts';
import type { ClientContext, ConnectionOwner } from '../../../sim/clients/connection.ts';
import type { Client } from '../../../sim/clients/client.ts';
import { askOnce } from '../../../sim/clients/one-shot.ts';
import { LaboratoryClock } from '../../../sim/tools/conform/clock.ts';
import { RealConnection, type BrokerAddress } from '../../../sim/tools/conform/real-connection.ts';
import { runWithClients } from '../../../sim/tools/conform/real-clients.ts';
import { MessageTally } from '../../../sim/tools/conform/tally.ts';
import { consumerStarted } from '../../../sim/world/records/cluster.ts';
import { drainClusters } from '../../../sim/engine/run/drain-clusters.ts';
import { makeClients } from '../../../sim/engine/run/workloads.ts';
import { listClusters } from '../../../sim/scenario/clusters.ts';
import { serve } from '../serve/live-cluster.ts';
import { scenarioWith } from './scenario.ts';
import { PacedLoop } from '../../../sim/tools/adapters/clients/paced-loop.ts';
import {
  type ConnectionRequest,
  createExternalContext,
  createMessageIds,
} from '../../../sim/tools/adapters/clients/external-connections.ts';
import { watchWorkloads } from '../../../sim/tools/adapters/events/workload-events.ts';
import { setUpUser } from '../../../sim/tools/conform/definitions.ts';

const SURROUNDINGS = `vhosts: [{ name: shop }]
users: [{ name: clerk }, { name: real-cluster }]
permissions:
  - { user: clerk, vhost: shop, configure: "", write: ".*", read: "" }
  - { user: real-cluster, vhost: shop, configure: ".*", write: ".*", read: ".*" }
  - { user: real-cluster, vhost: /, configure: ".*", write: ".*", read: ".*" }
`;

interface Playing {
  readonly context: ClientContext;
  readonly tally: MessageTally;
  readonly clients: readonly Client[];
  /** Waits until this is true. */
  readonly reach: (isTrue: () => boolean) => Promise<void>;
}

/** The parts of a session, so that a test can act on clients and wait for conditions instead of the scenario's end. */
function startClients(getAddress: () => BrokerAddress, user: string) {
  const clock = new LaboratoryClock();
  onTestFinished(() => clock.stop());
  const loop = new PacedLoop(clock, 'clients');
  const surroundings = {
    loop,
    messageIds: createMessageIds(loop.simulation.journal),
    getAddress,
    blockPort: async () => {},
    setUpUser: user,
  };
  const connect = (request: ConnectionRequest, owner: ConnectionOwner): RealConnection => {
    const connection = new RealConnection(surroundings, request, owner);
    onTestFinished(() => connection.abort());
    return connection;
  };
  return { loop, connect };
}

/** Runs workloads while `during` lasts, closes them and drains the queues. */
async function play(more: string, during: (playing: Playing) => Promise<void>): Promise<MessageTally> {
  const scenario = scenarioWith(`${SURROUNDINGS}${more}`, '[rabbit1]');
  const { urls } = await serve(SURROUNDINGS, 1, 'name: any\nnodes: [rabbit1]\n');
  const getAddress = () => ({ hostname: '127.0.0.1', port: Number(new URL(urls[0]!).port) });
  const refusal = await runWithClients(scenario, getAddress, (session) =>
    session.declareTopology(listClusters(scenario.nodes)[0]!),
  );
  expect(refusal).toBe(null);
  const { loop, connect } = startClients(getAddress, setUpUser(scenario));
  const context = createExternalContext(loop.simulation, scenario, connect);
  const tally = new MessageTally();
  watchWorkloads(loop.simulation.journal, (event) => tally.add(event));
  const reach = async (isTrue: () => boolean): Promise<void> => {
    while (!isTrue()) await loop.pause(10_000);
  };
  const clients = makeClients(context, scenario.workloads, loop.simulation.nowUs);
  await during({ context, tally, clients, reach });
  for (const client of clients) client.close();
  await loop.pause(100_000);
  const queues = scenario.topology.queues.map(({ name }) => name);
  await loop.until((done) => drainClusters(context, scenario, () => queues, done));
  return tally;
}

test('messages of publishers, services, calls, transactions and a user of another virtual host arrive', async () => {
  const tally = await play(
    `queues: [{ name: in }, { name: out }, { name: calls }, { name: in-shop, vhost: shop }]
workloads:
  - { name: pub, publish: { routing_key: in, messages: 20, confirms: true, headers: { a: 1 }, priority: 3 } }
  - { name: pay, service: { queue: in, publish: { routing_key: out, confirms: true } } }
  - { name: caller, rpc: { role: client, queue: calls, messages: 3 } }
  - { name: server, rpc: { role: server, queue: calls } }
  - { name: pairs, publish: { routing_key: out, messages: 3, transaction: 2 } }
  - { name: undone, publish: { routing_key: out, messages: 1, transaction: { messages: 1, rollback: 100% } } }
  - { name: own, consume: { queue: own, declare: {}, bind: [{ exchange: amq.topic, routing_key: k }], prefetch: 3 } }
  - { name: clerk, publish: { routing_key: in-shop, user: clerk, vhost: shop, messages: 7, confirms: true } }
`,
    async ({ context, tally, reach }) => {
      const { journal } = context.internet.simulation;
      const consumed = new Set<string>();
      journal.on(consumerStarted, ({ queue }) => consumed.add(journal.text(queue)));
      await reach(() => consumed.has('own'));
      const message = { mandatory: true, persistent: true, headers: {}, priority: null, expirationUs: null };
      const call = {
        ...message,
        method: 'basic.publish',
        exchange: 'amq.topic',
        routingKey: 'k',
        bodyBytes: 9,
      };
      askOnce(context, { name: 'once', node: 'rabbit1', call: call as AmqpCall });
      await reach(() => {
        const { confirmed, delivered, acked } = tally.summarise();
        return confirmed === 51 && delivered === 27 && acked === 24;
      });
    },
  );
  expect(Object.fromEntries(tally.byClient())).toMatchObject({
    pub: { published: 20, confirmed: 20 },
    pay: { delivered: 20, acked: 20, published: 20, confirmed: 20 },
    caller: { published: 3, delivered: 3 },
    server: { published: 3, delivered: 3, acked: 3 },
    pairs: { published: 3, confirmed: 3 },
    undone: { published: 1, confirmed: 0 },
    own: { delivered: 1, acked: 1 },
    clerk: { published: 7, confirmed: 7 },
  });
  const queues = tally.byQueue();
  expect(queues.get('out')).toMatchObject({ drained_deliveries: 23 });
  expect(queues.get('shop/in-shop')).toMatchObject({ drained_deliveries: 7 });
  expect(tally.summarise()).toMatchObject({ never_seen: 1, duplicated: 0, nacked: 0 });
});

test('a refused message is nacked, and a publisher repeats unconfirmed messages after a reconnect', async () => {
  const tally = await play(
    `queues: [{ name: q }, { name: full, arguments: { x-max-length: 2, x-overflow: reject-publish } }]
workloads:
  - { name: much, publish: { routing_key: full, messages: 5, max_in_flight: 1, confirms: true } }
  - { name: pub, publish: { routing_key: q, messages: 200, rate: 1000/s, confirms: true, republish_unconfirmed: true, reconnect: 100ms } }
`,
    async ({ tally, clients, reach }) => {
      const confirmed = (): number => tally.byClient().get('pub')?.confirmed ?? 0;
      await reach(() => confirmed() >= 50);
      clients.find(({ name }) => name === 'pub')!.kill();
      await reach(() => confirmed() === 200 && tally.summarise()['nacked'] === 3);
    },
  );
  expect(tally.byClient().get('much')).toMatchObject({ published: 5, confirmed: 2, nacked: 3 });
  expect(tally.summarise()).toMatchObject({ confirmed_lost: 0 });
});

test('a timer that sends between the end of a connection and its report does not throw', async () => {
  const { urls, cluster } = await serve(SURROUNDINGS, 1, 'name: any\nnodes: [rabbit1]\n');
  const getAddress = () => ({ hostname: '127.0.0.1', port: Number(new URL(urls[0]!).port) });
  const { loop, connect } = startClients(getAddress, 'real-cluster');
  const request = { node: 'rabbit1', heartbeatUs: 0 };
  const failures: unknown[] = [];
  const code = await new Promise((resolve, reject) => {
    const connection = connect(request, {
      connected: () => {
        const input = loop.input.bind(loop);
        // The loop runs due timers before each input.
        vi.spyOn(loop, 'input').mockImplementation((action) => {
          try {
            connection.send({ type: 'channel.open', channel: 1 });
          } catch (error) {
            failures.push(error);
          }
          input(action);
        });
        cluster.step({ rabbitmqctl: 'stop_app', on: 'rabbit1' });
      },
      connectFailed: reject,
      channelMethod: () => {},
      connectionLost: resolve,
    });
  });
  expect({ code, failures }).toEqual({ code: 320, failures: [] });
});

test('keep_id passes the ID through two services, and each output is still counted', async () => {
  const tally = await play(
    `queues: [{ name: a }, { name: b }, { name: c }, { name: d }]
bindings: [{ source: amq.fanout, destination: a }, { source: amq.fanout, destination: b }]
workloads:
  - { name: pub, publish: { exchange: amq.fanout, messages: 5, confirms: true } }
  - { name: twice, service: { queue: [a, b], publish: { routing_key: c, keep_id: true } } }
  - { name: relay, service: { queue: c, publish: { routing_key: d, keep_id: true } } }
  - { name: last, consume: { queue: d, dedupe: shared } }
`,
    ({ tally, reach }) => reach(() => tally.summarise()['acked'] === 30),
  );
  const copies = new Set(tally.listDeliveries('d').map(({ copy }) => copy));
  expect(copies.size).toBe(10);
  expect([...copies].filter(({ dropped }) => dropped > 0)).toHaveLength(5);
});
