/**
 * `npm run bench -- recovery SEED COUNT` draws incidents until COUNT have ended badly, and searches for the recovery of
 * each. Every plan is then run with six timings that the search has not used. If it loses messages, every sequence of
 * up to two offers of the catalog, with each rescue, is run as a rival. Exits with 1 if a plan fails or is beaten.
 *
 *   --only N,N    takes only these incidents, and prints their scenarios and every run of the search
 *   --planted     plants definitions and idle queues on each side instead, and fails if a plan loses one silently
 */
import process, { stderr, stdout } from 'node:process';
import { parseArgs } from 'node:util';
import { prepareForManyRuns } from '../../sim/app/cli/launch/v8-options.ts';
import { simulate } from '../../sim/runner/simulate.ts';
import { createReader } from '../../sim/fixes/edits/reread.ts';
import { listRecoveryOffers } from '../../sim/fixes/recovery/catalog.ts';
import { needsRecovery } from '../../sim/fixes/recovery/end-state.ts';
import type { RecoveryMove } from '../../sim/fixes/recovery/move.ts';
import { listRescues } from '../../sim/fixes/recovery/moves/rescues.ts';
import { planRecovery, RECOVERY_EFFORT } from '../../sim/fixes/recovery/recover.ts';
import type { PlanRun, Rehearsals } from '../../sim/fixes/recovery/rehearsal.ts';
import { hasRecovered, RecoverySearch, TIMINGS } from '../../sim/fixes/recovery/search.ts';
import { Trials } from '../../sim/fixes/trials/trials.ts';
import { describeRecoveryPlan } from '../../sim/output/recovery/describe-plan.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { openRehearsals, performTrials } from './rehearse.ts';
import { drawIncident } from '../laws/incidents/draw.ts';
import { formatIncident } from '../laws/incidents/incident.ts';
import { ENTRY_EXCHANGE } from '../laws/incidents/setup.ts';
import { auditPlan, plantDefinitions } from './oracle.ts';

const FRESH_TIMINGS = 6;
const RIVAL_OFFERS = 2;
/** Every third incident also has a stream. */
const STREAM_PERIOD = 3;
const KILL_PERIOD = 5;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string' }, planted: { type: 'boolean' } },
});
const [seed = NaN, count = NaN] = positionals.map(Number);
const chosen = values.only?.split(',').map(Number);
if (![seed, count, ...(chosen ?? [])].every(Number.isInteger)) {
  stderr.write('Give SEED COUNT.\n');
  process.exit(2);
}

const formatMoves = (moves: readonly RecoveryMove[]): string =>
  moves.map(({ kind, subjects }) => `${kind} ${JSON.stringify(subjects ?? {})}.`).join(' ');

function printRun({ moves, timing, progress, lost, problems, hasFailedStep, result }: PlanRun): void {
  const failure = hasFailedStep
    ? result.steps!.findLast(({ reason, purpose }) => reason && purpose !== 'query')!.reason
    : '';
  stdout.write(
    `    ${formatMoves(moves)} (${timing}, ${progress}) lost ${lost}; ${problems.join(', ')} ${failure}\n`,
  );
}

function draw(index: number): string {
  const { data, text } = drawIncident(seed, index);
  if (index % STREAM_PERIOD !== 0) return text;
  const via = data.workloads[0]!.publish!['via'];
  return formatIncident({
    ...data,
    queues: [...data.queues!, { name: 'history', type: 'stream' }],
    bindings: [
      ...(data['bindings'] as readonly object[]),
      { source: ENTRY_EXCHANGE, destination: 'history' },
    ],
    workloads: [
      ...data.workloads,
      { name: 'archiver', consume: { queue: 'history', via, prefetch: 20, track_offset: true } },
    ],
  });
}

function holds(rehearsals: Rehearsals, moves: readonly RecoveryMove[], lostMax: number): boolean {
  return Array.from({ length: FRESH_TIMINGS }, (_, nth) => TIMINGS + nth).every((timing) => {
    const run = performTrials(rehearsals.run(moves, timing));
    return run !== null && hasRecovered(run) && run.lost <= lostMax;
  });
}

function hasRival(rehearsals: Rehearsals, state: PlanRun, lostMax: number, offersLeft: number): boolean {
  return listRecoveryOffers(state).some(({ moves, ...risk }) =>
    [[], ...listRescues(state, risk, () => true, 'nothing')].some((rescue) => {
      const run = performTrials(rehearsals.run([...state.moves, ...rescue, ...moves], 0));
      if (run === null) return false;
      if (hasRecovered(run)) return run.lost <= lostMax && holds(rehearsals, run.moves, lostMax);
      return offersLeft > 1 && hasRival(rehearsals, run, lostMax, offersLeft - 1);
    }),
  );
}

function judgePlanted(index: number, scenario: Scenario): string | null {
  const run = simulate(scenario);
  if (!needsRecovery(run.result)) return null;
  const trials = new Trials(scenario, run, createReader(scenario), RECOVERY_EFFORT);
  const planned = performTrials(planRecovery(trials, () => '', 'nothing')).plan;
  const plan = planned && describeRecoveryPlan(planned);
  const audit = plan && auditPlan(scenario, run.result, plan);
  let verdict = 'no plan';
  if (audit !== null) verdict = audit.unsaid.length + audit.kept.length > 0 ? 'fails' : 'holds';
  const outcome = plan
    ? `${plan.sentence} ${plan.outcome} ${JSON.stringify({ ...audit, gone: audit!.gone.length })}`
    : '';
  stdout.write(`${index} [${verdict}] ${run.result.scorecard.ends.join(', ')}; ${outcome}\n`);
  return verdict;
}

/** Null if the incident ends well. */
function judge(index: number): string | null {
  const text = draw(index);
  const scenario = loadText('incident.yaml', text)[0]!;
  const run = simulate(scenario);
  if (!needsRecovery(run.result)) return null;
  if (chosen) stdout.write(text);
  if (values.planted)
    return judgePlanted(index, plantDefinitions(scenario, run.result, index % KILL_PERIOD === 0));
  const rehearsals = openRehearsals(scenario);
  const search = new RecoverySearch(rehearsals, 'nothing');
  const plan = performTrials(search.findPlan())?.worst;
  if (chosen) for (const made of rehearsals.made.values()) if (made !== null) printRun(made);
  let verdict = 'holds';
  if (plan === undefined)
    verdict = needsRecovery(simulate({ ...scenario, chaos: [] }).result)
      ? 'no plan, fails without any fault'
      : 'no plan';
  else if (!holds(rehearsals, plan.moves, plan.lost)) verdict = 'fails';
  else if (plan.lost > 0 && hasRival(rehearsals, rehearsals.start, plan.lost - 1, RIVAL_OFFERS))
    verdict = 'beaten';
  const outcome = plan ? ` ${formatMoves(plan.moves)} Lost: ${plan.lost}.` : '';
  stdout.write(
    `${index} [${verdict}] ${rehearsals.start.problems.join(', ')}; ${search.tried} tried.${outcome}\n`,
  );
  return verdict;
}

prepareForManyRuns();
const verdicts: string[] = [];
for (let nth = 0; verdicts.length < count && nth < (chosen?.length ?? Infinity); nth += 1) {
  const verdict = judge(chosen?.[nth] ?? nth);
  if (verdict !== null) verdicts.push(verdict);
}
for (const verdict of new Set(verdicts))
  stdout.write(`${verdict}: ${verdicts.filter((each) => each === verdict).length} of ${verdicts.length}\n`);
if (verdicts.includes('fails') || verdicts.includes('beaten')) process.exitCode = 1;
