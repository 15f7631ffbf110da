/** The sentence and the arrows of each row of a trace. */
import {
  capitalise,
  formatCounted,
  formatSeconds,
  formatTimes,
  list,
  listFew,
  quoteFew,
} from '../../sim/text/phrases.ts';
import { REPLICA_WORDS } from '../data/replica-words.ts';
import { formatTime, toSeconds } from '../page/format.ts';
import { type FollowedStep, RECEIPTS } from './copies.ts';
import { LOSSES } from './decisions.ts';
import { getLast, type TraceRow } from './fold.ts';
import { findLane, findRole } from './roles.ts';
import { isOfClient, type TraceSetting } from './steps.ts';

/** The lifelines of clients. No node has such a name. */
export const PUBLISHER = '(publisher)';
export const CONSUMER = '(consumer)';

export interface TraceArrow {
  /** Nodes, `PUBLISHER` or `CONSUMER`. They are equal if the message does not move. */
  readonly from: string;
  readonly to: string;
  /**
   * `answer` is a confirm, an acknowledgement or the like. With `lost`, the message does not arrive or is destroyed.
   */
  readonly kind: 'message' | 'answer' | 'lost';
}

export interface RowWords {
  readonly sentence: string;
  readonly arrows: readonly TraceArrow[];
}

const OF_PUBLISHERS: readonly string[] = [
  'followed',
  'republished',
  'published',
  'bulk_published',
  'confirmed',
  'nacked',
  'returned',
  'rolled_back',
  'call_timed_out',
  'call_failed',
];

/** For the ways in which several replicas get a copy. */
const REPLICATIONS: Readonly<Record<string, string>> = {
  apply: 'have stored it too, and learn that it is committed',
  sync: 'receive it during synchronisation',
  snapshot: 'receive it in a snapshot',
  recover: 'recover it from disk',
};

const distinct = (names: readonly string[]): readonly string[] => [...new Set(names)];

export function findLifeline(step: FollowedStep): string {
  if (!isOfClient(step)) return step.node;
  return OF_PUBLISHERS.includes(step.record) ? PUBLISHER : CONSUMER;
}

/** `all` has every step of the message. */
export function describeRow(row: TraceRow, all: readonly FollowedStep[], setting: TraceSetting): RowWords {
  const { kind, steps, parts } = row;
  if (kind === 'stretch') return { sentence: 'More steps and events', arrows: [] };
  if (kind === 'aside') {
    const queues = quoteFew(distinct(steps.map(({ queue }) => queue)), 'other queues');
    return { sentence: `It also passes through ${queues}`, arrows: [] };
  }
  if (steps[0]!.isContext || steps[0]!.node === '') return { sentence: steps[0]!.what, arrows: [] };
  const alike = kind === 'repeat' ? parts.flatMap((part) => part.steps) : steps;
  return new ActWriter(steps, alike, all, setting).write();
}

/** The text of the button that opens a row, such as `6 times, every 10 s`. */
export function describeFold({ kind, parts }: TraceRow): string {
  if (kind === 'context') return formatCounted(parts.length, 'event');
  if (kind !== 'repeat') return formatCounted(parts.length, 'step');
  const times = parts.map((part) => toSeconds(getLast(part).timeUs));
  const span = times.at(-1)! - times[0]!;
  const interval = span / (times.length - 1);
  const isRegular = times.every((time, nth) => Math.abs(time - times[0]! - nth * interval) < interval / 4);
  const count = formatTimes(parts.length);
  if (span < 0.001) return `${count} at once`;
  if (span < 1) return `${count} in ${formatSeconds(span)}`;
  const pace = isRegular && times.length > 2 ? `, every ${formatSeconds(interval)}` : '';
  return `${count}${pace} since ${formatTime(Math.max(0, getLast(parts[0]!).timeUs))}`;
}

class ActWriter {
  private readonly first: FollowedStep;

  /** `alike` has the steps of all repeats of the act. */
  constructor(
    private readonly steps: readonly FollowedStep[],
    private readonly alike: readonly FollowedStep[],
    private readonly all: readonly FollowedStep[],
    private readonly setting: TraceSetting,
  ) {
    this.first = steps[0]!;
  }

