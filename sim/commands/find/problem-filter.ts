/**
 * Selects the problems of a run that count in a search. A killed node may lose 3 confirmed messages, nack 20 and make a
 * consumer wait for 8 s. The run lists all three, and only the loss counts:
 *
 *   lost, dropped, parked   always, except poison messages in a dead-letter queue
 *   stuck, endless waits    unless the faults excuse them, or the run without faults has them too
 *   wait, duplicates        only beyond `--max-outage`, or with `--duplicates`
 *   failed expectations     only if nothing else counts
 *
 * A problem with several recorded causes counts once for each, because each may need its own fix.
 */
import type { DescribedCause } from '../../analysis/causes/chain/cause-list.ts';
import { judgeDamage } from '../../analysis/checks/judge-damage.ts';
import { compareTraits, type ProblemTraits } from '../../analysis/problems/problem-traits.ts';
import { listCauses, type RecordedProblem, selectColumn } from '../../analysis/problems/problem.ts';
import { findUnawarePublishers } from '../../analysis/problems/unaware-publishers.ts';
import { isContained } from '../../analysis/result/ordering.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { isBadEnding } from '../../analysis/result/problems.ts';
import type { RunResult } from '../../analysis/result/result.ts';
import {
  type WaitCause,
  lastsToEnd,
  listConcerned,
  listWaitingWorkloads,
} from '../../analysis/result/wait-cause.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { findGroupColumn } from '../../analysis/scorecard/scorecard.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { HandlerModules } from '../../scenario/files/handler-modules.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import { type CountedProblem, toFindingKey } from './counted-problem.ts';
import {
  addQueues,
  describeCause,
  describeEndlessWait,
  describeFailure,
  describeGroups,
  describeLongWait,
} from './describe-problem.ts';
import { createQueueClassifier } from './queue-classes.ts';
import type { TimedFault } from './stage.ts';

export interface FilterOptions {
  /** Seconds that a client may have to wait; null: no limit. */
  readonly maxOutage: number | null;
  readonly duplicates: boolean;
  /** The handler modules of the searched scenario, for loading its variants. */
  readonly handlers?: HandlerModules;
}

/** Filters the runs of one scenario. */
export class ProblemFilter {
  /** The publishers that never learn of a loss. */
  private readonly unaware: ReadonlySet<string>;
  /** What also happens without a fault does not count against other runs. */
  private usual: ScenarioRun | null = null;

  constructor(
    private readonly scenario: Scenario,
    private readonly options: FilterOptions,
    private readonly classifyQueue = createQueueClassifier(scenario),
  ) {
    this.unaware = findUnawarePublishers(scenario.workloads);
  }

  setBaseline(run: ScenarioRun): void {
    this.usual = run;
  }

  /** Worst first, one for each finding. `placed` are the faults of the run. */
  select(run: ScenarioRun, placed: readonly TimedFault[]): readonly CountedProblem[] {
    if (run.result.verdict === 'unknown') return [];
    const { maxOutage, duplicates } = this.options;
    const columns = judgeDamage(run.result, {
      outage: maxOutage ?? Infinity,
      duplicates: duplicates ? 0 : Infinity,
    });
    const mustRecover = !overlap(placed) && placed.every(({ fault }) => fault.isPermanent !== true);
    const mustFinish = mustRecover && placed.every(({ fault }) => fault.gone.length === 0);
    const select = (column: (typeof columns)[number]): readonly RecordedProblem[] =>
      columns.includes(column) ? selectColumn(run.problems, column) : [];
    const stuck = mustRecover ? select('stuck') : [];
    const counted = [
      ...[...select('lost'), ...stuck, ...select('duplicates')].flatMap((each) =>
        this.selectCauses(each, run),
      ),
      ...[...select('lost'), ...select('dropped'), ...(mustFinish ? stuck : []), ...select('parked')].flatMap(
        (each) => this.selectUnexplained(each, run),
      ),
      ...(mustRecover ? this.selectEndlessWaits(run, placed) : []),
      ...(columns.includes('outage') ? selectLongWaits(run, maxOutage!) : []),
    ].toSorted(compareTraits);
    // Any other problem would explain the failed expectations, so they count only on their own.
    const all = counted.length > 0 ? counted : this.selectFailures(run.result);
    return [...groupBy(all, toFindingKey).values()].map(joinProblems);
  }

