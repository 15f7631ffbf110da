/** Runs the experiments of a playground in this thread, which may be the worker of a page. */
import type { RunResult } from '../../../analysis/result/result.ts';
import { runToVerdict } from '../../../engine/run-to-verdict.ts';
import type { Scenario } from '../../../scenario/model.ts';
import type { Override } from '../../../scenario/settings/overrides.ts';
import type { CheckedExpectation } from '../../../analysis/result/checked-expectation.ts';
import { findChosenCell, isChanged, loadChosenCell, type PlayExperiment } from './experiment.ts';
import { loadEdited } from './load-edited.ts';
import {
  removeAllExpectations,
  removeExpectations,
  removeOutdatedExpectations,
} from './stale-expectations.ts';
import { PlayedRun } from './played-run.ts';
import { type PlaySummary, summariseResult } from './summary.ts';
import { type RunView, drawRunView } from '../../../../reports/sketch/run-view.ts';
import type { RunWithHistory } from '../../../output/scenario-run.ts';
import { createNarrator } from '../../../output/narrate-run.ts';

/** Runs experiments. Each method throws ScenarioError with the problems of a text that cannot be run. */
export class PlayRunner {
  /** `version` is the version of the package. `onProgress` is called with the virtual time during a run. */
  constructor(
    private readonly version: string,
    private readonly onProgress?: (timeUs: number) => void,
  ) {}

  /** Runs the experiment, and keeps what is needed to draw the run and to search for a fix. */
  run(experiment: PlayExperiment): PlayedRun {
    const { scenarios, outdated } = loadEdited(experiment);
    const scenario = findChosenCell(scenarios, experiment);
    const { result, narration, causes, problems, events, report } = this.simulate(scenario, experiment, true);
    return new PlayedRun(scenario, {
      experiment,
      outdated,
      run: { result, narration, causes, problems, events },
      report: report!(''),
      runVariant: (variant, seed = result.seed) => this.simulate(variant, { ...experiment, seed }, false),
    });
  }

  /** The outcome in a few words. Quicker than `run`. */
  summarise(experiment: PlayExperiment): PlaySummary {
    const scenario = findChosenCell(loadEdited(experiment).scenarios, experiment);
    return summariseResult(this.simulate(scenario, experiment, false).result);
  }

  /**
   * The text without the expectations that its changes have broken. Those stay that failed before them, with
   * `firstSeed`.
   */
  omitStaleExpectations(experiment: PlayExperiment, firstSeed: number | null): string {
    const { written = experiment.text } = experiment;
    const loaded = loadEdited(experiment);
    const text = removeOutdatedExpectations(experiment.text, loaded.text, loaded.outdated);
    const failed = isChanged(experiment) ? this.listFailedChecks({ ...experiment, text }) : [];
    if (failed.length === 0) return text;
    const failedBefore = this.listFailedChecks({ ...experiment, text: written, seed: firstSeed }).map(
      identifyCheck,
    );
    const rest = removeExpectations(
      text,
      failed.filter((check) => !failedBefore.includes(identifyCheck(check))),
    );
    // What remains of `expect` still rules out every gap and all damage that it does not name.
    const isStale =
      failedBefore.length === 0 && this.listFailedChecks({ ...experiment, text: rest }).length > 0;
    return isStale ? removeAllExpectations(text) : rest;
  }

  /** The run with `changes`, for the cell of a map or a grid. */
  view(experiment: PlayExperiment, changes: readonly Override[]): RunView {
    return drawRunView(this.simulate(loadChosenCell(experiment, changes), experiment, true).report!(''));
  }

  /** The result as `watership run --json --no-remedies` prints it. */
  computeResult(experiment: PlayExperiment): RunResult {
    const asWritten = { ...experiment, written: experiment.text };
    return this.simulate(loadChosenCell(experiment), asWritten, false).result;
  }

  private listFailedChecks(experiment: PlayExperiment): readonly CheckedExpectation[] {
    const { judgement } = this.simulate(loadChosenCell(experiment), experiment, false);
    return judgement.checked.filter(({ held }) => !held);
  }

  private simulate(scenario: Scenario, experiment: PlayExperiment, forReport: boolean): RunWithHistory {
    const { onProgress } = this;
    return runToVerdict(createNarrator(this.version), scenario, {
      forReport,
      isSketch: true,
      isChanged: isChanged(experiment),
      ...(experiment.seed !== null && { seed: experiment.seed }),
      ...(onProgress && { onProgress }),
    });
  }
}

/** A row of a list is known by what it expects, because its number changes when an outdated row is removed. */
function identifyCheck({ path, expected }: CheckedExpectation): string {
  return path.map((step) => (typeof step === 'number' ? expected : step)).join();
}
