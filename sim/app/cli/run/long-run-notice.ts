/** Tells the user before a run what validation found, how large a long run is, and whether it can finish. */
import { isFastForwarded, mayFastForward } from '../../../engine/size-limits.ts';
import { listHeapWarnings, listLimitWarnings } from '../../../output/notes/size-warnings.ts';
import { formatNumber } from '../../../text/phrases.ts';
import type { RunPlan } from '../../../commands/run/plan.ts';
import { countPlannedMessages } from '../../../scenario/queries/planned-size.ts';
import { printWarnings } from '../../../scenario/problem.ts';
import { type Terminal, wantsColour } from '../terminal.ts';
import { checkHeap } from '../../../engine/heap-check.ts';
import { listValidationWarnings } from '../../../scenario/warnings/list-warnings.ts';

/** A run with this many messages takes a quarter of a minute or more. */
const LONG_RUN_MESSAGES = 500_000;

/** Throws ScenarioError if a run cannot fit into the heap. */
export function printHeapNotice({ sets }: RunPlan, terminal: Terminal): void {
  const warnings = listHeapWarnings(checkHeap(sets.map(({ plan }) => plan.scenario)));
  if (warnings.length > 0) terminal.err(printWarnings(warnings, { colour: wantsColour(terminal.paintErr) }));
}

export function printValidationWarnings({ sets }: RunPlan, terminal: Terminal): void {
  // The answer reports on each step.
  const warnings = listValidationWarnings(sets.map(({ plan }) => plan.scenario)).filter(
    ({ step }) => step === undefined,
  );
  if (warnings.length > 0) terminal.err(printWarnings(warnings, { colour: wantsColour(terminal.paintErr) }));
}

export function printLongRunNotice({ sets, total }: RunPlan, terminal: Terminal): void {
  const scenarios = sets.map(({ plan }) => plan.scenario);
  const warnings = listLimitWarnings(scenarios);
  if (warnings.length > 0) terminal.err(printWarnings(warnings, { colour: wantsColour(terminal.paintErr) }));
  const long = scenarios.filter(
    (each) => countPlannedMessages(each) >= LONG_RUN_MESSAGES && !isFastForwarded(each),
  );
  if (long.length === 0) return;
  const messages = formatNumber(Math.max(...long.map(countPlannedMessages)));
  const subject = total > 1 ? 'The longest run' : 'This run';
  const hint = long.some(mayFastForward) ? ' To compute steady traffic in bulk, add --fast-forward.' : '';
  terminal.err(`${subject} simulates about ${messages} messages.${hint}\n`);
}

/** What the progress line of a long run suggests, by the name of the scenario. */
export function collectSpeedHints({ sets }: RunPlan): ReadonlyMap<string, string> {
  const exact = sets
    .map(({ plan }) => plan.scenario)
    .filter((each) => mayFastForward(each) && !isFastForwarded(each));
  return new Map(exact.map(({ name }) => [name, 'try --fast-forward']));
}
