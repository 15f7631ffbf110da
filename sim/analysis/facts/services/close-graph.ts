/** Turns the finished service graph into the plain data of `result.services`. */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { fail } from '../../../kernel/invariant.ts';
import { SECOND_US } from '../../../time.ts';
import {
  compareServiceDamage,
  type InheritedDamage,
  listShortfall,
  type OwnDamage,
  type ServiceDamage,
  type ServiceDoubt,
  type ServiceGraph,
  type ServiceNode,
  type ServiceOutcome,
  type ServiceGraphQueue,
  type ServiceSource,
  sumDamage,
} from '../../result/services.ts';
import type { JobGroup } from '../../result/work.ts';
import type { OpenGroup } from '../jobs/job-tally.ts';
import type { ProcessedSeries } from '../jobs/processed-series.ts';
import type { SettleContext } from '../jobs/settle-jobs.ts';
import { chooseBinUs, type CountsOverTime } from '../messages/traffic.ts';
import type { Inheritance } from './inheritance.ts';
import {
  nameNode,
  type OpenDamage,
  type OpenGraph,
  type OpenSender,
  type OpenSubscriber,
  type WorkSet,
} from './open-graph.ts';

export interface SettledServices {
  readonly graph: OpenGraph;
  readonly inheritance: Inheritance;
  readonly doubts: ReadonlyMap<OpenSubscriber, readonly ServiceDoubt[]>;
  readonly context: SettleContext;
  readonly groups: ReadonlyMap<OpenGroup, JobGroup>;
  readonly classify: (damage: OpenDamage) => ServiceOutcome;
  readonly processed: ProcessedSeries;
  /** What a publisher got through over time. */
  readonly findSent: (workload: string) => CountsOverTime;
}

/** A part of a count: `copies` times each message of `work`. */
export interface DamagedWork {
  /** The jobs in which the damage shows. */
  readonly group: JobGroup;
  /** The messages concerned. If they were never published, these are the last upstream ones that were. */
  readonly work: WorkSet;
  readonly copies: number;
}

export interface ServiceMetrics {
  readonly services: ServiceGraph;
  /** The time of the last entry of any `processed_counts`. */
  readonly lastWorkUs: number;
  /** The messages behind each entry of `own` and `inherited`. */
  readonly damagedWork: ReadonlyMap<ServiceDamage, readonly DamagedWork[]>;
}

type CauseLister = (groups: readonly JobGroup[]) => readonly string[];
type CountedPart = DamagedWork & { readonly damage: OpenDamage };

/** Throws InvariantError if a subscriber's counts do not add up. */
export function closeServiceGraph(settled: SettledServices, listCauses: CauseLister): ServiceMetrics {
  return new GraphWriter(settled, listCauses).write();
}

class GraphWriter {
  private readonly damagedWork = new Map<ServiceDamage, readonly DamagedWork[]>();
  /** The name of the node at which each damage began. */
  private readonly origins = new Map<OpenDamage, string>();
  private readonly senders = new Map<OpenSubscriber, OpenSender[]>();

  constructor(
    private readonly settled: SettledServices,
    private readonly listCauses: CauseLister,
  ) {
    for (const sender of settled.graph.senders.values()) {
      for (const damage of sender.damage.list()) this.origins.set(damage, this.nameWorkload(sender.workload));
      for (const subscriber of sender.edges.keys())
        getOrInsert(this.senders, subscriber, () => []).push(sender);
    }
    for (const subscriber of settled.inheritance.order)
      for (const damage of subscriber.damage.list())
        this.origins.set(
          damage,
          damage.origin === undefined ? nameNode(subscriber) : this.nameWorkload(damage.origin),
        );
  }

