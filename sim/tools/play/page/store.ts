/** Holds the state of the page with its history. Every action applies to the latest state. */
import {
  applyAction,
  type DragAction,
  isControlAction,
  limitDrag,
  type PlayAction,
  previewDrag,
} from '../state/actions.ts';
import { beginHistory, type PlayHistory, recordState, redoStep, undoStep } from '../state/history.ts';
import { isSameRun, type PlayState } from '../state/state.ts';
import { PlayAddress } from './address.ts';

/** Keys that follow each other within this time are one step for Undo. */
const TYPING_MS = 500;

export class PlayStore {
  readonly address = new PlayAddress();
  private history: PlayHistory;
  /** The history from before the present drag, and all that the drag has changed so far. */
  private dragged: { readonly from: PlayHistory; readonly action: DragAction | null } | null = null;
  /** The history from before the last change, if a control has made that. */
  private beforeControl: PlayHistory | null = null;
  private typedMs = Number.NEGATIVE_INFINITY;

  /**
   * `onChange` gets the state before the change. `isInterim`: the change comes from typing or dragging. `onNotice` gets
   * what the reader should know about the last action, or an empty text.
   */
  constructor(
    state: PlayState,
    private readonly onChange: (before: PlayState, isInterim: boolean) => void,
    private readonly onNotice: (notice: string) => void,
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
    const { history, state: before } = this;
    const { state, notice } = applyAction(before, action);
    const isTyped = action.kind === 'type';
    const continuesStep = isTyped && performance.now() - this.typedMs < TYPING_MS;
    if (state !== before) {
      this.change(recordState(history, state, continuesStep), isTyped);
      this.address.keep(state, action.kind === 'zoom' || !(continuesStep || isSameRun(before, state)));
    }
    if (isTyped) this.typedMs = performance.now();
    if (isControlAction(action) && !isSameRun(before, state)) this.beforeControl = history;
    if (notice !== undefined) this.onNotice(notice);
  }

  /** Takes back the last change if a control has made it, because its run was refused. False if none has. */
  withdraw(notice: string): boolean {
    if (this.beforeControl === null) return false;
    this.change(this.beforeControl, false);
    this.address.keep(this.state, false);
    this.onNotice(notice);
    return true;
  }

  /** The time that this action can reach, from the state before the present drag. */
  limit(action: DragAction): number {
    return limitDrag((this.dragged?.from ?? this.history).present, action);
  }

  /** Applies all that a drag has changed so far to the state from before the drag, so that it is one step. */
  drag(action: DragAction | null): void {
    const from = this.dragged?.from ?? this.history;
    this.dragged = { from, action };
    const state = action === null ? from.present : previewDrag(from.present, action);
    if (!isSameRun(state, this.state)) this.change(recordState(from, state), true);
  }

  /** Checks the change of the drag, as that of any other control. */
  drop(): void {
    const { dragged } = this;
    this.dragged = null;
    if (!dragged?.action) return;
    const { from, action } = dragged;
    const { state, notice } = applyAction(from.present, action);
    this.change(recordState(from, state), false);
    if (!isSameRun(from.present, state)) {
      this.beforeControl = from;
      this.address.keep(state, true);
    }
    if (notice !== undefined) this.onNotice(notice);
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
    if (!isSameRun(before, this.state)) {
      this.beforeControl = null;
      this.onNotice('');
    }
    this.onChange(before, isInterim);
  }
}
