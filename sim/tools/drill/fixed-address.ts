/**
 * The usual port of RabbitMQ, for applications that have it in their code. The clusters of a drill share this port:
 * each connection leads to the cluster of the application that has opened it.
 */
import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { AMQP_PORT } from '../../rabbitmq/broker/amqp/methods.ts';
import { listen } from '../serve/index.ts';
import type { Balancer } from './balancer.ts';

/** Linux says in these files which process has opened a connection. */
const CONNECTIONS = ['/proc/net/tcp', '/proc/net/tcp6'];

export class FixedAddress {
  /** True if several clusters at once can share the port. */
  readonly isShared = existsSync(CONNECTIONS[0]!);
  /** The clusters, by the address in the environment of their applications. */
  private readonly clusters = new Map<string, Balancer>();
  private server: Promise<Server | null> | null = null;

  /** `url` is the value of `AMQP_URL` that the application gets. */
  async add(url: string, cluster: Balancer, host: string): Promise<void> {
    this.clusters.set(url, cluster);
    this.server ??= openServer(host, (client) => this.accept(client));
    await this.server;
  }

  remove(url: string): void {
    this.clusters.delete(url);
    if (this.clusters.size > 0) return;
    void this.server?.then((server) => server?.close());
    this.server = null;
  }

  private accept(client: Socket): void {
    const [only] = this.clusters.values();
    const cluster = this.clusters.size === 1 ? only : this.findCluster(client.remotePort ?? 0);
    if (cluster === undefined) client.destroy();
    else cluster.accept(client);
  }

  private findCluster(port: number): Balancer | undefined {
    const process = findProcess(port);
    if (process === null) return undefined;
    // The first process of the group is the command of the drill. Another one may have lost its environment.
    const url = [process, readProcessGroup(process)].map(readAmqpUrl).find((each) => this.clusters.has(each));
    return url === undefined ? undefined : this.clusters.get(url);
  }
}

/** Resolves with null if another program has the port. */
async function openServer(host: string, accept: (client: Socket) => void): Promise<Server | null> {
  const server = createServer(accept);
  try {
    await listen(server, host, AMQP_PORT);
    return server;
  } catch {
    return null;
  }
}

/** The process that has connected to the usual port from this port; null if there is none any more. */
function findProcess(port: number): string | null {
  const hex = (value: number): string => `:${value.toString(16).toUpperCase().padStart(4, '0')}`;
  const rows = CONNECTIONS.filter((file) => existsSync(file)).flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .map((line) => line.trim().split(/\s+/)),
  );
  const own = rows.find(
    ([, local = '', remote = '']) => local.endsWith(hex(port)) && remote.endsWith(hex(AMQP_PORT)),
  );
  const socket = `socket:[${own?.[9]}]`;
  const processes = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return processes.find((process) => hasOpen(process, socket)) ?? null;
}

function hasOpen(process: string, socket: string): boolean {
  const folder = `/proc/${process}/fd`;
  return readOrElse(
    () => readdirSync(folder).some((file) => readlinkSync(`${folder}/${file}`) === socket),
    false,
  );
}

/** The process group, whose number is that of its first process. */
const readProcessGroup = (process: string): string =>
  readOrElse(
    () =>
      readFileSync(`/proc/${process}/stat`, 'utf8')
        .replace(/^.*\) /s, '')
        .split(' ')[2]!,
    process,
  );

const readAmqpUrl = (process: string): string =>
  readOrElse(
    () => /(?:^|\0)AMQP_URL=([^\0]*)/.exec(readFileSync(`/proc/${process}/environ`, 'utf8'))?.[1] ?? '',
    '',
  );

/** Processes end at any time, and those of other users cannot be read. */
function readOrElse<Value>(read: () => Value, otherwise: Value): Value {
  try {
    return read();
  } catch {
    return otherwise;
  }
}
