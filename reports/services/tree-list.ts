/** The service graph as an indented list, for phones and for systems that are too large to draw. */
import { type Html, html } from '../page/markup.ts';
import type { CardLine, ServiceCard } from './cards.ts';

const INDENTS_MAX = 5;

export function renderTree(cards: readonly ServiceCard[], isInteractive: boolean): Html {
  const items = cards.map(({ service, inbox, share, delay, branches, impact: problem }) => {
    const { name, filter } = service;
    const lines = [...(inbox?.lines ?? []), ...service.lines, ...(delay ? [delay] : [])];
    return html`<li class="impact-${problem}" data-service="${name}" aria-level="${branches.length + 1}">
      ${branches.slice(-INDENTS_MAX).map((goesOn) => html`<i class="${goesOn && 'goes-on'}"></i>`)}
      <div>
        <p>
          <b
            >${isInteractive ? html`<button type="button" class="opener" aria-pressed="false" data-filter="${JSON.stringify(filter)}">${name}</button>` : name}</b
          >
          <small>${inbox?.name !== name && inbox?.name}</small> <small class="share">${share}</small>
        </p>
        <p>${lines.map((line) => renderCardLine(line, isInteractive))}</p>
      </div>
    </li>`;
  });
  return html`<ul class="service-tree">
    ${items}
  </ul>`;
}

export function renderCardLine({ text, colour, weight, entries }: CardLine, isInteractive: boolean): Html {
  const opener =
    isInteractive &&
    entries.length > 0 &&
    html`<button type="button" class="opener" aria-haspopup="dialog" data-damage="${entries.join()}">
      ${text}
    </button>`;
  return html`<span class="card-line is-${weight}" style="--tone:var(--${colour})">${opener || text}</span>`;
}
