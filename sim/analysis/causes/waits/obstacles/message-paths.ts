/** Finds the paths that messages took between workloads and queues, along which one wait can cause another. */
import { getOrInsert, groupBy } from '../../../../kernel/get-or-insert.ts';
import type { Workload } from '../../../../scenario/model.ts';
import { getWorkloadClients } from '../../../../scenario/workload-clients.ts';
import type { DelayHistory } from '../../../facts/cluster/delay-history.ts';
import type { CopyAccount, PublisherAccount } from '../../../facts/messages/accounts.ts';
import type { QueueUsers } from './identity.ts';
import type { HeldPeriod } from './obstacle.ts';

/** Create it when the run has ended. */
export class MessagePaths {
  private readonly accounts: ReadonlyMap<string, PublisherAccount>;
  private readonly arrivals: ReadonlyMap<string, readonly { workload: Workload; copies: CopyAccount }[]>;
  /** For each queue, the queues from which it got dead letters or forwarded messages. */
  private readonly sources = new Map<string, string[]>();
  private readonly inputs = new Map<Workload, string[]>();

  constructor(workloads: readonly Workload[], users: QueueUsers) {
    this.accounts = new Map([...users.listPublishers()].map((account) => [account.name, account]));
    const arrivals = workloads.flatMap((workload) =>
      this.listAccounts([workload]).flatMap(({ copyAccounts }) =>
        copyAccounts.map((copies) => ({ workload, copies })),
      ),
    );
    this.arrivals = groupBy(arrivals, ({ copies }) => copies.queue.name);
    for (const [source, targets] of users.getMoves())
      for (const target of targets) getOrInsert(this.sources, target, () => []).push(source);
    for (const queue of this.arrivals.keys())
      for (const consumer of users.listPossibleConsumers(queue))
        getOrInsert(this.inputs, consumer, () => []).push(queue);
  }

  listAccounts(workloads: readonly Workload[]): readonly PublisherAccount[] {
    return workloads.flatMap(getWorkloadClients).flatMap(({ name }) => this.accounts.get(name) ?? []);
  }

  /** The queues to which the publishes of these workloads were routed. */
  listTargets(workloads: readonly Workload[]): readonly string[] {
    return this.listAccounts(workloads)
      .flatMap(({ copyAccounts }) => copyAccounts)
      .flatMap((copies) => (this.listEarlier(copies).length === 0 ? copies.queue.name : []));
  }

  /** The time for which the delayed message plugin holds every message on its way to the queue; 0 if there is none. */
  findDelayUs(queue: string, delays: DelayHistory): number {
    const delaysUs = (this.arrivals.get(queue) ?? []).map(({ copies }) =>
      delays.findLeastUs(copies.publisher.name),
    );
    return delaysUs.reduce((least, us) => Math.min(least, us), delaysUs[0] ?? 0);
  }

  listInputs(workload: Workload): readonly string[] {
    return this.inputs.get(workload) ?? [];
  }

  /** The queue, and what new messages pass on their way to it. Retries only bring back what it has had. */
  findUpstream({ queue, workloads: own }: HeldPeriod) {
    const workloads = new Set<Workload>();
    const queues = new Set([queue]);
    for (const name of queues)
      for (const { workload, copies } of this.arrivals.get(name) ?? []) {
        const inputs = this.inputs.get(workload) ?? [];
        if (own.includes(workload) || inputs.includes(name)) continue;
        workloads.add(workload);
        for (const source of [...this.listEarlier(copies), ...inputs]) queues.add(source);
      }
    return { workloads: [...workloads], queues: [...queues] };
  }

  /** The queues from which these copies came, unless they were here first. */
  private listEarlier(copies: CopyAccount): readonly string[] {
    const sources = this.sources.get(copies.queue.name);
    if (sources === undefined) return [];
    const { copyAccounts } = copies.publisher;
    const earlierQueues = copyAccounts.slice(0, copyAccounts.indexOf(copies)).map(({ queue }) => queue.name);
    return earlierQueues.filter((name) => sources.includes(name));
  }
}
