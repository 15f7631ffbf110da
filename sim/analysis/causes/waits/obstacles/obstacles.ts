/**
 * Finds what held up a client, by following the records from the client to its channel, its queue, and the disk or peer
 * that the queue waited for. `obstacle-tiers.ts` lists them, and `divide-wait.ts` gives each its piece of the wait.
 */
import { getOrInsert, groupBy } from '../../../../kernel/get-or-insert.ts';
import { faultBegan } from '../../../../world/records/cluster.ts';
import type { Workload } from '../../../../scenario/model.ts';
import type { StepFact } from '../../../facts/cluster/fact.ts';
import type { History } from '../../../facts/cluster/history.ts';
import type { Span } from '../../../facts/cluster/spans.ts';
import type { RecordedWait } from '../../../facts/cluster/wait-history.ts';
import { LONG_WAIT_US, SHORT_WAIT_US } from '../../../facts/messages/accounts.ts';
import { computeLongestTurnUs, computeTurnUs } from '../../../facts/messages/availability.ts';
import type { TracedScenario } from '../../evidence/traced-scenario.ts';
import { listRecords } from '../../evidence/explanation.ts';
import { findStep, listAncestors } from '../../evidence/trace.ts';
import { addRemark, type WaitReason } from '../../evidence/wait-reason.ts';
import { divideWait, type ObstacleTier, type PathStep, type WaitPiece } from './divide-wait.ts';
import type { QueueUsers } from './identity.ts';
import { follows, type HeldPeriod, measureSpansUs, hasResumed } from './obstacle.ts';
import { ObstacleTiers } from './obstacle-tiers.ts';
import { listQueueClients } from './queue-clients.ts';

export interface ExplainedPiece extends WaitPiece {
  /** The reason of the deepest obstacle that has one. Null if no record shows what held up the work. */
  readonly reason: WaitReason | null;
  readonly step: StepFact | null;
  /** The workload upstream that was held up, if it was not the client itself. */
  readonly upstream: string | undefined;
}

type TracedPiece = Omit<ExplainedPiece, 'step'>;

/** Pieces with the same kind of reason and the same fault. */
type AlikePieces = readonly (ExplainedPiece & { readonly reason: WaitReason })[];

/** A blocked client that reconnects is only blocked again, so an alarm comes first. */
const SEND_STOPPERS: readonly (readonly RecordedWait['kind'][])[] = [['blocked'], ['reconnect', 'server']];

export class Obstacles {
  private readonly tiers: ObstacleTiers;
  /** The reason of a wait and its parts both come from these pieces, so that it is traced once. */
  private readonly traced = new Map<string, readonly TracedPiece[]>();

  constructor(
    private readonly history: History,
    scenario: TracedScenario,
    users: QueueUsers,
  ) {
    this.tiers = new ObstacleTiers(history, scenario, users);
  }

  /** Divides the period into pieces, for the client whose records account for most of it. */
  divide(period: HeldPeriod): readonly ExplainedPiece[] {
    const { tiers, history } = this;
    const pieces = getOrInsert(this.traced, identifyPeriod(period), () =>
      period.workloads.length === 0
        ? trace(tiers.listForLink(history.queue(period.queue).link, period), period)
        : traceBest(
            tiers.listRepresentatives(period).map((client) => tiers.list(client, period)),
            period,
          ),
    );
    return this.addSteps(pieces);
  }

  /** The reason for a period; null if no record shows it. `endless` is the lasting wait that it explains. */
  explain(period: HeldPeriod, endless = period.isLasting ? period : null): WaitReason | null {
    const reason = summarise(this.divideUnsent(period) ?? this.divide(period), period, endless);
    return reason === null ? this.explainUnanswered(period) : this.addLostQuorum(reason, period);
  }

  /**
   * If the faults that took a client's connection also took the quorum, it would have fared no better on another node.
   */
  private addLostQuorum(reason: WaitReason, period: HeldPeriod): WaitReason {
    const { further = [] } = reason;
    if ([reason, ...further].some(({ kind }) => kind === 'lostQuorum')) return reason;
    const [losses] = groupPieces(this.divideBy([() => this.tiers.queues.listLostQuorum(period)], period));
    if (losses === undefined || 2 * measureSpansUs(losses) <= measureSpansUs([period])) return reason;
    const loss = findReason(losses);
    const ancestors = new Set(listAncestors([reason, ...further].flatMap(listRecords)));
    const needsOtherFault = listAncestors(listRecords(loss)).some(
      (each) => each.type === faultBegan && !ancestors.has(each),
    );
    return needsOtherFault ? reason : { ...reason, further: [...further, loss] };
  }

