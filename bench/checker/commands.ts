/** Runs the commands that an answer prints, from their text alone. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { formatReplayCommand } from '../../sim/engine/replay.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { addRemedies, type RemedyOptions } from '../../sim/commands/with-remedies.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { parseOverride } from '../../sim/scenario/settings/overrides.ts';
import { splitWords } from '../../sim/scenario/text/shell-words.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

/** The search for advice, with the commands of `watership run`. */
export function adviseWithCommands(
  scenario: Scenario,
  run: ScenarioRun,
  options: RemedyOptions = {},
): ScenarioRun {
  const { file, allowUnmodelled = false } = scenario.source;
  return addRemedies(scenario, run, {
    ...options,
    command: (changes, seed = run.result.seed) =>
      formatReplayCommand({ file, seed, ...changes, allowUnmodelled }),
  });
}

export function readFlag(command: string, flag: '--set' | '--seed'): readonly string[] {
  const split = splitWords(command);
  if ('error' in split) throw new Error(`${split.error}: ${command}`);
  return split.words.filter((_, nth) => split.words[nth - 1] === flag);
}

export type CommandRunner = (command: string) => RunResult;

/** Each command is run once. */
export function createCommandRunner({ source }: Scenario): CommandRunner {
  const { file, text, allowUnmodelled = false } = source;
  const results = new Map<string, RunResult>();
  return (command) =>
    getOrInsert(results, command, () => {
      const overrides = readFlag(command, '--set').map(parseOverride);
      const [scenario] = loadText(file, text, { overrides, allowUnmodelled });
      return simulate(scenario!, { seed: Number(readFlag(command, '--seed')[0]) }).result;
    });
}
