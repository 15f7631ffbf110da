/** The surroundings in which the simulator's clients work on real nodes. */
import { randomUUID } from 'node:crypto';
import { ClientSession } from '../adapters/clients/client-session.ts';
import type { Scenario } from '../../scenario/model.ts';
import { LaboratoryClock } from './clock.ts';
import { setUpUser } from './definitions.ts';
import { blockClientPort } from './network.ts';
import { type BrokerAddress, RealConnection } from './real-connection.ts';

/**
 * Does some work with clients on real nodes. `getAddress` gives the address of a node or proxy. Open connections are
 * broken off at the end, because they would keep the process alive.
 */
export async function runWithClients<Result>(
  scenario: Scenario,
  getAddress: (node: string) => BrokerAddress,
  work: (session: ClientSession, clock: LaboratoryClock) => Promise<Result>,
  tickMs?: number,
): Promise<Result> {
  const clock = new LaboratoryClock(tickMs);
  const connections: RealConnection[] = [];
  const session: ClientSession = new ClientSession(scenario, {
    clock,
    seed: randomUUID(),
    connect: (request, owner) => {
      const { loop, messageIds } = session;
      const context = {
        loop,
        messageIds,
        getAddress,
        setUpUser: setUpUser(scenario),
        blockPort: blockClientPort,
      };
      const connection = new RealConnection(context, request, owner);
      connections.push(connection);
      return connection;
    },
  });
  try {
    return await work(session, clock);
  } finally {
    clock.stop();
    for (const connection of connections) connection.abort();
  }
}
