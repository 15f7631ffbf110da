/**
 * Decides whether two clients, queues or nodes are related. Without a record, the analysis may only blame what shares a
 * connection, queue or replica with the problem.
 */
import { getOrInsert } from '../../../../kernel/get-or-insert.ts';
import type { Workload } from '../../../../scenario/model.ts';
import type { History } from '../../../facts/cluster/history.ts';
import { getWorkloadClients } from '../../../../scenario/workload-clients.ts';
import type { PublisherAccount } from '../../../facts/messages/accounts.ts';
import { listHosts } from '../../../facts/cluster/states.ts';

/** Something that suffered a problem, or may have caused one. */
type Participant = { readonly queue: string } | { readonly workload: string } | { readonly link: string };

/** Who uses which queue in a run. */
export interface QueueUsers {
  readonly listConsumers: (queue: string, timeUs: number) => readonly Workload[];
  readonly listPossibleConsumers: (queue: string) => readonly Workload[];
  /** For each queue, the queues to which its messages were dead-lettered or forwarded. */
  readonly getMoves: () => ReadonlyMap<string, ReadonlySet<string>>;
  readonly listPublishers: () => Iterable<PublisherAccount>;
}

/** Queues, and the workloads and links that pass messages between them. */
type Flow = Participant[];

export class Identity {
  private flows: ReadonlyMap<string, Flow> | undefined;

  constructor(
    private readonly history: History,
    private readonly workloads: readonly Workload[],
    private readonly users: QueueUsers,
  ) {}

  /**
   * True if connections and queues lead from the suspect to this queue, as from a publisher through a shovel to a
   * consumer. A node has to hold one of these connections, or a replica of one of these queues.
   */
  admits(queue: string, suspect: { readonly workload: string } | { readonly node: string }): boolean {
    const flows = (this.flows ??= this.findFlows());
    const flow = flows.get(toKey({ queue })) ?? [{ queue }];
    if ('node' in suspect) return flow.some((part) => this.listNodes(part).includes(suspect.node));
    return flows.get(toKey(suspect)) === flow;
  }

  private listNodes(part: Participant): readonly string[] {
    const { history } = this;
    if ('link' in part)
      return history.links.placements.flatMap(({ link, node }) => (link === part.link ? node : []));
    if ('workload' in part) return history.client(part.workload).connections.all.map(({ node }) => node);
    return listHosts(history.queue(part.queue));
  }

  /** The flow of each participant, by its key. */
  private findFlows(): ReadonlyMap<string, Flow> {
    const { history, users } = this;
    const flows = new Map<string, Flow>();
    const join = (queue: string, other: Participant): void => {
      const [small, large] = [{ queue }, other]
        .map((part) => getOrInsert(flows, toKey(part), () => [part]))
        .toSorted((a, b) => a.length - b.length) as [Flow, Flow];
      if (small === large) return;
      for (const part of small) {
        large.push(part);
        flows.set(toKey(part), large);
      }
    };
    const copies = new Map([...users.listPublishers()].map(({ name, copyAccounts }) => [name, copyAccounts]));
    for (const workload of this.workloads) {
      const reached = getWorkloadClients(workload).flatMap(({ name }) => copies.get(name) ?? []);
      for (const { queue } of reached) join(queue.name, { workload: workload.name });
    }
    for (const { name: queue, linkSources } of history.queues.all) {
      // Clients can move to another cluster during the run.
      for (const timeUs of [0, Number.MAX_SAFE_INTEGER])
        for (const { name } of users.listConsumers(queue, timeUs)) join(queue, { workload: name });
      for (const source of linkSources) join(queue, { queue: source.name });
    }
    for (const [link, queues] of history.links.sources) for (const queue of queues) join(queue, { link });
    return flows;
  }
}

function toKey(part: Participant): string {
  if ('queue' in part) return `queue ${part.queue}`;
  return 'link' in part ? `link ${part.link}` : `workload ${part.workload}`;
}
