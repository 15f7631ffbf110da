/** Reads "Why" of a drawn fan-out as an operator would: which queues does it name? */
import { simulate } from '../../sim/runner/simulate.ts';
import { parse } from '../../sim/inputs/load.ts';
import { arrangeWhy } from '../../sim/output/words/why-blocks.ts';
import { drawFanOut } from './draw-fan-out.ts';

/** A healthy queue may be named as a victim: after the culprit, in the same line. */
export function checkFanOut(seed: number): {
  readonly why: readonly string[];
  readonly problems: readonly string[];
} {
  const { scenario, culprit, healthy } = drawFanOut(seed);
  const { result } = simulate(parse(JSON.stringify(scenario))[0]!);
  const { blocks } = arrangeWhy(result.answer, Infinity, true);
  const why = blocks.flatMap(({ lines, wait }) => [...lines, ...(wait?.parts ?? [])].map(({ text }) => text));
  const blamed = healthy.filter((name) =>
    why.some((line) => line.split(`"${culprit}"`)[0]!.includes(`"${name}"`)),
  );
  const problems = [
    ...(why.some((line) => line.includes(`"${culprit}"`)) ? [] : [`does not name "${culprit}"`]),
    ...blamed.map((name) => `blames "${name}" instead of "${culprit}"`),
  ];
  return { why, problems };
}
