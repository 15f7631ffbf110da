/** Reads a scenario again from its file, as the search for a fix does with each change. */
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import { inspectText, loadText, type TextOptions } from '../../scenario/load.ts';
import type { Scenario } from '../../scenario/model.ts';
import { recallWritten } from '../../scenario/reading/load-text.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import type { Data } from '../../scenario/text/document.ts';
import { isMap, type Draft } from './draft.ts';
import { toOverrides, toRereadOptions, type Change, type RereadOptions } from './change.ts';

/** Reads the scenario with other settings. Throws a ScenarioError if they are not valid. */
export function createReader(scenario: Scenario): (reading: RereadOptions) => readonly Scenario[] {
  const { file, text } = scenario.source;
  return (reading) => loadText(file, text, buildOptions(scenario, reading));
}

/** The scenario with these changes. Throws a ScenarioError if they are not valid. */
export function reread(scenario: Scenario, changes: readonly Change[]): Scenario {
  return createReader(scenario)(toRereadOptions(scenario, changes))[0]!;
}

/**
 * The scenario with only these steps, and no expectations. An axis of the matrix into the former steps goes with them.
 */
export function replaceSteps(scenario: Scenario, steps: readonly Data[]): Scenario {
  const stale = Object.keys(scenario.matrix).filter((axis) => axis.startsWith('chaos.'));
  const kept = Object.entries(scenario.matrix).filter(([axis]) => !stale.includes(axis));
  return reread({ ...scenario, matrix: Object.fromEntries(kept) }, [
    ...stale.map((axis) => ({ path: `matrix.${axis}`, value: UNSET })),
    { path: 'chaos', value: steps },
    ...('expect' in toScenarioData(scenario) ? [{ path: 'expect', value: UNSET }] : []),
  ]);
}

/** The scenario as data, with the keys of the scenario language. */
export function toScenarioData(scenario: Scenario): Draft {
  const { file, text } = scenario.source;
  const written =
    recallWritten(scenario) ??
    inspectText(file, text, buildOptions(scenario, toRereadOptions(scenario, []))).written()[0];
  return isMap(written) ? written : {};
}

function buildOptions(scenario: Scenario, reading: RereadOptions): TextOptions {
  const { allowUnmodelled = false } = scenario.source;
  return { overrides: toOverrides(reading), allowUnmodelled, handlers: listHandlerModules(scenario) };
}
