/** The times during which clients could not reach a node. */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { Workload } from '../../scenario/model.ts';
import { CLIENT_HOST_PREFIX } from '../../analysis/facts/cluster/recipients.ts';
import { listClientNames } from '../../analysis/facts/messages/availability.ts';
import type { NodeSpan, RunReport, WorkloadCut } from './format/run-report.ts';
import { CUTS_MAX } from './lanes/spans.ts';

type Open<S> = { -readonly [Key in keyof S]: S[Key] };

export class LinkCuts {
  private readonly clientCuts: Open<NodeSpan>[] = [];
  private readonly workloadCuts: Open<WorkloadCut>[] = [];
  /** By node and workload, the hosts of the clients that cannot reach the node. */
  private readonly cutHosts = new Map<string, Set<string>>();
  private readonly workloadOf: ReadonlyMap<string, Workload>;

  constructor(
    private readonly nodes: readonly string[],
    workloads: readonly Workload[],
  ) {
    this.workloadOf = new Map(
      workloads.flatMap((each) => listClientNames(each).map((name) => [CLIENT_HOST_PREFIX + name, each])),
    );
  }

  /** Records that the link between two hosts went down, or works again. */
  change(timeUs: number, [a, b]: readonly [string, string], isCut: boolean, isOfAllClients: boolean): void {
    const [node, peer] = this.nodes.includes(a) ? [a, b] : [b, a];
    if (!this.nodes.includes(node)) return;
    const span = { fromUs: timeUs, toUs: Infinity };
    if (isOfAllClients) update(this.clientCuts, (cut) => cut.node === node, isCut, { node, ...span });
    const workload = this.workloadOf.get(peer);
    if (workload === undefined || (isCut && isOfAllClients)) return;
    const { name, count } = workload;
    const hosts = getOrInsert(this.cutHosts, `${node} ${name}`, () => new Set<string>());
    if (isCut) hosts.add(peer);
    else if (!hosts.delete(peer)) return;
    const isSame = (cut: WorkloadCut): boolean => cut.node === node && cut.workload === name;
    update(this.workloadCuts, isSame, hosts.size === count, { workload: name, node, ...span });
  }

  take(endUs: number): Pick<RunReport, 'clientCuts' | 'workloadCuts'> {
    return {
      clientCuts: closeCuts(this.clientCuts, endUs),
      workloadCuts: closeCuts(this.workloadCuts, endUs),
    };
  }
}

function update<Cut extends { fromUs: number; toUs: number }>(
  cuts: Cut[],
  isSame: (cut: Cut) => boolean,
  isCut: boolean,
  next: Cut,
): void {
  const open = cuts.findLast((cut) => cut.toUs === Infinity && isSame(cut));
  if (!isCut && open !== undefined) open.toUs = next.fromUs;
  if (isCut && open === undefined && cuts.length < CUTS_MAX) cuts.push(next);
}

function closeCuts<Cut extends { fromUs: number; toUs: number }>(cuts: readonly Cut[], endUs: number): Cut[] {
  return cuts
    .map((cut) => ({ ...cut, toUs: Math.min(cut.toUs, endUs) }))
    .filter(({ fromUs, toUs }) => toUs > fromUs);
}
