/** Everything that a reader can do in the playground, as data, and what it does to the state. */
import { changeValues, listCells, writeCell } from '../../adapters/playground/plain-scenario.ts';
import type { PathValue } from '../../adapters/playground/rewrite.ts';
import type { PlayExperiment } from '../../adapters/playground/experiment.ts';
import {
  addFault,
  findOutage,
  type MenuFault,
  moveOutage,
  type OutageSteps,
  placeOutage,
  removeOutage,
  stretchOutage,
} from '../text/steps.ts';
import { buildControls } from './controls.ts';
import { listStateSteps, loadState, openExperiment, openOrigin, type PlayState } from './state.ts';

/** `step` is an index into `chaos`. */
type StepAction = { readonly step: number } & (
  | { readonly kind: 'move'; readonly atUs: number }
  | { readonly kind: 'stretch'; readonly toUs: number }
  | { readonly kind: 'place'; readonly atUs: number; readonly forUs: number }
);

/** The controls, which change the text. */
type ControlAction =
  | { readonly kind: 'choose'; readonly control: string; readonly choice: string }
  | { readonly kind: 'set'; readonly values: readonly PathValue[] }
  | { readonly kind: 'add'; readonly fault: MenuFault; readonly atUs: number; readonly forUs: number }
  /** Removes the selected step. */
  | { readonly kind: 'remove' }
  | StepAction;

export type PlayAction =
  | { readonly kind: 'open'; readonly experiment: PlayExperiment }
  | { readonly kind: 'restart' }
  /** Chooses one of `listConfigurations`. */
  | { readonly kind: 'configure'; readonly cell: number }
  | { readonly kind: 'type'; readonly text: string }
  | { readonly kind: 'seed'; readonly seed: number }
  | { readonly kind: 'select'; readonly step: number | null }
  | { readonly kind: 'zoom'; readonly zoom: string | null }
  | ControlAction;

/** The state after an action. Null if the action does not apply to this state. */
export function applyAction(state: PlayState, action: PlayAction): PlayState | null {
  switch (action.kind) {
    case 'open':
      return openExperiment(action.experiment);
    case 'restart':
      return openOrigin(state.origin);
    case 'configure':
      return configure(state, action.cell);
    case 'type':
      return { ...state, text: action.text, selected: null };
    case 'seed':
      return { ...state, seed: action.seed };
    case 'select':
      return { ...state, selected: action.step };
    case 'zoom':
      return { ...state, zoom: action.zoom };
    default:
      // A matrix that was typed into the editor would override the control, so its first cell takes its place.
      return applyControl({ ...state, text: writeCell({ ...state.origin, text: state.text }, 0) }, action);
  }
}

/** The cells of a matrix that was typed into the editor, or else those of the scenario as it was opened. */
export function listConfigurations({ origin, text }: PlayState): ReturnType<typeof listCells> {
  const typed = listCells(text);
  return typed.length > 0 ? typed : listCells(origin.text);
}

function configure(state: PlayState, cell: number): PlayState {
  const { origin, text } = state;
  if (listCells(text).length > 0)
    return { ...state, text: writeCell({ ...origin, text }, cell), selected: null };
  const written = writeCell(origin, cell);
  return { ...state, cell, written, text: written, selected: null };
}

function applyControl(state: PlayState, action: ControlAction): PlayState | null {
  const { origin, text, selected } = state;
  const replaceText = (changed: string | null, step: number | null): PlayState | null =>
    changed === null ? null : { ...state, text: changed, selected: step };
  switch (action.kind) {
    case 'choose': {
      const scenario = loadState(state);
      const control = scenario && buildControls(scenario).find(({ name }) => name === action.control);
      const choice = control?.choices.find(({ label }) => label === action.choice);
      if (choice === undefined) return null;
      return choice.isPresent ? state : replaceText(changeValues({ ...origin, text }, choice.set), selected);
    }
    case 'set':
      return replaceText(changeValues({ ...origin, text }, action.values), null);
    case 'add':
      return replaceText(
        addFault(text, action.fault, action.atUs, action.forUs),
        listStateSteps(state).length,
      );
    case 'remove': {
      const outage = selected === null ? undefined : findOutage(listStateSteps(state), selected);
      return outage === undefined ? null : replaceText(removeOutage(text, outage), null);
    }
    default: {
      const outage = findOutage(listStateSteps(state), action.step);
      if (outage === undefined || outage.step.atUs === null) return null;
      // Placing a fault may remove rows above it, which ended it.
      const removed = action.kind === 'place' && outage.step.takesFor ? outage.endings : [];
      const index = action.step - removed.filter((ending) => ending.index < action.step).length;
      return replaceText(changeTiming(text, outage, action), index);
    }
  }
}

function changeTiming(text: string, outage: OutageSteps, action: StepAction): string | null {
  if (action.kind === 'move') return moveOutage(text, outage, action.atUs);
  return action.kind === 'stretch'
    ? stretchOutage(text, outage, action.toUs)
    : placeOutage(text, outage, action);
}
