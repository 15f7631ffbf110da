/** HTTP ports of a live cluster: one for each node, for a plugin that answers requests. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { LiveCluster } from './live-cluster.ts';
import { listen, type NodePort } from './ports.ts';

interface HttpPortContext {
  readonly node: string;
  /** The ports of all nodes. */
  readonly ports: readonly NodePort[];
}

type AnswerRequest = (asked: HttpPortContext, request: IncomingMessage, response: ServerResponse) => void;

export class HttpPorts {
  readonly ports: NodePort[] = [];
  private readonly servers: Server[] = [];

  /** Opens a port for each node, from `firstPort` on (0: free ports). Null if a port is taken. */
  static async open(
    { scenario }: LiveCluster,
    host: string,
    firstPort: number,
    answer: AnswerRequest,
  ): Promise<HttpPorts | null> {
    const opened = new HttpPorts();
    const { ports, servers } = opened;
    for (const [index, { name: node }] of scenario.nodes.entries()) {
      const server = createServer((request, response) => answer({ node, ports }, request, response));
      servers.push(server);
      const port = await listen(server, host, firstPort === 0 ? 0 : firstPort + index).catch(() => null);
      if (port === null) {
        opened.close();
        return null;
      }
      ports.push({ node, port });
    }
    return opened;
  }

  close(): void {
    for (const server of this.servers) {
      server.close();
      server.closeAllConnections();
    }
  }
}
