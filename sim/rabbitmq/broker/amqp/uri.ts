/**
 * AMQP URIs of shovels and federation upstreams: `amqp://user:password@host:port/vhost?heartbeat=10`. A URI without a
 * host means a connection within the node. Certificates and the query parameters for TLS and authentication are not
 * modelled.
 */

export interface AmqpUri {
  /** The URI without user and password, as status output shows it. */
  readonly shown: string;
  /** The host name, or null for the node on which the link runs. */
  readonly host: string | null;
  /** True for a connection within the node, without a socket: the URI names no host. */
  readonly isDirect?: true;
  /** The user name. Absent for connections within the node that name no user. */
  readonly user?: string;
  /** The virtual host. Null: the default one for a shovel, and its own one for a federation link. */
  readonly vhost: string | null;
  /** The heartbeat timeout in whole seconds, 0 for no heartbeats. The default is that of the Erlang client. */
  readonly heartbeatS: number;
  readonly connectionTimeoutMs: number;
}

const HEARTBEAT_S = 10;
const CONNECTION_TIMEOUT_MS = 60_000;

/** The URI of the node on which the link runs. */
export const HERE: AmqpUri = {
  shown: 'amqp://',
  host: null,
  isDirect: true,
  vhost: null,
  heartbeatS: HEARTBEAT_S,
  connectionTimeoutMs: CONNECTION_TIMEOUT_MS,
};

const PARTS =
  /^amqp:\/\/(?:([^:@/?]*)(?::([^@/?]*))?@)?([A-Za-z0-9_.-]*)(?::(\d{1,5}))?(?:\/([^?]*))?(?:\?(.*))?$/;

/** Parses a URI. Returns its parts, or the problem with it. */
export function parseAmqpUri(text: string): AmqpUri | { readonly problem: string } {
  if (text.startsWith('amqps://')) return { problem: 'TLS is not modelled: amqp:// is' };
  const parts = PARTS.exec(text);
  if (parts === null) return { problem: `"${text.slice(0, 60)}" is no AMQP URI such as amqp://rabbit1` };
  const [, user, , host = '', port, vhost, query = ''] = parts;
  const isHere = host === '' || host === 'localhost' || /^127(?:\.\d{1,3}){3}$/.test(host);
  const uri = {
    shown: `amqp://${host}${port === undefined ? '' : `:${port}`}${vhost === undefined ? '' : `/${vhost}`}`,
    host: isHere ? null : host,
    ...(host === '' && { isDirect: true as const }),
    ...(user !== undefined && user !== '' ? { user } : host !== '' && { user: 'guest' }),
    vhost: vhost === undefined ? null : tryDecode(vhost),
    heartbeatS: HEARTBEAT_S,
    connectionTimeoutMs: CONNECTION_TIMEOUT_MS,
  };
  if (uri.vhost === '')
    return { problem: 'the vhost "/" is written %2f in a URI, or left out with its slash' };
  for (const pair of query.split('&')) {
    const [key = '', value = ''] = pair.split('=', 2);
    if (pair === '') continue;
    if (key !== 'heartbeat' && key !== 'connection_timeout')
      return {
        problem: `"${key.slice(0, 40)}" in a URI is not modelled: heartbeat and connection_timeout are`,
      };
    if (!/^\d{1,7}$/.test(value)) return { problem: `${key} in a URI is a whole number` };
    if (key === 'heartbeat') uri.heartbeatS = Number(value);
    else uri.connectionTimeoutMs = Math.max(1, Number(value));
  }
  return uri;
}

function tryDecode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
