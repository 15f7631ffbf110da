/**
 * The known gaps of the model that can hide damage. Each gives a note in the runs that meet its condition, so that none
 * ends in a silent all-clear. A gap that only overstates damage, or that no scenario can express, needs no entry.
 */
import type { Scenario } from '../../scenario/model.ts';
import type { LedgerMetrics } from '../../analysis/causes/ledger.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import type { Explainer } from '../../analysis/causes/chain/explainer.ts';
import * as clients from './unmodelled-defaults.ts';
import * as cluster from './cluster-gaps.ts';
import * as connections from './connection-gaps.ts';
import * as deadLetters from './dead-letter-gaps.ts';
import * as libraries from './library-gaps.ts';
import * as replication from './replication-gaps.ts';
import * as topology from './topology-gaps.ts';
import { markAsLimits, type RunCaveat } from './run-caveat.ts';
import { listProbeCaveats } from '../../scenario/predictions/probes.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';

export interface GapFacts {
  readonly scenario: Pick<
    Scenario,
    'workloads' | 'nodes' | 'rabbitmq' | 'statedRelease' | 'topology' | 'netTicktimeUs' | 'statefulSet'
  >;
  readonly explainer: Explainer;
  readonly metrics: LedgerMetrics;
  readonly resources: RunResult['resources'];
  /** The ids of the rules that the run used. A gap whose condition only the model sees can mark a rule. */
  readonly rules: readonly string[];
}

interface KnownGap {
  /** No sentence unless the run meets the gap's condition. */
  readonly describe: (facts: GapFacts) => readonly string[];
  /** For a gap that common runs meet: it shares the closing note of a run that looks safe, under this name. */
  readonly topic?: string;
}

const CLIENT_RECOVERY = 'how the real client library recovers';
const CATCH_UP = 'how fast a replica catches up';

export const KNOWN_GAPS = {
  prefetch_reduction: {
    describe: (facts) => clients.describePrefetchReduction(listReconnected(facts)),
    topic: CLIENT_RECOVERY,
  },
  resubscription: {
    describe: (facts) => clients.describeResubscription(listReconnected(facts), facts.explainer),
    topic: CLIENT_RECOVERY,
  },
  assumed_recovery: {
    describe: (facts) => clients.describeAssumedRecovery(listConsumers(facts), facts.explainer),
    topic: CLIENT_RECOVERY,
  },
  recovery_race: { describe: libraries.describeRecoveryRace, topic: CLIENT_RECOVERY },
  idle_publisher: { describe: libraries.describeIdlePublishers },
  overflowed_session: { describe: libraries.describeOverflowedSessions },
  ignored_settling: { describe: (facts) => clients.describeIgnoredSettling(listConsumers(facts)) },
  retained_by_node: {
    describe: ({ scenario, explainer }) =>
      clients.describeRetainedByNode(scenario.workloads, explainer.history),
  },
  unbounded_link: {
    describe: ({ scenario, explainer }) => clients.describeUnboundedLinks(scenario, explainer.history),
  },
  slow_qos0_subscriber: { describe: cluster.describeSlowSubscribers },
  late_rejoin: { describe: cluster.describeLateRejoin },
  refused_exchange_link: { describe: cluster.describeRefusedLinks },
  partitioned_exchange_link: { describe: cluster.describePartitionedLinks },
  minority_link: { describe: cluster.describeMinorityLinks },
  missed_takeover: { describe: cluster.describeMissedTakeover },
  exceeded_hops: { describe: cluster.describeExceededHops },
  slow_fragments: { describe: cluster.describeSlowFragments },
  expired_segments: { describe: cluster.describeExpiredSegments },
  unmodelled_probe: { describe: ({ scenario }) => listProbeCaveats(scenario) },
  binding_cleanup_race: { describe: topology.describeBindingCleanupRace },
  forgotten_bucket: { describe: topology.describeForgottenBuckets },
  removed_subscriber: { describe: topology.describeRemovedSubscribers },
  false_cycle: { describe: deadLetters.describeFalseCycles },
  slow_catch_up: { describe: replication.describeSlowCatchUp, topic: CATCH_UP },
  raft_resends: { describe: replication.describeRaftResends, topic: CATCH_UP },
  stalled_stream_reader: {
    describe: replication.describeStalledStreamReaders,
    topic: 'whether stream consumers stall',
  },
  hanging_autoheal: { describe: cluster.describeHangingAutoheal, topic: 'whether autoheal hangs' },
  recovery_time: { describe: cluster.describeRecoveryTime, topic: 'the time to recover a backlog' },
  lost_acknowledgements: {
    describe: cluster.describeLostAcknowledgements,
    topic: 'duplicates after a crash',
  },
  processor_load: { describe: cluster.describeProcessorLoad, topic: "the brokers' CPU" },
  autoheal_dead_letters: {
    describe: deadLetters.describeAutohealDeadLetters,
    topic: 'dead letters during autoheal',
  },
  lingering_member: {
    describe: replication.describeLingeringMembers,
    topic: 'whether a dropped mirror lingers',
  },
  crashed_leader: {
    describe: replication.describeCrashedLeaders,
    topic: 'whether a crashed leader fails over',
  },
  metadata_timeout: {
    describe: cluster.describeMetadataTimeouts,
    topic: 'side effects of metadata timeouts',
  },
  flag_pause: { describe: cluster.describeFlagPause, topic: 'the pause for feature flags' },
  mailbox_memory: { describe: cluster.describeMailboxMemory, topic: 'the memory of waiting publishes' },
  delay_memory: { describe: cluster.describeDelayMemory, topic: 'the memory of delayed messages' },
  library_buffer: { describe: connections.describeLibraryBuffers, topic: "a killed publisher's buffer" },
  reads_after_close: { describe: connections.describeReadsAfterClose, topic: 'duplicates after an alarm' },
  qos0_at_crash: { describe: connections.describeQos0AtCrash, topic: 'QoS 0 during a crash' },
  address_resolution: { describe: connections.describeAddressResolution, topic: 'how soon retries run out' },
  redeclaration_race: {
    describe: connections.describeRedeclarationRace,
    topic: 'consumers of a redeclared queue',
  },
} as const satisfies Record<string, KnownGap>;

export function listGapCaveats(facts: GapFacts): readonly RunCaveat[] {
  return Object.values<KnownGap>(KNOWN_GAPS).flatMap<RunCaveat>(({ describe, topic }) =>
    topic === undefined ? describe(facts) : markAsLimits(topic, describe(facts)),
  );
}

function listConsumers({ scenario }: GapFacts) {
  return scenario.workloads.filter(isSubscriber);
}

function listReconnected(facts: GapFacts) {
  const { history } = facts.explainer;
  return listConsumers(facts).filter(
    ({ name, count, ownConnection }) =>
      history.client(name).connections.all.length > count &&
      (ownConnection === undefined || history.client(name).disconnections.size > 0),
  );
}