  write(): RowWords {
    const { first, steps } = this;
    const receipt = steps.find(({ record }) => RECEIPTS.includes(record));
    if (receipt !== undefined) return this.writeReceipt(receipt);
    const letter = steps.find(({ record }) => record.startsWith('dead_letter_'));
    if (letter !== undefined) return this.writePlain(letter);
    switch (first.record) {
      case 'published':
        return this.writePublish();
      case 'bulk_published':
        return this.writeBulk();
      case 'copy_stored':
        return first.isNew ? this.writeStore() : this.writeReplication();
      case 'copy_taken':
        return first.isCut
          ? this.writePlain(first, ', but it never arrives', [
              { from: first.node, to: CONSUMER, kind: 'lost' },
            ])
          : this.writePlain(first);
      case 'acked':
      case 'reject_sent':
        return this.writeAnswer();
      case 'confirmed':
      case 'nacked':
      case 'returned': {
        const kind = first.record === 'returned' ? 'message' : 'answer';
        // Behind a proxy, the client does not know the node.
        const router = this.all.findLast(({ record, index }) => record === 'routed' && index < first.index);
        const from = [first.peer?.node, router?.node].find((node) => this.setting.nodes.includes(node!));
        return this.writePlain(first, '', [{ from: from ?? PUBLISHER, to: PUBLISHER, kind }]);
      }
      default:
        return this.writePlain(first);
    }
  }

  private writePlain(step: FollowedStep, ending = '', arrows?: readonly TraceArrow[]): RowWords {
    const isEnd =
      LOSSES.includes(step.record) || (step.record === 'copy_ended' && step.how !== 'dead_lettered');
    const places = this.steps.filter(({ record }) => record === step.record).map(findLifeline);
    return {
      sentence: `${this.nameSubject(step)} ${step.what}${ending}`,
      arrows: arrows ?? places.map((place) => ({ from: place, to: place, kind: isEnd ? 'lost' : 'message' })),
    };
  }

  private writePublish(): RowWords {
    const { first, steps } = this;
    const nodes = distinct(this.listAlike(first).flatMap(({ peer }) => peer?.node ?? []));
    if (nodes.length === 0) return this.writePlain(first);
    const router = steps[1]?.node ?? nodes[0]!;
    const isProxied = !nodes.includes(router);
    const queues = steps.filter(({ record }) => record === 'routed').map(({ queue }) => queue);
    const isUnroutable = steps.at(-1)!.record === 'unroutable';
    const routing = isUnroutable ? steps.at(-1)!.what : `routes it to ${quoteFew(queues, 'queues')}`;
    const verb = first.how === 'again' ? 'republishes' : 'publishes';
    return {
      sentence: `${this.nameSubject(first)} ${verb} it ${isProxied ? `via ${nodes[0]} to ${router}` : `to ${nodes.join(' or ')}`}${steps.length > 1 ? `, which ${routing}` : ''}`,
      arrows: (isProxied ? [router] : nodes).map((to) => ({
        from: PUBLISHER,
        to,
        kind: isUnroutable ? 'lost' : 'message',
      })),
    };
  }

  private writeBulk(): RowWords {
    const [first, ...stores] = this.steps as [FollowedStep, ...FollowedStep[]];
    const nodes = distinct(stores.map(({ node }) => node)).toSorted();
    const origin =
      first.how === 'backlog'
        ? 'It is part of the starting backlog'
        : `${this.nameSubject(first)} ${first.what}`;
    const queues = quoteFew(distinct(stores.map(({ queue }) => queue)), 'queues');
    return {
      sentence: stores.length === 0 ? origin : `${origin}, and is stored in ${queues} on ${list(nodes)}`,
      arrows: nodes.map((to) => ({ from: first.how === 'backlog' ? to : PUBLISHER, to, kind: 'message' })),
    };
  }