  /** A shovel or federation link stops if its source delivers nothing, or if its destination confirms nothing. */
  explainIdleLink(queue: string, span: Span): WaitReason | null {
    const { history } = this;
    const period = { ...span, workloads: [], queue, wants: 'delivery', isLasting: true } as const;
    const destination = history.queues.all.find(({ linkSources }) => linkSources.has(history.queue(queue)));
    const directReason = this.explain(period);
    if (directReason !== null || destination === undefined) return directReason;
    // A link goes on forwarding, up to its prefetch, long after a lost peer has ended its confirms.
    const leader = destination.replicas.claimants.all.at(-1)?.node;
    const losses =
      leader === undefined ? [] : history.peers.between(leader, { fromUs: 0, untilUs: span.fromUs });
    const fromUs = losses.at(-1)?.fromUs ?? span.fromUs;
    const sending = { ...period, fromUs, queue: destination.name, wants: 'confirm' } as const;
    return summarise(
      this.divideBy(this.tiers.listForLink(history.queue(queue).link, sending), sending),
      sending,
      sending,
    );
  }

  /** The reason that follows from the waits of this workload alone. */
  explainOwn(workload: Workload, span: Span): WaitReason | null {
    const period = { ...span, workloads: [workload], queue: '', wants: 'relief', isLasting: false } as const;
    const clientTier: ObstacleTier = () =>
      listQueueClients(workload, period).flatMap((name) => this.tiers.clients.list(workload, name, period));
    const [main] = groupPieces(this.divideBy([clientTier], period));
    return main === undefined ? null : findReason(main);
  }

  /** Why a message that a queue had delivered came back so late; null unless a silent consumer or node held it. */
  explainHeldDelivery(period: HeldPeriod): WaitReason | null {
    const held: ObstacleTier = () => this.tiers.replicas.listHeldDeliveries(period.queue, period);
    return summarise(this.divideBy([held], period), period, null);
  }

  /**
   * The pieces in which a publisher was blocked or disconnected; null unless they account for half of its unsent
   * messages. Other waits are left out, because a publisher that only waits for confirms goes on sending.
   */
  private divideUnsent(period: HeldPeriod): readonly ExplainedPiece[] | null {
    const { wants, unsent = 0, workloads } = period;
    if (wants !== 'episode' || unsent === 0) return null;
    const clientObstacles = workloads
      .flatMap((workload) => listQueueClients(workload, period).map((name) => ({ workload, name })))
      .flatMap(({ workload, name }) => this.tiers.clients.list(workload, name, period));
    const dueUs = Math.min(measureSpansUs([period]), unsent * Math.max(0, ...workloads.map(computeTurnUs)));
    for (const kinds of SEND_STOPPERS) {
      const pieces = this.divideBy(
        [() => clientObstacles.filter(({ kind }) => kinds.includes(kind))],
        period,
      );
      const heldUs = measureSpansUs(pieces.filter(({ reason }) => reason !== null));
      if (heldUs > 0 && 2 * heldUs >= dueUs) return pieces;
    }
    return null;
  }

  /** Explains a confirm that never came by what held up the publisher when it sent the unanswered messages. */
  private explainUnanswered(period: HeldPeriod): WaitReason | null {
    if (period.wants !== 'confirm' || !period.isLasting) return null;
    const [sent] = this.tiers.paths
      .listAccounts(period.workloads)
      .flatMap(({ unanswered }) => unanswered ?? []);
    if (sent === undefined) return null;
    const span = { fromUs: sent.fromUs, untilUs: sent.untilUs + SHORT_WAIT_US };
    return this.explain({ ...period, ...span, wants: 'episode', isLasting: false, unsent: 0 }, period);
  }

  private divideBy(tiers: readonly ObstacleTier[], period: HeldPeriod): readonly ExplainedPiece[] {
    return this.addSteps(trace(tiers, period));
  }

