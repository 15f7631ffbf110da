/**
 * Passes damage down the service graph. If a service never produced an output, the subscribers of that output inherit
 * the damage of its input. If the run does not show who they are, they are marked as doubtful, and nothing is counted.
 */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import type { Audience, Audiences } from './audiences.ts';
import type { OpenDamage, OpenGraph, OpenSender, OpenSubscriber } from './open-graph.ts';

/** For each damage, how many copies of its unforwarded work are missing. */
type MissingWork = Map<OpenDamage, number>;

export interface InheritanceRules {
  /** `services` may publish in response to messages. `forwarders` are the services with one output for each input. */
  readonly services: ReadonlySet<string>;
  readonly forwarders: ReadonlySet<string>;
  readonly isDamage: (damage: OpenDamage) => boolean;
}

export class Inheritance {
  /** The subscribers, each after the subscribers that feed it, except in a loop. */
  readonly order: readonly OpenSubscriber[];
  readonly mayHaveMissed: Set<OpenSubscriber>;
  readonly mayHaveRepeated: Set<OpenSubscriber>;
  /** By subscriber, and by the sender from which the work never came. */
  private readonly missing = new Map<OpenSubscriber, Map<OpenSender, MissingWork>>();
  private readonly byWorkload: ReadonlyMap<string, readonly { readonly subscriber: OpenSubscriber }[]>;
  private readonly closed = new Set<OpenSubscriber>();

  constructor(
    private readonly graph: OpenGraph,
    private readonly audiences: Audiences,
    private readonly rules: InheritanceRules,
  ) {
    this.mayHaveMissed = new Set(graph.doubtful);
    this.mayHaveRepeated = new Set(
      [...graph.subscribers.values()].filter(({ repeatedIds, replayed }) => repeatedIds + replayed > 0),
    );
    const members = [...graph.subscribers.values()].flatMap((subscriber) =>
      subscriber.workloads.map((workload) => ({ workload, subscriber })),
    );
    this.byWorkload = groupBy(members, ({ workload }) => workload);
    this.order = this.orderByFlow();
    for (const sender of graph.senders.values()) {
      const work = listUnforwarded(sender);
      if (work.size > 0) this.passOn(sender, work, audiences.find(sender));
    }
    for (const subscriber of this.order) this.close(subscriber);
    // The sets grow while they are read.
    for (const doubtful of [this.mayHaveMissed, this.mayHaveRepeated])
      for (const subscriber of doubtful) for (const next of this.listFed(subscriber)) doubtful.add(next);
  }

  listMissing(subscriber: OpenSubscriber): ReadonlyMap<OpenSender, ReadonlyMap<OpenDamage, number>> {
    return this.missing.get(subscriber) ?? new Map();
  }

  /** The subscribers of which a workload is a part. */
  listSubscribers(workload: string): readonly OpenSubscriber[] {
    return (this.byWorkload.get(workload) ?? []).map(({ subscriber }) => subscriber);
  }

  private close(subscriber: OpenSubscriber): void {
    this.closed.add(subscriber);
    const { workloads, damage } = subscriber;
    const { services, forwarders } = this.rules;
    const senders = this.listSenders(subscriber).filter(({ workload }) => services.has(workload));
    const isOneToOne = workloads.every((name) => forwarders.has(name));
    if (this.endsChain(subscriber)) return;
    const fed = this.listFed(subscriber);
    if (isOneToOne && !this.isBalanced(subscriber)) for (const next of fed) this.mayHaveMissed.add(next);
    const hasModule = senders.some(({ workload }) => !forwarders.has(workload));
    if (hasModule && damage.list().some(({ outcome }) => outcome === 'duplicates'))
      for (const next of fed) this.mayHaveRepeated.add(next);
    const work = listUnforwarded(subscriber);
    for (const inherited of this.listMissing(subscriber).values()) addWork(work, inherited, 1);
    if (work.size === 0) return;
    const audience = this.findAudience(subscriber);
    for (const own of damage.list()) {
      if (own.standIn === undefined || !work.delete(own)) continue;
      this.passOn(senders[0]!, new Map([[own, 1]]), this.omitServed(audience, own.standIn));
    }
    if (work.size > 0) this.passOn(senders[0]!, work, audience);
  }

  /** Removes from an audience the subscribers that get the stand-in's output instead. */
  private omitServed(audience: Audience, standIn: OpenSubscriber): Audience {
    const served = this.findAudience(standIn);
    const behind = this.listDownstream(standIn);
    const left = new Map<OpenSubscriber, number | null>();
    for (const [next, copies] of audience) {
      const instead = served.get(next);
      if (copies === null || instead === null) left.set(next, null);
      // The count is unknown if the stand-in's output may join the chain further down.
      else if (instead === undefined)
        left.set(next, [...this.listDownstream(next)].some((each) => behind.has(each)) ? null : copies);
      else if (instead < copies) left.set(next, copies - instead);
    }
    return left;
  }

