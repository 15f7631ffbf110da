/** Sentences about a node that ran short of memory or disk: which limit it reached, what filled it, and why. */
import type { RetentionReason } from '../../world/records/resources.ts';
import type { Shortage } from '../../analysis/facts/cluster/fact.ts';
import { formatBytes, formatConfiguredBytes, describeOwner } from '../words/bytes.ts';
import {
  capitalise,
  formatCounted,
  formatMoment,
  formatNounWithNames,
  quote,
  formatSubject,
  chooseVerb,
} from '../../text/phrases.ts';
import type { ShortageContext } from '../../analysis/causes/chain/explain-shortage.ts';

/** Which node reached which limit, and when. Without a full stop. */
export function describeLimit({ shortage, limits, isLimitKnown }: ShortageContext): string {
  const { node, resource, effect, retained, timeUs } = shortage;
  const when = timeUs < 500_000 ? 'at the start' : `at ${formatMoment(timeUs / 1_000_000)}`;
  const volume = formatConfiguredBytes(limits.disk_bytes ?? 0);
  if (effect === 'alarm') {
    const limit =
      resource === 'memory'
        ? `it passed its watermark of ${formatConfiguredBytes(limits.memory_watermark_bytes)}`
        : `less than ${formatConfiguredBytes(limits.disk_free_limit_bytes)} of its ${volume} was free`;
    return `${node} raised a ${resource} alarm ${when}${isLimitKnown ? `, when ${limit}` : ''}`;
  }
  const boot = retained === 'wal_recovery' ? ' while booting' : '';
  if (resource === 'disk') return `${node} filled its ${volume} of disk ${when}${boot}, and crashed`;
  const result = effect === 'crash' ? 'and was OOM-killed' : 'which risks an OOM kill';
  return `${node} exceeded its memory limit of ${formatConfiguredBytes(limits.memory_bytes)} ${when}${boot}, ${result}`;
}

interface Parts extends ShortageContext {
  /** `queue "orders"`. */
  readonly queue: string;
  /** `180 MB of memory`. */
  readonly amount: string;
  /** The sentence about the WAL's size and its main writer, without a full stop. */
  readonly wal: string;
  readonly walLimit: string;
}

function describeBacklog({ shortage, queue, amount }: Parts, reason: string): string {
  const isIndex = shortage.resource === 'memory';
  const index = isIndex ? ' Each waiting message needs memory, even when its body is on disk.' : '';
  return `The backlog of ${queue} took ${amount}, because ${reason}.${index}`;
}

function describeHolders({ holders }: Parts): string {
  return holders.length === 0 ? 'A consumer' : formatSubject('consumer', holders);
}

