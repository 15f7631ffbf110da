/** The parts of quorum queues that differ between versions of RabbitMQ, derived from the table of behaviours. */
import type { NodeContext } from '../../broker/node-context.ts';
import type { QueueRecord } from '../../broker/queue-record.ts';
import type { SettleOperation } from '../../broker/queue-type.ts';
import type { RaftRules } from '../../../world/raft/rules.ts';
import { getRule, type Rule } from '../../../catalog/rules/registry.ts';
import type { Behaviours } from '../../../catalog/versions/behaviours.ts';
import {
  buildFifoConfig,
  buildFifoConfigWithDeadlines,
  buildFifoConfigWithLimit,
  type FifoConfig,
} from './fifo-config.ts';
import { listMemberNodes, listMembersLocalFirst } from './queue-group.ts';

export interface QuorumParts {
  /** The replicated state machine. */
  readonly fifo: FifoVersion;
  readonly raft: RaftRules;
  /** Number of publishes that a leader writes at once, after acknowledgements and returns (QQ-4, Q4-6). */
  readonly batchSize: number;
  readonly client: ClientParts;
  /**
   * What a member does if the queue's record lists it but it has no log, as after a failed declaration: it waits for a
   * leader, or stands for election.
   */
  readonly anew: 'waits' | 'stands';
  config(context: NodeContext, record: QueueRecord): FifoConfig;
}

/** One version of the state machine (`rabbit_fifo`), with the behaviours in which versions differ. */
export interface FifoVersion extends Pick<
  Behaviours,
  | 'returnsHandOver'
  | 'tellsReturned'
  | 'tellsReturnedConsumers'
  | 'failuresTravel'
  | 'limitsFailures'
  | 'purgesDeadLetters'
  | 'keysConsumersByIndex'
  | 'unblocksWithoutLimits'
  | 'limitsPropertyBytes'
  | 'updatesOnEveryReturn'
  | 'compactsLog'
  | 'settingsRenewExpiry'
  | 'endsReplacedWorker'
  | 'earlySnapshotEntries'
> {
  readonly number: Behaviours['quorumMachine'];
  readonly priorities: Behaviours['quorumPriorities'];
  readonly rules: FifoRules;
}

/** The rules of the catalog that the journal cites for each event in this version. */
interface FifoRules {
  /** A message was delivered before. */
  readonly redelivered: Rule;
  /** A consumer returns a message. */
  readonly returned: Rule;
  readonly deliveryLimit: Rule;
  readonly lengthLimit: Rule;
  readonly expired: Rule;
  readonly lostNode: Rule;
  readonly singleActive: Rule;
  readonly purge: Rule;
  /** Messages wait by priority. Absent in versions without priorities. */
  readonly priorities?: Rule;
}

/** Differences in the channel's part of quorum queues. */
export interface ClientParts extends Pick<
  Behaviours,
  'asksLeadersVersion' | 'resendAfterUs' | 'tellsAcquiredCount'
> {
  /** Nodes of a queue's members. The leader that this node knows comes first. */
  members(context: NodeContext, record: QueueRecord): readonly string[];
  /**
   * The settlements that count as a failed delivery. In 4.3 these are `basic.reject` with or without requeue, but never
   * `basic.nack` (Q4-27). In older versions they are both methods without requeue, which dead-letter the message
   * (V40-5).
   */
  readonly failures: readonly SettleOperation[];
}

const RULES: FifoRules = {
  redelivered: getRule('QQ-22'),
  returned: getRule('QQ-22'),
  deliveryLimit: getRule('QQ-24'),
  lengthLimit: getRule('QQ-15'),
  expired: getRule('BRK-39'),
  lostNode: getRule('QQ-20'),
  singleActive: getRule('BRK-38'),
  purge: getRule('BRK-52'),
};