  /** The steps are not kept with the pieces, because a record can gain an inferred cause later. */
  private addSteps(pieces: readonly TracedPiece[]): readonly ExplainedPiece[] {
    return pieces.map((piece) => ({
      ...piece,
      step: piece.reason && findStep(listRecords(piece.reason), this.history),
    }));
  }
}

/** Equal for periods that have the same pieces. */
function identifyPeriod(period: HeldPeriod): string {
  const {
    workloads,
    queue,
    wants,
    fromUs,
    untilUs,
    isLasting,
    isUpstream = false,
    unsent = 0,
    targets = [],
  } = period;
  const names = workloads.map(({ name }) => name);
  return JSON.stringify([
    names,
    queue,
    wants,
    fromUs,
    untilUs,
    isLasting,
    hasResumed(period),
    isUpstream,
    unsent > 0,
    targets,
  ]);
}

function traceBest(
  clients: readonly (readonly ObstacleTier[])[],
  period: HeldPeriod,
): readonly TracedPiece[] {
  // A piece counts once for its reason and once for its ending, because an ending also explains its length.
  const rate = (pieces: readonly TracedPiece[]): number =>
    measureSpansUs(pieces.filter(({ reason }) => reason !== null)) +
    measureSpansUs(pieces.filter(({ ending }) => ending));
  let best = trace(clients[0] ?? [], period);
  for (const tiers of clients.slice(1)) {
    const pieces = trace(tiers, period);
    if (rate(pieces) > rate(best) + SHORT_WAIT_US) best = pieces;
  }
  return best;
}

function trace(tiers: readonly ObstacleTier[], period: HeldPeriod): readonly TracedPiece[] {
  const { fromUs, untilUs } = period;
  const reasons = new Map<PathStep, WaitReason>();
  return divideWait(tiers, { fromUs, untilUs }, hasResumed(period)).map((piece) => {
    const { path } = piece;
    const deepest = findExplaining(path);
    const deepestReason =
      deepest && getOrInsert(reasons, deepest, () => deepest.obstacle.explain!(deepest.period));
    const reason = deepestReason
      ? path.flatMap(({ obstacle }) => obstacle.remark ?? []).reduce(addRemark, deepestReason)
      : null;
    return { ...piece, reason, upstream: path.find(({ obstacle }) => obstacle.upstream)?.obstacle.upstream };
  });
}

/** The deepest obstacle that gives the piece its reason. */
function findExplaining(path: readonly PathStep[]): PathStep | undefined {
  const concurrent = path.findIndex(({ obstacle }) => obstacle.isConcurrent);
  return path
    .slice(0, concurrent === -1 ? undefined : concurrent)
    .findLast(({ obstacle }) => obstacle.explain);
}

/** Groups the explained pieces by reason and fault. The longest group of the longest fault comes first. */
function groupPieces(pieces: readonly ExplainedPiece[]): readonly AlikePieces[] {
  const explained = pieces.filter((piece): piece is AlikePieces[number] => piece.reason !== null);
  const measureFaultUs = (alike: AlikePieces): number => {
    const { step } = alike[0]!;
    return measureSpansUs(step === null ? alike : explained.filter((piece) => piece.step === step));
  };
  return [...groupBy(explained, ({ reason, step }) => `${reason.kind} ${step?.number}`).values()].toSorted(
    (a, b) => measureFaultUs(b) - measureFaultUs(a) || measureSpansUs(b) - measureSpansUs(a),
  );
}

function findReason(alike: AlikePieces): WaitReason {
  return alike.reduce((best, piece) => (measureSpansUs([piece]) > measureSpansUs([best]) ? piece : best))
    .reason;
}

/** The reason for most of the wait, with others that are worth naming. A wait that never ends gets its last reason. */
function summarise(
  pieces: readonly ExplainedPiece[],
  period: HeldPeriod,
  endless: Span | null,
): WaitReason | null {
  const groups = groupPieces(pieces);
  if (groups.length === 0 || !accountsFor(pieces, period)) return null;
  const lasting = period.isLasting ? groups.find((alike) => alike.at(-1) === pieces.at(-1)) : undefined;
  const main = lasting ?? groups[0]!;
  const further = groups.filter((alike) => alike !== main && isWorthNaming(alike, main, period));
  const mainReason = lasting?.at(-1)!.reason ?? findReason(main);
  const reason = endless
    ? markIfEnded(mainReason, main, endless)
    : limitToPieces(mainReason, main, pieces, period);
  const course = [main, ...further]
    .toSorted((a, b) => a[0]!.fromUs - b[0]!.fromUs)
    .map((alike) => (alike === main ? reason : findReason(alike)));
  return {
    ...reason,
    further: further.map(findReason),
    course,
    queue: period.queue,
    ...(main[0]!.upstream !== undefined && { isIndirect: true }),
  };
}