const retentions: Readonly<Record<RetentionReason, (parts: Parts) => string>> = {
  no_consumers: (parts) => describeBacklog(parts, 'the queue had no consumers'),
  slow_consumers: (parts) => describeBacklog(parts, 'messages had arrived faster than they were consumed'),
  unlimited_prefetch: (parts) =>
    `${describeHolders(parts)} ${parts.holders.length > 1 ? 'have' : 'has'} no prefetch limit, so unacknowledged messages of ${parts.queue} took ${parts.amount}. They stay in memory until they are acknowledged.`,
  unacknowledged: ({ queue, amount, holders }) =>
    `Unacknowledged messages of ${queue} took ${amount}. They stay there until ${holders.length === 0 ? 'consumers acknowledge' : `${formatNounWithNames('consumer', holders)} ${chooseVerb(holders, 'acknowledges', 'acknowledge')}`} them.`,
  log_pinned: (parts) =>
    `${describeHolders(parts)} held an old message of ${parts.queue} unacknowledged. The log is only truncated from its old end, so that message kept ${parts.amount} from being freed.`,
  awaiting_snapshot: ({ queue, amount }) =>
    `Segment files of ${queue} took ${amount}. Consumed messages are only deleted after the queue's next snapshot.`,
  wal_not_full: ({ shortage, wal, walLimit }) =>
    shortage.resource === 'memory'
      ? `${wal}. The open WAL is also kept in memory, and can grow to ${walLimit} before it is rolled over.`
      : `${wal}. It keeps even consumed messages until it is rolled over at up to ${walLimit}, and a disk alarm does not force that.`,
  roll_over_skipped: ({ wal }) =>
    `${wal}. An alarm normally frees that by forcing a WAL roll-over, but not so soon after the previous alarm, and the broker never retries.`,
  wal_copy: ({ shortage, wal }) =>
    shortage.resource === 'memory'
      ? `${wal}. A full WAL stays in memory until it has been copied to segments, while the next one fills.`
      : `${wal}. A full WAL needs twice its size while it is copied to segments, and blocking publishers does not stop the copy.`,
  wal_recovery: ({ shortage, wal }) => `${wal}. ${capitalise(describeBootNeeds(shortage))}.`,
  paging: ({ queue, amount }) =>
    `Ready messages of ${queue} took ${amount}. In this version, a classic queue that is not lazy keeps messages in memory, and only pages them out after a delay.`,
  retention: ({ shortage, amount }) =>
    `Stream ${quote(shortage.queue)} took ${amount}. Consuming frees nothing: a stream only deletes segments at its retention limit.`,
  mirror_sync: ({ queue, amount }) =>
    `Synchronising the mirrors of ${queue} took ${amount}, because a batch has a fixed number of messages, whatever their size.`,
  baseline: ({ shortage, amount }) =>
    `${capitalise(describeOwner({ kind: shortage.owner }))} took ${amount}, and no queue held much.`,
};

function describeBootNeeds({ resource }: Shortage): string {
  return `a booting node needs about twice the size of its WAL ${resource === 'memory' ? 'in memory' : 'on disk'}`;
}

function formatWalSubject({ resource, owner, retained }: Shortage): string {
  if (owner !== 'wal') return capitalise(describeOwner({ kind: owner }));
  if (retained === 'wal_recovery') return 'Recovering its WAL';
  return resource === 'disk' && retained === 'wal_copy' ? 'Its WAL and the copy in progress' : 'Its WAL';
}

/** What filled the node, and why the space was not freed. */
export function describeFilling(context: ShortageContext): string {
  const { shortage, limits, isFanoutFollower } = context;
  const queue = shortage.queue === '' ? 'its queues' : `queue ${quote(shortage.queue)}`;
  const amount = `${formatBytes(shortage.bytes)} of ${shortage.resource}`;
  const writer = shortage.queue === '' ? '' : `, with the largest share from ${queue}`;
  const wal = isFanoutFollower
    ? `As a follower, it keeps a separate copy of each message for every queue, so its WAL took ${amount}`
    : `${formatWalSubject(shortage)} took ${amount}${writer}`;
  const walLimit = formatConfiguredBytes(limits.wal_max_size_bytes);
  return retentions[shortage.retained]({ ...context, queue, amount, wal, walLimit });
}

/** Why no memory alarm protected a node from its limit; empty if the watermark is below the limit. */
export function describeUnaware({ shortage, limits, isLimitKnown }: ShortageContext): string {
  const { resource, effect, retained } = shortage;
  const isAbove = isLimitKnown && limits.memory_watermark_bytes >= limits.memory_bytes;
  if (resource !== 'memory' || effect === 'alarm' || retained === 'wal_recovery' || !isAbove) return '';
  return `No alarm came first, because the watermark (${formatConfiguredBytes(limits.memory_watermark_bytes)}) is not below the limit.`;
}

/** The boots after the crash `first` that died of its WAL. `last` is the last of them. */
export function describeFailedBoots(first: Shortage, last: Shortage, boots: number): string {
  if (boots === 0) return '';
  const reason = first.retained === 'wal_recovery' ? '' : `, because ${describeBootNeeds(last)}`;
  return `The node crashed again on ${boots === 1 ? 'its next boot' : `each of its next ${formatCounted(boots, 'boot')}`}${reason}.`;
}