  private writeStore(): RowWords {
    const { first, setting } = this;
    const { queue, node, source, timeUs, what } = first;
    const missed = setting.nodes.filter(
      (each) =>
        findRole(setting, queue, each, timeUs).isUnreachable &&
        !this.all.some((step) => step.record === 'copy_stored' && step.queue === queue && step.node === each),
    );
    const subject = this.nameSubject(first);
    const stores =
      source === node || source === ''
        ? `${subject} ${what}`
        : `${source} passes it to ${this.nameNode(first)}, which ${what}`;
    return {
      sentence: missed.length === 0 ? stores : `${stores}. It does not reach ${list(missed)}`,
      arrows: [
        { from: source || node, to: node, kind: 'message' },
        ...missed.map((to) => ({ from: node, to, kind: 'lost' as const })),
      ],
    };
  }

  private writeReplication(): RowWords {
    const { first, steps } = this;
    const arrows = steps.map(({ source, node }) => ({
      from: source || node,
      to: node,
      kind: 'message' as const,
    }));
    const nodes = distinct(steps.map(({ node }) => node)).toSorted();
    if (nodes.length === 1) return this.writePlain(first, '', arrows);
    const replicas = `${capitalise(this.nameReplica(first))}s ${list(nodes)}`;
    return {
      sentence: `${replicas} ${REPLICATIONS[first.how ?? ''] ?? 'replicate it from the leader'}`,
      arrows,
    };
  }

  private writeReceipt(receipt: FollowedStep): RowWords {
    const { source, peer, record, node, redelivered } = receipt;
    const from = source || (peer?.node ?? node);
    if (record === 'forwarded') return this.writePlain(receipt, '', [{ from, to: node, kind: 'message' }]);
    if (record === 'drained')
      return {
        sentence: `It is still in "${receipt.queue}" when the scenario ends, so the final drain fetches it`,
        arrows: [{ from, to: from, kind: 'message' }],
      };
    const via = peer === undefined || peer.node === from ? '' : ` via ${peer.node}`;
    const flag = redelivered ? ', marked as redelivered' : '';
    const removal = this.steps.some((step) => step.record === 'copy_finished' && step.queue === receipt.queue)
      ? '. The queue does not wait for an acknowledgement'
      : '';
    return {
      sentence: `${this.nameSubject(receipt)} receives it${from === node ? '' : ` from ${from}`}${via}${flag}${removal}`,
      arrows: [{ from: from === node ? CONSUMER : from, to: CONSUMER, kind: 'message' }],
    };
  }

  private writeAnswer(): RowWords {
    const [first, effect] = this.steps as [FollowedStep, FollowedStep?];
    const to = effect?.node ?? (first.source || CONSUMER);
    if (first.isCut)
      return this.writePlain(first, ', but the queue does not learn of that in time', [
        { from: CONSUMER, to, kind: 'lost' },
      ]);
    const ending =
      effect && `, and ${effect.node} ${first.record === 'acked' ? 'removes it' : 'puts it back'}`;
    return this.writePlain(first, ending, [{ from: CONSUMER, to, kind: 'answer' }]);
  }

  private listAlike({ record }: FollowedStep): readonly FollowedStep[] {
    return this.alike.filter((step) => step.record === record);
  }

  private nameSubject(step: FollowedStep): string {
    const names = distinct(this.listAlike(step).map(({ node }) => node));
    if (!isOfClient(step))
      return names.length > 1
        ? `Each of ${listFew(names.toSorted(), 'nodes')}`
        : this.nameNode(step).replace(/^\w+ /, capitalise);
    const noun = findLifeline(step) === PUBLISHER ? 'publisher' : 'consumer';
    return names.length > 1 ? `One of ${names.length} ${noun}s` : `${capitalise(noun)} "${step.node}"`;
  }

  /** A replica that loses its copy has lost its role too. */
  private nameNode(step: FollowedStep): string {
    const { record, node, how } = step;
    const isOfReplica = record.startsWith('copy_') && record !== 'copy_destroyed' && how !== 'recover';
    if (!isOfReplica) return node;
    const isLeading =
      record === 'copy_stored' ? how === 'publish' || how === 'commit' : record !== 'copy_confirmed';
    if (isLeading) return `leader ${node}`;
    return record === 'copy_stored' ? `${this.nameReplica(step)} ${node}` : node;
  }

  private nameReplica({ queue }: FollowedStep): string {
    return REPLICA_WORDS[findLane(this.setting, queue)?.type ?? 'stream'];
  }
}
