/** Shared parts of the HTTP servers of a live cluster: which requests they take, and how they answer. */
import type { IncomingMessage, ServerResponse } from 'node:http';

const localHosts: ReadonlySet<string> = new Set(['127.0.0.1', 'localhost', '[::1]']);

/**
 * True if a program on this machine, or the cluster's own page, has sent the request. A foreign page in a browser on
 * this machine can reach the port, too. Its requests have another name in `Host`, or another address in `Origin`.
 * The port in `Host` may differ from ours, as it does behind `ssh -L` or a published port of a container.
 */
export function isFromHere({ headers, socket }: Pick<IncomingMessage, 'headers' | 'socket'>): boolean {
  const { host, origin } = headers;
  if (host === undefined) return false;
  const [, name = ''] = /^(\[[^\]]*\]|[^:]*)(?::\d+)?$/.exec(host) ?? [];
  const isNamed = localHosts.has(name) || name === toBareAddress(socket.localAddress);
  return isNamed && (origin === undefined || origin === `http://${host}`);
}

/** An IPv4 address without the prefix of an IPv6 socket: `::ffff:127.0.0.1` becomes `127.0.0.1`. */
function toBareAddress(address: string | undefined): string | undefined {
  return address?.replace(/^::ffff:/, '');
}

/** Sends an answer as JSON, or without a body. */
export function send(response: ServerResponse, status: number, body?: unknown): void {
  response.statusCode = status;
  if (body !== undefined) response.setHeader('Content-Type', 'application/json');
  response.end(body === undefined ? undefined : JSON.stringify(body));
}

/** The text of a request; null if it has more than `bytesMax` bytes. */
export async function readBody(request: IncomingMessage, bytesMax: number): Promise<string | null> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const part of request as AsyncIterable<Buffer>) {
    bytes += part.length;
    if (bytes > bytesMax) return null;
    parts.push(part);
  }
  return Buffer.concat(parts).toString();
}
