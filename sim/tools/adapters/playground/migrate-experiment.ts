/**
 * Converts the experiment in a link or a recording of an earlier release, which named a cell after its Erlang cookie.
 */
import { concealCellCookies } from '../../../scenario/redaction/cookies.ts';
import type { Override } from '../../../scenario/settings/overrides.ts';
import type { PlayExperiment } from './experiment.ts';

export function migrateExperiment(
  stored: PlayExperiment,
  overrides: readonly Override[] = [],
): PlayExperiment {
  const { matrix, text } = stored;
  return matrix === undefined
    ? stored
    : { ...stored, matrix: concealCellCookies(matrix, { text, overrides }) };
}
