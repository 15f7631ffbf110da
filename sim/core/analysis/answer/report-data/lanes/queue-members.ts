/** The members of each quorum queue and stream over time. No record lists them, so they come from observations. */
import { getOrInsert } from '../../../../../model/kernel/get-or-insert.ts';
import type { Observation } from '../../../../../model/world/records/observation.ts';

export interface MembershipPeriod {
  readonly fromUs: number;
  /** Null while a classic queue has the name. */
  readonly members: readonly string[] | null;
  /** The members of a quorum queue that are stopped although their node runs. */
  readonly stopped: readonly string[];
}

export class QueueMembers {
  private readonly byQueue = new Map<string, MembershipPeriod[]>();
  /** The members that each node last listed, by queue and node. */
  private readonly listed = new Map<string, string>();

  add(timeUs: number, { queues, seenBy }: Observation): void {
    for (const [name, { type }] of Object.entries(queues)) {
      const known = getOrInsert(this.byQueue, name, () => []);
      const last = known.at(-1);
      if (type === 'classic') {
        if (last?.members !== null) known.push({ fromUs: timeUs, members: null, stopped: [] });
        continue;
      }
      let members = last?.members ?? [];
      const stopped: string[] = [];
      for (const [node, { [name]: seen }] of Object.entries(seenBy)) {
        if (seen === undefined || seen.type === 'classic') continue;
        if (type === 'quorum' && seen.members.includes(node) && !seen.online.includes(node))
          stopped.push(node);
        // A partitioned node keeps an outdated list, so the list that changed last is the true one.
        const listed = seen.members.toSorted();
        if (members.length === 0 || this.listed.get(`${name} ${node}`) !== listed.join()) members = listed;
        this.listed.set(`${name} ${node}`, listed.join());
      }
      if (last?.members?.join() !== members.join() || last.stopped.join() !== stopped.join())
        known.push({ fromUs: timeUs, members, stopped });
    }
  }

  /** Without a majority in the metadata store, the nodes go on listing a member that has left. */
  remove(timeUs: number, queue: string, node: string): void {
    const known = this.byQueue.get(queue) ?? [];
    const last = known.at(-1);
    if (last?.members?.includes(node))
      known.push({ ...last, fromUs: timeUs, members: last.members.filter((member) => member !== node) });
  }

  /** The memberships of a queue in order of time; empty if it was always a classic queue. */
  of(queue: string): readonly MembershipPeriod[] {
    const periods = this.byQueue.get(queue) ?? [];
    return periods.some(({ members }) => members !== null) ? periods : [];
  }
}
