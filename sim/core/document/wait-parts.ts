/** The longest waits of a run in their parts, below "Why". Pages draw them instead. */
import type { ChainSetting } from '../analysis/result/chain.ts';
import type { RunResult } from '../analysis/result/result.ts';
import { isSystem } from '../analysis/result/service-tree.ts';
import type { DividedWait } from '../analysis/result/wait-parts.ts';
import { chooseWaits, describeWait } from '../analysis/words/wait-lines.ts';
import { type Blocks, flatten, only, prose } from './blocks.ts';
import type { Block } from './document.ts';

const WAITS_MAX = 2;
const WAITS_IN_SYSTEM_MAX = 3;

export function describeWaits({ answer, services }: Pick<RunResult, 'answer' | 'services'>): {
  readonly blocks: readonly Block[];
  readonly timers: readonly ChainSetting[];
} {
  const waits = chooseWaits(answer, isSystem(services) ? WAITS_IN_SYSTEM_MAX : WAITS_MAX);
  return {
    blocks: flatten(waits.length > 0 && only(['brief', 'full', 'markdown'], waits.map(describeParts))),
    timers: waits.flat().flatMap(({ parts }) => parts.flatMap(({ settings }) => settings)),
  };
}

function describeParts(alike: readonly DividedWait[]): Blocks {
  const { heading, parts } = describeWait(alike);
  if (parts.length === 1) return prose(`${heading}, ${parts[0]!.text}.`);
  return [
    prose(`${heading}:`),
    { kind: 'timeline', events: parts.map(({ length, text }) => ({ time: `  ${length}`, text })) },
  ];
}