/** Adds when the obstacle ended if the wait outlasted it, because it then only explains how the wait began. */
function markIfEnded(reason: WaitReason, alike: AlikePieces, period: Span): WaitReason {
  const { path, untilUs } = alike.at(-1)!;
  const { spans } = findExplaining(path)!.obstacle;
  const endedUs = Math.max(...spans.flatMap((span) => (span.fromUs < period.untilUs ? span.untilUs : [])));
  if (endedUs >= period.untilUs || untilUs >= period.untilUs) return reason;
  const { isUnavailable: _, ...past } = reason;
  const hasWaitGoneOn = !follows(period.untilUs, endedUs);
  return { ...addRemark(past, { kind: 'ended', endedUs, hasWaitGoneOn }), endedUs };
}

/**
 * If other pieces make up a long part of the wait, the main reason no longer says that the queue was unavailable
 * throughout. If it explains no more than what stays unexplained, it says that it is only a part.
 */
function limitToPieces(
  own: WaitReason,
  main: AlikePieces,
  pieces: readonly ExplainedPiece[],
  period: HeldPeriod,
): WaitReason {
  const { wants } = period;
  const others = pieces.filter(
    (piece) => !main.some((each) => each === piece) && !piece.reason?.isUnavailable,
  );
  if ((wants !== 'confirm' && wants !== 'delivery') || measureSpansUs(others) < LONG_WAIT_US) return own;
  const { isUnavailable: _, ...reason } = own;
  // A queue's bindings are deleted with it, so its return does not show that the deletion has stopped having an effect.
  if (own.kind === 'queue_deleted' && wants === 'delivery' && !hasResumed(period)) return reason;
  const unknownUs = measureSpansUs(pieces.filter((piece) => piece.reason === null));
  const isPartial = unknownUs >= Math.max(LONG_WAIT_US, measureSpansUs(main));
  return isPartial ? addRemark(reason, { kind: 'partial' }) : reason;
}

/** True if the work was held up from its first turn in the period, and by more than a moment. */
function beginsWait(pieces: readonly Span[], { fromUs, workloads }: HeldPeriod): boolean {
  const dueUs = fromUs + SHORT_WAIT_US + Math.max(0, ...workloads.map(computeLongestTurnUs));
  return measureSpansUs(pieces) > SHORT_WAIT_US && pieces.some((piece) => piece.fromUs <= dueUs);
}

/** True if an endless wait ends in an explained piece whose fault had occurred when the wait began. */
function endsWithItsFault(pieces: readonly ExplainedPiece[], { isLasting, fromUs }: HeldPeriod): boolean {
  const { step } = pieces.at(-1)!;
  return isLasting && step !== null && step.timeUs <= fromUs + SHORT_WAIT_US;
}

/**
 * True if the explained pieces begin the wait, say why it never ends, or together last as long as any unexplained
 * piece.
 */
function accountsFor(pieces: readonly ExplainedPiece[], period: HeldPeriod): boolean {
  if (period.wants === 'reply' || period.wants === 'episode') return true;
  const explained = pieces.filter(({ reason }) => reason !== null);
  const heldUs = measureSpansUs(explained);
  return (
    beginsWait(explained, period) ||
    endsWithItsFault(pieces, period) ||
    pieces.every((piece) => piece.reason !== null || measureSpansUs([piece]) <= heldUs)
  );
}

/** Further pieces are named if they are a long wait by themselves, or if another fault began the wait with them. */
function isWorthNaming(alike: AlikePieces, main: AlikePieces, period: HeldPeriod): boolean {
  const { step } = alike[0]!;
  const isFirstCause = step !== null && step.line !== main[0]!.step?.line && beginsWait(alike, period);
  return isFirstCause || measureSpansUs(alike) >= LONG_WAIT_US;
}
