/** Draws the lifelines of a trace: their headings, and their piece in each row. */
import { listFew } from '../../sim/text/phrases.ts';
import { type Html, html } from '../page/markup.ts';
import type { FollowedStep } from './copies.ts';
import { findRole } from './roles.ts';
import { CONSUMER, findLifeline, PUBLISHER, type TraceArrow } from './row-words.ts';
import type { TraceSetting } from './steps.ts';
import type { MessageTrace } from './trace.ts';

const CLIENT_WORDS: Readonly<Record<string, string>> = { [PUBLISHER]: 'publisher', [CONSUMER]: 'consumer' };

export interface LifelinePiece {
  readonly marks: Html;
  /** True if the labels of new roles need room below the arrows. */
  readonly isCrowded: boolean;
}

export class Lifelines {
  constructor(
    private readonly trace: MessageTrace,
    private readonly setting: TraceSetting,
  ) {}

  renderHeadings(): Html {
    const { lifelines, steps } = this.trace;
    return html`<div>
      ${lifelines.map((lifeline) => {
        if (!Object.hasOwn(CLIENT_WORDS, lifeline))
          return html`<span
            >${lifeline} <small>${this.findRole(lifeline, steps[0]!).word || 'node'}</small></span
          >`;
        const clients = new Set(
          steps.filter((step) => findLifeline(step) === lifeline).map(({ node }) => node),
        );
        const name = listFew([...clients], 'clients');
        return html`<span
          >${clients.size > 1 ? clients.size : name}
          <small>${CLIENT_WORDS[lifeline]}${clients.size > 1 && 's'}</small></span
        >`;
      })}
    </div>`;
  }

  /** `before` is the step whose state the previous row shows. */
  drawPiece(
    step: FollowedStep,
    before: FollowedStep | undefined,
    arrows: readonly TraceArrow[],
  ): LifelinePiece {
    const { lifelines, steps } = this.trace;
    const toPercent = (columns: number): string => `${((100 * columns) / lifelines.length).toFixed(1)}%`;
    const draw = (classes: string, column: number, text = '', columns = 0): Html =>
      html`<i class="${classes}" style="--x:${toPercent(column + 0.5)};--width:${toPercent(columns)}"
        >${text}</i
      >`;
    const roles: Html[] = [];
    const lines = lifelines.map((node, column) => {
      const { word, isRunning } = this.findRole(node, step);
      const down = isRunning ? '' : ' is-down';
      const [held, holds] = [before, step].map((each) => each?.held.some((copy) => copy.node === node));
      const earlier = this.findRole(node, before ?? steps[0]!);
      if (word !== earlier.word)
        roles.push(draw(`role${down}`, column, word || (earlier.isRunning ? `ex-${earlier.word}` : 'up')));
      const part = held && holds ? '' : ` ${holds ? 'from' : 'until'}-here`;
      return [draw(`line${down}`, column), (held || holds) && draw(`holds${down}${part}`, column)];
    });
    const drawn = arrows.flatMap(({ from, to, kind }) => {
      const [start, end] = [lifelines.indexOf(from), lifelines.indexOf(to)];
      if (start === -1 && end === -1) return [];
      const [left, right] = [start, end].map((column) => (column === -1 ? Math.max(start, end) : column)) as [
        number,
        number,
      ];
      const way = [' is-leftward', ' is-still', ''][Math.sign(right - left) + 1];
      return draw(`arrow is-${kind}${way}`, Math.min(left, right), '', Math.abs(left - right));
    });
    return { marks: html`${lines}${drawn}${roles}`, isCrowded: roles.length > 0 && drawn.length > 0 };
  }

  private findRole(node: string, { timeUs }: FollowedStep) {
    return findRole(this.setting, this.trace.queues[0] ?? '', node, timeUs);
  }
}
