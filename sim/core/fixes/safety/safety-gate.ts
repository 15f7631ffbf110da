/** A change that cures one failure must not make the cluster less safe in others. */
import type { AdviceSafetyCheck } from '../../analysis/result/answer.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import { formatCounted, list } from '../../analysis/words/phrases.ts';
import { getOrInsert } from '../../../model/kernel/get-or-insert.ts';
import { measureScorecard } from '../../analysis/verdict/index.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import type { ObservedQueue } from '../../../model/world/records/observation.ts';
import { chooseNode } from '../trials/affected.ts';
import { listNeighbours } from '../candidates/candidates.ts';
import { listUnconvertible } from '../candidates/to-quorum.ts';
import { tryIfValid } from '../edits/change.ts';
import { type Edits, listChanges, mergeEdits } from '../edits/edit.ts';
import { hasLostRace } from '../measures/lost-race.ts';
import { stageFailure } from '../trials/other-failures.ts';
import { findPolicy } from '../../scenario/queries/queue-policy.ts';
import { listClassicKeys } from '../edits/policies.ts';
import { CASE_SEED, type Steps, type TrialCase, type Trials, type TriedRun } from '../trials/trials.ts';
import {
  describeOmittedFixFaults,
  type OtherFailure,
  selectFixFaults,
} from '../../faults/selections/fixes.ts';
import type { BeforeAndAfter } from '../../analysis/result/claim.ts';

export interface RefusedFix {
  readonly edits: Edits;
  readonly objection: string;
  /** True if a veto has refused it, and not the gate. */
  readonly isSafe?: true;
}

/** One failure without and with the fix. */
interface SafetyRuns extends BeforeAndAfter<RunResult> {
  readonly failure: OtherFailure;
  readonly isLossier: boolean;
}

export interface Safety {
  /** Why the fix must not be advised, as a predicate: `loses 12 more messages in a partition`. Null if it is safe. */
  readonly objection: string | null;
  readonly checks: readonly AdviceSafetyCheck[];
  readonly runs?: readonly SafetyRuns[];
  /** A sentence about the usual faults that are not among the checks. */
  readonly omitted?: string;
  /** True if the rules of `audit` were applied to the fix. */
  readonly isAudited: boolean;
}

/** Beyond three replicas, fewer are a choice and not a risk. */
const SAFE_REPLICAS = 3;
/** Runs that differ only in timing differ by about this share of their losses. */
const NOISE = 0.1;

export class SafetyGate {
  private readonly cases = new Map<string, TrialCase>();
  private ownFindings: ReadonlyMap<string, string> | undefined;

  constructor(
    private readonly trials: Trials,
    private readonly listFindings?: (scenario: Scenario) => ReadonlyMap<string, string>,
  ) {}

  /** The edits have to be valid. */
  *examine(edits: Edits): Steps<Safety> {
    const inspected = this.inspect(edits);
    if (inspected.objection !== null) return inspected;
    const fixed = this.trials.apply(listChanges(edits))!;
    if (yield* this.bringsSplit(fixed, edits)) return { ...inspected, objection: describeSplit(fixed) };
    return { ...inspected, ...(yield* this.runOtherFailures(fixed, edits)) };
  }

  /** A cluster that exists may lose a race with or without further nodes. A single node had none to lose. */
  private *bringsSplit(fixed: Scenario, edits: Edits): Steps<boolean> {
    const { scenario, baseline } = this.trials;
    const isSplit = ({ result }: TriedRun): boolean => result.scorecard.ends.includes('partitioned');
    if (fixed.nodes.length <= scenario.nodes.length || isSplit(baseline.run)) return false;
    const after = (yield* this.trials.test(edits))?.run;
    return after !== undefined && isSplit(after) && (scenario.nodes.length === 1 || !hasLostRace(after));
  }

  /** The part of `examine` that takes no run. */
  private inspect(edits: Edits): Safety {
    const fixed = this.trials.apply(listChanges(edits))!;
    const findings = this.listNewFindings(fixed);
    const ofAudit = findings?.[0] === undefined ? null : `brings a critical audit finding (${findings[0]})`;
    const objection = findDeactivatedPolicy(this.trials.scenario, fixed, edits) ?? ofAudit;
    return { objection, checks: [], isAudited: findings !== null };
  }

  /** The fewest further settings with which a fix brings no new finding, as `Parallel` pods need a preStop hook. */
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

  /** Null if the caller has no rules, or if they cannot read the scenario again, as when an imported file is gone. */
  private listNewFindings(fixed: Scenario): readonly string[] | null {
    const { listFindings } = this;
    if (listFindings === undefined) return null;
    return tryIfValid(() => {
      const own = (this.ownFindings ??= listFindings(this.trials.scenario));
      return [...listFindings(fixed)].flatMap(([key, title]) => (own.has(key) ? [] : title));
    });
  }