  write(): ServiceMetrics {
    const { graph, inheritance, processed } = this.settled;
    const publishers = [...graph.senders.values()]
      .filter(({ workload }) => inheritance.listSubscribers(workload).length === 0)
      .map((sender) => ({ sender, counts: this.settled.findSent(sender.workload) }));
    const lastWorkUs = [...processed.list(), ...publishers].reduce(
      (lastUs, { counts }) => Math.max(lastUs, counts.lastUs),
      0,
    );
    const binUs = chooseBinUs(lastWorkUs);
    const series = this.countProcessed(binUs);
    const nodes = [
      ...publishers.map(({ sender, counts }) => this.writePublisher(sender, counts.list(binUs))),
      ...inheritance.order.map((subscriber) =>
        this.writeSubscriber(subscriber, series.get(subscriber) ?? []),
      ),
    ];
    for (const node of nodes)
      if (node.due !== node.processed + sumDamage(listShortfall(node)))
        fail(`conservation: the ${node.due} messages due to ${node.name} do not add up`);
    const services = { bin_seconds: binUs / SECOND_US, nodes, queues: this.writeQueues() };
    return { services, lastWorkUs, damagedWork: this.damagedWork };
  }

  private writePublisher(
    { workload, messages, confirmed, damage }: OpenSender,
    counts: readonly number[],
  ): ServiceNode {
    const own = this.writeOwn(damage.list());
    return {
      name: workload,
      kind: 'publisher',
      workloads: [workload],
      sources: [],
      due: messages,
      processed: messages - sumDamage(own),
      confirmed,
      published: messages,
      confirm_timeouts: this.countConfirmTimeouts([workload]),
      completions: 0,
      processed_counts: counts,
      own,
      inherited: [],
      wait: null,
      lateness: null,
    };
  }

  private writeSubscriber(subscriber: OpenSubscriber, counts: readonly number[]): ServiceNode {
    const { graph, inheritance, doubts } = this.settled;
    const { workloads, processed, confirmed, completions, damage } = subscriber;
    const sources = this.writeSources(subscriber);
    const senders = workloads
      .filter((name) => inheritance.listSubscribers(name)[0] === subscriber)
      .flatMap((name) => graph.senders.get(name) ?? []);
    const ofOutputs = senders.flatMap((sender) => sender.damage.list());
    return {
      name: nameNode(subscriber),
      kind: 'subscriber',
      workloads,
      sources,
      due: sources.reduce((sum, { due }) => sum + due, 0),
      processed,
      confirmed,
      published: senders.reduce((sum, { messages }) => sum + messages, 0),
      confirm_timeouts: this.countConfirmTimeouts(senders.map(({ workload }) => workload)),
      completions,
      processed_counts: counts,
      own: this.writeOwn([...damage.list().filter(({ origin }) => origin === undefined), ...ofOutputs]),
      inherited: this.writeInherited(subscriber),
      wait: null,
      lateness: null,
      ...(inheritance.mayHaveMissed.has(subscriber) && { may_have_missed_more: true }),
      ...(inheritance.mayHaveRepeated.has(subscriber) && { may_have_repeated_more: true }),
      ...(doubts.has(subscriber) && { doubts: doubts.get(subscriber)! }),
    };
  }

  private countConfirmTimeouts(workloads: readonly string[]): number {
    const { jobs, roles } = this.settled.context;
    return jobs.accounts.workloads
      .filter(
        ({ name, counts }) => counts.confirm_timeouts > 0 && workloads.includes(roles.find(name).workload),
      )
      .reduce((sum, { counts }) => sum + counts.confirm_timeouts, 0);
  }

  private writeSources(subscriber: OpenSubscriber): readonly ServiceSource[] {
    const missing = this.settled.inheritance.listMissing(subscriber);
    const countDue = (sender: OpenSender): number =>
      [...(missing.get(sender) ?? [])].reduce(
        (sum, [{ unforwarded }, copies]) => sum + unforwarded.count * copies,
        sender.edges.get(subscriber)!.jobs,
      );
    const byNode = groupBy(this.senders.get(subscriber) ?? [], ({ workload }) => this.nameWorkload(workload));
    return [
      ...[...byNode].map(([name, senders]) => ({
        name,
        queues: [...new Set(senders.flatMap(({ edges }) => [...edges.get(subscriber)!.queues]))],
        due: senders.reduce((sum, sender) => sum + countDue(sender), 0),
      })),
      ...[...subscriber.diverted].map(([source, { queues, jobs }]) => ({
        name: nameNode(source),
        queues: [...queues],
        due: jobs,
        is_diverted: true as const,
      })),
    ];
  }

