/** The failures with which rules prove their findings: the usual ones, and those that only one rule needs. */
import type { DataMap } from '../../../scenario/text/document.ts';
import { SECOND_US } from '../../../time.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { chainFaults, stepAt, sudden } from '../../../faults/fault.ts';
import type { Target, TrialFailure } from '../../../faults/selections/audit.ts';

export {
  clusterRestart,
  consumerCrashes,
  killed,
  LAG_S,
  nodeLost,
  partitioned,
  powerLoss,
  type TrialFailure,
  whileBehind,
  zoneUnreachable,
} from '../../../faults/selections/audit.ts';

export function createFailure(
  label: string,
  words: string,
  lastsS: number,
  rows: readonly (readonly [afterS: number, row: DataMap])[],
): TrialFailure {
  const steps = rows.map(([afterS, row]) => stepAt(afterS * SECOND_US, row));
  return { ...sudden('other', [words, words], 1, lastsS * SECOND_US, steps), label };
}

export function chainFailures(first: TrialFailure, byS: number, then: TrialFailure, words: string) {
  return chainFaults(first, byS * SECOND_US, then, words);
}

export function createTarget({ source }: Cluster, node: string, otherwise: string): Target {
  return { node, words: source === 'files' ? otherwise : node };
}
