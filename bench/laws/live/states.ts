/** The state of the brokers that each kind of cause asserts, as a question to a running model. */
import type { ReasonKind } from '../../../sim/analysis/causes/evidence/reasons/reason-table.ts';
import type { CauseKind } from '../../checker/witness-table.ts';
import type { StateSheet } from './read-model.ts';

/** What a cause is about. It holds if any of these queues or nodes has the state. */
export interface StateSubjects {
  readonly queues: readonly string[];
  readonly nodes: readonly string[];
}

export type StateTest = (sheet: StateSheet, subjects: StateSubjects) => boolean;

const inAnyQueue =
  (test: (sheet: StateSheet, queue: string) => boolean): StateTest =>
  (sheet, { queues }) =>
    queues.some((queue) => test(sheet, queue));

const onAnyNode =
  (test: (sheet: StateSheet, node: string) => boolean): StateTest =>
  (sheet, { nodes }) =>
    nodes.some((node) => test(sheet, node));

const isAway = (sheet: StateSheet, node: string): boolean => sheet.get(`state of ${node}`)?.[0] !== 'running';

const isOutOfContact = (sheet: StateSheet, node: string): boolean =>
  isAway(sheet, node) || sheet.has(`cut links of ${node}`) || sheet.unconnected.has(node);

const lacksMajority = (sheet: StateSheet, queue: string): boolean =>
  sheet.groups.has(queue) && !sheet.has(`majority of ${queue}`);

const lacksLeader = (sheet: StateSheet, queue: string): boolean =>
  lacksMajority(sheet, queue) ||
  (sheet.get(`leaders of ${queue}`) ?? []).every((node) => isAway(sheet, node));

/** If no node runs, none lists the queue. */
const noMajority: StateTest = (sheet, { queues, nodes }) =>
  queues.some((queue) => lacksMajority(sheet, queue)) || nodes.every((node) => isAway(sheet, node));
/** The majority may also be on the other side of a partition. */
const quorumOutOfReach: StateTest = (sheet, subjects) =>
  noMajority(sheet, subjects) ||
  (subjects.queues.some((queue) => sheet.groups.has(queue)) &&
    subjects.nodes.some((node) => sheet.has(`cut links of ${node}`)));
const noLeader = inAnyQueue(lacksLeader);
const leaderOutOfReach = inAnyQueue(
  (sheet, queue) =>
    lacksLeader(sheet, queue) ||
    sheet.get(`leaders of ${queue}`)!.some((node) => isOutOfContact(sheet, node)),
);
const forgottenChannel = inAnyQueue((sheet, queue) => sheet.forgetfulStreams.has(queue));
const nodeAway = onAnyNode(isAway);
const outOfContact = onAnyNode(isOutOfContact);
const unreachableServer: StateTest = (sheet, subjects) =>
  outOfContact(sheet, subjects) || sheet.cutOffClients.size > 0;
const refusingServer: StateTest = (sheet, subjects) =>
  unreachableServer(sheet, subjects) || sheet.drained.size > 0;
const partitioned = onAnyNode((sheet, node) => sheet.has(`partitions listed by ${node}`));
const alarm = onAnyNode((sheet, node) => sheet.has(`alarms of ${node}`));

/** The other reasons for waits state an event, the state of a client, or a state that the reader cannot see. */
const OF_REASONS: Readonly<Partial<Record<ReasonKind, StateTest>>> = {
  lostQuorum: quorumOutOfReach,
  noLeader,
  homeDown: noLeader,
  recordWithoutProcess: leaderOutOfReach,
  leaderCutOff: leaderOutOfReach,
  onOtherSide: inAnyQueue((sheet, queue) => (sheet.get(`leaders of ${queue}`)?.length ?? 0) > 1),
  forgottenByStream: forgottenChannel,
  writerMoved: forgottenChannel,
  paused: onAnyNode((sheet, node) => ['paused', 'stopping'].includes(sheet.get(`state of ${node}`)![0]!)),
  hangsInGlobal: nodeAway,
  notStarted: nodeAway,
  noNodeRan: nodeAway,
  healing: nodeAway,
  tooFewStarted: nodeAway,
  unfit: nodeAway,
  forgottenStarts: nodeAway,
  peerWasReset: nodeAway,
  emptiedStarts: nodeAway,
  waitsForTables: nodeAway,
  ignored: partitioned,
  neverHealed: partitioned,
  healingMissed: partitioned,
  healingIgnored: partitioned,
  healingUnanswered: partitioned,
  healingGivenUp: partitioned,
  healedInPart: partitioned,
  neverForgotten: partitioned,
  healsForEver: partitioned,
  servesOn: partitioned,
  mirrorNeverConfirms: partitioned,
  cutOff: outOfContact,
  outvoted: outOfContact,
  apart: outOfContact,
  waitedForPeer: outOfContact,
  confirmsWithheld: outOfContact,
  notRejoined: (sheet, subjects) => outOfContact(sheet, subjects) || partitioned(sheet, subjects),
  refusesPublishes: outOfContact,
  targetUnavailable: leaderOutOfReach,
  linkBlocked: alarm,
  waitedForMetadata: outOfContact,
};

const OF_CAUSES: Readonly<Partial<Record<CauseKind, StateTest>>> = {
  no_majority_at_end: noMajority,
  members_too_old: noLeader,
  erased_and_leader_gone: leaderOutOfReach,
  leader_back_in_vain: noLeader,
  waits_for_old_leader: leaderOutOfReach,
  home_away: leaderOutOfReach,
  home_emptied: noLeader,
  pods_never_created: nodeAway,
  pod_is_no_majority: nodeAway,
  paused_pod_blocks: nodeAway,
  blocked: alarm,
  home_refused: leaderOutOfReach,
  home_out_of_reach: leaderOutOfReach,
  queue_down_unroutable: leaderOutOfReach,
  held_up_without_majority: quorumOutOfReach,
};

const OF_RECORDS: Readonly<Record<string, StateTest>> = {
  queue_down: leaderOutOfReach,
  alarm_set: alarm,
  nodedown: outOfContact,
  wait_server: refusingServer,
  wait_silence: unreachableServer,
};

/** By the `kind` of a link, a damage or a delay. */
export const STATE_TESTS: ReadonlyMap<string, StateTest> = new Map([
  ...Object.entries({ ...OF_REASONS, ...OF_CAUSES }).map(([kind, test]) => [`found_${kind}`, test] as const),
  ...Object.entries(OF_RECORDS),
]);