const RULES_BY_PRIORITIES: Readonly<Record<FifoVersion['priorities'], FifoRules>> = {
  none: RULES,
  two_bands: { ...RULES, deliveryLimit: getRule('V40-2'), priorities: getRule('V40-3') },
  all: {
    redelivered: getRule('Q4-27'),
    returned: getRule('Q4-26'),
    deliveryLimit: getRule('Q4-28'),
    lengthLimit: getRule('Q4-19'),
    expired: getRule('Q4-20'),
    lostNode: getRule('Q4-32'),
    singleActive: getRule('Q4-34'),
    purge: getRule('Q4-38'),
    priorities: getRule('Q4-25'),
  },
};

function buildFifoVersion(version: Behaviours): FifoVersion {
  return {
    number: version.quorumMachine,
    priorities: version.quorumPriorities,
    returnsHandOver: version.returnsHandOver,
    tellsReturned: version.tellsReturned,
    tellsReturnedConsumers: version.tellsReturnedConsumers,
    failuresTravel: version.failuresTravel,
    limitsFailures: version.limitsFailures,
    purgesDeadLetters: version.purgesDeadLetters,
    keysConsumersByIndex: version.keysConsumersByIndex,
    unblocksWithoutLimits: version.unblocksWithoutLimits,
    limitsPropertyBytes: version.limitsPropertyBytes,
    updatesOnEveryReturn: version.updatesOnEveryReturn,
    compactsLog: version.compactsLog,
    settingsRenewExpiry: version.settingsRenewExpiry,
    endsReplacedWorker: version.endsReplacedWorker,
    earlySnapshotEntries: version.earlySnapshotEntries,
    rules: RULES_BY_PRIORITIES[version.quorumPriorities],
  };
}

function buildRaftRules(version: Behaviours): RaftRules {
  return {
    membership: getRule('QQ-2'),
    majority: getRule('QQ-3'),
    commit: version.hasTimedQuorumQueues ? getRule('Q4-6') : getRule('QQ-4'),
    election: getRule('QQ-5'),
    detection: getRule('QQ-6'),
    oldLeader: getRule('QQ-7'),
    replication: getRule('QQ-9'),
    redirection: version.resendAfterUs === null ? getRule('Q4-16') : getRule('QQ-12'),
    leaderChange: getRule('QQ-19'),
    restart: getRule('QQ-27'),
    trustsOwnLog: version.trustsOwnLog ? getRule('QQ-29') : undefined,
    learning: version.newMembersLearn ? getRule('Q4-4') : undefined,
    handover: version.handsOverToVotersOnly ? getRule('Q4-12') : undefined,
    handsOverToLaggards: !version.handsOverToCurrentOnly,
    postponing: version.postponesCommands ? getRule('QQ-57') : undefined,
    downOvertakes: version.closeOvertakesPublishes ? getRule('QQ-31') : undefined,
    groupsOfOneName: version.confusesGroupsOfOneName ? getRule('Q4-40') : undefined,
    keepsFormerLogs: version.keepsFormerLogs || undefined,
  };
}

function buildConfig({ config }: NodeContext, record: QueueRecord): FifoConfig {
  if (config.hasTimedQuorumQueues) return buildFifoConfigWithDeadlines(record, config);
  // The default delivery limit came together with the means to switch it off.
  return config.hasUnlimitedDeliveries
    ? buildFifoConfigWithLimit(record, config.takesStringAsLimit)
    : buildFifoConfig(record);
}

export function getQuorumParts(version: Behaviours): QuorumParts {
  return {
    fifo: buildFifoVersion(version),
    raft: buildRaftRules(version),
    batchSize: version.raftBatchSize,
    client: {
      members: version.findsLeaderLocally
        ? listMembersLocalFirst
        : (_context, record) => listMemberNodes(record),
      asksLeadersVersion: version.asksLeadersVersion,
      resendAfterUs: version.resendAfterUs,
      failures: version.tellsNackFromReject ? ['requeue', 'discard'] : ['discard', 'pass_over'],
      tellsAcquiredCount: version.tellsAcquiredCount,
    },
    anew: version.memberWithoutLog,
    config: buildConfig,
  };
}
