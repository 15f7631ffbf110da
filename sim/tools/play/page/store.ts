/** Holds the state of the page with its history. Every action applies to the latest state. */
import { applyAction, type PlayAction } from '../state/actions.ts';
import { beginHistory, type PlayHistory, recordState, redoStep, undoStep } from '../state/history.ts';
import { isSameRun, type PlayState } from '../state/state.ts';
import { PlayAddress } from './address.ts';

/** Keys that follow each other within this time are one step for Undo. */
const TYPING_MS = 500;

export class PlayStore {
  readonly address = new PlayAddress();
  private history: PlayHistory;
  /** The history from before the present drag. */
  private undragged: PlayHistory | null = null;
  private typedMs = Number.NEGATIVE_INFINITY;

  /** `onChange` gets the state before the change. `isInterim`: the change comes from typing or dragging. */
  constructor(
    state: PlayState,
    private readonly onChange: (before: PlayState, isInterim: boolean) => void,
  ) {
    this.history = beginHistory(state);
  }

  get state(): PlayState {
    return this.history.present;
  }

  get canUndo(): boolean {
    return this.history.past.length > 0;
  }

  get canRedo(): boolean {
    return this.history.future.length > 0;
  }

  act(action: PlayAction): void {
    const before = this.state;
    const state = applyAction(before, action);
    if (state === null) return;
    const isTyped = action.kind === 'type';
    const continuesStep = isTyped && performance.now() - this.typedMs < TYPING_MS;
    this.change(recordState(this.history, state, continuesStep), isTyped);
    if (isTyped) this.typedMs = performance.now();
    this.address.keep(state, action.kind === 'zoom' || !(continuesStep || isSameRun(before, state)));
  }

  /** Applies all that a drag has changed so far to the state from before the drag, so that it is one step. */
  drag(action: PlayAction | null): void {
    const undragged = (this.undragged ??= this.history);
    const state = action === null ? undragged.present : applyAction(undragged.present, action);
    if (state !== null && !isSameRun(state, this.state)) this.change(recordState(undragged, state), true);
  }

  drop(): void {
    const { undragged, state } = this;
    this.undragged = null;
    if (undragged === null || isSameRun(undragged.present, state)) return;
    this.onChange(state, false);
    this.address.keep(state, true);
  }

  undo(): void {
    this.step(undoStep(this.history));
  }

  redo(): void {
    this.step(redoStep(this.history));
  }

  /** Takes the state that the address already has. */
  restore(state: PlayState): void {
    this.change(recordState(this.history, state), false);
  }

  private step(history: PlayHistory): void {
    if (history === this.history) return;
    this.change(history, false);
    this.address.keep(this.state, true);
  }

  private change(history: PlayHistory, isInterim: boolean): void {
    const before = this.state;
    this.history = history;
    this.typedMs = Number.NEGATIVE_INFINITY;
    this.onChange(before, isInterim);
  }
}
