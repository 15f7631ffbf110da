/** The cluster at the worst moment, or at the moment under the pointer. Selecting a node opens the menu of faults. */
import { PlayedReplay } from '../../../../reports/script/played-replay.ts';
import type { Badge } from '../../../../reports/replay/cluster-state.ts';
import type { DetailsAnswer } from '../engine/engine.ts';
import { FaultMenu, type MenuActions } from './fault-menu.ts';
import type { PageParts } from './parts.ts';

export class PlayedPicture {
  private readonly replay: PlayedReplay;
  private readonly menu: FaultMenu;

  constructor(
    parts: Pick<PageParts, 'picture' | 'caption' | 'menu' | 'addFault'>,
    actions: Omit<MenuActions, 'closed'>,
  ) {
    const closed = (node: string): void => {
      if (!this.replay.focus(node)) parts.addFault.focus();
    };
    this.menu = new FaultMenu(parts.menu, { ...actions, closed });
    this.replay = new PlayedReplay(parts.picture, parts.caption, (node) => this.menu.open(node));
    parts.addFault.addEventListener('click', () => this.menu.open(null));
  }

  show({ replay, nodes }: DetailsAnswer): void {
    this.menu.nodes = nodes;
    const badges = nodes
      .filter(({ versions }) => versions.length > 0)
      .map(({ name, versions }): [string, Badge] => [name, { text: versions.join(' → '), tone: 'fault' }]);
    this.replay.show(replay, new Map(badges));
  }

  /** Shows the cluster at this moment; null for the worst one. */
  at(us: number | null): void {
    this.replay.showMoment(us);
  }
}
