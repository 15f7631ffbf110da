/** Words the advice that no run has tested: an instruction of the catalog, or a change that had no trial. */
import { list } from '../../text/phrases.ts';
import type { Advice } from '../../analysis/result/answer.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { Edits } from '../../fixes/edits/edit.ts';
import type { FoundAdvice } from '../../fixes/found-fix.ts';
import type { Scenario } from '../../scenario/model.ts';
import { factorInstructions } from '../../catalog/rules/instructions.ts';
import { findUpgradePath } from '../../catalog/versions/upgrade-path.ts';
import { formatInstruction } from '../fix-text/instructions.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { listLines } from '../fix-text/edit-lines.ts';
import { listNeeds, translateLines } from '../../catalog/versions/old-releases/translate-lines.ts';
import { noteLacking } from '../../catalog/versions/old-releases/needs.ts';
import { noteNeeds } from '../fix-text/for-release.ts';
import { toLowerStart } from '../fix-text/step-reasons.ts';
import { toMildest } from '../../fixes/advice/untested-advice.ts';

/** Says what was left untested because the search ran out of budget. Empty if the budget was enough. */
export function describeUntested(
  advice: Pick<FoundAdvice, 'scenario' | 'patch' | 'untested' | 'hasSkippedRuns'>,
): string {
  const { scenario, patch, hasSkippedRuns } = advice;
  const untested = advice.untested.filter(
    ({ target }) => !patch?.edits.some((edit) => edit.target === target),
  );
  if (untested.length > 0)
    return `Not tested, because the search ran out of its budget: ${toLowerStart(formatInstruction(toMildest(untested)))}${noteNeeds(scenario, untested)}.`;
  return hasSkippedRuns ? 'The search ran out of its budget, so further changes may help.' : '';
}

/** Empty if there is no procedure. */
export function describeProcedure({
  scenario,
  run,
  procedure,
}: Pick<FoundAdvice, 'scenario' | 'run' | 'procedure'>): string {
  if (procedure === null) return '';
  const text = procedure.text.replace('{path}', () => formatUpgradePath(scenario));
  return `${text} (not tested)${noteLacking(run.result.release, ...procedure.needs)}.`;
}

export function describeOpenFactor(kind: string | null): string {
  return kind === null ? '' : `${factorInstructions[kind]} (not tested).`;
}

/** Words the edits of `suggestUntested`. Null if there are none. */
export function describeSuggestion(edits: Edits, { release }: AnalysedResult): Advice | null {
  if (edits.length === 0) return null;
  const lines = listLines(edits);
  return {
    sentence: `${formatInstruction(edits)}${noteLacking(release, ...listNeeds(release, lines))}.`,
    gain: '',
    price: '',
    coverage: 'This fix was not tested, because the run cannot be repeated with different settings.',
    lines: translateLines(release, lines),
    command: '',
  };
}

/** Names the series in between. An upgrade cannot skip one, because it needs that series' feature flags. */
function formatUpgradePath({ chaos, rabbitmq = getVersion(undefined).name }: Scenario): string {
  const [target] = chaos.flatMap(({ action }) =>
    'to' in action && typeof action.to === 'string' ? action.to : [],
  );
  const between = target === undefined ? [] : (findUpgradePath(rabbitmq, target)?.slice(0, -1) ?? []);
  return between.length === 0 ? '' : `, going through ${list(between)}`;
}
