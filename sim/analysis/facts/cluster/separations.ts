/** Tracks when the network between two nodes was partitioned in at least one direction, whether or not they noticed. */
import type { Journal } from '../../../kernel/journal.ts';
import { nodesRejoined, nodesSeparated } from '../../../world/records/announcements.ts';
import { type Span, Spans } from './spans.ts';

export interface NodeSeparation extends Span {
  readonly between: readonly [string, string];
}

export class Separations extends Spans<NodeSeparation> {
  constructor(journal: Journal) {
    super();
    journal.on(nodesSeparated, ({ timeUs, node, peer }) => {
      this.begin({ between: [journal.text(node), journal.text(peer)], fromUs: timeUs, untilUs: Infinity });
    });
    journal.on(nodesRejoined, ({ timeUs, node, peer }) => {
      const open = this.all.findLast((each) => separates(each, journal.text(node), journal.text(peer)));
      if (open !== undefined) open.untilUs = timeUs;
    });
  }
}

export function separates({ between }: NodeSeparation, node: string, peer: string): boolean {
  return node !== peer && between.includes(node) && between.includes(peer);
}
