/** The shared cluster picture with its nodes as buttons, for pages on which the reader adds faults. */
import { trusted } from '../page/markup.ts';
import { drawClusterPicture, PICTURE_WIDTH } from '../replay/cluster-picture.ts';
import type { ClusterState } from '../replay/cluster-state.ts';
import { fill } from './dom.ts';

/** Draws a cluster to fit `place`, and calls `choose` with the name of a node that the reader selects. */
export class NodeButtons {
  private state: ClusterState | null = null;
  private drawn = '';

  constructor(
    private readonly place: HTMLElement,
    choose: (node: string) => void,
  ) {
    // A mouse acts on release, because a redraw after the press would swallow its click. A finger must wait for the
    // click, which would otherwise land on whatever `choose` has opened under it.
    let isMouse = false;
    place.addEventListener('pointerup', ({ target, button, pointerType }) => {
      const node = findNode(target);
      isMouse = pointerType === 'mouse';
      if (node !== null && isMouse && button === 0) choose(node);
    });
    place.addEventListener('click', ({ target, detail }) => {
      const node = findNode(target);
      // Assistive technology sends clicks without pointer events, and with a `detail` of 0.
      if (node !== null && (!isMouse || detail === 0)) choose(node);
    });
    place.addEventListener('keydown', (event) => {
      const node = findNode(event.target);
      if (node === null || (event.key !== 'Enter' && event.key !== ' ')) return;
      event.preventDefault();
      choose(node);
    });
    new ResizeObserver(() => this.draw()).observe(place);
  }

  show(state: ClusterState): void {
    this.state = state;
    this.draw();
  }

  /** Returns false if the picture has no button for this node. */
  focus(name: string | null): boolean {
    const button = [...this.place.querySelectorAll<SVGElement>('[data-node]')].find(
      (each) => findNode(each) === name,
    );
    button?.focus({ preventScroll: true });
    return button !== undefined;
  }

  private draw(): void {
    const { place, state } = this;
    if (state === null || place.clientWidth === 0) return;
    const picture = drawClusterPicture(state, Math.min(PICTURE_WIDTH, place.clientWidth), { buttons: true });
    if (picture === this.drawn) return;
    this.drawn = picture;
    const focused = place.contains(document.activeElement) ? findNode(document.activeElement) : null;
    fill(place, trusted(picture));
    this.focus(focused);
  }
}

function findNode(target: EventTarget | null): string | null {
  return (
    (target instanceof Element ? target.closest('[data-node]')?.getAttribute('data-node') : null) ?? null
  );
}
