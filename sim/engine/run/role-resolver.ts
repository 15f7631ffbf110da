/**
 * Finds the nodes for the roles of a step at the moment when it runs. A step that ends a fault, such as
 * `start: { leader_of: orders }`, is for the node that an earlier step has hit, because that node has lost its role.
 */
import type { Journal } from '../../kernel/journal.ts';
import { connectionChanged } from '../../world/records/announcements.ts';
import { connectionOpened } from '../../world/records/cluster.ts';
import { proxySession } from '../../world/records/proxies.ts';
import { fillRoles, listActionNodes, listRoles } from '../../scenario/chaos/action-nodes.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import { joinNames } from '../../scenario/chaos/phrases.ts';
import type { ChaosTarget } from '../../scenario/chaos/target.ts';
import { EVERY_LINK } from '../../scenario/chaos/verb.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { METADATA_STORE, type NodeRole, parseRole } from '../../scenario/values/roles.ts';

/** Why a step cannot run. */
export interface RoleProblem {
  /** What the step needs: `one leader of queue "orders"`. */
  readonly needed: string;
  /** What there is: `none`, or `mq1 and mq2`. */
  readonly found: string;
  /** The workload whose next connection lets the step run. */
  readonly waitsFor?: string;
}

/** A part that a step with a role has broken, in the words of the step, and the nodes that its roles had. */
interface BrokenPart {
  readonly part: string;
  readonly holders: ReadonlyMap<string, string>;
  /** When the step ends by itself; Infinity without `for`. */
  readonly untilUs: number;
}

export interface ResolvedAction {
  readonly action: ChaosAction;
  /** Notes that the step runs, for the steps that will end it. */
  commit(forUs: number | null): void;
}

export class RoleResolver {
  /** The node that serves each workload's latest connection, also behind a proxy. */
  private readonly connected = new Map<string, string>();
  /** Oldest first. */
  private broken: readonly BrokenPart[] = [];

  constructor(
    journal: Journal,
    private readonly target: Pick<ChaosTarget, 'node' | 'findReplicas'>,
    private readonly clock: { readonly nowUs: number },
  ) {
    const servers = new Map<string, number>();
    journal.on(proxySession, ({ proxy, client, server }) =>
      servers.set(`${proxy} ${journal.text(client)}`, server),
    );
    // The record of a new connection names only the workload. The announcement just before it names the client.
    let host = '';
    journal.on(connectionChanged, ({ client }) => (host = `client-${journal.text(client)}`));
    journal.on(connectionOpened, ({ workload, node }) =>
      this.connected.set(journal.text(workload), journal.text(servers.get(`${node} ${host}`) ?? node)),
    );
  }

  resolve(written: ChaosAction): ResolvedAction | RoleProblem {
    const roles = listRoles(written);
    if (roles.length === 0) return { action: written, commit: () => {} };
    const verb = getVerb(written);
    const parts = verb.repairs?.(written) ?? [];
    const { nowUs } = this.clock;
    const repaired = (parts === EVERY_LINK ? [] : parts).flatMap(
      (part) => this.broken.findLast((each) => each.part === part && each.untilUs > nowUs) ?? [],
    );
    const holders = new Map<string, string>();
    for (const role of roles) {
      const taken = [...listActionNodes(written), ...holders.values()];
      const found =
        repaired.find((each) => each.holders.has(role))?.holders.get(role) ??
        this.findHolder(parseRole(role)!, taken, parts.length > 0);
      if (typeof found !== 'string') return found;
      holders.set(role, found);
    }
    const action = fillRoles(written, holders);
    if (action === null)
      return {
        needed: 'different nodes on each side',
        found: joinNames([...holders].map(([role, node]) => `${node} as the ${role}`)),
      };
    const commit = (forUs: number | null): void => {
      const more = [...verb.breaks(written), ...(verb.mayBreak?.(written) ?? [])];
      this.broken = [
        ...this.broken.filter((each) => !repaired.includes(each)),
        ...more.map((part) => ({ part, holders, untilUs: nowUs + (forUs ?? Infinity) })),
      ];
    };
    return { action, commit };
  }

  /** Of several followers, one that the step has not `taken` otherwise. */
  private findHolder(
    { kind, of }: NodeRole,
    taken: readonly string[],
    isRepair: boolean,
  ): string | RoleProblem {
    if (kind === 'node') {
      const node = this.connected.get(of);
      const isGone = node === undefined || (!isRepair && this.target.node(node).isDown);
      return isGone ? { needed: `a connection of "${of}"`, found: 'none', waitsFor: of } : node;
    }
    const { leaders, followers } = this.target.findReplicas(of);
    const subject = of === METADATA_STORE ? 'the metadata store' : `queue "${of}"`;
    if (leaders.length !== 1)
      return { needed: `one leader of ${subject}`, found: joinNames(leaders) || 'none' };
    if (kind === 'leader') return leaders[0]!;
    const follower = followers.find((node) => !taken.includes(node)) ?? followers[0];
    return follower ?? { needed: `a follower of ${subject}`, found: 'none' };
  }
}