  /** The expectations that fail in this run, but not without a fault. */
  selectFailures({ failures }: RunResult): readonly CountedProblem[] {
    const usual = this.usual?.result.failures ?? [];
    return failures
      .filter((failure) => failure.gap === undefined && failure.by_default === undefined)
      .filter(({ line, expected }) => !usual.some((each) => each.line === line && each.expected === expected))
      .map((failure) => ({
        kind: 'expectation',
        // A missing value means that publishing has stopped, which is a different finding.
        subjects: failure.observed === null ? [failure.expected, 'nothing'] : [failure.expected],
        ...NO_MESSAGES,
        ...describeFailure(failure),
      }));
  }

  /** The recorded causes of lost, stranded or duplicated messages. */
  private selectCauses(problem: RecordedProblem, { result }: ScenarioRun): readonly CountedProblem[] {
    const { kind } = problem;
    return this.listOwnCauses(problem).map((cause) => {
      // A message that never reached a queue has an empty queue name.
      const reached = cause.queues.filter((queue) => queue !== '');
      const queues = reached.length > 0 ? reached : listServiceQueues(problem, result);
      const { hazard, messages, publishers, isConfirmed } = cause;
      const traits: ProblemTraits =
        kind === 'duplicates' ? { kind } : { kind: kind === 'lost' ? kind : 'stuck', confirmed: isConfirmed };
      const subjects = this.listClasses(queues);
      return {
        ...traits,
        ...locate(problem),
        subjects,
        hazard,
        messages,
        queues,
        publishers,
        ...describeCause(cause),
      };
    });
  }

  /**
   * A run joins the same cause in many queues. It is taken apart, so that a queue's finding does not depend on how many
   * other queues the cluster has. Unconfirmed messages only count if their publisher cannot know that they failed.
   */
  private listOwnCauses({ kind, evidence }: RecordedProblem): readonly DescribedCause[] {
    const outcome = kind === 'duplicates' ? 'duplicated' : findProblemColumn(kind);
    const isOwn = ({ queues }: DescribedCause): boolean =>
      evidence.groups.some(({ queue }) => queues.includes(queue));
    return evidence.causes
      .filter((cause) => cause.outcome === outcome)
      .flatMap((cause) => (cause.parts?.some(isOwn) ? cause.parts.filter(isOwn) : cause))
      .filter(
        ({ isConfirmed, publishers }) =>
          kind === 'duplicates' || isConfirmed || publishers.some((name) => this.unaware.has(name)),
      );
  }

  /** The messages of a problem for which neither a cause nor an endless wait stands, by their reason and queue. */
  private selectUnexplained(problem: RecordedProblem, run: ScenarioRun): readonly CountedProblem[] {
    const { kind, evidence } = problem;
    const explained = this.listOwnCauses(problem).flatMap(({ queues }) => queues);
    const traced = run.result.diagnosis.problems.find(({ key }) => key === problem.key)?.causes ?? [];
    const isOfDeadLetters = ({ reason, queue }: JobGroup): boolean =>
      kind === 'lost' &&
      !evidence.causes.some(({ hazard }) => hazard === DEAD_LETTER_HAZARD) &&
      (reason === 'dead_letter_unroutable' ||
        traced.some(({ hazard, queues }) => hazard === DEAD_LETTER_HAZARD && queues?.includes(queue)));
    const isExplained = (group: JobGroup): boolean =>
      group.state === 'waiting'
        ? this.isExcusedBacklog(group, run)
        : !isOfDeadLetters(group) &&
          explained.some((queue) => queue === group.queue || queue === '' || group.queue === '');
    const groups = evidence.groups.filter(
      (group) =>
        findGroupColumn(group, run.result.messages) === findProblemColumn(kind) &&
        !isContained(group) &&
        !isExplained(group),
    );
    return [...groupBy(groups, ({ reason, queue }) => `${reason} ${queue}`).values()].map((own) => {
      const { queue } = own[0]!;
      const queues = queue === '' ? [] : [queue];
      const areDeadLetters = isOfDeadLetters(own[0]!);
      return {
        kind,
        ...(areDeadLetters && { isOfDeadLetters: true }),
        ...locate(problem),
        subjects: this.listClasses(queues),
        hazard: areDeadLetters ? DEAD_LETTER_HAZARD : '',
        messages: own.reduce((sum, { jobs }) => sum + jobs, 0),
        queues,
        publishers: [...new Set(own.flatMap(({ publishers }) => publishers))],
        ...describeGroups(own, run.result),
      };
    });
  }

