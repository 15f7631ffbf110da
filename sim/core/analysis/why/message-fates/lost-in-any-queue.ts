/** Causes of losses in queues of all types: lost disks, and commands with which operators delete what a node had. */
import type { Leadership, QueueGone } from '../../facts/cluster/fact.ts';
import { list, chooseVerb } from '../../../output/words/phrases.ts';
import {
  all,
  atEnd,
  cites,
  destroyed,
  gone,
  type LostCase,
  type LossCauseRows,
  wasStored,
} from './lost-case.ts';

/** The deletion of the queue with its forgotten node, unless the messages were gone before. */
const findForgottenHome = ({ queue, decision }: LostCase): QueueGone | undefined =>
  queue?.deletions.find(
    ({ why, timeUs }) =>
      why === 'forget_cluster_node' && (decision?.kind !== 'destroyed' || decision.timeUs >= timeUs),
  );
/** The leadership that began with a forced boot, among the leader that went on and those whose content it continues. */
const findForcedBoot = ({ history, successor }: LostCase): Leadership | undefined =>
  successor === null ? undefined : [...history.lineage(successor.number)].find((one) => one.forced !== 0);

/** Rows for queues of all types, from the particular to the general. */
export const inAnyQueue: LossCauseRows = [
  {
    kind: 'node_joined',
    identity: ['node', 'queue'],
    when: all(destroyed, cites('CLU-2', 'K-21')),
    hazard: 'HAZ-17',
    text: ({ node, queue }) =>
      `${node} joined another cluster, which wiped the messages it held for ${queue}`,
    covers: 'joined',
  },
  {
    kind: 'metadata_taken',
    identity: ['queue'],
    when: all(destroyed, cites('U-29')),
    hazard: 'U-HAZ-32',
    rule: 'U-29',
    text: ({ queue }) =>
      `A node on a newer version had migrated the cluster's metadata to a store that the other nodes cannot read, so ${queue} disappeared`,
  },
  {
    kind: 'disk_lost',
    identity: ['queue'],
    when: all(destroyed, ({ outage }) => outage?.how === 'disk_lost'),
    hazard: 'HAZ-17',
    after: 'disk_lost',
    text: ({ node, queue }) => `${node} lost its disk, and with it these messages in ${queue}`,
    rest: ({ queue }) => `These messages in ${queue} were in a data directory that was lost`,
  },
  {
    kind: 'node_reset',
    identity: ['node', 'queue'],
    when: all(destroyed, cites('CLU-6', 'K-25')),
    hazard: 'HAZ-17',
    text: ({ node, queue }) => `Resetting ${node} wiped the messages it held for ${queue}`,
  },
  {
    kind: 'forgotten_and_wiped',
    identity: ['node', 'queue'],
    when: all(destroyed, cites('K-22')),
    hazard: 'HAZ-18',
    text: ({ node, queue }) =>
      `${node} was removed from the cluster and reset, which wiped the messages it held for ${queue}`,
  },
  {
    kind: 'home_forgotten',
    identity: ['queue'],
    when: (message) => wasStored(message) && findForgottenHome(message) !== undefined,
    at: (message) => gone(findForgottenHome(message)!)!,
    covers: 'deletion',
    hazard: 'HAZ-18',
    rule: 'CLU-19',
    text: ({ queue }) => `Removing its node from the cluster deleted ${queue} and its messages`,
  },
  {
    kind: 'holder_forgotten',
    identity: ['holders', 'queue'],
    when: ({ history, heldBy }) => history.forgetting(heldBy) !== null,
    at: ({ history, heldBy }) => history.forgetting(heldBy)!,
    hazard: 'HAZ-18',
    text: ({ holders, queue }) =>
      `${list(holders)} ${chooseVerb(holders, 'was', 'were')} removed from the cluster while holding these messages of ${queue}`,
  },
  {
    kind: 'erased_after_forced_boot',
    identity: ['node', 'queue'],
    when: (message) => destroyed(message) && findForcedBoot(message) !== undefined,
    at: (message) => ({ timeUs: atEnd(message).timeUs, because: findForcedBoot(message)!.forced }),
    hazard: 'HAZ-16',
    rule: 'CLU-14',
    text: ({ node, queue }) =>
      `Another node was force-booted first. ${node} then rejoined it and discarded its own copy of ${queue}`,
  },
  {
    kind: 'forced_boot_without_holder',
    identity: ['holders', 'leader', 'queue'],
    when: (message) => message.decision === null && findForcedBoot(message) !== undefined,
    at: (message) => findForcedBoot(message)!,
    hazard: 'HAZ-16',
    rule: 'CLU-14',
    text: ({ leader, holders, queue }) =>
      `${leader} was force-booted without ${list(holders)}, and now leads ${queue} without the messages that exist only on ${chooseVerb(holders, 'that node', 'those nodes')}`,
  },
];
