/** Finds what has filled the memory or the disk of a node, and why the space was not freed. */
import { type Rule, rulesByName } from '../../catalog/rules/registry.ts';
import type { HostResources } from '../../world/erlang/resources.ts';
import type { UsageLine } from '../../world/erlang/usage.ts';
import { Member } from '../../world/raft/member.ts';
import type { OwnerKind, Resource, RetentionReason, ShortageCause } from '../../world/records/resources.ts';
import type { NodeContext } from '../broker/node-context.ts';
import { type QueueRecord, rabbitQueue } from '../broker/queue-record.ts';
import { Leader } from '../queues/classic/leader.ts';
import { QueueProcess } from '../queues/classic/queue-process.ts';
import { toGroupName } from '../queues/quorum/queue-group.ts';
import type { QuorumMachine } from '../queues/quorum/quorum-machine.ts';

const { MEM_3, MEM_4, MEM_6, MEM_7, MEM_9, MEM_10, MEM_11, MEM_13, MEM_14, MEM_15, MEM_17 } = rulesByName;
const { DSK_2, DSK_4, DSK_5, DSK_6, DSK_7, DSK_8 } = rulesByName;

/** Owners that are only blamed if no other one holds this share of what they hold. */
const BYSTANDERS: ReadonlySet<OwnerKind> = new Set(['runtime', 'allocator']);
const BYSTANDER_SHARE = 0.02;

type UsageShare = Pick<UsageLine, 'owner' | 'bytes' | 'reason'>;

/** `queue` is the broker's full name of the queue. `context` is absent while the application boots. */
export function findShortageCause(
  resources: HostResources,
  resource: Resource,
  context: NodeContext | undefined,
): ShortageCause {
  const weighShare = ({ owner, bytes }: UsageShare): number =>
    BYSTANDERS.has(owner.kind) ? BYSTANDER_SHARE * bytes : bytes;
  const lines = [...resources.usage[resource].lines].filter(({ owner }) => owner.kind !== 'fault');
  const { owner, bytes, reason } = [...lines, ...mergeConsumedSegments(lines)].reduce((a, b) =>
    weighShare(b) > weighShare(a) ? b : a,
  );
  const { retained, queue = owner.queue } = reason();
  const record = queue === undefined ? undefined : context?.database.read(rabbitQueue, queue);
  return {
    ...owner,
    ...(queue !== undefined && { queue, queue_type: owner.queue_type ?? 'quorum' }),
    bytes,
    retained: record === undefined ? retained : considerConsumers(retained, record, context!),
    is_follower: (record?.pid?.node ?? context?.node) !== context?.node,
    used_bytes: resources.workloadBytes(resource),
  };
}

/** Segments that wait for a snapshot count together, because many queues with a little each can fill a volume. */
function mergeConsumedSegments(lines: readonly UsageShare[]): readonly UsageShare[] {
  const retained = 'awaiting_snapshot';
  const waiting = lines.filter(
    ({ owner, bytes, reason }) => owner.kind === 'segments' && bytes > 0 && reason().retained === retained,
  );
  if (waiting.length < 2) return [];
  const bytes = waiting.reduce((sum, line) => sum + line.bytes, 0);
  return [{ owner: { kind: 'segments', queue_type: 'quorum' }, bytes, reason: () => ({ retained }) }];
}

/** The account knows nothing about consumers. */
function considerConsumers(
  retained: RetentionReason,
  { name, pid, quorum }: QueueRecord,
  { vm }: NodeContext,
): RetentionReason {
  const process = quorum === undefined ? pid?.process : vm.whereis(toGroupName(name));
  const leader =
    process instanceof QueueProcess && process.behaviour instanceof Leader ? process.behaviour : null;
  if (retained === 'unacknowledged')
    return leader?.work.consumers.hasUnlimitedPrefetch === true ? 'unlimited_prefetch' : retained;
  if (retained !== 'no_consumers') return retained;
  const consumers =
    process instanceof Member
      ? (process.stateMachine as QuorumMachine).state.consumerCount
      : (leader?.work.consumers.count ?? 0);
  return consumers > 0 ? 'slow_consumers' : retained;
}

/** The rules by which this cause fills a node. */
export function listCauseRules(resource: Resource, cause: ShortageCause): readonly Rule[] {
  const isMemory = resource === 'memory';
  const isQuorum = cause.queue_type === 'quorum';
  const ofBacklog = (isQuorum ? { memory: MEM_9, disk: DSK_4 } : { memory: MEM_13, disk: DSK_2 })[resource];
  const rules: Readonly<Record<RetentionReason, Rule | null>> = {
    no_consumers: ofBacklog,
    slow_consumers: ofBacklog,
    unlimited_prefetch: MEM_15,
    unacknowledged: MEM_15,
    log_pinned: DSK_7,
    awaiting_snapshot: DSK_7,
    wal_not_full: isMemory ? MEM_4 : DSK_5,
    roll_over_skipped: MEM_7,
    wal_copy: isMemory ? MEM_6 : DSK_6,
    wal_recovery: MEM_11,
    paging: MEM_14,
    retention: DSK_8,
    mirror_sync: MEM_17,
    baseline: cause.kind === 'allocator' ? MEM_3 : null,
  };
  const ofFollower = isMemory && cause.kind === 'wal' && cause.is_follower ? MEM_10 : null;
  return [rules[cause.retained], ofFollower].filter((rule) => rule !== null);
}
