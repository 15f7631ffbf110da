/** The replay of the playground, which follows the pointer over the charts and has nodes that are buttons. */
import { renderCaption } from '../replay/box.ts';
import type { Badge, PictureNode } from '../replay/cluster-state.ts';
import { getClusterAt } from '../replay/frame.ts';
import type { Replay } from '../replay/replay.ts';
import { fill } from './dom.ts';
import { NodeButtons } from './node-buttons.ts';

/** Shows the cluster of a run at one moment, with a caption. */
export class PlayedReplay {
  private readonly buttons: NodeButtons;
  private replay: Replay | null = null;
  private badges: ReadonlyMap<string, Badge> = new Map();
  private us: number | null = null;

  /** `choose` is called with the name of a node that the reader selects. */
  constructor(
    picture: HTMLElement,
    private readonly caption: HTMLElement,
    choose: (node: string) => void,
  ) {
    this.buttons = new NodeButtons(picture, choose);
  }

  /** Shows another run at the same moment. `badges` are added to the nodes with these names. */
  show(replay: Replay, badges: ReadonlyMap<string, Badge>): void {
    this.replay = replay;
    this.badges = badges;
    this.draw();
  }

  /** Shows the cluster at this moment; null for the worst one. */
  showMoment(us: number | null): void {
    if (this.us === us) return;
    this.us = us;
    this.draw();
  }

  /** Returns false if the picture has no button for this node. */
  focus(node: string): boolean {
    return this.buttons.focus(node);
  }

  private draw(): void {
    const { replay } = this;
    if (replay === null) return;
    const us = Math.min(replay.endUs, this.us ?? replay.worstUs);
    const cluster = getClusterAt(replay, us);
    this.buttons.show({ ...cluster, nodes: cluster.nodes.map((node) => this.addBadge(node)) });
    fill(this.caption, renderCaption(replay, us));
  }

  private addBadge(node: PictureNode): PictureNode {
    const badge = this.badges.get(node.name);
    return badge === undefined ? node : { ...node, badges: [...(node.badges ?? []), badge] };
  }
}
