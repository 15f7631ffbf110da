/**
 * Lists inboxes. An inbox is where a subscriber gets its own copy of a message: a queue, or a stream for one reader.
 */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { omitCluster } from '../../../world/records/queue-key.ts';
import type { TracedJob } from './job-state.ts';
import type { TraceContext } from './lineage.ts';
import { isServerNamed } from './trace-message.ts';

export interface Inbox {
  /** The first of its queues, if it has had several. */
  readonly queue: string;
  readonly workloads: readonly string[];
}

export class Inboxes {
  private readonly byOwner = new Map<string, Inbox>();
  private readonly byHome = new Map<string, readonly Inbox[]>();

  constructor(private readonly context: Pick<TraceContext, 'jobs' | 'subscribers' | 'roles' | 'history'>) {}

  /** The inboxes to which a job is owed. There can be several behind a delay queue or a link. */
  listOwed({ home, reader, consumers }: TracedJob): readonly Inbox[] {
    if (consumers.length === 0) return [];
    if (reader !== undefined) return [this.get(home, reader)];
    return getOrInsert(this.byHome, home, () => {
      const { jobs, subscribers } = this.context;
      // A stream's job without a reader belongs to its link, so the link's targets are used.
      const queues = this.isStream(home) ? [...(jobs.routes.get(home) ?? [])] : [home];
      const consumed = queues.flatMap((queue) => subscribers.listDestinations(queue));
      return [...new Set(consumed.flatMap((queue) => this.listOfQueue(queue)))];
    });
  }

  /** Lists the inboxes of a queue: one for each reader of a stream, otherwise one, or none if nobody consumes it. */
  listOfQueue(queue: string): readonly Inbox[] {
    const { clients, isConsumed } = this.context.subscribers.get(queue);
    if (this.isStream(queue)) return clients.map((reader) => this.get(queue, reader));
    return isConsumed ? [this.get(queue)] : [];
  }

  /** A client keeps its inbox when it replaces a server-named queue, or moves to another cluster. */
  private get(queue: string, reader?: string): Inbox {
    const { subscribers, roles } = this.context;
    const { clients, workloads } = subscribers.get(queue);
    const owner = `${reader ?? clients.join()}\n${isServerNamed(queue) ? '' : omitCluster(queue)}`;
    return getOrInsert(this.byOwner, owner, () => ({
      queue,
      workloads: reader === undefined ? workloads : [roles.find(reader).workload],
    }));
  }

  private isStream(queue: string): boolean {
    return this.context.history.queue(queue).type === 'stream';
  }
}
