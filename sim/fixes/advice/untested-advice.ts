/**
 * Writes advice that no run has tested: an instruction of the catalog, or the candidate that the search for a fix would
 * have tried next.
 */
import { isHazardId } from '../../catalog/rules/hazard-id.ts';
import {
  factorInstructions,
  hazardInstructions,
  type InstructionCondition,
  linkInstructions,
  outcomeInstructions,
} from '../../catalog/rules/instructions.ts';
import { noteLacking } from '../../catalog/versions/old-releases/needs.ts';
import { findUpgradePath } from '../../catalog/versions/upgrade-path.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { listWaitCauses, lastsToEnd } from '../../analysis/result/wait-cause.ts';
import { findProblemLink } from '../../analysis/causes/chain/shorten.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import { list } from '../../text/phrases.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listPreventions } from '../candidates/own-preventions.ts';
import { type Edits, formatInstruction } from '../edits/edit.ts';
import { noteNeeds } from '../edits/for-release.ts';
import type { FixSearcher } from '../search/searcher.ts';
import type { TriedRun } from '../trials/trials.ts';
import { toClause } from './step-reasons.ts';

/** Gives each raised setting its mildest value. Candidates have the boldest, and no trial has lowered it. */
export function toMildest(edits: Edits): Edits {
  return edits.map((edit) => (edit.direction === 'higher' ? { ...edit, ...edit.milder?.[0] } : edit));
}

/** Says what was left untested because the search ran out of budget. Empty if the budget was enough. */
export function describeUntested({ untested: all, trials }: FixSearcher, patch: Edits = []): string {
  const untested = all.filter(({ target }) => !patch.some((edit) => edit.target === target));
  if (untested.length > 0)
    return `Not tested, because the search ran out of its budget: ${toClause(formatInstruction(toMildest(untested)))}${noteNeeds(trials.scenario, untested)}.`;
  return trials.hasSkippedRuns ? 'The search ran out of its budget, so further changes may help.' : '';
}

/** Finds the hazard that "Why" explains. If a setting dropped the messages, only the problem has it. */
export function findExplainedHazard({ result: { diagnosis }, problems }: TriedRun): string {
  const lead = problems.find(({ key }) => key === diagnosis.lead?.problem);
  return diagnosis.hazard || (lead?.evidence.hazard ?? '');
}

/** The reason and the scorecard column of the problem that "Why" explains. */
function listExplainedOutcomes({
  result: {
    diagnosis: { lead },
  },
}: TriedRun): readonly string[] {
  return [lead?.groups?.[0]?.reason, lead?.column].filter((outcome) => outcome !== undefined);
}

/** The instruction for the link with which "Why" reaches the problem, marked as untested. Empty if none applies. */
export function describeInstruction(scenario: Scenario, run: TriedRun, hasRecovery = false): string {
  const { chain } = run.result.diagnosis;
  const hazard = findExplainedHazard(run);
  const instruction = [
    ...(linkInstructions[findProblemLink(chain?.links ?? [])?.kind ?? ''] ?? []),
    ...(isHazardId(hazard) ? (hazardInstructions[hazard] ?? []) : []),
    ...listExplainedOutcomes(run).flatMap((outcome) => outcomeInstructions[outcome] ?? []),
  ].find(({ when }) => !(hasRecovery && when === 'unresolved') && applies(when, scenario, run.result));
  if (instruction === undefined) return '';
  const text = instruction.text.replace('{path}', () => formatUpgradePath(scenario));
  return `${text} (not tested)${noteLacking(run.result.release, ...instruction.needs)}.`;
}

/** Returns the instruction for the first factor of `before` that still does damage in `after`; empty if none. */
export function describeOpenFactor(before: AnalysedResult, after = before): string {
  const isOpen = (kind: string): boolean =>
    after.diagnosis.chain?.factors?.some((factor) => factor.kind === kind) === true ||
    (kind === 'no_dead_letter_exchange' &&
      after.scorecard.dropped > 0 &&
      after.messages.dead_lettered === 0) ||
    (kind === 'shutdown' &&
      after.diagnosis.problems.some((problem) => problem.kind === 'interrupted') === true);
  // A graceful shutdown is not advised against a wait. Handlers that finish on SIGTERM save work, but shorten no wait.
  const isAboutWait = before.diagnosis.lead?.column === 'outage';
  const factor = before.diagnosis.chain?.factors?.find(
    ({ kind }) => kind in factorInstructions && isOpen(kind) && !(kind === 'shutdown' && isAboutWait),
  );
  return factor === undefined ? '' : `${factorInstructions[factor.kind]} (not tested).`;
}

/** True if the best prevention of a hazard is one that no setting expresses. */
export function prefersProcedure(scenario: Scenario, hazard: string): boolean {
  return listPreventions(scenario, hazard)[0]?.kind === null;
}

function applies(when: InstructionCondition, { chaos }: Scenario, result: AnalysedResult): boolean {
  const { diagnosis, causes } = result;
  const waitCauses = listWaitCauses(result);
  if (when === 'always') return true;
  if (when === 'unresolved')
    return [...waitCauses.filter(lastsToEnd), ...causes.filter(({ outcome }) => outcome === 'stuck')].some(
      ({ hazard }) => hazard === diagnosis.hazard,
    );
  const links = diagnosis.chain?.links.filter(({ key }) => key) ?? [];
  if ('link' in when) return links.some(({ kind }) => kind === when.link);
  return chaos
    .filter(({ line }) => links.some(({ fault }) => fault?.line === line))
    .flatMap(({ action }) =>
      action.verb === 'rabbitmqctl'
        ? action.words
        : [action.verb === 'amqp' ? action.call.method : action.verb],
    )
    .some((word) => when.after.includes(word));
}

/** Names the series in between. An upgrade cannot skip one, because it needs that series' feature flags. */
function formatUpgradePath({ chaos, rabbitmq = getVersion(undefined).name }: Scenario): string {
  const [target] = chaos.flatMap(({ action }) =>
    'to' in action && typeof action.to === 'string' ? action.to : [],
  );
  const between = target === undefined ? [] : (findUpgradePath(rabbitmq, target)?.slice(0, -1) ?? []);
  return between.length === 0 ? '' : `, going through ${list(between)}`;
}
