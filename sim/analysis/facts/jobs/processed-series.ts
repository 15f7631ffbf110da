/** Counts over time when subscribers first finished processing their messages. */
import { getOrInsert, groupBy } from '../../../kernel/get-or-insert.ts';
import { omitCluster } from '../../../world/records/queue-key.ts';
import type { Workload } from '../../../scenario/model.ts';
import type { CopyAccount } from '../messages/accounts.ts';
import { CountsOverTime } from '../messages/traffic.ts';
import { listConsumedQueues } from './flows.ts';
import { isFinished, type JobAccounts, type JobBook, type Subscription } from './job-accounts.ts';
import type { Roles } from './roles.ts';

/** The queue and the workload of its first success tell whose series it is. */
interface SubscriberSeries {
  readonly queue: string;
  readonly workload: string;
  readonly counts: CountsOverTime;
}

interface WorkMoment {
  readonly timeUs: number;
  /** The interned name of the client. */
  readonly workload: number;
  readonly sequence: number;
}

export class ProcessedSeries {
  /** Queues with the same consumers share a series, because a workload can have thousands. */
  private readonly byConsumers = new Map<string, SubscriberSeries>();
  private readonly bySubscription = new Map<Subscription, CountsOverTime>();
  private readonly consumers: ReadonlyMap<string, readonly { readonly name: string }[]>;

  constructor(
    private readonly jobs: JobAccounts,
    private readonly roles: Roles,
    workloads: readonly Workload[],
  ) {
    const subscriptions = workloads.flatMap((workload) =>
      [...new Set(listConsumedQueues(workload))].map((queue) => ({ queue, name: workload.name })),
    );
    this.consumers = groupBy(subscriptions, ({ queue }) => queue);
  }

  /** True if the scenario lets several workloads consume from this queue. */
  isShared(queue: string): boolean {
    return (this.consumers.get(omitCluster(queue))?.length ?? 0) > 1;
  }

  list(): readonly SubscriberSeries[] {
    return [...this.byConsumers.values()];
  }

  /** Counts a first success. Call it before the success is set in the job's flags. */
  add(copies: CopyAccount, book: JobBook, moment: WorkMoment, messages = 1): void {
    if (messages > 1 || !this.wasFinished(copies, book, moment))
      this.get(copies, book, moment).add(moment.timeUs, messages);
  }

  /** Takes a success out of its series. Call it after the success was cleared from the job's flags. */
  withdraw(copies: CopyAccount, book: JobBook, moment: WorkMoment): void {
    if (!this.wasFinished(copies, book, moment)) this.get(copies, book, moment).removeLast();
  }

  private wasFinished(copies: CopyAccount, book: JobBook, { workload, sequence }: WorkMoment): boolean {
    const siblings = this.jobs.repeatedOutputs.findAll(copies.publisher, sequence);
    if (siblings === undefined) return isFinished(book.flags.get(sequence));
    return siblings.some((sibling) => {
      const siblingCopies = sibling.publisher.copies[copies.queue.nameId];
      const ofQueue = siblingCopies && this.jobs.getCopyJobs(siblingCopies);
      const ownBook = copies.queue.isStream ? ofQueue?.readers.get(workload) : ofQueue;
      return isFinished(ownBook?.flags.get(sibling.sequence) ?? 0);
    });
  }

  private get({ queue }: CopyAccount, { subscription }: JobBook, moment: WorkMoment): CountsOverTime {
    const existing = this.bySubscription.get(subscription);
    if (existing !== undefined) return existing;
    const { workload } = this.roles.get(moment.workload);
    const competitors = queue.isStream ? [] : (this.consumers.get(omitCluster(queue.name)) ?? []);
    const key = [workload, ...competitors.map(({ name }) => name)].join('\n');
    const { counts } = getOrInsert(this.byConsumers, key, () => ({
      queue: queue.name,
      workload,
      counts: new CountsOverTime(),
    }));
    this.bySubscription.set(subscription, counts);
    return counts;
  }
}
