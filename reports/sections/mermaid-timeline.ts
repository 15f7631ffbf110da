/**
 * Writes the timeline as a Mermaid flowchart, with a box for each step, in order of time. Mermaid has
 * no escape character, only entities such as `#quot;` or `#59;`. It also finds comments, directives and ends of
 * statements inside quoted labels. So all characters except the plainest are written as entities. A label that begins
 * like a list or a numbered item would be read as Markdown; the time at the beginning prevents this.
 */
import { formatTime } from '../page/format.ts';
import { toPrintableLabel } from '../page/markup.ts';

export interface DiagramStep {
  readonly timeUs: number;
  readonly sentence: string;
  readonly because?: { readonly rule: string };
}

export function formatMermaidTimeline(steps: readonly DiagramStep[]): string {
  const boxes = steps.map(({ timeUs, sentence, because }, index) => {
    const why = because === undefined ? '' : ` (${because.rule})`;
    const [open, close] = because === undefined ? ['["', '"]'] : ['(["', '"])'];
    return `  s${index + 1}${open}${formatTime(timeUs)}: ${escapeMermaid(sentence + why)}${close}`;
  });
  // A plain line, because an arrow would claim a cause.
  const lines = steps.slice(1).map((_, index) => `  s${index + 1} --- s${index + 2}`);
  return ['flowchart TD', ...boxes, ...lines].join('\n');
}

/** A colon needs an entity unless a space follows, because `fa:fa-car` would become a picture. */
const SPECIAL = /(?!: )[^\p{L}\p{M}\p{N} .,/=()'+_-]/gu;

function escapeMermaid(text: string): string {
  return toPrintableLabel(text)
    .replace(/\s+/g, ' ')
    .replace(SPECIAL, (sign) => `#${sign.codePointAt(0)};`);
}
