/** The animated replay of the tour, for the guide to partitions. */
import { readFileSync } from 'node:fs';
import { buildReplay } from '../../reports/replay/build-replay.ts';
import { drawAnimation } from './animation.ts';
import { addColourSchemes } from '../../reports/picture/colours.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { loadText } from '../../sim/scenario/load.ts';

export const REPLAY_IMAGE = 'docs/images/replay.svg';

const TOUR = 'scenarios/tour/tour.yaml';

export function replaySvg(): string {
  const [scenario] = loadText(TOUR, readFileSync(TOUR, 'utf8'));
  const report = simulate(scenario!, { seed: 1, forReport: true }).report!('');
  return `${addColourSchemes(drawAnimation(buildReplay(report), report.result.answer))}\n`;
}
