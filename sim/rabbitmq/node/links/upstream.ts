/**
 * The values of `federation-upstream` and `federation-upstream-set` parameters, and the upstreams that a policy gives
 * to an exchange or queue (BRK-54, BRK-55). A set can override each key of its upstreams.
 */
import type { RecordNumber } from '../../../kernel/record-values.ts';
import type { FieldTable, FieldValue } from '../../broker/amqp/basic-message.ts';
import { compilePattern } from '../../broker/amqp/pattern.ts';
import type { AmqpUri } from '../../broker/amqp/uri.ts';
import type { EffectivePolicy } from '../../broker/queue-record.ts';
import type { Database } from '../../metadata/database.ts';
import { DefinitionReader, type DefinitionProblem } from './definition.ts';
import type { LinkAckMode } from './link-worker.ts';
import { listParameters, readParameter } from './parameters.ts';

export interface Upstream {
  readonly name: string;
  readonly uris: readonly AmqpUri[];
  /** The name of the exchange or queue upstream. Null: the same name as here. */
  readonly exchange: string | null;
  readonly queue: string | null;
  readonly consumerTag: string;
  readonly prefetch: number;
  readonly reconnectDelayS: number;
  readonly maxHops: number;
  /** Time limits in milliseconds of the queue in which messages wait upstream. */
  readonly expiresMs: number | null;
  readonly messageTtlMs: number | null;
  readonly queueType: 'classic' | 'quorum';
  readonly ackMode: LinkAckMode;
  /** True: the queue upstream stays when the link ends in order. */
  readonly keepsQueue: boolean;
}

/** What the supervisors of federation learn when an upstream or a set is set or cleared. */
export interface UpstreamChange {
  /** The upstream whose links restart. Null: all. */
  readonly upstream: string | null;
  /** The new upstreams of each affected exchange or queue. */
  readonly upstreams: ReadonlyMap<string, readonly Upstream[]>;
  readonly because: RecordNumber;
}

const PREFETCH = 1000;
const RECONNECT_DELAY_S = 5;
const ACK_MODES = ['on-confirm', 'on-publish', 'no-ack'] as const;

/** Reads an upstream. Use `upstream` only if there are no problems. */
export function readUpstream(
  name: string,
  value: FieldValue,
): { readonly upstream: Upstream; readonly problems: readonly DefinitionProblem[] } {
  const reader = new DefinitionReader(value);
  const upstream = { ...readSettings(reader, name), uris: reader.uris('uri') };
  reader.end('an upstream');
  return { upstream, problems: reader.problems };
}

/** Returns the problems of a set, and the names of its upstreams. */
export function readUpstreamSet(value: FieldValue): {
  readonly names: readonly string[];
  readonly problems: readonly DefinitionProblem[];
} {
  if (!Array.isArray(value))
    return { names: [], problems: [{ key: '', message: 'a set of upstreams is a list' }] };
  const names: string[] = [];
  const problems = (value as readonly FieldValue[]).flatMap((element) => {
    const reader = new DefinitionReader(element);
    const name = reader.text('upstream');
    if (name === null) reader.problem('', 'upstream is missing');
    else names.push(name);
    readSettings(reader, name ?? '');
    if (reader.has('uri')) reader.uris('uri');
    reader.end('an element of a set');
    return reader.problems.map((problem) => ({ ...problem, key: '' }));
  });
  return { names, problems };
}

function readSettings(reader: DefinitionReader, name: string): Omit<Upstream, 'uris'> {
  // These keys do not change the fate of a message here: user ids are not checked, and the upstream decides
  // about the policy of its queue.
  reader.flag('trust-user-id');
  reader.flag('bind-nowait');
  reader.word('channel-use-mode', ['multiple', 'single'], 'multiple');
  reader.unmodelled('ha-policy');
  return {
    name,
    exchange: reader.text('exchange'),
    queue: reader.text('queue'),
    consumerTag: reader.text('consumer-tag') ?? `federation-link-${name}`,
    prefetch: reader.number('prefetch-count', PREFETCH),
    reconnectDelayS: reader.number('reconnect-delay', RECONNECT_DELAY_S),
    maxHops: reader.number('max-hops', 1),
    expiresMs: reader.has('expires') ? reader.number('expires', 0) : null,
    messageTtlMs: reader.has('message-ttl') ? reader.number('message-ttl', 0) : null,
    queueType: reader.word('queue-type', ['classic', 'quorum'], 'classic'),
    ackMode: reader.word('ack-mode', ACK_MODES, 'on-confirm'),
    keepsQueue: reader.word('resource-cleanup-mode', ['default', 'never'], 'default') === 'never',
  };
}

/** The keys of a policy that federate an exchange or queue. A policy has at most one of them. */
export const FEDERATION_KEYS = [
  'federation-upstream',
  'federation-upstream-set',
  'federation-upstream-pattern',
] as const;

export function isFederated(policy: EffectivePolicy | null): boolean {
  return policy !== null && FEDERATION_KEYS.some((key) => policy.definition[key] !== undefined);
}

/** The existing upstreams that a policy names, in order. A URI without a virtual host means the same one upstream. */
export function findUpstreams(
  database: Database,
  policy: EffectivePolicy | null,
  vhost: string,
): readonly Upstream[] {
  if (policy === null) return [];
  return listSetElements(database, policy, vhost).flatMap((element) => {
    const { upstream: name, ...overrides } = element;
    if (typeof name !== 'string') return [];
    const value = readParameter(database, { vhost, component: 'federation-upstream', name });
    if (value === undefined) return [];
    const { upstream } = readUpstream(name, { ...(value as FieldTable), ...overrides });
    return [{ ...upstream, uris: upstream.uris.map((uri) => ({ ...uri, vhost: uri.vhost ?? vhost })) }];
  });
}

function listSetElements(
  database: Database,
  { definition }: EffectivePolicy,
  vhost: string,
): readonly FieldTable[] {
  const all = (): readonly string[] =>
    listParameters(database, 'federation-upstream', vhost).map(({ name }) => name);
  const one = definition['federation-upstream'];
  const set = definition['federation-upstream-set'];
  const pattern = definition['federation-upstream-pattern'];
  if (typeof one === 'string') return [{ upstream: one }];
  if (set === 'all') return all().map((upstream) => ({ upstream }));
  if (typeof set === 'string') {
    const elements = readParameter(database, { vhost, component: 'federation-upstream-set', name: set });
    return Array.isArray(elements) ? (elements as readonly FieldTable[]) : [];
  }
  if (typeof pattern !== 'string') return [];
  const matches = compilePattern(pattern);
  return all()
    .filter((name) => matches.matches(name))
    .map((upstream) => ({ upstream }));
}
