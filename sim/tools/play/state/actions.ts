/** Everything that a reader can do in the playground, as data, and what it does to the state. */
import type { Scenario } from '../../../scenario/model.ts';
import type { Problem } from '../../../scenario/problem.ts';
import { changeValues, listCells, writeCell } from '../../adapters/playground/plain-scenario.ts';
import type { PathValue } from '../../adapters/playground/rewrite.ts';
import { hasSameExpectations, type PlayExperiment } from '../../adapters/playground/experiment.ts';
import { describeCells } from '../text/descriptions.ts';
import { StepEditor } from '../text/step-edits.ts';
import { addFault, type MenuFault } from '../text/steps.ts';
import { buildControls, type Choice, type Control } from './controls.ts';
import {
  listStateProblems,
  listStateSteps,
  loadState,
  loadUnedited,
  openExperiment,
  openOrigin,
  type PlayState,
  toExperiment,
} from './state.ts';

/** `step` is an index into `chaos`. */
export type DragAction = { readonly step: number } & (
  | { readonly kind: 'move'; readonly atUs: number }
  | { readonly kind: 'stretch'; readonly toUs: number }
);

export type ChooseAction = { readonly kind: 'choose'; readonly control: string; readonly choice: string };

/** The controls, which change the text. */
type ControlAction =
  | ChooseAction
  | { readonly kind: 'set'; readonly values: readonly PathValue[] }
  | { readonly kind: 'add'; readonly fault: MenuFault; readonly atUs: number; readonly forUs: number }
  /** Removes the selected step. */
  | { readonly kind: 'remove' }
  | { readonly kind: 'place'; readonly step: number; readonly atUs: number; readonly forUs: number }
  | DragAction;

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

interface ActionOutcome {
  readonly state: PlayState;
  /** Why the action was refused, or what else it has changed. */
  readonly notice?: string;
  /** True if the action could not be applied. `state` is then the one from before. */
  readonly isRefused?: true;
}

/** A control never leads to a text with errors: it applies in full, or is refused with the reason. */
export function applyAction(state: PlayState, action: PlayAction): ActionOutcome {
  switch (action.kind) {
    case 'open':
      return { state: openExperiment(action.experiment) };
    case 'restart':
      return { state: openOrigin(state.origin) };
    case 'configure':
      return configure(state, action.cell);
    case 'type': {
      const { text } = action;
      const wasExpectValid = state.wasExpectValid && (hasSameExpectations(text, state.text) || undefined);
      return { state: { ...state, text, wasExpectValid, selected: null } };
    }
    case 'seed':
      return { state: { ...state, seed: action.seed } };
    case 'select':
      return { state: { ...state, selected: action.step } };
    case 'zoom':
      return { state: { ...state, zoom: action.zoom } };
    default:
      return applyControl(state, action);
  }
}

/** The state in the middle of a drag, which has no time to load each of its texts. */
export function previewDrag(state: PlayState, action: DragAction): PlayState {
  const plain = replaceTypedMatrix(state, 0).state;
  const scenario = loadState(plain);
  return (scenario && editText(plain, scenario, action)) ?? state;
}

/** The time that a drag can reach, since a step stops at the steps that it may not pass. */
export function limitDrag(state: PlayState, action: DragAction): number {
  const scenario = loadState(state);
  const editor = scenario && new StepEditor(state.text, scenario);
  const outage = editor?.findOutage(action.step);
  const wantedUs = action.kind === 'move' ? action.atUs : action.toUs;
  if (!editor || !outage || outage.step.atUs === null) return wantedUs;
  return action.kind === 'move' ? editor.limitStart(outage, wantedUs) : editor.limitEnd(outage, wantedUs);
}

export function isControlAction(action: PlayAction): action is ControlAction {
  return ['choose', 'set', 'add', 'remove', 'place', 'move', 'stretch'].includes(action.kind);
}

/** The notice for a change that the loader or the run has refused. */
export function describeRefusal({ message }: Problem): string {
  return `Not changed, because the changed scenario cannot run: ${message}.`;
}

