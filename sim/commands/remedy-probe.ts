/** Runs the search for a fix on behalf of a command, optionally within a time limit. */
import { defineProbe } from '../runner/probe.ts';
import { measureAll, type Rounds } from '../runner/rounds.ts';
import type { Advice } from '../analysis/result/answer.ts';
import type { Scenario } from '../scenario/model.ts';
import { formatReplayCommand } from '../engine/replay.ts';
import type { Representatives } from '../fixes/edits/representatives.ts';
import { needsFix } from '../fixes/measures/needs-fix.ts';
import { awaitTrial } from '../fixes/trials/perform-steps.ts';
import { toEffort, type TriedRun } from '../fixes/trials/trials.ts';
import { addRemediesInSteps } from './with-remedies.ts';
import type { FixSearchOptions } from '../fixes/search-request.ts';

interface RemedyRequest extends Omit<FixSearchOptions, 'onRecovery'> {
  readonly seed: number;
  /** The scenario file for the commands that repeat a trial; absent or null if there is none. */
  readonly file?: string | null;
  /** Nothing is tried unless the headline of the run has this hazard. */
  readonly hazard?: string;
  readonly representatives?: Representatives;
  /** The search tries fewer changes to end within this real time. If it does not, there is no advice. */
  readonly withinMs?: number;
}

/** Variations are limited, because these commands make many runs of their own, and some ask several times. */
const VARIATIONS_MAX = 3;
/** The share of a time limit that is planned for trials. One run only gives a rough idea of their speed. */
const PLANNED_SHARE = 0.6;

const remedyProbe = defineProbe<RemedyRequest, Advice | null>(
  'remedies',
  async (scenario, { seed, file = null, hazard, withinMs = Infinity, ...options }, context) => {
    const startMs = context.nowMs();
    const endMs = startMs + withinMs;
    const run = await context.simulate(scenario, { seed });
    if (hazard !== undefined && run.result.diagnosis.hazard !== hazard) return null;
    const repeats = (PLANNED_SHARE * withinMs) / Math.max(1, context.nowMs() - startMs);
    const { source } = scenario;
    const { allowUnmodelled = false } = source;
    const steps = addRemediesInSteps(scenario, run, {
      command: (changes, own = seed) =>
        file === null ? '' : formatReplayCommand({ file, seed: own, ...changes, allowUnmodelled, source }),
      variationsMax: needsFix(run.result) ? VARIATIONS_MAX : 0,
      goal: 'damage',
      effort: toEffort(repeats, run),
      ...options,
    });
    for (let made: (TriedRun | null)[] = []; ;) {
      const { done, value } = await context.interruptibly(() => steps.next(made));
      if (done === true) return value.result.answer.do_this;
      made = [];
      for (const changed of value?.scenarios ?? []) {
        made.push(await awaitTrial(context.simulate(changed)));
        if (context.nowMs() > endMs) return null;
      }
    }
  },
);

/** The advice that `watership run` gives for the scenario. */
export function* seekAdvice(scenario: Scenario, input: RemedyRequest): Rounds<Advice | null, unknown> {
  const [advice = null] = yield* measureAll(remedyProbe, [{ scenario, input }]);
  return advice;
}
