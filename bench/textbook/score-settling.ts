/** Follows the advice as a user would, and asks again: with the patched file, another seed, and its worst variation. */
import { findFix } from '../../sim/app/shared/find-fix.ts';
import type { RunAnswer } from '../../sim/analysis/result/answer.ts';
import { findWorstVariation } from '../../sim/output/scorecard/scorecard-words.ts';
import { formatReplayCommand } from '../../sim/engine/replay.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { createPatch } from '../../sim/fixes/patch-file/patch.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { type Override, parseOverride } from '../../sim/scenario/settings/overrides.ts';
import { getOrInsert } from '../../sim/kernel/get-or-insert.ts';
import type { ScenarioRun } from '../../sim/output/scenario-run.ts';

export interface SettlingScore {
  /** The advice of other seeds, where it differs. */
  readonly ofOtherSeeds: readonly string[];
  /** What the patched file is still advised; null without a patch. */
  readonly further: readonly string[] | null;
  /** True if further advice changes a key that the first advice had set. */
  readonly isUndone: boolean;
}

/** Beyond those of the scenarios and their variations. */
const SEED_STEP = 200;

/** Searches that differ only in their seed share most runs. */
export class AdviceAsker {
  simulations = 0;
  private readonly runs = new Map<string, ScenarioRun>();

  /** The `command` of each variation is its overrides as JSON. */
  ask(text: string, seed?: number, overrides: readonly Override[] = []): ScenarioRun {
    const scenario = load(text, overrides);
    return findFix(scenario, simulate(scenario, { seed: seed ?? scenario.seed }), {
      command: (reading) => JSON.stringify(reading.overrides),
      runScenario: (changed, options) => {
        this.simulations += 1;
        const key = JSON.stringify({ ...changed, limits: { ...changed.limits, events: 0 } });
        const run = getOrInsert(this.runs, key, () => simulate(changed, options));
        const isWithinLimit =
          run.events < changed.limits.events && run.result.failures.every(({ limit }) => limit !== 'events');
        return isWithinLimit ? run : simulate(changed, options);
      },
    });
  }
}

/** For an answer of `AdviceAsker`, as a terminal would show it. */
export function addRealCommands({ result, ...run }: ScenarioRun): ScenarioRun {
  const variations = result.answer.variations?.map((each) => {
    const reading = { overrides: JSON.parse(each.command) as Override[], matrix: {}, allowUnmodelled: false };
    return { ...each, command: formatReplayCommand({ file: 'textbook.yaml', seed: each.seed, ...reading }) };
  });
  return { ...run, result: { ...result, answer: { ...result.answer, ...(variations && { variations }) } } };
}

export function scoreSettling(
  text: string,
  asker = new AdviceAsker(),
  first = asker.ask(text),
): SettlingScore {
  const { seed, answer } = first.result;
  const ofOtherSeeds = [1, 2]
    .map((nth) => formatSet(asker.ask(text, seed + nth * SEED_STEP).result.answer))
    .filter((set) => set !== formatSet(answer));
  const { set = [], kind, settled } = answer.do_this ?? {};
  const patched = set.length === 0 || kind === 'repair' ? undefined : applyAdvice(text, set);
  if (patched === undefined) return { ofOtherSeeds, further: null, isUndone: false };
  const again = asker.ask(patched).result.answer;
  const worst = findWorstVariation(again.variations ?? []);
  const answers = Object.entries({
    again,
    'another seed': asker.ask(patched, seed + SEED_STEP).result.answer,
    ...(worst && {
      'worst variation': asker.ask(patched, worst.seed, JSON.parse(worst.command) as Override[]).result
        .answer,
    }),
  });
  const further = answers.flatMap(([name, next]) => {
    const { settled: hasEnded } = next.do_this ?? {};
    if (settled === false || hasEnded === false) return `${name}: out of budget`;
    return formatSet(next) === '' ? [] : `${name}: ${formatSet(next)}`;
  });
  const paths = new Set(set.map((change) => parseOverride(change)[0]));
  const isUndone = answers.some(([, next]) =>
    next.do_this?.set?.some((change) => paths.has(parseOverride(change)[0])),
  );
  return { ofOtherSeeds, further, isUndone };
}

export function applyAdvice(text: string, set: readonly string[]): string {
  const { lines } = createPatch(load(text), set)!;
  return lines.flatMap((line) => (line.sign === '-' ? [] : line.text)).join('');
}

function load(text: string, overrides: readonly Override[] = []): Scenario {
  return loadText('textbook.yaml', text, { overrides })[0]!;
}

/** A recovery plan changes nothing in the setup. */
function formatSet({ do_this: advice }: RunAnswer): string {
  return advice?.kind === 'repair' ? '' : (advice?.set ?? []).toSorted().join(' ');
}