  private *runOtherFailures(fixed: Scenario, edits: Edits): Steps<Omit<Safety, 'isAudited'>> {
    const { trials } = this;
    const { scenario, baseline } = trials;
    const checks: AdviceSafetyCheck[] = [];
    const runs: SafetyRuns[] = [];
    let endsWorseInFreeze = false;
    let loss: Pick<Safety, 'objection'> | undefined;
    const failures = selectFixFaults(scenario, fixed, chooseNode(scenario, baseline.run));
    for (const failure of failures) {
      if (failure.isRace && endsWorseInFreeze) continue;
      const before = yield* this.run([], failure);
      const after = before && (yield* this.run(edits, failure));
      const lost = after && { before: countLost(before.result), after: countLost(after.result) };
      checks.push({ kind: failure.kind, failure: failure.name, lost });
      if (before === null || after === null) continue;
      const isLossier = losesMore(scenario, before.result, after.result);
      if (isLossier) {
        const more = formatCounted(lost!.after - lost!.before, 'more message');
        loss ??= { objection: `lost ${more} in a test with ${failure.name}` };
      }
      const [own, changed] = [measureScorecard(before.result), measureScorecard(after.result)];
      const endsWorse = changed.ends.length > 0 && own.ends.length === 0;
      endsWorseInFreeze ||= endsWorse && failure.isRace === true;
      runs.push({ failure, before: before.result, after: after.result, isLossier });
      const thinned =
        failure.kind === 'rolling_restart' ? findThinnedQueue(before.result, after.result) : null;
      if (thinned !== null) return { objection: `leaves "${thinned}" with fewer replicas`, ...loss, checks };
    }
    // A few queues that cannot be replicated must not keep all others from it. Their loss is stated as a trade-off.
    const sum = (side: 'before' | 'after'): number =>
      checks.reduce((total, { lost }) => total + (lost?.[side] ?? 0), 0);
    const isOutweighed = listUnconvertible(fixed, edits).length > 0 && sum('after') < sum('before');
    const omitted = describeOmittedFixFaults(fixed, failures);
    return { objection: null, ...(!isOutweighed && loss), checks, runs, omitted };
  }

  private *run(edits: Edits, failure: OtherFailure): Steps<TriedRun | null> {
    const each = getOrInsert(
      this.cases,
      JSON.stringify([failure.listSteps(this.trials.scenario), failure.overS]),
      () => ({
        seed: CASE_SEED,
        changes: [],
        stage: (scenario: Scenario) => stageFailure(scenario, failure),
      }),
    );
    return (yield* this.trials.test(edits, each))?.run ?? null;
  }
}

function describeSplit({ nodes, chaos }: Scenario): string {
  const staysAlone =
    nodes[0]!.config.discovery === undefined && chaos.some(({ action }) => action.verb === 'wipe_disk');
  const reason = staysAlone
    ? ': a node with an empty disk has to be joined again, and peer discovery is only simulated with Khepri'
    : '';
  return `left the cluster partitioned after the same fault${reason}`;
}

/** Messages in a queue that never becomes available again are as good as lost. */
function countLost({ work }: RunResult): number {
  return work.groups.reduce(
    (sum, { reason, jobs }) => sum + (reason === 'unreachable' ? jobs : 0),
    work.gone,
  );
}

/**
 * True if `after` loses more messages, and also a larger share of those that the cluster accepted: a fix that lets more
 * messages in exposes more, but makes none less safe. Each publisher may have one more message in flight. A message
 * that was acknowledged before its work had merely left the broker sooner.
 */
function losesMore({ workloads }: Scenario, before: RunResult, after: RunResult): boolean {
  const inFlight = workloads.filter(isOriginator).reduce((sum, { count }) => sum + count, 0);
  const computeShare = (result: RunResult): number =>
    countLost(result) / (result.work.total - result.work.refused);
  return (
    countLost(after) >
      countLost(before) +
        inFlight +
        Math.max(0, before.work.acknowledged_early - after.work.acknowledged_early) &&
    computeShare(after) > (1 + NOISE) * computeShare(before)
  );
}

function findThinnedQueue(before: RunResult, after: RunResult): string | null {
  const countReplicas = (queue: ObservedQueue): number =>
    Math.min(SAFE_REPLICAS, queue.type === 'classic' ? 1 + queue.mirrors.length : queue.members.length);
  const [name = null] =
    Object.entries(after.queues).find(
      ([each, queue]) => each in before.queues && countReplicas(queue) < countReplicas(before.queues[each]!),
    ) ?? [];
  return name;
}

/** A queue has one policy, and ignores a policy with a key that its type lacks. Either can switch off other keys. */
function findDeactivatedPolicy(original: Scenario, fixed: Scenario, edits: Edits): string | null {
  const changed = listChanges(edits).map(({ path }) => path);
  for (const [index, queue] of original.topology.queues.entries()) {
    const policy = findPolicy(original, queue);
    const now = fixed.topology.queues[index];
    if (policy === undefined || now?.name !== queue.name) continue;
    const inForce = findPolicy(fixed, now)?.definition ?? {};
    // Whether the queue still has its replicas shows in the runs.
    const ofClassic = listClassicKeys(original, policy);
    const lost = Object.keys(policy.definition).filter(
      (key) =>
        !(key in inForce) &&
        !ofClassic.includes(key) &&
        !changed.some((path) => path.endsWith(`.definition.${key}`)),
    );
    if (lost.length > 0) return `switches off ${list(lost)} of policy "${policy.name}" for "${queue.name}"`;
  }
  return null;
}
