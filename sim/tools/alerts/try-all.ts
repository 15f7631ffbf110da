/** Tries rules on all incidents: simulates each of them, and lets promtool evaluate the rules on its samples. */
import { type AsyncFeature, measureAll } from '../../runner/rounds.ts';
import { defineProbe } from '../../runner/probe.ts';
import { formatCell } from '../../runner/plan.ts';
import type { Session } from '../../runner/runner.ts';
import type { Scenario } from '../../scenario/model.ts';
import { checkRules } from './check-rules.ts';
import { findFaultsWithImpact, listSearchedClusters } from './chosen-faults.ts';
import { evaluate, toFailedEvaluation } from './evaluate.ts';
import { observeInSteps, type Watch } from './observed-run.ts';
import { type RunSamples, formatTest } from './promtool-test.ts';
import type { Promtool } from './promtool.ts';
import type { TrialPlan } from './trial.ts';
import type { Evaluation, EvaluatedRun } from './tried-rules.ts';

/** Receives the promtool test of each run. */
export interface TestSink {
  /** Called before the run. Returns the function that takes the text of its test. */
  reserve(run: string): (text: string) => void;
}

interface ScrapedRun extends Omit<EvaluatedRun, keyof Evaluation | 'name'> {
  readonly samples: RunSamples;
}

const scrapeProbe = defineProbe<Watch, ScrapedRun>(
  'scrapes',
  async (scenario, watch, { checkpoint, onProgress }) => {
    const slices = observeInSteps(scenario, { ...watch, onProgress });
    let slice = slices.next();
    for (; slice.done !== true; slice = slices.next()) await checkpoint();
    const { result, impacts, stepS, book } = slice.value;
    return {
      result,
      impacts,
      stepS,
      seen: book.seen,
      samples: { series: book.notation(), count: book.count },
    };
  },
);

/** promtool evaluates finished runs while the others are simulated. If it is null, the tests are only written. */
export async function* tryAll(
  { options: { own, scenarios, areBundled }, groups, watch }: TrialPlan,
  promtool: Promtool | null,
  tests: TestSink | null,
  session: Session,
): AsyncFeature<readonly EvaluatedRun[]> {
  const failure = promtool && (await checkRules(promtool, own));
  const pending: Promise<EvaluatedRun>[] = [];
  const evaluateInTurn = async (name: string, { samples, ...facts }: ScrapedRun): Promise<EvaluatedRun> => {
    await pending.at(-session.parallelism);
    const evaluation =
      promtool === null || failure !== null
        ? toFailedEvaluation(failure ?? 'promtool is missing')
        : await evaluate(promtool, groups, samples);
    return { name, ...facts, ...evaluation };
  };
  const scrapeAll = (incidents: readonly Scenario[]) => {
    const names = incidents.map(nameScenario);
    const keep = names.map((name) => tests?.reserve(name));
    session.announce({ status: 'testing the rules' });
    const cases = incidents.map((scenario) => ({ scenario, input: watch }));
    return measureAll(scrapeProbe, cases, (run, nth) => {
      keep[nth]?.(formatTest(groups, run.samples));
      const tried = evaluateInTurn(names[nth]!, run);
      // The rejection is reported once all runs are awaited.
      tried.catch(() => {});
      pending.push(tried);
    });
  };
  const runs = yield* scrapeAll(scenarios);
  const baselines = listSearchedClusters({ scenarios, areBundled }, runs);
  const found: Scenario[] = [];
  for (const baseline of baselines) found.push(...(yield* findFaultsWithImpact(baseline, session)));
  yield* scrapeAll(found);
  return Promise.all(pending);
}

function nameScenario({ name, matrix }: Scenario): string {
  return [name, formatCell(matrix)].filter((text) => text !== '').join(' ');
}
