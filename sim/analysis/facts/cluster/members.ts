/** The members of one quorum queue or stream over time, and the periods in which their processes ran. */
import { type Span, Spans } from './spans.ts';

export interface MemberList {
  /** A deleted queue can be declared again with another type. */
  readonly type: string;
  /** The leader of the newest term, who set this list. */
  readonly leader: string;
  readonly term: number;
  readonly members: readonly string[];
  /** Without new members that are still catching up. */
  readonly voters: readonly string[];
}

export class QueueMembers {
  /** The lists of members over time. There is none while the name belongs to a classic queue. */
  readonly lists = new Spans<Span & MemberList>();
  readonly processes = new Spans<Span & { readonly node: string }>();

  change(timeUs: number, list: MemberList): void {
    // A superseded leader cannot commit its change.
    if (list.term !== 0 && list.term < (this.lists.latest?.term ?? 0)) return;
    this.dissolve(timeUs);
    this.lists.begin({ ...list, fromUs: timeUs, untilUs: Infinity });
  }

  dissolve(timeUs: number): void {
    const { latest } = this.lists;
    if (latest?.untilUs === Infinity) latest.untilUs = timeUs;
  }

  start(timeUs: number, node: string): void {
    this.processes.begin({ node, fromUs: timeUs, untilUs: Infinity });
  }

  end(timeUs: number, node: string): void {
    const process = this.processes.all.findLast((each) => each.node === node && each.untilUs === Infinity);
    if (process !== undefined) process.untilUs = timeUs;
  }
}
