// HAProxy in front of brokers, with the observed behaviour of HAProxy 2.6: balancing, health checks, and the fate of
// established connections.
import { describe, expect, test } from 'vitest';
import { NO_RECORD } from '../../sim/kernel/record-values.ts';
import { AmqpConnection } from '../../sim/clients/amqp-connection.ts';
import type { ConnectionOwner } from '../../sim/clients/connection.ts';
import { HAProxy, type ProxyOptions } from '../../sim/clients/haproxy.ts';
import { SECOND, ClientWorld } from './fake-broker.ts';

const check = {
  interUs: 5 * SECOND,
  fastInterUs: null,
  downInterUs: null,
  rise: 2,
  fall: 3,
  shutdownSessions: false,
};
const limits = { connectUs: 5 * SECOND, idleUs: 10_800 * SECOND, retries: 3, redispatch: false };
const nodes = ['rabbit1', 'rabbit2', 'rabbit3'];

/** A client that only connects and notes what happens to its connection. */
class Caller implements ConnectionOwner {
  readonly notifications: string[] = [];
  readonly connection: AmqpConnection;
  private readonly world: ClientWorld;

  constructor(world: ClientWorld, name: string, heartbeatUs = 60 * SECOND) {
    this.world = world;
    const from = world.internet.host(`client-${name}`);
    this.connection = new AmqpConnection(world.context, { from, node: 'lb', heartbeatUs }, this);
  }

  private note(what: string): void {
    this.notifications.push(`${(this.world.simulation.nowUs / SECOND).toFixed(1)} ${what}`);
  }

  connected(): void {
    this.note('connected');
  }
  connectFailed(text: string): void {
    this.note(text);
  }
  connectionLost(_code: number, text: string): void {
    this.note(text);
  }
  channelMethod(): void {}
  blocked(): void {}
  unblocked(): void {}
}

function setUp(changes: Partial<ProxyOptions> = {}) {
  const world = new ClientWorld();
  const brokers = nodes.map((node) => world.broker(node));
  const proxy = new HAProxy(world.context, {
    endpoints: {
      accepts: () => false,
      findUsualStatus: () => 200,
      request: () => {},
      findTrouble: () => NO_RECORD,
    },
    name: 'lb',
    balance: 'roundrobin',
    servers: nodes,
    check,
    limits,
    ...changes,
  });
  const call = (name: string, heartbeatUs?: number): Caller => new Caller(world, name, heartbeatUs);
  const servers = (): unknown[] => world.of('proxy_session').map(({ server }) => server);
  const times = (record: string): number[] => world.of(record).map(({ time }) => Number(time));
  return { world, brokers, proxy, call, servers, times };
}

describe('CLI-14: where HAProxy sends a new connection', () => {
  test.each([
    ['roundrobin', ['rabbit1', 'rabbit2', 'rabbit3', 'rabbit1']],
    ['first', ['rabbit1', 'rabbit1', 'rabbit1', 'rabbit1']],
  ] as const)(
    'HAProxy with balance %s chooses the servers of new connections in its order',
    (balance, expected) => {
      const { world, call, servers } = setUp({ balance });
      for (const name of ['a', 'b', 'c', 'd']) call(name);
      world.runTo(1);
      expect(servers()).toEqual(expected);
    },
  );

  test('HAProxy with balance leastconn chooses the server with the fewest connections, and moves no connection', () => {
    const { world, call, servers } = setUp({ balance: 'leastconn' });
    const first = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => call(name));
    world.runTo(1);
    first[1]!.connection.close();
    first[4]!.connection.close();
    world.runTo(2);
    call('g');
    call('h');
    world.runTo(3);
    expect(servers()).toEqual([...nodes, ...nodes, 'rabbit2', 'rabbit2']);
  });

  test('HAProxy tries a refusing server for three seconds, and then closes the client', () => {
    const { world, brokers, call } = setUp();
    brokers[0]!.shut();
    const unlucky = call('a');
    world.runTo(4);
    expect(unlucky.notifications).toEqual(['3.0 Socket closed abruptly during opening handshake']);
    expect(world.of('proxy_refused')).toMatchObject([
      { client: 'client-a', reason: 'rabbit1: connection refused' },
    ]);
  });

  test('HAProxy with option redispatch sends a refused connection to another server at once', () => {
    const { world, brokers, call, servers } = setUp({ limits: { ...limits, redispatch: true } });
    brokers[0]!.shut();
    const lucky = call('a');
    world.runTo(1);
    expect(lucky.notifications).toEqual(['0.0 connected']);
    expect(servers()).toEqual(['rabbit2']);
  });

  test('HAProxy closes a new client at once if no server is up', () => {
    const { world, brokers, call } = setUp();
    for (const broker of brokers) broker.shut();
    world.runTo(20);
    const late = call('a');
    world.runTo(21);
    expect(late.notifications).toEqual(['20.0 Socket closed abruptly during opening handshake']);
  });
});

