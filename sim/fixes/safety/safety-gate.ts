/** Refuses changes that make the cluster less safe. */
import type { AnalysedResult } from '../../analysis/result/result.ts';
import type { CriticalRisks } from '../../runs/setup-risks.ts';
import type { Scenario } from '../../scenario/model.ts';
import type { ObservedQueue } from '../../world/records/observation.ts';
import { listNeighbours } from '../candidates/candidates.ts';
import { tryIfValid } from '../edits/change.ts';
import { type Edits, listChanges, mergeEdits } from '../edits/edit.ts';
import { hasLostRace } from '../measures/lost-race.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import { isMirroringKey, listClassicKeys } from '../edits/policies.ts';
import type { Steps, Trials, TriedRun } from '../trials/trials.ts';
import { listNewRisks } from './new-risks.ts';
import { type FixObjection, makeObjection } from './objections.ts';

/** A fix may lower the number of replicas, but not to fewer than this. */
const SAFE_REPLICAS = 3;
const REPLICA_KEYS = [
  'members',
  'x-quorum-initial-group-size',
  'x-initial-cluster-size',
  'pattern',
  'rabbitmq',
];

export class SafetyGate {
  private ownFindings: CriticalRisks | undefined;

  constructor(
    private readonly trials: Trials,
    private readonly listFindings?: (scenario: Scenario) => CriticalRisks,
  ) {}

  /**
   * Why a fix must not be advised; null if it is safe. The edits have to be valid. It makes no run but the user's own.
   */
  *findObjection(edits: Edits): Steps<FixObjection | null> {
    const { scenario, baseline } = this.trials;
    const fixed = this.trials.apply(listChanges(edits))!;
    const [finding] = this.listNewFindings(fixed) ?? [];
    const objection =
      findDeactivatedPolicy(scenario, fixed, edits) ?? (finding && makeObjection('finding', finding));
    if (objection) return objection;
    const keys = listChanges(edits).map(({ path }) => path.split('.').at(-1)!);
    const mayThin = keys.some((key) => isMirroringKey(key) || REPLICA_KEYS.includes(key));
    const grows = fixed.nodes.length > scenario.nodes.length;
    const after = mayThin || grows ? (yield* this.trials.test(edits))?.run : undefined;
    if (after === undefined) return null;
    const thinned = mayThin ? findThinnedQueue(baseline.run.result, after.result) : null;
    if (thinned !== null) return makeObjection('thinnedQueue', thinned);
    // New nodes are refused if they bring a partition. A lost race is excused, unless there was a single node before.
    const bringsSplit =
      isSplit(after) && !isSplit(baseline.run) && (scenario.nodes.length === 1 || !hasLostRace(after));
    return grows && bringsSplit ? makeObjection('partitioned', staysAlone(fixed)) : null;
  }

  /** False if the caller has rules, but they cannot read the changed scenario. */
  isAudited(edits: Edits): boolean {
    return (
      this.listFindings === undefined || this.listNewFindings(this.trials.apply(listChanges(edits))!) !== null
    );
  }

  /** Finds the fewest further settings that avoid a new audit finding, such as a preStop hook for `Parallel` pods. */
  clearFindings(edits: Edits): Edits {
    const count = (added: Edits): number => {
      const completed = this.trials.apply(listChanges([...edits, ...added]));
      return (completed && this.listNewFindings(completed))?.length ?? Infinity;
    };
    if ([0, Infinity].includes(count([]))) return [];
    const neighbours = listNeighbours(this.trials.apply(listChanges(edits))!, edits);
    const single = neighbours.find((edit) => count([edit]) === 0);
    if (single !== undefined) return [single];
    let added: Edits = [];
    for (const edit of neighbours.filter((each) => !neighbours.some(({ milder }) => milder?.includes(each))))
      if (count(mergeEdits(added, [edit])) <= count(added)) added = mergeEdits(added, [edit]);
    for (const edit of added) {
      const fewer: Edits = added.filter((each) => each !== edit);
      if (count(fewer) === 0) added = fewer;
    }
    return count(added) === 0 ? added : [];
  }

  /**
   * Lists the findings that the fix introduces. Null if the caller has no rules, or if they cannot read the scenario
   * again, as when an imported file is gone.
   */
  private listNewFindings(fixed: Scenario): readonly string[] | null {
    const { listFindings } = this;
    if (listFindings === undefined) return null;
    return tryIfValid(() => {
      const { scenario } = this.trials;
      return listNewRisks(scenario, (this.ownFindings ??= listFindings(scenario)), listFindings(fixed));
    });
  }
}

function staysAlone({ nodes, chaos }: Scenario): boolean {
  return nodes[0]!.config.discovery === undefined && chaos.some(({ action }) => action.verb === 'wipe_disk');
}

function isSplit({ result }: TriedRun): boolean {
  return result.scorecard.ends.includes('partitioned');
}

function findThinnedQueue(before: AnalysedResult, after: AnalysedResult): string | null {
  const countReplicas = (queue: ObservedQueue): number =>
    Math.min(SAFE_REPLICAS, queue.type === 'classic' ? 1 + queue.mirrors.length : queue.members.length);
  const [name = null] =
    Object.entries(after.queues).find(
      ([each, queue]) => each in before.queues && countReplicas(queue) < countReplicas(before.queues[each]!),
    ) ?? [];
  return name;
}

/** Objects if a queue loses a policy key by accident, because another policy wins or its new type ignores this one. */
function findDeactivatedPolicy(original: Scenario, fixed: Scenario, edits: Edits): FixObjection | null {
  const changed = listChanges(edits).map(({ path }) => path);
  for (const [index, queue] of original.topology.queues.entries()) {
    const policy = findPolicy(original, queue);
    const now = fixed.topology.queues[index];
    if (policy === undefined || now?.name !== queue.name) continue;
    const inForce = findPolicy(fixed, now)?.definition ?? {};
    // Keys of classic queues, such as `ha-mode`, may be removed. `findThinnedQueue` checks the replicas.
    const ofClassic = listClassicKeys(original, policy);
    const lost = Object.keys(policy.definition).filter(
      (key) =>
        !(key in inForce) &&
        !ofClassic.includes(key) &&
        !changed.some((path) => path.endsWith(`.definition.${key}`)),
    );
    if (lost.length > 0) return makeObjection('lostPolicyKeys', lost, policy.name, queue.name);
  }
  return null;
}
