/** The faults that the live page offers for a node and for its links. */
import { type Html, html } from '../../../../reports/page/markup.ts';
import type { LiveState } from '../live/live-state.ts';

/** A step is written like a row of `chaos`. */
type FaultMenuItem = readonly [label: string, step: Readonly<Record<string, unknown>>];

/** Each button has its step as JSON in `data-step`. */
export function renderFaultMenu({ nodes, cuts }: LiveState, name: string | null): Html {
  const node = nodes.find((each) => each.name === name);
  if (node === undefined)
    return html`<p class="lead">Select a node to add a fault to it or to one of its links.</p>`;
  const others = nodes.filter((each) => each !== node).map((each) => each.name);
  const links = others.map((other) => {
    const link = [node.name, other];
    const isCut = cuts.some((cut) => cut.every((end) => link.includes(end)));
    return renderRow(
      `Link to ${other}`,
      isCut
        ? [['Heal', { heal: [link] }]]
        : [
            ['Cut', { cut: link }],
            ['Cut for 30 s', { cut: link, for: '30s' }],
          ],
    );
  });
  return html`${renderRow(node.name, listNodeOffers(node, others))}${links}`;
}

function listNodeOffers(
  { name, state }: LiveState['nodes'][number],
  others: readonly string[],
): readonly FaultMenuItem[] {
  if (state === 'down' || state === 'stopped') return [['Start', { start: name }]];
  const partition: FaultMenuItem = ['Partition for 30 s', { partition: [[name], others], for: '30s' }];
  return [
    ['Kill', { kill: name }],
    ['Stop', { rabbitmqctl: 'stop', on: name }],
    ['Power off', { power_off: name }],
    state === 'frozen' ? ['Unfreeze', { unfreeze: name }] : ['Freeze for 30 s', { freeze: name, for: '30s' }],
    ...(others.length > 0 ? [partition] : []),
  ];
}

function renderRow(subject: string, offers: readonly FaultMenuItem[]): Html {
  return html`<div role="group" aria-label="${subject}">
    <b>${subject}</b>
    ${offers.map(([label, step]) => html`<button type="button" data-step="${JSON.stringify(step)}">${label}</button>`)}
  </div>`;
}