describe('CLI-15: the health checks of HAProxy', () => {
  test('a server is down after three failed checks in a row, and up after two good checks', () => {
    const { world, brokers, times } = setUp();
    world.runTo(6);
    brokers[1]!.shut();
    world.runTo(30);
    const [downS = 0] = times('proxy_server_down');
    expect(downS - 6).toBeGreaterThan(10);
    expect(downS - 6).toBeLessThan(15.1);
    expect(world.of('proxy_server_down')).toMatchObject([{ proxy: 'lb', server: 'rabbit2' }]);
    brokers[1]!.open();
    world.runTo(60);
    const [upS = 0] = times('proxy_server_up');
    expect(upS - 30).toBeGreaterThan(5);
    expect(upS - 30).toBeLessThan(10.1);
  });

  test('a server stays up after two failed checks and a good check', () => {
    const { world, brokers, times } = setUp();
    world.runTo(6);
    brokers[1]!.shut();
    world.runTo(15.9);
    brokers[1]!.open();
    world.runTo(60);
    expect(times('proxy_server_down')).toEqual([]);
  });

  test('a server without power is down twice as late, because each check waits for its timeout', () => {
    const { world, times } = setUp();
    world.runTo(6);
    world.internet.host('rabbit3').powerOff();
    world.runTo(60);
    const [downS = 0] = times('proxy_server_down');
    expect(downS - 6).toBeGreaterThan(25);
    expect(downS - 6).toBeLessThan(30.1);
    expect(world.of('proxy_server_down')).toMatchObject([{ reason: 'Layer4 timeout' }]);
  });

  test('HAProxy checks a server that is down at the interval `downinter`', () => {
    const { world, brokers, times } = setUp({ check: { ...check, downInterUs: SECOND } });
    brokers[0]!.shut();
    world.runTo(30);
    brokers[0]!.open();
    world.runTo(40);
    const [upS = 0] = times('proxy_server_up');
    // After the first good check, the server is neither up nor down. The next check follows after `inter`.
    expect(upS - 30).toBeLessThan(6.1);
  });
});

function killWhileFrozen({ connection }: Caller): void {
  connection.freeze(true);
  connection.abort();
}

describe('CLI-17: an established connection through HAProxy', () => {
  test('an established connection through HAProxy stays open when its server is marked down', () => {
    const { world, brokers, call } = setUp();
    const client = call('a');
    world.runTo(1);
    brokers[0]!.shut();
    world.runTo(40);
    expect(world.count('proxy_server_down')).toBe(1);
    expect(client.notifications).toEqual(['0.0 connected']);
  });

  test('on-marked-down shutdown-sessions resets the connections of the server that is down, and no others', () => {
    const { world, brokers, call } = setUp({ check: { ...check, shutdownSessions: true } });
    const [client, other] = [call('a'), call('b')];
    world.runTo(1);
    brokers[0]!.shut();
    world.runTo(40);
    expect(client.notifications.at(-1)).toContain('Unexpected close');
    expect(brokers[0]!.sessions.find((session) => session.received.length > 0)!.closedBy).toBe('reset');
    expect(other.notifications).toEqual(['0.0 connected']);
  });

  test("HAProxy closes the client's connection in order after the server has reset its own", () => {
    const { world, brokers, call } = setUp();
    const client = call('a');
    world.runTo(1);
    brokers[0]!.sessions.find((session) => session.received.length > 0)!.break('reset');
    world.runTo(2);
    expect(client.notifications).toEqual(['0.0 connected', '1.0 Unexpected close']);
  });

  test.each([
    ['closes', 'fin', (client: Caller) => client.connection.close()],
    ['breaks off', 'fin', (client: Caller) => client.connection.abort()],
    ['is killed while it stands still', 'reset', killWhileFrozen],
  ] as const)(
    "the server's end of a proxied connection closes like the client's end if the client %s",
    (_how, reason, leave) => {
      const { world, brokers, call } = setUp();
      const client = call('a');
      world.runTo(1);
      leave(client);
      world.runTo(2);
      expect(brokers[0]!.sessions.find((session) => session.received.length > 0)!.closedBy).toBe(reason);
    },
  );

  test('a client behind HAProxy notices a server without power by its heartbeats', () => {
    const { world, call } = setUp();
    const client = call('a', 10 * SECOND);
    world.runTo(5);
    world.internet.host('rabbit1').powerOff();
    world.runTo(60);
    expect(client.notifications.map((line) => line.split(' ').slice(1).join(' '))).toEqual([
      'connected',
      'Heartbeat timeout',
    ]);
    expect(Number(client.notifications[1]!.split(' ')[0])).toBeLessThanOrEqual(35);
  });
});

