/** The menu that adds a fault to a node, or to the link between that node and another one. */
import { button, element, fill } from '../../../../reports/script/dom.ts';
import { html } from '../../../../reports/page/markup.ts';
import { type MenuFault, listLinkFaults, listNodeFaults } from '../text/steps.ts';
import type { PlayedNode } from '../../adapters/playground/played-run.ts';

export interface MenuActions {
  /** The time at which the next fault starts, as text. */
  readonly when: () => string;
  readonly choose: (fault: MenuFault) => void;
  /** Called when the keyboard focus has to leave the menu of this node. */
  readonly closed: (node: string) => void;
}

export class FaultMenu {
  nodes: readonly PlayedNode[] = [];
  private readonly node = element('select', { 'aria-label': 'Node' });
  private readonly peer = element('select', { 'aria-label': 'Other end of the link' });
  private readonly time = element('small');
  private readonly ofNode = element('div');
  private readonly ofLink = element('div');
  private readonly link = element('div', {}, element('p', {}, 'Link to ', this.peer), this.ofLink);

  constructor(
    private readonly place: HTMLElement,
    private readonly actions: MenuActions,
  ) {
    fill(place, element('p', {}, this.node, ' ', this.time), this.ofNode, this.link);
    this.node.addEventListener('change', () => this.showNode());
    this.peer.addEventListener('change', () => this.showLink());
    place.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape') this.close();
    });
    // A tap outside closes the menu, because a phone has no Escape key.
    document.addEventListener('pointerdown', ({ target }) => {
      if (target instanceof Node && !place.contains(target)) place.hidden = true;
    });
  }

  /** Opens on the first node if `name` is not one: in a large cluster, a box of the picture stands for several. */
  open(name: string | null): void {
    if (this.nodes.length === 0) return;
    fill(
      this.node,
      ...this.nodes.map((node) =>
        element('option', { value: node.name, selected: node.name === name }, node.name),
      ),
    );
    this.showNode();
    this.place.hidden = false;
    this.ofNode.querySelector('button')?.focus();
  }

  private showNode(): void {
    const { name, cluster, next } = this.nodes[this.node.selectedIndex]!;
    const others = this.nodes.filter((node) => node.name !== name);
    const members = others.filter((node) => node.cluster === cluster).map((node) => node.name);
    const when = `at ${this.actions.when()}`;
    this.time.textContent = when;
    this.place.setAttribute('aria-label', `${name}, ${when}`);
    fill(this.ofNode, ...listNodeFaults(name, members, next).map((fault) => this.button(fault)));
    fill(this.peer, ...others.map((node) => element('option', { value: node.name }, node.name)));
    this.link.hidden = others.length === 0;
    this.showLink();
  }

  private showLink(): void {
    fill(this.ofLink, ...listLinkFaults(this.node.value, this.peer.value).map((fault) => this.button(fault)));
  }

  private button(fault: MenuFault): HTMLElement {
    const choose = (): void => {
      this.close();
      this.actions.choose(fault);
    };
    return button(choose, {}, html`<b>${fault.label}</b><small>${fault.words}</small>`);
  }

  private close(): void {
    this.place.hidden = true;
    this.actions.closed(this.node.value);
  }
}
