/** What a leader corrects at each tick, where its queue's record and its own state disagree. */
import { rabbitQueue, type QueueRecord } from '../../broker/queue-record.ts';
import { missedPolicyApplied } from '../../../world/records/cluster.ts';
import { rulesByName } from '../../../catalog/rules/registry.ts';
import type { RecordNumber } from '../../../kernel/record-values.ts';
import { listQueueLocks, storeQueue } from '../shared/queue-store.ts';
import type { FifoConfig } from './fifo-config.ts';
import type { QuorumMachine } from './quorum-machine.ts';

const { QQ_45, QQ_49 } = rulesByName;

const COMPARED_SETTINGS: readonly (keyof FifoConfig)[] = [
  'deadLetter',
  'keepsDeadLetters',
  'maxLength',
  'maxLengthBytes',
  'overflow',
  'expiresUs',
  'messageTtlUs',
];

export function repairRecordedLeader(machine: QuorumMachine): void {
  const { pid } = machine.member;
  const known = readOwnRecord(machine);
  if (known !== undefined && known.pid !== pid)
    rewrite(machine, (record) => ({ ...record, pid, state: 'live' }));
}

/** A change of the members can succeed after its command has given up (QQ-49). */
export function repairRecordedMembers(machine: QuorumMachine): void {
  const { context, member } = machine;
  const { members: nodes } = member.state;
  const known = readOwnRecord(machine)?.quorum?.nodes;
  if (known === undefined || !context.config.repairsRecordedMembers) return;
  if (known.length === nodes.length && nodes.every((node) => known.includes(node))) return;
  context.vm.markRule(QQ_49);
  rewrite(machine, (record) => ({ ...record, quorum: record.quorum && { ...record.quorum, nodes } }));
}

/** Applies a policy that did not reach the leader when it was set (QQ-45). */
export function repairSettings(machine: QuorumMachine, election: RecordNumber): void {
  const { context, state, own } = machine;
  const { repairsPolicies } = context.config;
  const config = repairsPolicies === 'never' ? null : machine.ownConfig();
  if (config === null) return;
  const differs = (key: keyof FifoConfig): boolean =>
    config[key] !== state.config[key] && JSON.stringify(config[key]) !== JSON.stringify(state.config[key]);
  // Until all members are upgraded, `MachineVersions` decides on the settings that depend on the version.
  const comparesAll = repairsPolicies === 'all' && own === state.version.number;
  const isStale =
    COMPARED_SETTINGS.some(differs) ||
    (comparesAll && (differs('deliveryLimit') || differs('keepsForLostNodesUs') || differs('delayedRetry')));
  if (!isStale) return;
  context.vm.markRule(QQ_45);
  const queue = context.queueId(machine.queue);
  const because = context.vm.simulation.journal.record(missedPolicyApplied, {
    queue,
    node: context.node,
    because: election,
  });
  machine.process({ kind: 'update_config', config, because });
}

function readOwnRecord(machine: QuorumMachine): QueueRecord | undefined {
  const record = machine.context.database.read(rabbitQueue, machine.queue);
  return isOwn(machine, record) ? record : undefined;
}

function isOwn(
  { member: { log, rules } }: QuorumMachine,
  record: QueueRecord | undefined,
): record is QueueRecord {
  return (
    record !== undefined && (record.quorum?.cluster === log.cluster || rules.groupsOfOneName !== undefined)
  );
}

/** The leader works on meanwhile. After a failure, its next tick tries again. */
function rewrite(machine: QuorumMachine, change: (record: QueueRecord) => QueueRecord): void {
  const { context, member, queue } = machine;
  context.database.transaction(
    member,
    { locks: listQueueLocks(queue), suspends: false },
    (transaction) => {
      const record = transaction.read(rabbitQueue, queue);
      if (isOwn(machine, record)) storeQueue(transaction, change(record));
    },
    () => {},
    () => {},
  );
}
