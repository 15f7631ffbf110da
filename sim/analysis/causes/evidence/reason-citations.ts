/**
 * Lists, for each reason for a wait, the hazard and the rule that it cites, and what distinguishes two such reasons.
 */
import type { Citation, ReasonKind, ReasonSubjects, ReasonStatement } from './reason-statement.ts';
import type { CitedHazard } from '../../../catalog/rules/hazard-id.ts';
import type { QueueTypeName } from '../../../world/records/queue-types.ts';
import { findDialect } from '../../result/dialects.ts';

const NONE: Citation = ['', ''];

/** The hazard of a node that does not fit its disk or its cluster, by the rule that keeps the node out. */
const MISFITS: Readonly<Partial<Record<string, CitedHazard>>> = {
  'U-2': 'U-HAZ-13',
  'U-4': 'U-HAZ-35',
  'U-7': 'U-HAZ-15',
  'U-12': 'U-HAZ-39',
  'U-25': 'U-HAZ-20',
  'U-29': 'U-HAZ-32',
};

const NO_LEADER: Readonly<Record<QueueTypeName, Citation>> = {
  classic: ['HAZ-48', 'BRK-14'],
  quorum: ['HAZ-62', 'QQ-3'],
  stream: ['HAZ-62', 'S4-18'],
};

const citeSilence = (wasSilent: boolean): Citation => (wasSilent ? ['HAZ-45', 'NET-8'] : NONE);

const CITATIONS: {
  readonly [Kind in ReasonKind]: Citation | ((...subjects: ReasonSubjects[Kind]) => Citation);
} = {
  // Nodes that do not serve.
  hangsInGlobal: ['HAZ-73', 'CLU-29'],
  paused: (nodes, isPartial) =>
    isPartial || nodes.length === 1 ? ['HAZ-53', 'PAR-15'] : ['HAZ-52', 'PAR-8'],
  notStarted: NONE,
  noNodeRan: NONE,
  healing: ['', 'PAR-24'],
  tooFewStarted: ['HAZ4-16', 'K-16'],
  unfit: (_nodes, _failure, rule) => [MISFITS[rule] ?? '', rule],
  forgottenStarts: (_node, _failure, isOnKhepri) => (isOnKhepri ? ['HAZ4-23', 'K-23'] : ['HAZ-76', 'CLU-4']),
  peerWasReset: ['HAZ-76', 'CLU-4'],
  emptiedStarts: NONE,
  waitsForTables: ['HAZ-54', 'CLU-12'],

  // Clusters that stay split.
  ignored: (isHarmful) => [isHarmful ? 'HAZ-10' : 'HAZ-9', 'PAR-5'],
  neverHealed: ['HAZ-60', 'PAR-16'],
  healingMissed: ['HAZ-60', 'PAR-16'],
  healingIgnored: ['HAZ-60', 'PAR-34'],
  healingUnanswered: ['HAZ-60', 'PAR-16'],
  healingGivenUp: (wasAborted) => ['HAZ-60', wasAborted ? 'PAR-25' : 'PAR-16'],
  healedInPart: ['HAZ-60', 'PAR-19'],
  neverForgotten: ['', 'PAR-2'],
  healsForEver: ['HAZ-78', 'PAR-2'],
  servesOn: (_strategy, wasFrozen) => [wasFrozen ? 'HAZ-64' : 'HAZ-61', 'PAR-4'],
  foundedCluster: ['HAZ4-24', 'K-20'],

  // Queues that are unavailable.
  noLeader: (_queue, type) => NO_LEADER[type],
  homeDown: ['HAZ-48', 'BRK-14'],
  lostQuorum: (_queue, type) => ['HAZ-62', NO_LEADER[type][1]],
  recordWithoutProcess: ['HAZ4-11', 'C4-14'],
  lostSight: ['HAZ-48', 'BRK-14'],
  notRejoined: ['HAZ-48', 'BRK-14'],
  deletedOnOneSide: ['', 'PAR-5'],
  appliesNothing: ['U-HAZ-23', 'U-36'],

  // Publishes that are refused, or never confirmed.
  full: ['HAZ-66', 'BRK-41'],
  refusesPublishes: ['HAZ-62', 'QQ-10'],
  registersElsewhere: ['', 'QQ-55'],
  commandLost: ['HAZ-50', 'QQ-13'],
  waitsForOldLeader: ['HAZ-77', 'QQ-30'],
  confirmsWithheld: ['', 'K-30'],
  mirrorNeverConfirms: ['HAZ-49', 'MIR-38'],
  writerMoved: ['HAZ4-Q-41', 'S4-8'],
  deletedWriter: ['HAZ4-Q-60', 'S4-38'],
  resendNeverConfirmed: ['HAZ4-Q-57', 'S4-26'],

  // Consumers that get nothing.
  onOtherSide: ['HAZ-10', 'PAR-33'],
  onForgottenNode: ['HAZ-18', 'CLU-19'],
  forgottenByStream: ['HAZ4-Q-41', 'S4-8'],
  targetUnavailable: ['HAZ-79', 'CLI-22'],
  bindingRemoved: ['HAZ-1', 'BRK-10'],
  unbound: ['HAZ-1', 'BRK-10'],
  routeGone: ['HAZ-1', 'BRK-10'],
  deletedUnderConsumer: NONE,
  deliveriesLost: ['HAZ-50', 'QQ-17'],
  heldDeliveries: ['HAZ-45', 'NET-3'],
  delaysOverdue: ['D-HAZ-4', 'DM-2'],
  delaysLost: ['', 'DM-2'],
  handoverGap: NONE,
  moved: NONE,

  // Dead letters.
  lettersInCircle: ['HAZ-74', 'BRK-40'],
  lettersUnwanted: ['HAZ-27', 'QQ-25'],
  lettersHeldUp: ['HAZ-27', 'QQ-25'],

  // Peers, disks and links.
  cutOff: (_node, _client, type) => ['HAZ-59', type === 'classic' ? 'PAR-33' : 'QQ-3'],
  leaderCutOff: (_node, _peers, _queue, wasSilent) => citeSilence(wasSilent),
  outvoted: ['HAZ-59', 'QQ-3'],
  apart: (_node, _peer, wasSilent) => citeSilence(wasSilent),
  waitedForPeer: (_node, _peer, _queue, citation) => citation,
  waitedForMetadata: (_node, _peer, citation) => citation,
  waitedForOtherCluster: NONE,
  slowDisk: NONE,
  linkBlocked: ['HAZ-55', 'BRK-45'],
};

export function citeStatement<Kind extends ReasonKind>({
  kind,
  subjects,
}: ReasonStatement<Kind>): { readonly hazard: CitedHazard; readonly rule: string } {
  const cited: Citation | ((...own: ReasonSubjects[Kind]) => Citation) = CITATIONS[kind];
  const [hazard, rule] = typeof cited === 'function' ? cited(...subjects) : cited;
  return { hazard, rule };
}

/**
 * Returns a key for a statement. Statements about different clients get the same key if the clients share a dialect.
 */
export function identifyStatement({ kind, subjects }: ReasonStatement): string {
  const identity =
    kind === 'refusesPublishes' || kind === 'commandLost'
      ? [subjects[0], findDialect(subjects[1])]
      : subjects;
  return `${kind} ${JSON.stringify(identity)}`;
}
