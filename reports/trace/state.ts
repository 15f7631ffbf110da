/** Says which node holds which copy of a message after a step. */
import { list } from '../../sim/text/phrases.ts';
import { formatTime } from '../page/format.ts';
import { markUpNames } from '../page/mark-up-names.ts';
import { type Html, html } from '../page/markup.ts';
import { covers } from '../replay/periods.ts';
import { formatMomentFragment } from './place.ts';
import type { FollowedStep, HeldCopy } from './copies.ts';
import { findRole } from './roles.ts';
import type { TraceSetting } from './steps.ts';
import type { MessageTrace } from './trace.ts';

/** `copy 2`, `copies 2 and 4`, or `copies 2 to 7`. */
export function formatCopies(numbers: readonly number[]): string {
  const copies = [...new Set(numbers)].toSorted((a, b) => a - b);
  if (copies.length === 1) return `copy ${copies[0]}`;
  const isRange = copies.length > 2 && copies.every((copy, nth) => copy === copies[0]! + nth);
  return `copies ${isRange ? `${copies[0]} to ${copies.at(-1)}` : list(copies.map(String))}`;
}

export function renderState(trace: MessageTrace, step: FollowedStep, setting: TraceSetting): Html {
  const us = Math.max(0, step.timeUs);
  const queues = trace.queues.filter(
    (queue, nth) => nth === 0 || queue === step.queue || step.held.some((copy) => copy.queue === queue),
  );
  const nodes = trace.lifelines.filter((node) => setting.nodes.includes(node));
  const faults = setting.faults.filter((fault) => covers(fault, us));
  return html`<h4>After this step, at <a href="${formatMomentFragment(us)}">${formatTime(us)}</a></h4>
    ${queues.length === 0 && html`<p>No queue has it.</p>`}
    ${queues.map(
      (queue) =>
        html`<p>In queue <code>${queue}</code>:</p>
          <ul>
            ${nodes.map((node) => {
              const { word, isRunning, isUnreachable, isUnsynchronised } = findRole(setting, queue, node, us);
              const traits = [
                word,
                isUnsynchronised && 'unsynchronised',
                isUnreachable && 'cut off from its leader',
              ];
              const held = step.held.filter((copy) => copy.queue === queue && copy.node === node);
              return html`<li>
                <b>${node}</b> <small>${word !== '' && `(${traits.filter(Boolean).join(', ')})`}</small>
                ${describeHeld(held, trace.copies > 1, isRunning || word === 'frozen')}
              </li>`;
            })}
          </ul>`,
    )}
    ${faults.map(({ label }) => html`<p><small>Fault in effect: ${markUpNames(label)}.</small></p>`)}`;
}

function describeHeld(held: readonly HeldCopy[], isNumbered: boolean, isAlive: boolean): Html | string {
  if (held.length === 0) return 'does not have it.';
  const name = (copies: readonly HeldCopy[]): string =>
    isNumbered ? formatCopies(copies.map(({ copy }) => copy)) : 'it';
  // Only a later step shows whether the copy has survived on disk.
  if (!isAlive) return `had ${name(held)} when it stopped.`;
  const out = held.filter(({ isOut }) => isOut);
  return html`<span class="holding">holds ${name(held)}</span
    >${out.length > 0 && `, and has delivered ${name(out)}`}.`;
}