/** Empty if the text has errors. */
export function listControls(state: PlayState): readonly Control[] {
  const scenario = loadState(state);
  return scenario === null ? [] : buildControls(scenario, loadUnedited(state) ?? scenario);
}

/** The cells of a matrix that was typed into the editor, or else those of the scenario as it was opened. */
export function listConfigurations({ origin, text }: PlayState): ReturnType<typeof listCells> {
  const typed = listCells(text);
  return typed.length > 0 ? typed : listCells(origin.text);
}

function configure(state: PlayState, cell: number): ActionOutcome {
  if (listCells(state.text).length > 0) return replaceTypedMatrix({ ...state, selected: null }, cell);
  const written = writeCell(state.origin, cell);
  return { state: { ...state, cell, written, text: written, wasExpectValid: undefined, selected: null } };
}

/** Puts one cell in the place of a matrix that was typed into the editor, if there is one. */
function replaceTypedMatrix(state: PlayState, cell: number): ActionOutcome {
  const text = writeCell(toExperiment(state), cell);
  if (text === state.text) return { state };
  const label = describeCells(listCells(state.text))[cell];
  return {
    state: { ...state, text },
    notice: `The matrix was replaced by one of its configurations (${label}). Undo brings it back.`,
  };
}

function applyControl(before: PlayState, action: ControlAction): ActionOutcome {
  const refuse = (notice: string): ActionOutcome => ({ state: before, notice, isRefused: true });
  if (action.kind === 'remove' && before.selected === null) return { state: before };
  // A matrix would override the control.
  const plain = replaceTypedMatrix(before, 0);
  const scenario = loadState(plain.state);
  if (scenario === null) return refuse('Not changed, because the scenario has an error.');
  const choice = action.kind === 'choose' ? findChoice(plain.state, action) : undefined;
  if (choice?.isPresent === true) return { state: before };
  const state = editText(plain.state, scenario, action);
  if (state === null)
    return refuse(
      action.kind === 'stretch'
        ? 'Not changed, because this step has no length.'
        : 'Not changed. Make this change in the YAML.',
    );
  const [problem] = listStateProblems(state);
  if (problem !== undefined) return refuse(describeRefusal(problem));
  if (action.kind === 'choose' && findChoice(state, action)?.isPresent === false)
    return refuse('Not changed, because another part of the scenario overrides this setting.');
  const notice = [plain.notice, choice?.notice].filter((each) => each !== undefined).join(' ');
  return { state, ...(notice !== '' && { notice }) };
}

function findChoice(state: PlayState, { control, choice }: ChooseAction): Choice | undefined {
  return listControls(state)
    .find(({ name }) => name === control)
    ?.choices.find(({ label }) => label === choice);
}

/** Null if the text has no place for the change. `scenario` is what the state loads as. */
function editText(state: PlayState, scenario: Scenario, action: ControlAction): PlayState | null {
  const { text, selected } = state;
  const replaceText = (changed: string | null, step: number | null): PlayState | null =>
    changed === null ? null : { ...state, text: changed, wasExpectValid: true, selected: step };
  switch (action.kind) {
    case 'choose': {
      const choice = findChoice(state, action);
      return choice ? replaceText(changeValues(toExperiment(state), choice.set), selected) : null;
    }
    case 'set':
      return replaceText(changeValues(toExperiment(state), action.values), null);
    case 'add':
      return replaceText(
        addFault(text, action.fault, action.atUs, action.forUs),
        listStateSteps(state).length,
      );
    default: {
      const editor = new StepEditor(text, scenario);
      const outage = editor.findOutage(action.kind === 'remove' ? selected! : action.step);
      if (outage === undefined) return null;
      if (action.kind === 'remove') return replaceText(editor.remove(outage), null);
      if (outage.step.atUs === null) return null;
      if (action.kind === 'move') return replaceText(editor.move(outage, action.atUs), action.step);
      if (action.kind === 'stretch') return replaceText(editor.stretch(outage, action.toUs), action.step);
      // Placing a fault may remove rows above it, which ended it.
      const removed = outage.step.takesFor ? outage.endings.filter(({ index }) => index < action.step) : [];
      return replaceText(editor.place(outage, action.atUs, action.forUs), action.step - removed.length);
    }
  }
}
