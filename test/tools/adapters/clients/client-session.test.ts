// A session on a clock that the test moves, with a cluster that only notes what it is asked to do.

import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ClientSession } from '../../../../sim/tools/adapters/clients/client-session.ts';
import type { ExternalCluster } from '../../../../sim/tools/adapters/clients/external-target.ts';
import { loadText } from '../../../simulation.ts';

const TICK_US = 100_000;

function startSession(more: string) {
  const [scenario] = loadText('session.yaml', `name: session\nnodes: [a, b]\nqueues: [{ name: q }]\n${more}`);
  let tick = (): void => {};
  const clock = { nowUs: 0, onTick: (listener: () => void) => void (tick = listener) };
  const calls: string[] = [];
  const note = (call: string): void => void calls.push(`${clock.nowUs / 1_000_000} ${call}`);
  const session: ClientSession = new ClientSession(scenario!, {
    clock,
    seed: 'session',
    connect: ({ node }, owner) => {
      note(`connect ${node}`);
      session.loop.input(() => owner.connected());
      return {
        isOpen: true,
        bytesWaiting: 0,
        send: () => {},
        close: () => note('close'),
        cutOff: () => {},
        abort: () => note('abort'),
      };
    },
  });
  const begin = (fault: string) => () => {
    note(fault);
    return { end: () => note(`end ${fault}`) };
  };
  const cluster: ExternalCluster = {
    links: {
      setUp: async () => note('set up links'),
      cut: begin('cut'),
      cutClients: begin('cut clients'),
      degrade: begin('degrade'),
      heal: () => note('heal'),
    },
    host: (name) => ({
      kill: () => note(`kill ${name}`),
      powerOff: () => note(`power off ${name}`),
      freeze: () => note(`freeze ${name}`),
      unfreeze: () => note(`unfreeze ${name}`),
      start: () => note(`start ${name}`),
    }),
    resetConnection: (node, peer) => note(`reset ${node} ${peer}`),
    fillDisk: (node, isFull) => note(`fill ${node} ${isFull}`),
    shutDown: (node) => note(`shut down ${node}`),
    runCommand: ({ command, on }, done) => {
      note(`${command} on ${on}`);
      done(64, 'refused');
    },
  };
  /** Moves the clock until the operation has ended. */
  const complete = async <Result>(operation: Promise<Result>): Promise<Result> => {
    const hasEnded = operation.then(
      () => true,
      () => true,
    );
    while (!(await Promise.race([hasEnded, setImmediate(false)]))) {
      clock.nowUs += TICK_US;
      tick();
    }
    return operation;
  };
  return { session, cluster, calls, note, complete };
}

test('a session sets up the links, performs the steps at their times, and closes the clients after settling', async () => {
  const { session, cluster, calls, complete } = startSession(`workloads:
  - { name: reader, consume: { queue: q, via: b, start: 500ms } }
chaos:
  - { at: 0s, freeze: a, for: 1s }
  - { at: 2s, rabbitmqctl: stop_app, on: a }
settle: 1s
`);
  const { endUs, timeline } = await complete(session.runWorkloads(cluster));
  expect(calls).toEqual([
    '0 set up links',
    '0 freeze a',
    '0.5 connect b',
    '1 unfreeze a',
    '2 stop_app on a',
    '3 close',
  ]);
  expect(endUs).toBe(3_000_000);
  expect(timeline).toContainEqual(
    expect.objectContaining({ time: 2, event: 'operator', command: 'stop_app', exit: 64 }),
  );
});

test('the drain begins after a pause, and connects only to running nodes', async () => {
  const { session, calls, note, complete } = startSession('');
  const stop = new Error('enough');
  session.loop.at(1_200_000, () => session.loop.fail(stop));
  const finished = session.finish(async () => {
    note('list queues');
    return new Map([['b', ['q']]]);
  });
  await expect(complete(finished)).rejects.toBe(stop);
  expect(calls).toEqual(['1 list queues', '1 connect b']);
});

test('a scenario without a drain does not ask for queues', async () => {
  const { session, complete } = startSession('drain: false\n');
  await expect(complete(session.finish(() => Promise.reject(new Error('asked'))))).resolves.toBeUndefined();
});

test('the id of a message survives its way through a broker', () => {
  const { messageIds } = startSession('').session;
  expect(messageIds.format(messageIds.parse('web-shop.2-17'))).toBe('web-shop.2-17');
  expect(messageIds.parse('foreign').sequence).toBe(0);
});
