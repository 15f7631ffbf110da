/** Translates the paths and units of the scenario model back into those of a scenario file. */
import type { Scalar } from '../../analysis/result/result.ts';
import { formatNumber } from '../../output/words/phrases.ts';
import type { ValueDifference } from './differences.ts';

/** Differences come from the normalised scenario. This restores the keys and units that its file uses. */
export function asInFile({ path, a, b }: ValueDifference): ValueDifference {
  const isDuration = /[a-z]Us$/.test(path);
  const written = (isDuration ? path.slice(0, -2) : path)
    .replace(/^topology\./, '')
    .replace(/\bpartitionHandling(?:\.kind)?/, 'cluster_partition_handling')
    .replace(/(?<=^|\.)[a-z]+(?:[A-Z][a-z]+)+$/, (key) =>
      key.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
    );
  const shown = (value: Scalar): Scalar =>
    isDuration && typeof value === 'number' ? `${formatNumber(value / 1_000_000)} s` : value;
  return { path: written, a: shown(a), b: shown(b) };
}
