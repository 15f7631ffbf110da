/** Equivalent: another spelling of a scenario, or a bystander, changes the answer no more than another seed does. */
import type { RunResult } from '../../sim/analysis/result/result.ts';
import { countColumns } from '../../sim/analysis/result/scorecard-columns.ts';
import { listWaitCauses, listWaitingWorkloads } from '../../sim/analysis/result/wait-cause.ts';
import { listMainCauses } from '../checker/main-causes.ts';
import type { Violation } from '../checker/violation.ts';
import type { IncidentData } from './incidents/incident.ts';
import { type AnswerLaw, joinLaws } from './law.ts';
import type { AnswerTrial } from './trial.ts';

/** Further seeds are only run while the two scenarios disagree. */
const SEEDS_MAX = 8;
/** Two figures agree within this share, plus the messages or seconds by which a client's turn can move. */
const TOLERANCE = { share: 0.1, absolute: 2 };
const BYSTANDER = 'bystander';

/** Null if the edit does not apply. */
type NeutralEdit = (data: IncidentData, trial: AnswerTrial) => IncidentData | null;

const splitInstances: NeutralEdit = (data) => {
  const { workloads, chaos } = data;
  const pair = workloads.find(
    ({ name, count }) => count === 2 && !JSON.stringify(chaos ?? []).includes(name),
  );
  if (pair === undefined) return null;
  const singles = ['a', 'b'].map((suffix) => ({ ...pair, name: `${pair.name}-${suffix}`, count: 1 }));
  return { ...data, workloads: workloads.flatMap((each) => (each === pair ? singles : each)) };
};

const addIdleQueues: NeutralEdit = (data, { scenario }) => {
  const idle = scenario.nodes.map(({ name }) => ({ name: `${BYSTANDER}-${name}`, declare_on: name }));
  return { ...data, queues: [...idle, ...(data.queues ?? [])] };
};

/** Autoheal counts connections (PAR-20), and so does a proxy. A subscriber whose node stays away is no bystander. */
const addSubscriber: NeutralEdit = (data, trial) => {
  const { nodes, partitionHandling, proxies } = trial.scenario;
  const { ends, absentNodes } = trial.recording.run.result.scorecard;
  if (partitionHandling.kind === 'autoheal' || proxies.length + ends.length > 0 || absentNodes) return null;
  const { name: node } = trial.createDice(BYSTANDER).pick(nodes);
  const consume = {
    queue: BYSTANDER,
    declare: { exclusive: true },
    via: nodes.map(({ name }) => name).toSorted((a, b) => Number(b === node) - Number(a === node)),
  };
  return { ...data, workloads: [...data.workloads, { name: BYSTANDER, consume }] };
};

function createLaw(name: string, share: number, edit: NeutralEdit): AnswerLaw {
  return (trial) => {
    const edited = trial.includes(name, share) ? edit(trial.readData(), trial) : null;
    if (edited === null) return null;
    const [written, changed]: [RunResult[], RunResult[]] = [[], []];
    for (const seed of trial.listSeeds(SEEDS_MAX)) {
      const [one, other] = [trial.runWithout([], seed), trial.runEdited(edited, seed)];
      if (one === null || other === null) return null;
      // A subscriber that the fault hits has an outage of its own.
      if (listWaitCauses(other).flatMap(listWaitingWorkloads).includes(BYSTANDER)) return null;
      written.push(one);
      changed.push(other);
      if (compareRuns(name, written, changed).length === 0) break;
    }
    return [...compareRuns(name, written, changed), ...checkBystanders(name, changed[0]!)];
  };
}

/** The columns whose ranges over the seeds lie apart. */
function compareRuns(name: string, ...sides: readonly (readonly RunResult[])[]): readonly Violation[] {
  return ([...countColumns, 'outage'] as const).flatMap((column) => {
    const sizes = sides.map((runs) =>
      runs.map(({ scorecard }) => (column === 'outage' ? scorecard.outage.seconds : scorecard[column])),
    );
    const upper = Math.max(...sizes.map((each) => Math.min(...each)));
    const lower = Math.min(...sizes.map((each) => Math.max(...each)));
    if (upper - lower <= upper * TOLERANCE.share + TOLERANCE.absolute) return [];
    const [written, changed] = sizes.map((each) => each.map(Math.round).join(', '));
    return {
      kind: `${name} changes: ${column}`,
      claim: `as written: ${written}`,
      problem: `then ${changed}`,
    };
  });
}

/** A bystander may end down or disconnected, but it costs no message and holds up nobody. */
function checkBystanders(name: string, result: RunResult): readonly Violation[] {
  return listMainCauses(result)
    .filter(({ column }) => column !== 'ends' && column !== 'not_recovered')
    .filter(({ cause }) => cause?.actor?.startsWith(BYSTANDER))
    .map(({ column, cause }) => ({
      kind: `${name} blamed: ${column}`,
      claim: cause!.text,
      problem: 'no message goes there',
    }));
}

/** A brief fault just before the impact, where a guess by time would take it for a cause. */
const checkDecoy: AnswerLaw = (trial) => {
  const { answer, scorecard } = trial.recording.run.result;
  const impact = answer.chain?.links.findLast(({ role }) => role === 'impact');
  if (impact === undefined || !trial.includes('decoy', 0.1)) return null;
  const dice = trial.createDice('decoy');
  const [node, peer = node] = dice.shuffle(trial.scenario.nodes.map(({ name }) => name));
  const client = dice.pick(trial.scenario.workloads).name;
  const action = dice.pick([
    { cut: [node, peer] },
    { fill_disk: node },
    { freeze: node },
    { freeze_client: client },
  ]);
  const atMs = Math.max(500, Math.round(impact.time * 1000) - 300);
  const data = trial.readData();
  const decoy = { at: `${atMs}ms`, ...action, for: '20ms' };
  const changed = trial.runEdited({ ...data, chaos: [...(data.chaos ?? []), decoy] });
  const isHarmless =
    changed !== null &&
    countColumns.every((column) => changed.scorecard[column] === scorecard[column]) &&
    changed.scorecard.ends.join() === scorecard.ends.join() &&
    Math.abs(changed.scorecard.outage.seconds - scorecard.outage.seconds) < 0.01;
  if (!isHarmless) return null;
  const named = [
    ...(changed.answer.chain?.links.flatMap(({ key, fault }) => (key && fault) || []) ?? []),
    ...listMainCauses(changed).flatMap(({ cause }) => cause?.faults ?? []),
  ];
  if (!named.some(({ time }) => Math.round(time * 1000) === atMs)) return [];
  return [
    { kind: 'decoy blamed', claim: JSON.stringify(decoy), problem: 'the scorecard is the same without it' },
  ];
};

export const checkEquivalent = joinLaws(
  createLaw('a workload for each instance', 0.4, splitInstances),
  createLaw('an idle queue', 0.08, addIdleQueues),
  createLaw('an unrelated subscriber', 0.15, addSubscriber),
  checkDecoy,
);
