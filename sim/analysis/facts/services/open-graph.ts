/** Holds the service graph while its counts are still being added up. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { OwnDamage } from '../../result/services.ts';
import type { Inbox } from '../jobs/inboxes.ts';
import type { OpenGroup } from '../jobs/job-tally.ts';
import type { PublisherAccount } from '../messages/accounts.ts';

/**
 * The messages [from, to) of a client. For messages that it never sent, `client` is only a name, and they are numbered
 * from 1.
 */
export interface WorkRange {
  readonly client: PublisherAccount | string;
  readonly from: number;
  to: number;
}

/** A backlog can have millions, and no page lists more. */
const RANGES_MAX = 40_000;

export class WorkSet {
  count = 0;
  /** The ranges of the affected messages. Null once there are too many to keep. */
  ranges: WorkRange[] | null = [];

  add({ client, from, to }: WorkRange): void {
    this.count += to - from;
    const last = this.ranges?.at(-1);
    if (last?.client === client && last.to === from) last.to = to;
    else if (this.ranges !== null && this.ranges.push({ client, from, to }) > RANGES_MAX) this.ranges = null;
  }
}

/** How work ended. Only the whole tally decides the outcome of a group. */
export type WorkEnding = Pick<OwnDamage, 'place' | 'queue'> & {
  readonly group: OpenGroup;
  /** Refines the outcome of the group, where the service graph knows more. */
  readonly outcome?: 'duplicates' | 'diverted' | undefined;
  /** For inherited damage: the workload at which it began. */
  readonly origin?: string | undefined;
  /** The service that processed this work instead and published an output, after a diversion or a handover. */
  readonly standIn?: OpenSubscriber | undefined;
};

export interface OpenDamage extends WorkEnding {
  readonly work: WorkSet;
  /** The part of `work` for which no subscriber downstream has a job. */
  readonly unforwarded: WorkSet;
}

export class DamageTally {
  private readonly byGroup = new Map<OpenGroup, OpenDamage[]>();

  get(ending: WorkEnding): OpenDamage {
    const { group, place, queue, outcome, origin, standIn } = ending;
    const groupDamage = getOrInsert(this.byGroup, group, () => []);
    let damage = groupDamage.find(
      (each) =>
        each.place === place &&
        each.queue === queue &&
        each.outcome === outcome &&
        each.origin === origin &&
        each.standIn === standIn,
    );
    if (damage === undefined)
      groupDamage.push((damage = { ...ending, work: new WorkSet(), unforwarded: new WorkSet() }));
    return damage;
  }

  list(): readonly OpenDamage[] {
    return [...this.byGroup.values()].flat();
  }
}

export class OpenEdge {
  readonly queues = new Set<string>();
  /** The work for which the subscriber has a job. */
  jobs = 0;
}

/** What one workload publishes. */
export class OpenSender {
  /** All its messages, including those that were never sent. */
  messages = 0;
  /** The messages that ended before the run showed which subscribers they were for. */
  unaddressed = 0;
  confirmed = 0;
  readonly damage = new DamageTally();
  readonly edges = new Map<OpenSubscriber, OpenEdge>();

  constructor(readonly workload: string) {}
}

export class OpenSubscriber {
  processed = 0;
  confirmed = 0;
  completions = 0;
  /** For a service: the inputs for which it has published. */
  forwarded = 0;
  /** The work that it never processed, because it mistook it for a duplicate of other work. */
  mistakenForRepeats = 0;
  /** The work that it processed although it had processed other work with the same ID. */
  repeatedIds = 0;
  /** The work for which two readers of a stream each sent it an output, because the later one replayed it. */
  replayed = 0;
  /** The counts of `work.end_to_end`, in which a message counts once for all inboxes. */
  readonly stage = { messages: 0, confirmed: 0, processed: 0, repeated: 0 };
  readonly damage = new DamageTally();
  /** By the subscriber that gave up on the work. */
  readonly diverted = new Map<OpenSubscriber, OpenEdge>();

  constructor(readonly workloads: readonly string[]) {}
}

export class OpenGraph {
  readonly senders = new Map<string, OpenSender>();
  readonly subscribers = new Map<string, OpenSubscriber>();
  /** By queue: damage to messages without a subscriber. */
  readonly unowned = new Map<string, DamageTally>();
  /** Subscribers to which some unprocessed message may or may not have been due. */
  readonly doubtful = new Set<OpenSubscriber>();
  private readonly byInbox = new Map<Inbox, OpenSubscriber>();

  getSender(workload: string): OpenSender {
    return getOrInsert(this.senders, workload, () => new OpenSender(workload));
  }

  getSubscriber(workloads: readonly string[]): OpenSubscriber {
    return getOrInsert(
      this.subscribers,
      workloads.toSorted().join('\n'),
      () => new OpenSubscriber(workloads),
    );
  }

  getOwner(inbox: Inbox): OpenSubscriber {
    return getOrInsert(this.byInbox, inbox, () => this.getSubscriber(inbox.workloads));
  }
}

export function nameNode({ workloads }: OpenSubscriber): string {
  return workloads.join(' + ');
}

export function addEdge(
  edges: Map<OpenSubscriber, OpenEdge>,
  end: OpenSubscriber,
  { queue }: Inbox,
): OpenEdge {
  const edge = getOrInsert(edges, end, () => new OpenEdge());
  edge.queues.add(queue);
  return edge;
}
