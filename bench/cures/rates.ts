/** Asks about an incident at its own rate and at a production rate, and lists what the second answer lacks. */
import type { Change } from '../../sim/fixes/edits/change.ts';
import { readRows } from '../../sim/fixes/edits/draft.ts';
import { reread, toScenarioData } from '../../sim/fixes/edits/reread.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { toMap } from '../../sim/scenario/text/document.ts';
import { parseQuantity, time } from '../../sim/scenario/units.ts';
import { isPublisher } from '../../sim/scenario/workload-roles.ts';
import { askForCure, type CureScore } from './ask.ts';

const MESSAGES_PER_SECOND = 500;

export function scoreHighRate(scenario: Scenario): CureScore {
  const { advice: light } = askForCure(scenario, { onlyPrevention: false });
  if (!light?.step_table && !light?.first_step) return { problems: null };
  const { advice, result, text, cpuSeconds } = askForCure(raiseRates(scenario), { onlyPrevention: false });
  const lacks = {
    'its fix': light.step_table && !advice?.step_table,
    // The steps of a large run are chosen at a lower rate, so only the whole fix has figures.
    'the figures of the fix': advice?.step_table?.rows.slice(-1).some(({ run }) => !run || run.is_unsettled),
    Checked: light.other_runs && !advice?.other_runs,
    'its recovery': light.first_step && result.answer.at_end && !advice?.first_step,
    budget: advice?.settled === false,
  };
  return {
    problems: Object.entries(lacks).flatMap(([part, isLacking]) => (isLacking ? `lacks ${part}` : [])),
    text,
    cpuSeconds,
  };
}

/** Handlers get faster by the same factor, so that consumers are as busy as before. */
function raiseRates(scenario: Scenario): Scenario {
  const publishers = scenario.workloads
    .filter(isPublisher)
    .filter(({ ratePerSecond }) => ratePerSecond !== null);
  const factor = Math.round(
    MESSAGES_PER_SECOND /
      publishers.reduce((sum, { count, ratePerSecond }) => sum + count * ratePerSecond!, 0),
  );
  const ofHandlers = readRows(toScenarioData(scenario), 'workloads').flatMap((row, nth): Change | [] => {
    const written = toMap(toMap(row)['consume'])['processing_time'];
    const us = typeof written === 'string' ? parseQuantity(time, written) : undefined;
    return us === undefined
      ? []
      : { path: `workloads.${nth}.consume.processing_time`, value: `${Math.ceil(us / factor)}us` };
  });
  return reread(scenario, [
    ...publishers.map(({ name, ratePerSecond }) => ({
      path: `workloads.${name}.publish.rate`,
      value: `${factor * ratePerSecond!}/s`,
    })),
    ...ofHandlers,
  ]);
}
