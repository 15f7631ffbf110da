/** Tests fixes for a large run on one queue of each kind, where the whole cluster would allow only a trial or two. */
import type { Advice, Answer } from '../analysis/result/answer.ts';
import type { CauseRemedies } from '../analysis/result/result.ts';
import type { Scenario } from '../scenario/model.ts';
import { groupQueues } from './groups/groups.ts';
import { describeGrouping } from './groups/representatives.ts';
import { tryIfValid, type RereadOptions } from './change.ts';
import { type FixSearchOptions, searchRemedies, type Sought } from './remedies.ts';
import { createPatch } from './patch.ts';
import { showPatch } from './show-patch.ts';
import type { ScenarioRunner, TriedRun } from './trials.ts';

/** Up to this number of events, the budget allows enough trials of the whole scenario. */
const LARGE_EVENTS = 500_000;

/** Returns null if the run is small, cannot be grouped, or has an impact that its representatives do not show. */
export function* searchOnRepresentatives(
  scenario: Scenario,
  run: TriedRun,
  createRunner: (scenario: Scenario) => ScenarioRunner,
  options: FixSearchOptions,
): Generator<void, Sought | null> {
  const { answer, headline, verdict } = run.result;
  if (run.events <= LARGE_EVENTS || headline.gravity === 'good' || verdict === 'unknown') return null;
  const groups = groupQueues(scenario);
  if (groups === null) return null;
  const { representatives } = groups;
  const runner = createRunner(groups.scenario);
  const small = tryIfValid(() => runner.run(groups.scenario));
  yield;
  if (small?.result.headline.kind !== headline.kind || small.result.answer.hazard !== answer.hazard)
    return null;
  const command = ({ overrides, matrix }: RereadOptions): string =>
    runner.command({ overrides: [...(scenario.source.overrides ?? []), ...overrides], matrix });
  const forWhole = ({ do_this: advice, table, trials }: Answer): Answer => ({
    ...answer,
    table,
    ...(trials && { trials }),
    do_this:
      advice === null || table === null
        ? (answer.do_this ?? advice)
        : {
            ...addDiff(scenario, advice),
            coverage: `${advice.coverage ?? ''} ${describeGrouping(representatives)}`.trim(),
          },
  });
  const sought = yield* searchRemedies(
    groups.scenario,
    small,
    { ...runner, command, representatives },
    // No command would repeat a variation of the smaller cluster.
    { ...options, variationsMax: 0 },
  );
  const remedies = sought.remedies.flatMap((each) => attachToWholeRun(each, small, run));
  return { answer: forWhole(sought.answer), remedies };
}

function addDiff(scenario: Scenario, advice: Advice): Advice {
  const patch =
    advice.set === undefined || advice.kind === 'repair' ? null : createPatch(scenario, advice.set);
  return patch === null ? advice : { ...advice, diff: showPatch(patch) };
}

/** Attaches remedies to the matching cause of the whole run. Empty if it has none. */
function attachToWholeRun(
  remedies: CauseRemedies,
  small: TriedRun,
  whole: TriedRun,
): readonly CauseRemedies[] {
  if (remedies.place === null) return [remedies];
  const { outcome, hazard, rule } = small.causes[remedies.place]!;
  const place = whole.causes.findIndex(
    (cause) => cause.outcome === outcome && cause.hazard === hazard && cause.rule === rule,
  );
  return place === -1 ? [] : [{ ...remedies, place, cause: whole.causes[place]!.sentence }];
}
