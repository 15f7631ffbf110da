/** Matches the services of a baseline to those of the current scenario, also across renames. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { StoredService } from './stored-problems.ts';

export class ServiceMatches {
  /** True if clients were added or removed, which changes the timing of the others. */
  readonly hasOtherClients: boolean;
  /** The proxies of the added or removed clients. Each may now send any of its clients to another node. */
  private readonly reshuffledProxies: ReadonlySet<string>;
  private readonly byName: ReadonlyMap<string, StoredService>;
  private readonly formerNames: ReadonlySet<string>;
  private readonly successors = new Map<string, StoredService>();
  private readonly predecessors: ReadonlyMap<string, readonly StoredService[]>;
  private readonly systems = new Map<string, string>();

  /**
   * `rename` gives today's name of a consumer of the baseline. `isEdited` tells whether an edit can have changed how
   * the service with these workloads recovers.
   */
  constructor(
    private readonly before: readonly StoredService[],
    after: readonly StoredService[],
    rename: (workload: string) => string,
    private readonly isEdited: (workloads: readonly string[]) => boolean,
  ) {
    this.byName = new Map(after.map((each) => [each.name, each]));
    this.formerNames = new Set(before.map(({ name }) => name));
    const byWorkload = new Map(after.flatMap((each) => each.workloads.map((name) => [name, each] as const)));
    for (const { name, workloads } of before) {
      const same =
        this.byName.get(name) ?? workloads.flatMap((each) => byWorkload.get(rename(each)) ?? [])[0];
      if (same !== undefined) this.successors.set(name, same);
    }
    // A new publisher is taken for the successor of one that is gone, because `rename` only knows consumers.
    const matched = new Set(this.successors.values());
    const added = after.filter((each) => each.kind === 'publisher' && !matched.has(each));
    for (const { name, kind } of before)
      if (kind === 'publisher' && !this.successors.has(name) && added.length > 0)
        this.successors.set(name, added.shift()!);
    this.predecessors = groupBy(before, ({ name }) => this.findSuccessor(name) ?? '');
    const changed = [
      ...before.filter(({ name }) => !this.successors.has(name)),
      ...after.filter(({ name, clients }) => clients !== this.sumFormer(name, 'clients')),
    ];
    this.hasOtherClients = changed.length > 0;
    this.reshuffledProxies = new Set(changed.flatMap(({ proxies = [] }) => proxies));
    for (const { name, sources = [] } of after)
      for (const source of sources) this.systems.set(this.findSystem(source), this.findSystem(name));
  }

  /**
   * Today's name of a service; undefined if it is gone. A name that the baseline's first run lacks, but another seed or
   * cell has, is returned unchanged.
   */
  findSuccessor(former: string): string | undefined {
    return this.formerNames.has(former) ? this.successors.get(former)?.name : former;
  }

  isNew(service: string): boolean {
    return this.byName.has(service) && !this.predecessors.has(service);
  }

  /**
   * True if chance can explain what a failover now costs the service: clients were added or removed, and the service
   * itself is new or unedited.
   */
  dependsOnLuck(service: string): boolean {
    const { workloads = [] } = this.byName.get(service) ?? {};
    return this.hasOtherClients && (this.isNew(service) || !this.isEdited(workloads));
  }

  /** Returns the name that identifies the service's system: all the services that are connected to it by messages. */
  findSystem(service: string): string {
    let root = service;
    for (let next; (next = this.systems.get(root) ?? root) !== root;) root = next;
    return root;
  }

  /** The most messages that one lost connection of each instance can bring back; 0 if there is no limit. */
  countPrefetched(service: string): number {
    return this.byName.get(service)?.prefetch ?? 0;
  }

  /** The factor by which its traffic has changed. */
  measureGrowth(service: string): number {
    const former = this.sumFormer(service, 'due');
    return former === 0 ? 1 : this.byName.get(service)!.due / former;
  }

  /**
   * The services of the baseline whose failover costs this one may now have by chance, under their former names. These
   * are the services behind its proxies whose clients have changed. A new service also gets those of its system, or all
   * services if its system is new too.
   */
  listPeers(service: string): readonly string[] {
    if (!this.dependsOnLuck(service)) return [];
    const proxies =
      this.byName.get(service)?.proxies?.filter((proxy) => this.reshuffledProxies.has(proxy)) ?? [];
    const sharing = this.before.filter((each) => proxies.some((proxy) => each.proxies?.includes(proxy)));
    if (!this.isNew(service)) return sharing.map(({ name }) => name);
    const system = this.findSystem(service);
    const related = this.before.filter(
      ({ name }) => this.findSystem(this.findSuccessor(name) ?? '') === system,
    );
    return (related.length === 0 ? this.before : [...related, ...sharing]).map(({ name }) => name);
  }

  private sumFormer(service: string, key: 'clients' | 'due'): number {
    return (this.predecessors.get(service) ?? []).reduce((sum, each) => sum + each[key], 0);
  }
}