  private writeOwn(all: readonly OpenDamage[]): readonly OwnDamage[] {
    const { classify } = this.settled;
    const byEnding = groupBy(
      all.map((damage) => this.toPart(damage, damage.work, 1)),
      ({ damage, group }) => [classify(damage), damage.place, damage.queue, group.reason].join('\n'),
    );
    return [...byEnding.values()]
      .map((parts) => {
        const { damage, group } = parts[0]!;
        const causes = this.listCauses([...new Set(parts.map((part) => part.group))]);
        const { place, queue } = damage;
        return this.keep(
          { outcome: classify(damage), count: countParts(parts), place, queue, reason: group.reason, causes },
          parts,
        );
      })
      .toSorted(compareServiceDamage);
  }

  private writeInherited(subscriber: OpenSubscriber): readonly InheritedDamage[] {
    const { classify, inheritance } = this.settled;
    const withJobs = subscriber.damage.list().filter(({ origin }) => origin !== undefined);
    const all = [
      ...withJobs.map((damage) => this.toPart(damage, damage.work, 1)),
      ...[...inheritance.listMissing(subscriber).values()]
        .flatMap((work) => [...work])
        .map(([damage, copies]) => this.toPart(damage, damage.unforwarded, copies)),
    ];
    return [...groupBy(all, ({ damage }) => `${classify(damage)}\n${this.origins.get(damage)}`).values()]
      .map((parts) => {
        const { damage } = parts[0]!;
        return this.keep(
          { outcome: classify(damage), count: countParts(parts), origin: this.origins.get(damage)! },
          parts,
        );
      })
      .toSorted(compareServiceDamage);
  }

  private writeQueues(): readonly ServiceGraphQueue[] {
    const { graph, context } = this.settled;
    const { jobs, roles, inboxes } = context;
    const publishers = new Map<string, Set<string>>();
    for (const { workload, copyAccounts } of jobs.accounts.publishers) {
      const role = roles.get(workload.nameId);
      if (role.sendsReplies) continue;
      const name = this.nameWorkload(role.workload);
      for (const copies of copyAccounts) {
        const queuePublishers = getOrInsert(publishers, copies.queue.name, () => new Set<string>());
        if (!jobs.getCopyJobs(copies).beganWithMove) queuePublishers.add(name);
      }
    }
    const nodes = new Set(this.settled.inheritance.order);
    return [...publishers].map(([name, own]) => ({
      name,
      publishers: [...own],
      subscribers: [...new Set(inboxes.listOfQueue(name).map((inbox) => graph.getOwner(inbox)))]
        .filter((owner) => nodes.has(owner))
        .map(nameNode),
      moves_to: [...(jobs.routes.get(name) ?? [])],
      own: this.writeOwn(graph.unowned.get(name)?.list() ?? []),
    }));
  }

  private countProcessed(binUs: number): ReadonlyMap<OpenSubscriber, readonly number[]> {
    const { graph, context, processed } = this.settled;
    const sums = new Map<OpenSubscriber, number[]>();
    for (const { queue, workload, counts } of processed.list()) {
      const inbox = context.inboxes.listOfQueue(queue).find(({ workloads }) => workloads.includes(workload));
      if (inbox === undefined) continue;
      const sum = getOrInsert(sums, graph.getOwner(inbox), () => []);
      for (const [bin, count] of counts.list(binUs).entries()) sum[bin] = (sum[bin] ?? 0) + count;
    }
    return sums;
  }

  private toPart(damage: OpenDamage, work: WorkSet, copies: number): CountedPart {
    return { damage, group: this.settled.groups.get(damage.group)!, work, copies };
  }

  private keep<Entry extends ServiceDamage>(entry: Entry, parts: readonly DamagedWork[]): Entry {
    this.damagedWork.set(entry, parts);
    return entry;
  }

  private nameWorkload(workload: string): string {
    const [subscriber] = this.settled.inheritance.listSubscribers(workload);
    return subscriber === undefined ? workload : nameNode(subscriber);
  }
}

function countParts(parts: readonly DamagedWork[]): number {
  return parts.reduce((sum, { work, copies }) => sum + work.count * copies, 0);
}
