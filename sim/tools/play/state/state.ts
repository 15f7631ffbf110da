/**
 * The one state of the playground, as plain data. The editor, the controls, the result, the link and the command are
 * all drawn from it, and only `applyAction` changes it.
 */
import type { Override } from '../../../scenario/settings/overrides.ts';
import { applyOverrides, findCellIndex, writeCell } from '../../adapters/playground/plain-scenario.ts';
import { type ChaosStep, listSteps } from '../../adapters/playground/chaos-steps.ts';
import { loadEdited } from '../../adapters/playground/load-edited.ts';
import type { PlayExperiment, PlaySource } from '../../adapters/playground/experiment.ts';
import { type Problem, ScenarioError } from '../../../scenario/problem.ts';
import type { Scenario } from '../../../scenario/model.ts';

/** The scenario as it was opened, with its matrix. "Start over" returns to it. */
export interface PlayOrigin extends PlaySource {
  readonly cell: number;
  readonly seed: number | null;
  /** False if `--set` has changed the text, which then differs from the file. */
  readonly isAsStored: boolean;
}

export interface PlayState {
  readonly origin: PlayOrigin;
  /** The chosen cell of the origin's matrix. */
  readonly cell: number;
  /** That cell as a plain scenario, before any edit. */
  readonly written: string;
  /** The text in the editor. */
  readonly text: string;
  /** See `PlayExperiment`. */
  readonly wasExpectValid?: boolean;
  /** Null: the scenario's own seed. */
  readonly seed: number | null;
  /** The index of the selected step of `chaos` in `text`. */
  readonly selected: number | null;
  /** The range of the charts, as `PlayedCharts` saves it. Null: the whole run. */
  readonly zoom: string | null;
}

/** The first state of an experiment. `overrides` are changes by `--set` that its text does not have yet. */
export function openExperiment(experiment: PlayExperiment, overrides: readonly Override[] = []): PlayState {
  const { file, files, allowUnmodelled, seed, stored } = experiment;
  const text = applyOverrides(experiment, overrides);
  return openOrigin({
    file,
    // The editor has one kind of line break.
    text: text.replaceAll(/\r\n?/g, '\n'),
    ...(files && { files }),
    ...(allowUnmodelled && { allowUnmodelled }),
    cell: findCellIndex({ ...experiment, text }),
    seed,
    isAsStored: text === (stored ?? experiment.text),
  });
}

export function openOrigin(origin: PlayOrigin): PlayState {
  const { cell, seed } = origin;
  const text = writeCell(origin, cell);
  return { origin, cell, written: text, text, seed, selected: null, zoom: null };
}

/** What the engine runs. */
export function toExperiment({ origin, written, text, wasExpectValid, seed }: PlayState): PlayExperiment {
  const { file, files, allowUnmodelled } = origin;
  return { file, text, written, wasExpectValid, seed, files, allowUnmodelled };
}

/** True if both states run the same, whatever they have selected or zoomed to. */
export function isSameRun(a: PlayState, b: PlayState): boolean {
  return a.origin.file === b.origin.file && a.text === b.text && a.written === b.written && a.seed === b.seed;
}

export function isUntouched({ origin, cell, written, text, seed }: PlayState): boolean {
  return cell === origin.cell && text === written && seed === origin.seed;
}

interface LoadedText extends Pick<PlayState, 'origin' | 'written' | 'text' | 'wasExpectValid'> {
  readonly scenario: Scenario | null;
  readonly problems: readonly Problem[];
}

/** An action and the drawing after it read three texts again and again: the old, the new and the unedited one. */
const LOADED_MAX = 3;
let loaded: readonly LoadedText[] = [];

function loadText(state: PlayState): LoadedText {
  const { origin, written, text, wasExpectValid } = state;
  const found = loaded.find(
    (each) =>
      each.origin === origin &&
      each.text === text &&
      each.written === written &&
      each.wasExpectValid === wasExpectValid,
  ) ?? { origin, written, text, wasExpectValid, ...tryLoad(toExperiment(state)) };
  loaded = [found, ...loaded.filter((each) => each !== found)].slice(0, LOADED_MAX);
  return found;
}

function tryLoad(experiment: PlayExperiment): Pick<LoadedText, 'scenario' | 'problems'> {
  try {
    return { scenario: loadEdited(experiment).scenarios[0]!, problems: [] };
  } catch (error) {
    if (error instanceof ScenarioError) return { scenario: null, problems: error.problems };
    throw error;
  }
}

/** Null if the text has errors. */
export function loadState(state: PlayState): Scenario | null {
  return loadText(state).scenario;
}

/** The scenario before any edit. Null if it has errors. */
export function loadUnedited(state: PlayState): Scenario | null {
  return loadState({ ...state, text: state.written, wasExpectValid: undefined });
}

export function listStateProblems(state: PlayState): readonly Problem[] {
  return loadText(state).problems;
}

/** Empty if the text has errors. */
export function listStateSteps(state: PlayState): readonly ChaosStep[] {
  const scenario = loadState(state);
  return scenario === null ? [] : listSteps(scenario);
}