  /** True if an endless wait stands for these messages, or if their consumers do not keep up without a fault either. */
  private isExcusedBacklog({ reason, queue }: JobGroup, { problems }: ScenarioRun): boolean {
    const isHeldUp = [...mapEndlessWaits(problems).keys()].some(
      ({ queues }) => queues.length === 0 || queues.includes(queue),
    );
    if (isHeldUp || reason === 'unreachable' || reason === 'unattended') return true;
    const usual = reason === 'circling' ? [] : (this.usual?.result.work.groups ?? []);
    return usual.some((group) => group.reason === reason && group.queue === queue);
  }

  /** If a fault has removed nodes for good, their own clients may wait for ever. */
  private selectEndlessWaits(run: ScenarioRun, placed: readonly TimedFault[]): readonly CountedProblem[] {
    const { result, problems } = run;
    const gone = new Set(placed.flatMap(({ fault }) => fault.gone));
    const frozen = new Set(placed.flatMap(({ fault }) => (fault.isStalled ? fault.nodes : [])));
    const stranded = new Set(
      listCauses(selectColumn(problems, 'stuck')).flatMap(({ outcome, queues }) =>
        outcome === 'stuck' ? queues : [],
      ),
    );
    const counts = ({ kind }: RecordedProblem, { hazard, nodes, queues }: WaitCause): boolean => {
      switch (kind) {
        case 'queue_down':
          return (
            !queues.every((queue) => stranded.has(queue)) &&
            (gone.size === 0 || queues.some((queue) => queue in result.queues))
          );
        case 'node_down':
          // Erlang can let a single node hang while it boots, in every cluster. Another start ends that.
          return hazard !== 'HAZ-73' || nodes.length > 1;
        case 'partitioned':
          // After a long freeze, the machine has to be restarted. No strategy heals that.
          return !nodes.some((node) => frozen.has(node));
        case 'cluster_down':
          return !nodes.every((node) => gone.has(node));
        default:
          return gone.size === 0;
      }
    };
    return [...mapEndlessWaits(problems)]
      .filter(([waitCause, problem]) => counts(problem, waitCause) && !this.isUsual(waitCause))
      .map(([waitCause, problem]) => this.toEndlessWait(problem, waitCause, result));
  }

  /** True if the run without faults has the same wait. */
  private isUsual(waitCause: WaitCause): boolean {
    const names = listConcerned(waitCause);
    return (this.usual?.problems ?? [])
      .flatMap(({ evidence }) => evidence.waitCauses)
      .some(
        (usual) => usual.kind === waitCause.kind && listConcerned(usual).some((name) => names.includes(name)),
      );
  }

  private toEndlessWait(problem: RecordedProblem, waitCause: WaitCause, result: RunResult): CountedProblem {
    const { kind } = problem;
    const { hazard, queues, messages } = waitCause;
    const clients = listWaitingWorkloads(waitCause);
    const isConsumer =
      waitCause.kind === 'long_wait'
        ? this.scenario.workloads.some((each) => each.name === clients[0] && isSubscriber(each))
        : waitCause.kind !== 'not_published';
    const traits: ProblemTraits = isBadEnding(kind)
      ? { kind }
      : { kind: 'not_recovered', waiter: isConsumer ? 'consumer' : 'publisher' };
    const known = queues.filter((queue) => queue in result.queues);
    const concerned = known.length > 0 ? this.listClasses(known) : clients;
    return {
      ...traits,
      ...locate(problem),
      subjects: isBadEnding(kind) && kind !== 'queue_down' ? [] : concerned,
      hazard,
      messages,
      queues,
      publishers: traits.waiter === 'publisher' ? clients : [],
      ...describeEndlessWait(waitCause, result),
    };
  }

