import { splitEntries } from './chapters.ts';
import { ADDITIONS } from '../versions/old-releases/additions.ts';

/**
 * Differences between RabbitMQ 3.10.8 and other versions, rule by rule, for `explain --evidence`. The sources are
 * release notes, issues and pull requests. *Inferred* marks conclusions from these sources, or from their silence. 4.3
 * has chapters of its own, so this file only has the differences between 4.3 and the other versions of 4.
 */

export interface VersionDifference {
  readonly versions: string;
  /** Rules and hazards, or whole chapters. */
  readonly about: readonly string[];
  readonly text: string;
  readonly source: string;
}

/** For each difference: the versions and ids, the text, the source. */
const texts = `
3.8 to 3.10: MIR-9 MIR-24
  Before PR #2751 mirrors were started asynchronously, so declarations and boots waited less.
  3.9.0 notes, PR #2751; the effect on clients is inferred
3.8 to 3.10: BRK-56
  Before 3.8.10 draining left quorum members running. In some 3.8 releases it also moved mirrored queue leaders. The model leaves classic leaders where they are, as 3.10 does.
  3.8.10 notes (#2474), PR #2755
3.8 to 3.10: BRK-16
  Since 3.10, exclusive queues are always placed on the client’s node; before that, a locator could place them elsewhere.
  3.10.0 notes (#3341)
3.8 to 3.10: BRK-42 BRK-9
  Before 3.10 and the corresponding 3.9 patch release, a channel could fail to confirm some mandatory publishes.
  3.10.0 notes (#3870)
3.8 to 3.10: QQ-23 HAZ-43
  Before 3.10 a requeued message kept its position; since then it goes to the back unless there is a delivery limit.
  3.10.0 notes (#3776)
3.8 to 3.10: QQ-26
  Quorum queues support consumer priorities since 3.8.10.
  3.8.10 notes (#2451)
3.8 to 3.10: BRK-26
  Before 3.9 a node that was killed during index recovery could not resume it.
  3.9.0 notes (#3099)
3.8 to 3.10: NET-16 PAR-13
  RabbitMQ has disabled Erlang’s own handling of partial partitions since 2022 (3.9 and 3.10 patch releases). Older releases on Erlang 25 would run both mechanisms at once.
  PR #4253; the consequence is inferred
3.8 to 3.10: NET-2
  Counting each 64 KiB fragment as activity requires Erlang/OTP 22. With 21, which 3.8.0 to 3.8.9 allow, a large message only counts once it is complete.
  inferred: measured here with 25 only
3.8 to 3.10: CLU-29 HAZ-73
  With Erlang/OTP before 25.1, RabbitMQ resynchronises stuck name servers 20 s into startup.
  issue #6034
3.8 to 3.10: CLU-16
  Before 3.9 nodes that started together waited for a random delay; since then they take a lock.
  3.9.0 notes (#3075)
3.11 to 3.13: MIR-11 MIR-16 MIR-37 OVR-2
  A mirror handles all messages in arrival order. One with a backlog is promoted later, and confirms are lost less often.
  source of 3.13.7 (rabbit_mirror_queue_slave:prioritise_cast/3); the consequences are inferred
3.11 to 3.13: MIR-47 HAZ-45
  A publish costs one credit for a mirror instead of two, so publishers can send 400 messages or more after a mirror stops responding.
  source of 3.13.7 (rabbit_classic_queue:deliver/3); the number is inferred
3.11 to 3.13: PAR-5 CLU-18
  3.12: a node that loses a peer tries to connect to every member before it reacts, which takes 7 s per unreachable node. An isolated node in a cluster of three pauses 14 s later (V40-4).
  observed with 4.0.5; the source of 3.12.14 and 3.13.7 says the same
3.11 to 3.13: BRK-13 BRK-14
  3.11: durable classic queues could get lost under certain conditions when a node failed. That bug is fixed, and is not modelled.
  3.11.0 notes (#4563)
3.11 to 3.13: BRK-35 HAZ-38
  3.12: the timeout can be set per queue (policy) or per consumer (argument). The per-queue timeout is modelled, and closes the channel as the global one does.
  3.12.0 notes (#5437)
3.11 to 3.13: BRK-51
  3.12: "lazy" is ignored, and all classic queues keep few messages in memory. 3.13.0 recommends storage version 2 (BRK-88). Paging is not modelled.
  3.12.0 and 3.13.0 notes; the second half is inferred
3.11 to 3.13: MIR-59 BRK-41
  Up to 3.11, a mirror of a queue at its length limit can crash after another mirror was promoted.
  3.12.0 notes, PR #7579
3.11 to 3.13: CLU-26
  3.12: "apply-to" may name a queue type ("classic_queues", "quorum_queues"). This is modelled.
  3.12.0 notes
3.11 to 3.13: QQ-22
  3.12: a first delivery no longer has an "x-delivery-count" header.
  3.12.0 notes (#7732)
3.11 to 3.13: QQ-2
  3.12: a queue can be shrunk to one member for disaster recovery. 3.13: the broker replaces missing members on other nodes automatically. In the model of these versions, membership changes only on command.
  3.12.0 notes (#8322), 3.13.0 notes (#8218)
3.11 to 3.13: CLU-8 CLU-9 CLU-10 CLU-11 CLU-12 CLU-13 CLU-14 PAR
  3.13 has experimental support for Khepri as its metadata store.
  3.13.0 notes
3.11 to 3.13: CLU-29
  In 3.10.9 and 3.11.1 RabbitMQ’s workaround for "global:sync" also works with Erlang/OTP 25.1 and newer. It frees a stuck name server (NET-25). Whether it also ends the endless retries of NET-24 was not tested.
  PR #6046
3.11 to 3.13: BRK-57 HAZ-71
  Unchanged with Mnesia.
  the sources of 3.11 to 3.13
4.x: MIR HAZ-3 HAZ-4 HAZ-5 HAZ-6 HAZ-7 HAZ-8 HAZ-19 HAZ-29 HAZ-37 HAZ-49 HAZ-51 HAZ-63 HAZ-65
  4.0 has no mirrored queues. "ha-*" policy keys have no effect, so a classic queue has one replica.
  4.0 notes (PR #9815)
4.x: BRK-12 BRK-13 BRK-14 BRK-15 BRK-19 BRK-20 BRK-21 BRK-22 BRK-23 BRK-24 BRK-25 BRK-26
  A non-mirrored queue behaves as before: a durable queue is unavailable while its node is down. Storage is version 2 only. That confirms wait for the disk as in BRK-22 is inferred.
  4.0 notes (PR #10656)
4.x: BRK-15 HAZ-25
  4.3 rejects transient non-exclusive queues unless they are explicitly permitted.
  4.3.0 notes
4.x: BRK-29
  4.3 applies a global prefetch limit per consumer.
  observed
4.x: BRK-35
  4.3: the timeout no longer applies to classic queues. The broker cancels a consumer that supports cancel notifications, instead of closing its channel.
  Amazon MQ’s page on 4.3, 4.3.7 notes
4.x: QQ-29 HAZ-75
  4.1: a follower compares its last entries with its leader’s before it applies them.
  ra 2.16.2 (pull request #508)
4.x: BRK-40
  4.0 ignores an "x-death" header set by a client, so counts restart when an application republishes a message.
  4.0 notes
4.x: BRK-47
  4.0: the maximum message size is 16 MiB. 4.1: a client’s frame limit must be 8,192 bytes or more.
  4.0 and 4.1 notes
4.x: BRK-46
  4.0.0 to 4.0.4 have no credit flow between channels and classic queues. This is modelled if the scenario names such a release.
  4.0.5 notes (#12907)
4.x: BRK-51
  4.3 ignores "x-queue-mode", and rejects "x-queue-version: 1".
  observed
4.x: QQ-24 HAZ-28 HAZ-34
  4.0: the default delivery limit is 20, after which a message is dead-lettered or dropped.
  4.0 notes
4.x: QQ-23
  With the default delivery limit a requeued message goes to the front again.
  inferred from the two rules
4.x: BRK-51 QQ-26
  4.0: quorum queues have their own form of message priorities. 4.3 has up to 32 priorities. A single active consumer follows consumer priorities.
  4.0 notes; Amazon MQ’s page on 4.3
4.x: QQ-5 QQ-6
  4.1: leadership transfers are faster, and no longer pick a dead candidate. 4.2: large numbers of transfers are done gradually.
  4.1.0 notes (#13190, #12727), 4.2.0 notes (#14401)
3.11 to 3.13: QQ-10
  3.12.5: the channel asks the members at once. 3.10 first asks the last leader which version it runs, and nacks if that node is down, although another member may soon lead.
  sources of 3.10.0 to 4.3.5 (rabbit_fifo_client:enqueue/4); observed on 3.13.7, 4.2.5 and 4.3.6
4.x: QQ-12 QQ-13 QQ-16
  Before 4.1.5, some messages in flight to a quorum queue during a partition were not resent.
  4.2.0 notes (#14589); sources of 4.1.4 and 4.1.5
4.x: QQ-27
  4.0: checkpoints speed up recovery. The recovered state is the same.
  4.0 notes; the second half is inferred
4.x: CLU-7 CLU-8 CLU-9 CLU-10 CLU-11 CLU-12 CLU-13 CLU-14 CLU-17 CLU-19 CLU-20 CLU-21 PAR
  With Khepri, the default since 4.2, partition handling strategies pause and restart no node (K-30). With Mnesia, nothing changes.
  4.2.0 and 4.3.0 notes
4.x: CLU-2 CLU-3
  4.1: a node that was reset leaves and rejoins automatically, including with Mnesia.
  4.1.0 notes (#13643)
4.x: NET CLI BRK-44 BRK-48 BRK-49 BRK-50
  No change.
  inferred: not mentioned in the release notes
3.11 to 3.13: HAZ-15 HAZ-70
  "pause_minority" was reported to leave a node running after two links failed briefly at the same time.
  issue #8110 (3.11.13); that it is this hazard is inferred
`;

const described = splitEntries(texts).map(([head = '', text = '', source = '']) => {
  const [versions = '', about = ''] = head.split(': ');
  return { versions, about: about.split(' '), text, source };
});

/** What old releases lack altogether comes from their table. */
export const differences: readonly VersionDifference[] = [
  ...ADDITIONS.flatMap(({ name, since, rules }) =>
    rules === undefined
      ? []
      : {
          versions: `before ${since}`,
          about: rules,
          text: `RabbitMQ lacks ${name}.`,
          source: 'tagged sources',
        },
  ),
  ...described,
];

/** The differences that concern a rule or a hazard, or its whole chapter. */
export function listDifferences(id: string): readonly VersionDifference[] {
  return differences.filter(({ about }) => about.some((each) => each === id || id.startsWith(`${each}-`)));
}