describe('CLI-18: the idle limit of HAProxy', () => {
  const limited = { limits: { ...limits, idleUs: 30 * SECOND } };

  test('HAProxy closes a connection if its heartbeats are less frequent than the idle limit', () => {
    const { world, call } = setUp(limited);
    const client = call('a', 60 * SECOND);
    world.runTo(40);
    expect(client.notifications).toEqual(['0.0 connected', '30.0 Unexpected close']);
  });

  test('frequent heartbeats keep a connection open beyond the idle limit of HAProxy, until HAProxy is frozen', () => {
    const { world, proxy, call } = setUp(limited);
    const client = call('a', 20 * SECOND);
    world.runTo(200);
    expect(client.notifications).toEqual(['0.0 connected']);
    proxy.freeze();
    world.runTo(300);
    expect(client.notifications.at(-1)).toContain('Heartbeat timeout');
  });
});

describe('the process of HAProxy', () => {
  test('a killed HAProxy closes its connections, and refuses new ones until it starts again', () => {
    const { world, brokers, proxy, call } = setUp();
    const client = call('a');
    world.runTo(1);
    proxy.kill();
    world.runTo(2);
    expect(client.notifications).toEqual(['0.0 connected', '1.0 Unexpected close']);
    expect(brokers[0]!.sessions.find((session) => session.received.length > 0)!.closedBy).toBe('fin');
    const early = call('b');
    world.runTo(3);
    expect(early.notifications).toEqual(['2.0 connect ECONNREFUSED lb:5672']);
    proxy.start();
    const late = call('c');
    world.runTo(4);
    expect(late.notifications).toEqual(['3.0 connected']);
    expect([world.count('proxy_killed'), world.count('proxy_started')]).toEqual([1, 1]);
  });

  test('HAProxy counts every server as up after its start, until the first check', () => {
    const { world, brokers, proxy, times } = setUp();
    proxy.kill();
    brokers[2]!.shut();
    world.runTo(10);
    proxy.start();
    world.runTo(20);
    // The last of three servers is checked two thirds of an interval after the start. One failed check is enough.
    expect(times('proxy_server_down').map((time) => time.toFixed(1))).toEqual(['13.3']);
  });

  test('a frozen HAProxy forwards nothing, and forwards everything in order after the thaw', () => {
    const { world, brokers, proxy, call } = setUp();
    const client = call('a');
    world.runTo(1);
    proxy.freeze();
    const session = brokers[0]!.sessions.find(({ received }) => received.length > 0)!;
    const before = session.received.length;
    client.connection.send({ type: 'channel.open', channel: 1 });
    client.connection.send({ type: 'channel.open', channel: 2 });
    const waiting = call('b');
    world.runTo(3);
    expect(session.received).toHaveLength(before);
    // The proxy's kernel still takes the data (NET-31).
    expect(client.connection.bytesWaiting).toBe(0);
    expect(waiting.notifications).toEqual([]);
    proxy.unfreeze();
    world.runTo(4);
    expect(session.of('channel.open').map(({ channel }) => channel)).toEqual([1, 2]);
    expect(client.connection.bytesWaiting).toBe(0);
    expect(waiting.notifications).toEqual(['3.0 connected']);
  });
});
