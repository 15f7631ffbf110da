/** A cause is a conclusion, and has no record of its own. These are the records that its kind or hazard presupposes. */
import { listWaitCauses } from '../../sim/analysis/result/wait-cause.ts';
import type { CauseKind } from '../checker/witness-table.ts';
import type { OutageKind } from '../../sim/world/records/cluster.ts';
import type { JournalEvent, RunRecording } from '../checker/recording.ts';
import type { Violation } from '../checker/violation.ts';

interface AssertedEvent {
  /** Any of these types of records, or any of these kinds of outages, will do. */
  readonly records?: readonly string[];
  readonly outages?: readonly OutageKind[];
  /** True if it has to be on a node that the cause names. */
  readonly isLocal?: true;
  readonly kinds?: readonly CauseKind[];
  readonly hazards?: readonly string[];
}

const ASSERTED: Readonly<Record<string, AssertedEvent>> = {
  boot: {
    records: ['node_started', 'node_resumed', 'boot_failed'],
    isLocal: true,
    kinds: ['booted_without_leader', 'erased_after_forced_boot', 'restarted_after_split'],
    hazards: ['HAZ4-24'],
  },
  pause: {
    outages: ['paused'],
    isLocal: true,
    kinds: [
      'paused_transient',
      'paused_unconfirmed',
      'paused_after_releasing',
      'paused_after_links_returned',
      'paused_after_new_channel',
      'paused_after_confirming_alone',
    ],
  },
  'pause of any node': { outages: ['paused'], kinds: ['acked_on_paused'], hazards: ['HAZ-52', 'HAZ-53'] },
  autoheal: { outages: ['autoheal'], isLocal: true, kinds: ['autoheal'], hazards: ['HAZ-8'] },
  freeze: { outages: ['frozen'], kinds: ['woke_up'], hazards: ['HAZ-64'] },
  wipe: {
    outages: ['disk_lost', 'reset', 'joined'],
    isLocal: true,
    kinds: ['disk_lost', 'node_reset', 'node_joined'],
  },
  outage: {
    records: ['outage_began'],
    isLocal: true,
    kinds: ['transient', 'not_on_majority', 'not_on_disk', 'gone_before_mirrors_knew'],
  },
  'forced boot': { records: ['forced_boot'], hazards: ['HAZ-16'] },
  'removal of a node': {
    records: ['member_forgotten'],
    kinds: ['home_forgotten', 'holder_forgotten', 'forgotten_and_wiped'],
  },
  promotion: {
    records: ['queue_promoted'],
    kinds: [
      'promoted_unsynchronised',
      'promoted_on_shutdown',
      'promoted_in_spite',
      'promoted_while_emptied',
      'leader_moved',
      'took_over',
      'outdated',
    ],
  },
  'loss of a peer': {
    records: ['nodedown'],
    kinds: ['other_side', 'both_led'],
    hazards: ['HAZ-9', 'HAZ-10', 'HAZ-60'],
  },
  deletion: {
    records: ['queue_deleted', 'purge_requested'],
    kinds: [
      'deleted_or_purged',
      'deleted_while_published',
      'deleted_while_away',
      'unused_queue_deleted',
      'exclusive_queue_deleted',
      'expired_with_queue',
      'expired_at_election',
      'queue_expired',
    ],
  },
  alarm: { records: ['alarm_set'], kinds: ['blocked', 'blocked_to_the_end'] },
  crash: {
    records: ['resource_exhausted'],
    isLocal: true,
    kinds: ['out_of_memory', 'disk_full', 'disk_full_of_wal'],
  },
  'end of a connection': {
    records: ['connection_lost', 'channel_closed'],
    kinds: ['channel_closed', 'held_too_long'],
  },
};

interface StatedCause {
  readonly kind?: string;
  readonly hazard?: string;
  readonly actor?: string;
  readonly nodes?: readonly string[];
}

export function* checkAssertedEvents(recording: RunRecording): Generator<Violation> {
  const { answer, causes } = recording.run.result;
  const waitCauses = listWaitCauses(recording.run.result);
  const stated: readonly StatedCause[] = [
    ...(answer.chain?.links ?? []),
    ...answer.problems.flatMap((problem) => problem.causes),
    ...waitCauses,
    ...causes,
  ];
  for (const { kind = '', hazard = '', actor, nodes = actor ? [actor] : [] } of stated)
    for (const [name, { records = [], outages, isLocal, kinds, hazards }] of Object.entries(ASSERTED)) {
      if (!kinds?.some((each) => `found_${each}` === kind) && !hazards?.includes(hazard)) continue;
      // The boots that set the cluster up are over when the run begins.
      const isWitness = ({ timeUs, fields }: JournalEvent): boolean =>
        (name !== 'boot' || timeUs > 0) &&
        (outages?.some((each) => each === fields['kind']) ?? true) &&
        (!isLocal || nodes.length === 0 || nodes.includes(String(fields['node'])));
      if (!recording.events(...(outages ? ['outage_began'] : records)).some(isWitness))
        yield {
          kind: `invented event: ${name}`,
          claim: [kind, hazard, ...nodes].join(' '),
          problem: 'the journal has no such record',
        };
    }
}
