/** Chooses the advice that no run can test: the catalog's instruction for the cause, or for a factor that adds to it. */
import { isHazardId } from '../../catalog/rules/hazard-id.ts';
import {
  factorInstructions,
  hazardInstructions,
  type InstructionCondition,
  linkInstructions,
  outcomeInstructions,
  type CatalogInstruction,
} from '../../catalog/rules/instructions.ts';
import { listWaitCauses, lastsToEnd } from '../../analysis/result/wait-cause.ts';
import { findProblemLink } from '../../analysis/causes/chain/shorten.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { Scenario } from '../../scenario/model.ts';
import { listPreventions } from '../candidates/own-preventions.ts';
import type { Edits } from '../edits/edit.ts';
import type { TriedRun } from '../trials/trials.ts';

/** Gives each raised setting its mildest value. Candidates have the boldest, and no trial has lowered it. */
export function toMildest(edits: Edits): Edits {
  return edits.map((edit) => (edit.direction === 'higher' ? { ...edit, ...edit.milder?.[0] } : edit));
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

/** The instruction for the link with which "Why" reaches the problem. Null if none applies. */
export function findProcedure(
  scenario: Scenario,
  run: TriedRun,
  hasRecovery = false,
): CatalogInstruction | null {
  const { chain } = run.result.diagnosis;
  const hazard = findExplainedHazard(run);
  const instruction = [
    ...(linkInstructions[findProblemLink(chain?.links ?? [])?.kind ?? ''] ?? []),
    ...(isHazardId(hazard) ? (hazardInstructions[hazard] ?? []) : []),
    ...listExplainedOutcomes(run).flatMap((outcome) => outcomeInstructions[outcome] ?? []),
  ].find(({ when }) => !(hasRecovery && when === 'unresolved') && applies(when, scenario, run.result));
  return instruction ?? null;
}

/** The kind of the first factor of `before` that has an instruction, and still does damage in `after`. */
export function findOpenFactor(before: AnalysedResult, after = before): string | null {
  const isOpen = (kind: string): boolean =>
    after.diagnosis.chain?.factors?.some((factor) => factor.kind === kind) === true ||
    (kind === 'no_dead_letter_exchange' &&
      after.scorecard.dropped > 0 &&
      after.messages.dead_lettered === 0) ||
    (kind === 'shutdown' && after.diagnosis.problems.some((problem) => problem.kind === 'interrupted'));
  // A graceful shutdown is not advised against a wait. Handlers that finish on SIGTERM save work, but shorten no wait.
  const isAboutWait = before.diagnosis.lead?.column === 'outage';
  const factor = before.diagnosis.chain?.factors?.find(
    ({ kind }) => kind in factorInstructions && isOpen(kind) && !(kind === 'shutdown' && isAboutWait),
  );
  return factor?.kind ?? null;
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