  /** The subscriber, and all that its outputs can reach, directly or through other services. */
  private listDownstream(subscriber: OpenSubscriber): ReadonlySet<OpenSubscriber> {
    // The set grows while it is read.
    const found = new Set([subscriber]);
    for (const each of found) for (const next of this.listFed(each)) found.add(next);
    return found;
  }

  /** Finds who gets the outputs. A count is null unless all competing workloads agree, since any may take an input. */
  findAudience(subscriber: OpenSubscriber): Audience {
    if (this.endsChain(subscriber)) return new Map();
    const { services, forwarders } = this.rules;
    const isOneToOne = subscriber.workloads.every((name) => forwarders.has(name));
    const all = this.listSenders(subscriber)
      .filter(({ workload }) => services.has(workload))
      .map((sender) => this.audiences.find(sender));
    const agreed = all
      .flatMap((audience) => [...audience])
      .map(([next, copies]) => {
        const isAgreed = isOneToOne && all.every((audience) => audience.get(next) === copies);
        return [next, isAgreed ? copies : null] as const;
      });
    return new Map(agreed);
  }

  /** True for a plain consumer, and for a handler module that has worked without ever publishing. */
  private endsChain(subscriber: OpenSubscriber): boolean {
    const { services, forwarders } = this.rules;
    return this.listSenders(subscriber)
      .filter(({ workload }) => services.has(workload))
      .every(
        ({ workload, messages }) => !forwarders.has(workload) && messages === 0 && subscriber.processed > 0,
      );
  }

  private passOn(sender: OpenSender, work: MissingWork, audience: Audience): void {
    const isDamage = [...work.keys()].some(this.rules.isDamage);
    for (const [next, copies] of audience) {
      // An unknown count or a loop only marks the subscriber, because nothing says how many copies it missed.
      if (copies === null || this.closed.has(next)) {
        if (isDamage) this.mayHaveMissed.add(next);
        continue;
      }
      const bySender = getOrInsert(this.missing, next, () => new Map<OpenSender, MissingWork>());
      addWork(
        getOrInsert(bySender, sender, () => new Map()),
        work,
        copies,
      );
    }
  }

  /** True if every input that counts as forwarded has an output in the table. */
  private isBalanced({ workloads }: OpenSubscriber): boolean {
    const peers = [...new Set(workloads.flatMap((name) => this.listSubscribers(name)))];
    const senders = [...new Set(peers.flatMap((each) => this.listSenders(each)))];
    const inputs = peers.reduce((sum, { forwarded }) => sum + forwarded, 0);
    return inputs <= senders.reduce((sum, { messages }) => sum + messages, 0);
  }

  private listSenders({ workloads }: OpenSubscriber): readonly OpenSender[] {
    return workloads.flatMap((name) => this.graph.senders.get(name) ?? []);
  }

  private listFed(subscriber: OpenSubscriber): readonly OpenSubscriber[] {
    return this.listSenders(subscriber).flatMap(({ edges }) => [...edges.keys()]);
  }

  /** Depth first from the publishers, in reverse order of completion. */
  private orderByFlow(): readonly OpenSubscriber[] {
    const all = [...this.graph.subscribers.values()];
    const standIns = groupBy(
      all.flatMap((standIn) => [...standIn.diverted.keys()].map((source) => ({ source, standIn }))),
      ({ source }) => source,
    );
    const seen = new Set<OpenSubscriber>();
    const completed: OpenSubscriber[] = [];
    const visit = (subscriber: OpenSubscriber): void => {
      if (seen.has(subscriber)) return;
      seen.add(subscriber);
      for (const { standIn } of standIns.get(subscriber) ?? []) visit(standIn);
      for (const next of this.listFed(subscriber).toReversed()) visit(next);
      completed.push(subscriber);
    };
    const publishers = [...this.graph.senders.values()].filter(
      ({ workload }) => !this.byWorkload.has(workload),
    );
    const entries = publishers.flatMap(({ edges }) => [...edges.keys()]);
    for (const subscriber of [...all, ...entries].toReversed()) visit(subscriber);
    return completed.toReversed();
  }
}

function listUnforwarded({ damage }: OpenSender | OpenSubscriber): MissingWork {
  return new Map(damage.list().flatMap((each) => (each.unforwarded.count > 0 ? [[each, 1] as const] : [])));
}

function addWork(sum: MissingWork, work: ReadonlyMap<OpenDamage, number>, times: number): void {
  for (const [damage, copies] of work) sum.set(damage, (sum.get(damage) ?? 0) + copies * times);
}
