/** Compares a random experiment with a real cluster as `watership conform` does, and shrinks it if they disagree. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stringify } from 'yaml';
import { simulate } from '../../sim/runner/simulate.ts';
import { collectEvidence } from '../../sim/tools/conform/conformance/evidence.ts';
import { judge, type ConformanceRow } from '../../sim/tools/conform/conformance/judge.ts';
import {
  asRecording,
  FEW_REPEATS,
  type ConformanceRecording,
} from '../../sim/tools/conform/conformance/recording.ts';
import { sumPublishingRate } from '../../sim/tools/conform/conformance/tolerance.ts';
import { recordOnRealCluster } from '../../sim/tools/conform/laboratory.ts';
import { formatRecording } from '../../sim/tools/conform/recording.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import type { ClusterExperiment } from './generate-cluster.ts';
import { measureTimings } from './measured-timings.ts';

/** As in `watership conform`. */
const SEEDS = 50;

export interface ClusterComparison {
  readonly experiment: ClusterExperiment;
  /** The rows that disagree, for each recording. A second recording is only made if the first one disagrees. */
  readonly misses: readonly (readonly ConformanceRow[])[];
  /** The names of the rows that disagree in both recordings. Only these count against the model. */
  readonly confirmed: readonly string[];
}

export function formatScenario({ setup, faults }: ClusterExperiment): string {
  return stringify({ ...setup, chaos: faults.flat() }, { aliasDuplicateObjects: false });
}

export class ClusterJudge {
  constructor(private readonly folders: { readonly broker?: string; readonly recordings?: string }) {}

  async compare(experiment: ClusterExperiment): Promise<ClusterComparison> {
    const scenario = loadText('random.yaml', formatScenario(experiment))[0]!;
    const ratePerSecond = sumPublishingRate(scenario.workloads);
    const findMisses = async (attempt: number): Promise<readonly ConformanceRow[]> => {
      const recording = await this.record(scenario, attempt);
      const setup = { ...experiment.setup, timings: measureTimings(recording) };
      const timed = loadText('random.yaml', formatScenario({ ...experiment, setup }))[0]!;
      const evidence = Array.from({ length: SEEDS }, (_, index) =>
        collectEvidence(simulate(timed, { seed: index + 1 }).result),
      );
      const rows = judge({ recording, note: FEW_REPEATS, evidence, ratePerSecond });
      return rows.filter(({ verdict }) => verdict === 'unexplained');
    };
    const first = await findMisses(1);
    if (first.length === 0) return { experiment, misses: [first], confirmed: [] };
    const second = await findMisses(2);
    const confirmed = first.map(({ name }) => name).filter((name) => second.some((row) => row.name === name));
    return { experiment, misses: [first, second], confirmed };
  }

  /** Removes faults for as long as the two sides disagree. */
  async shrink(found: ClusterComparison): Promise<ClusterComparison> {
    let best = found;
    for (const fault of found.experiment.faults) {
      const faults = best.experiment.faults.filter((other) => other !== fault);
      if (faults.length === 0) break;
      const tried = await this.compare({ ...best.experiment, faults });
      if (tried.confirmed.length > 0) best = tried;
    }
    return best;
  }

  private async record(scenario: Scenario, attempt: number): Promise<ConformanceRecording> {
    const { broker, recordings } = this.folders;
    const hash = createHash('sha256').update(scenario.source.text).digest('hex').slice(0, 8);
    const file = recordings && path.join(recordings, `${scenario.name}-${hash}-${attempt}.json`);
    if (file && existsSync(file)) return asRecording(JSON.parse(readFileSync(file, 'utf8')));
    const recording = await recordOnRealCluster(scenario, { repeats: 1, brokerFolder: broker });
    if (file) {
      mkdirSync(recordings, { recursive: true });
      writeFileSync(file, formatRecording(recording));
    }
    return recording;
  }
}
