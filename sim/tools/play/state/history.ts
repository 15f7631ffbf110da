/** The states that Undo and Redo return to. */
import { isSameRun, type PlayState } from './state.ts';

export const UNDO_MAX = 100;

export interface PlayHistory {
  readonly past: readonly PlayState[];
  readonly present: PlayState;
  readonly future: readonly PlayState[];
}

export function beginHistory(present: PlayState): PlayHistory {
  return { past: [], present, future: [] };
}

/**
 * Makes a state the present one. Only a change of what runs is a step for Undo. `continuesStep`: it joins the last
 * step, as the letters of a word do.
 */
export function recordState(history: PlayHistory, state: PlayState, continuesStep = false): PlayHistory {
  const { past, present } = history;
  if (isSameRun(present, state)) return { ...history, present: state };
  return { past: continuesStep ? past : [...past, present].slice(-UNDO_MAX), present: state, future: [] };
}

export function undoStep(history: PlayHistory): PlayHistory {
  const { past, present, future } = history;
  const last = past.at(-1);
  if (last === undefined) return history;
  return { past: past.slice(0, -1), present: keepZoom(present, last), future: [present, ...future] };
}

export function redoStep(history: PlayHistory): PlayHistory {
  const { past, present, future } = history;
  const [next] = future;
  if (next === undefined) return history;
  return { past: [...past, present], present: keepZoom(present, next), future: future.slice(1) };
}

function keepZoom(from: PlayState, to: PlayState): PlayState {
  return from.origin.file === to.origin.file ? { ...to, zoom: from.zoom } : to;
}
