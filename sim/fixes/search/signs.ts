/**
 * Finds the symptoms in a run that call for a standard practice, such as publisher confirms, and the clients that show
 * each.
 */
import { wasNeverPublished } from '../../analysis/result/job-outcomes.ts';
import type { ProblemSign } from '../../catalog/rules/practice-row.ts';
import type { SummedKind } from '../../analysis/result/problem-order.ts';
import { isSubstantialSize } from '../measures/scored-kinds.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import { isSilentFault } from '../../scenario/chaos/traits.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isAboutFailover } from '../candidates/standard-setup.ts';
import type { Trial } from '../trials/trials.ts';
import type { ProblemGoal } from './goals.ts';
import { listHitServices } from './places.ts';
import { listOpenProblems } from './problems.ts';
import { findCauseKind } from './sizes.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';

/** The damages of a client that cannot work. */
const WAIT_CAUSES: readonly SummedKind[] = [
  'stuck',
  'cluster_down',
  'not_recovered',
  'unconfirmed',
  'wait',
  'refused',
];

/** For each sign: the workloads that show it, or `true` if it concerns no particular ones. */
export type ProblemSigns = Readonly<Record<ProblemSign, boolean | readonly string[]>>;

export function readSigns(
  { scenario, run }: Pick<Trial, 'scenario' | 'run'>,
  problem: ProblemGoal,
): ProblemSigns {
  const { result, problems } = run;
  const { kind } = problem;
  // `expectations` matches every sign, because a guarantee can fail on any of them.
  const is = (...kinds: readonly SummedKind[]): boolean => [...kinds, 'expectations'].includes(kind);
  const groups = problems
    .filter(
      (problem) => kind === 'expectations' || findProblemColumn(problem.kind) === findProblemColumn(kind),
    )
    .flatMap(({ evidence }) => evidence.groups);
  const listPublishers = (test: (group: JobGroup) => boolean): readonly string[] =>
    groups.filter(test).flatMap(({ publishers }) => publishers);
  // A client's scripted downtime is not treated as a failover, because no setup shortens it.
  const isFailover = isAboutFailover(scenario) && findCauseKind(result, kind) !== 'wait_process_restart';
  const isSilent = scenario.chaos.some(({ action }) => silencesClients(scenario, action));
  const isWaitCause = (isFailover || isSilent) && is(...WAIT_CAUSES);
  const waiting = listHitServices(result, {
    kind: 'wait',
    isTolerated: kind === 'wait' ? problem.isTolerated : (size) => !isSubstantialSize('wait', size),
  }).flatMap(({ workloads }) => workloads);
  const repeating = is('duplicates') ? listRepeating(result, problem) : [];
  return {
    volume_lost:
      scenario.statefulSet?.volumes === 'emptyDir' &&
      is('lost', ...WAIT_CAUSES) &&
      result.timeline.some(({ event, state }) => event === 'pod_state' && state === 'gone'),
    split_brain:
      is('lost', 'partitioned') &&
      scenario.chaos.some(maySplit) &&
      (result.scorecard.ends.includes('partitioned') ||
        (result.at_stake ?? result.diagnosis.split_brains) !== undefined),
    queue_failed:
      isFailover &&
      !(kind === 'not_recovered' && onlyFailsToConnect(result)) &&
      (is('stuck', 'cluster_down', 'not_recovered', 'wait') ||
        (is('lost') && groups.some(({ confirmed }) => confirmed))),
    client_stalled: isWaitCause,
    silent_peer: isWaitCause && isSilent,
    deliveries_held:
      isSilent &&
      is('late') &&
      listOpenProblems(result, 'late').some(({ causes }) =>
        causes.some((cause) => cause.kind === 'found_heldDeliveries'),
      ),
    publish_failed: is('lost', 'unconfirmed', 'refused')
      ? listPublishers(
          ({ confirmed, reason, messages, delivered = 0 }) =>
            !confirmed && reason !== 'unsent' && delivered < messages,
        )
      : false,
    publisher_stalled: isWaitCause && [...waiting, ...(is('unconfirmed') ? listPublishers(() => true) : [])],
    never_sent: is('refused', 'lost') && listPublishers(wasNeverPublished),
    // A service that acknowledges too early loses its output, which then has that service as its publisher.
    work_interrupted: is('lost', 'stuck') && [
      ...groups.flatMap(({ consumers, by = consumers }) => by),
      ...listPublishers(({ confirmed }) => !confirmed),
    ],
    prefetch_refused:
      is(...WAIT_CAUSES) &&
      result.notes.some((note) => note.kind === 'channel_limit_refused' && note.is_reason),
    duplicates: repeating.flatMap(({ workloads }) => workloads),
    repeated_outputs: repeating.flatMap(({ sources }) => sources.map(({ name }) => name)),
  };
}

/** True if every client that does not recover waits for a node to connect to, which no type of queue changes. */
function onlyFailsToConnect(result: Trial['run']['result']): boolean {
  const causes = listOpenProblems(result, 'not_recovered').flatMap((problem) => problem.causes);
  // The problem that the chain explains has no cause of its own.
  const kinds = [findCauseKind(result, 'not_recovered'), ...causes.map(({ kind }) => kind)];
  return kinds.every((kind) => kind === 'wait_server');
}

/** The services at which duplicates began. If several have a few each, all of them count. */
function listRepeating(result: Trial['run']['result'], { isTolerated }: ProblemGoal) {
  const many = listHitServices(result, { kind: 'duplicates', isTolerated });
  return many.length > 0 ? many : listHitServices(result, { kind: 'duplicates', isTolerated: () => false });
}

/** True if the partition strategy can decide how a run of this scenario ends. */
export function mayEndPartitioned(scenario: Scenario): boolean {
  return chooseMetadataStore(scenario) === 'mnesia' && scenario.chaos.some(maySplit);
}

/** A node that has lost its disk can end apart from its cluster too, but no partition strategy prevents that. */
function maySplit({ action }: Scenario['chaos'][number]): boolean {
  const verb = getVerb(action);
  return verb.threat === 'partition' || isSilentFault(verb);
}

/** True if a client's connection can go silent. A node that is only cut off from its peers still sends heartbeats. */
function silencesClients({ nodes }: Scenario, action: ChaosAction): boolean {
  const verb = getVerb(action);
  if (!isSilentFault(verb)) return action.verb === 'cut_clients';
  if (verb.actsOn === 'hosts' || 'zone' in action) return true;
  if ('sides' in action && action.sides?.clients) return true;
  return listLinkEnds(action).some((end) => !nodes.some(({ name }) => name === end));
}

function listLinkEnds(action: ChaosAction): readonly string[] {
  if (action.verb === 'partition') return action.groups.flat();
  if (action.verb === 'cut_one_way') return [action.from, action.to];
  return 'between' in action ? action.between : [];
}