  private listClasses(queues: readonly string[]): readonly string[] {
    return [...new Set(queues.map((queue) => this.classifyQueue(queue)))].toSorted();
  }
}

/** RabbitMQ does not retry dead-lettering. */
const DEAD_LETTER_HAZARD = 'HAZ-27';

const NO_MESSAGES = { hazard: '', messages: 0, queues: [], publishers: [] } as const;

function locate({ key, size }: RecordedProblem): Pick<CountedProblem, 'inRun'> {
  return { inRun: { key, size } };
}

/** The queues for which the messages of a problem were meant: those that its service publishes to, or consumes. */
function listServiceQueues(
  { service, is_output: isOutput }: RecordedProblem,
  { services }: RunResult,
): readonly string[] {
  return (services?.queues ?? [])
    .filter(({ publishers, subscribers }) => (isOutput ? publishers : subscribers).includes(service))
    .map(({ name }) => name);
}

/** The causes of waits that last to the end of the run, each with the worst problem that it belongs to. */
function mapEndlessWaits(problems: readonly RecordedProblem[]): ReadonlyMap<WaitCause, RecordedProblem> {
  const owners = new Map<WaitCause, RecordedProblem>();
  for (const problem of problems)
    for (const waitCause of problem.evidence.waitCauses.filter(lastsToEnd))
      if (!owners.has(waitCause)) owners.set(waitCause, problem);
  return owners;
}

/**
 * The longest wait of a publisher and of a subscriber, if it is over the limit. The outage of a run also counts the
 * time before a client's next message was due, so it can be over the limit although no wait is.
 */
function selectLongWaits({ problems, result }: ScenarioRun, maxOutage: number): readonly CountedProblem[] {
  const waits = problems.filter(({ kind }) => kind === 'wait').toSorted((a, b) => b.size - a.size);
  const count = (problem: RecordedProblem | undefined, awaited: string, seconds: number): CountedProblem => ({
    kind: 'wait',
    ...(problem && locate(problem)),
    subjects: [awaited],
    ...NO_MESSAGES,
    ...describeLongWait(awaited === 'broker' ? undefined : problem, seconds, maxOutage),
  });
  const findAwaited = ({ service }: RecordedProblem): string => {
    const node = result.services?.nodes.find(({ name }) => name === service);
    if (node === undefined) return 'broker';
    return node.kind === 'publisher' ? 'confirm' : 'delivery';
  };
  const long = waits.filter(({ size }) => size > maxOutage);
  if (long.length > 0)
    return [...groupBy(long, findAwaited)].map(([awaited, own]) => count(own[0], awaited, own[0]!.size));
  const { seconds, end } = result.scorecard.outage;
  return end !== 'never' && seconds > maxOutage ? [count(waits[0], 'broker', seconds)] : [];
}

/** The first of several problems of one finding, with the queues and publishers of all. */
function joinProblems(alike: readonly CountedProblem[]): CountedProblem {
  const collect = (field: 'queues' | 'publishers'): readonly string[] => [
    ...new Set(alike.flatMap((each) => each[field])),
  ];
  return addQueues({ ...alike[0]!, publishers: collect('publishers') }, collect('queues'), 'other queue');
}

/**
 * True if two faults of nodes or links overlap. No cluster promises to recover from that by itself, but confirmed
 * messages must still be safe.
 */
function overlap(placed: readonly TimedFault[]): boolean {
  const ofNodes = placed.filter(({ fault }) => fault.nodes.length > 0);
  return ofNodes.some(({ fault, atUs }, nth) =>
    ofNodes
      .slice(nth + 1)
      .some((other) => other.atUs < atUs + fault.lastsUs && atUs < other.atUs + other.fault.lastsUs),
  );
}
