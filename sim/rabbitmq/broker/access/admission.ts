/**
 * Limits on connections, channels, queues and exchanges, checked before a client gets a new one. Connections and
 * channels are counted over all running nodes (`is_over_vhost_connection_limit` and similar functions).
 */
import { toPlainName, getVhost } from '../../../world/records/resource-name.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import { countTracked, type TrackedCountKind } from './connection-tracking.ts';
import { formatExchange, preconditionFailed, type ChannelError } from '../errors.ts';
import { rabbitExchange } from '../routing/exchange.ts';
import type { NodeContext } from '../node-context.ts';
import { rabbitQueue } from '../queue-record.ts';
import { getLimits, listVhosts, vhostExists } from './virtual-hosts.ts';

const { BRK_47, C4_26 } = rulesByName;

type AdmissionCallback = (refusal: ChannelError | null) => void;

/** The error 530, with which the broker refuses a connection for good. */
function notAllowed(text: string): ChannelError {
  return { code: 530, text };
}

/** Checks a limit on connections or channels. An undefined or negative `limit` means no limit. */
function isReached(
  context: NodeContext,
  process: ErlangProcess,
  limit: number | undefined,
  what: TrackedCountKind,
  name: string,
  done: (reached: boolean) => void,
): void {
  if (limit === undefined || limit < 0) return done(false);
  context.vm.markRule(BRK_47);
  if (limit === 0) done(true);
  else countTracked(context, process, what, name, (count) => done(count >= limit));
}

/** Checks that the virtual host exists and that the limits allow one more connection. Permissions come later. */
export function admitConnection(
  context: NodeContext,
  process: ErlangProcess,
  vhost: string,
  user: string | undefined,
  done: AdmissionCallback,
): void {
  const { database } = context;
  if (!vhostExists(database, vhost)) return done(notAllowed(`vhost ${vhost} not found`));
  // Connections without a user set an experiment up or clear it away. Limits do not apply to them.
  if (user === undefined) return done(null);
  const ofVhost = getLimits(database, 'vhost', vhost)['max-connections'];
  const ofUser = getLimits(database, 'user', user)['max-connections'];
  isReached(context, process, ofVhost, 'connections of vhost', vhost, (isFull) => {
    if (isFull) {
      const who = `access to vhost '${vhost}' refused for user '${user}'`;
      return done(notAllowed(`${who}: connection limit (${ofVhost}) is reached`));
    }
    isReached(context, process, ofUser, 'connections of user', user, (hasEnough) =>
      done(
        hasEnough
          ? notAllowed(`connection refused for user '${user}': user connection limit (${ofUser}) is reached`)
          : null,
      ),
    );
  });
}

/** A channel that a client wants to open. `open` is the number of channels that the client has already. */
interface AskedChannel {
  readonly user: string | undefined;
  readonly number: number;
  readonly open: number;
}

/** Checks a new channel against the negotiated `channel_max` and against the channel limit of the user. */
export function admitChannel(
  context: NodeContext,
  process: ErlangProcess,
  { user, number, open }: AskedChannel,
  done: AdmissionCallback,
): void {
  const { channelMax } = context.config;
  if (channelMax !== 0 && number > channelMax) {
    context.vm.markRule(BRK_47);
    const most = `has reached the negotiated channel_max (${channelMax})`;
    return done(notAllowed(`number of channels opened (${open}) ${most}`));
  }
  const limit = user === undefined ? undefined : getLimits(context.database, 'user', user)['max-channels'];
  isReached(context, process, limit, 'channels of user', user ?? '', (reached) => {
    const text = `number of channels opened for user '${user}' has reached the maximum allowed user limit of (${limit})`;
    done(reached ? notAllowed(text) : null);
  });
}

/** The error if the virtual host or the cluster has reached its queue limit, otherwise null. */
export function checkQueueLimit(context: NodeContext, queue: string): ChannelError | null {
  const vhost = getVhost(queue);
  const ofVhost = getLimits(context.database, 'vhost', vhost)['max-queues'];
  const ofCluster = context.config.clusterQueueLimit;
  const isFull = (limit: number | undefined, isCounted: (name: string) => boolean): boolean => {
    if (limit === undefined || limit < 0) return false;
    let count = 0;
    for (const [name] of context.database.entries(rabbitQueue)) if (isCounted(name)) count += 1;
    return count >= limit;
  };
  const refuse = (where: string, limit: number | undefined): ChannelError => {
    context.vm.markRule(BRK_47);
    return preconditionFailed(
      `cannot declare queue '${toPlainName(queue)}': queue limit in ${where} (${limit}) is reached`,
    );
  };
  if (isFull(ofVhost, (name) => getVhost(name) === vhost)) return refuse(`vhost '${vhost}'`, ofVhost);
  if (!isFull(ofCluster, () => true)) return null;
  return { ...refuse('cluster', ofCluster), settings: { cluster_queue_limit: ofCluster } };
}

/**
 * The error if the cluster has reached its exchange limit, otherwise null. The predeclared exchanges of every virtual
 * host count, too (C4-26). Virtual hosts have no exchange limit.
 */
export function checkExchangeLimit(
  { vm, database, config }: NodeContext,
  exchange: string,
): ChannelError | null {
  const limit = config.clusterExchangeLimit;
  if (limit === undefined) return null;
  // RabbitMQ has one more exchange in each virtual host, for tracing. The simulator does not have this exchange, but
  // counts it.
  const count = [...database.entries(rabbitExchange)].length + listVhosts(database).length;
  if (count < limit) return null;
  vm.markRule(C4_26);
  const text = `cannot declare ${formatExchange(exchange)}: exchange limit of ${limit} is reached`;
  return { ...preconditionFailed(text), settings: { cluster_exchange_limit: limit } };
}
