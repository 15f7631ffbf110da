/**
 * Promise: removing or moving any step of a bundled scenario in the playground leaves a scenario that has a result.
 * Every edit is loaded, which finds all that an edit can make invalid: a run only refuses a set-up, and no step changes
 * that. A sample of the edits is simulated too, and all of them with `WATERSHIP_EVERY_CASE=1`.
 */
import { expect, test } from 'vitest';
import { listBundledScenarios } from '../../../sim/app/cli/tools/live/play-scenario.ts';
import type { ChaosStep } from '../../../sim/tools/adapters/playground/chaos-steps.ts';
import { PlayEngine } from '../../../sim/tools/play/engine/engine.ts';
import { applyAction, type PlayAction } from '../../../sim/tools/play/state/actions.ts';
import {
  listStateProblems,
  listStateSteps,
  openExperiment,
  type PlayState,
  toExperiment,
} from '../../../sim/tools/play/state/state.ts';
import { share } from '../../share.ts';

const SIMULATED_ONE_IN = 25;

/** The rest of their scenario is invalid without these steps, so the page keeps them and says why. */
const REFUSALS = new Map([
  ['scenarios/applications/outage-spends-delivery-limit.yaml, step 0: remove', 'requeue has no effect'],
  ['scenarios/broker/virtual-hosts.yaml, step 3: remove', 'unknown vhost "office"'],
  ['scenarios/hazards/HAZ4-20-import-stops-half-way.yaml, step 0: remove', 'unknown exchange "shop"'],
]);

interface StepEdit {
  readonly name: string;
  readonly opened: PlayState;
  readonly step: ChaosStep;
  readonly action: PlayAction;
}

/** Each step is removed, moved to the start of the run, and moved behind all other steps. */
function listEdits(opened: PlayState): readonly StepEdit[] {
  const steps = listStateSteps(opened);
  const lateUs = Math.max(0, ...steps.map(({ atUs }) => atUs ?? 0)) + 1_000_000;
  return steps.flatMap((step) => {
    const moves = (step.atUs === null ? [] : [0, lateUs]).map(
      (atUs) => [`move to ${atUs / 1_000_000}s`, { kind: 'move', step: step.index, atUs }] as const,
    );
    return [['remove', { kind: 'remove' }] as const, ...moves].map(([words, action]) => ({
      name: `${opened.origin.file}, step ${step.index}: ${words}`,
      opened: { ...opened, selected: step.index },
      step,
      action,
    }));
  });
}

const states = listBundledScenarios().map((scenario) => openExperiment({ ...scenario, seed: null }));
const edits = states.flatMap(listEdits);
const simulated = new Set(
  share(
    edits.map(({ name }) => name),
    SIMULATED_ONE_IN,
  ),
);

test('every bundled scenario opens without an error', () => {
  expect(states.flatMap(listStateProblems)).toEqual([]);
  expect(edits.length).toBeGreaterThan(2_000);
});

test('most moves reach their target', () => {
  const reached = edits.flatMap(({ name, opened, step, action }) =>
    action.kind === 'move' && action.atUs !== step.atUs && simulated.has(name)
      ? listStateSteps(applyAction(opened, action).state)[step.index]!.atUs === action.atUs
      : [],
  );
  expect(reached.filter(Boolean).length).toBeGreaterThan(reached.length / 2);
});

test.for(edits.map((edit) => [edit.name, edit] as const))('%s', ([name, { opened, step, action }]) => {
  const { state, notice, isRefused = false } = applyAction(opened, action);
  const reason = REFUSALS.get(name);
  expect([isRefused, notice]).toEqual(reason ? [true, expect.stringContaining(reason)] : [false, undefined]);
  expect(listStateProblems(state)).toEqual([]);
  const steps = listStateSteps(state);
  if (action.kind === 'move') {
    // A step may stop on its way, but never goes the other way or too far.
    const times = [step.atUs!, steps[step.index]!.atUs!, action.atUs];
    expect(times.toSorted((a, b) => a - b)[1]).toBe(times[1]);
  } else expect(steps.length < listStateSteps(opened).length).toBe(!isRefused);
  if (!simulated.has(name)) return;
  const reply = new PlayEngine('0').answer({
    ask: 'run',
    number: 0,
    before: null,
    experiment: toExperiment(state),
  });
  expect(reply.kind === 'refused' ? reply.problems : reply.kind).toBe('ran');
});
