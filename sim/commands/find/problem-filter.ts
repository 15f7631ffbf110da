/**
 * Selects the problems of a run that count in a search. A killed node may lose 3 confirmed messages, nack 20 and make a
 * consumer wait for 8 s. The run lists all three, and only the loss counts:
 *
 *   lost, dropped, parked   always, except poison messages in a dead-letter queue
 *   stuck, endless waits    unless the faults excuse them, or the run without faults has them too
 *   wait, duplicates        only beyond `--max-outage`, or with `--duplicates`
 *   failed expectations     only if nothing else counts
 *
 * A problem with several recorded causes counts once for each, because each may need its own fix. No sentence is read
 * or written here: describe-problem.ts words what was selected.
 */
import { hasReachedLimit } from '../../analysis/result/check-verdict.ts';
import type { DescribedCause, RecordedCause } from '../../analysis/causes/chain/cause-list.ts';
import { judgeDamage } from '../../analysis/checks/judge-damage.ts';
import { identifyCheck, type JudgedCheck } from '../../analysis/checks/judged-check.ts';
import { compareTraits, type ProblemTraits } from '../../analysis/problems/problem-traits.ts';
import {
  type AnalysedProblem,
  listCauses,
  mapEndlessWaits,
  selectColumn,
} from '../../analysis/problems/problem.ts';
import { findUnawarePublishers } from '../../analysis/problems/unaware-publishers.ts';
import { isContained } from '../../analysis/result/ordering.ts';
import { findProblemColumn } from '../../analysis/result/problem-column.ts';
import { isBadEnding } from '../../analysis/result/problems.ts';
import type { AnalysedResult } from '../../analysis/result/result.ts';
import {
  type MeasuredWaitCause,
  type WaitCause,
  listConcerned,
  listWaitingWorkloads,
} from '../../analysis/result/wait-cause.ts';
import type { JobGroup } from '../../analysis/result/work.ts';
import { findGroupColumn } from '../../analysis/scorecard/scorecard.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { HandlerModules } from '../../scenario/files/handler-modules.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isSubscriber } from '../../scenario/workload-roles.ts';
import {
  type LongWait,
  type ProblemIdentity,
  type SelectedProblem,
  toFindingKey,
} from './counted-problem.ts';
import { createQueueClassifier } from './queue-classes.ts';
import type { TimedFault } from './stage.ts';

export interface FilterOptions {
  /** Seconds that a client may have to wait; null: no limit. */
  readonly maxOutage: number | null;
  readonly duplicates: boolean;
  /** The handler modules of the searched scenario, for loading its variants. */
  readonly handlers?: HandlerModules;
}

/** What the filter reads of a run, with or without its sentences. */
interface FilteredRun<Cause = RecordedCause, Wait = MeasuredWaitCause> {
  readonly result: AnalysedResult;
  readonly problems: readonly AnalysedProblem<Cause, Wait>[];
  readonly judgement: { readonly checked: readonly JudgedCheck[] };
}

/** Filters the runs of one scenario. It hands their causes on as they are, so that a caller can word them. */
export class ProblemFilter<
  Cause extends RecordedCause & { readonly parts?: readonly Cause[] } = DescribedCause,
  Wait extends MeasuredWaitCause = WaitCause,
> {
  /** The publishers that never learn of a loss. */
  private readonly unaware: ReadonlySet<string>;
  /** What also happens without a fault does not count against other runs. */
  private usual: FilteredRun | null = null;

  constructor(
    private readonly scenario: Scenario,
    private readonly options: FilterOptions,
    private readonly classifyQueue = createQueueClassifier(scenario),
  ) {
    this.unaware = findUnawarePublishers(scenario.workloads);
  }

  setBaseline(run: FilteredRun): void {
    this.usual = run;
  }

  /** Worst first, one for each finding. `placed` are the faults of the run. */
  select(
    run: FilteredRun<Cause, Wait>,
    placed: readonly TimedFault[],
  ): readonly SelectedProblem<Cause, Wait>[] {
    if (run.problems.some(({ kind }) => kind === 'incomplete')) return [];
    // A limit in the trial of routes leaves open how the run ends, but not what it has lost.
    const isEndKnown = !hasReachedLimit(run.result);
    const { maxOutage, duplicates } = this.options;
    const columns = judgeDamage(run.result, {
      outage: maxOutage ?? Infinity,
      duplicates: duplicates ? 0 : Infinity,
    });
    const mustRecover =
      isEndKnown && !overlap(placed) && placed.every(({ fault }) => fault.isPermanent !== true);
    const mustFinish = mustRecover && placed.every(({ fault }) => fault.gone.length === 0);
    const select = (column: (typeof columns)[number]): readonly AnalysedProblem<Cause, Wait>[] =>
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
    const all = counted.length > 0 ? counted : this.selectFailures(run);
    return [...groupBy(all, toFindingKey).values()].map(joinProblems);
  }

  /** The expectations that fail in this run, but not without a fault. */
  selectFailures({ result, judgement }: FilteredRun): readonly SelectedProblem<never, never>[] {
    const usual = this.usual?.result.failure_keys ?? [];
    return result.failures.flatMap((failure, failureIndex) => {
      const key = result.failure_keys[failureIndex]!;
      if ((failure.gap ?? failure.limit) !== undefined || failure.by_default || usual.includes(key))
        return [];
      const check = judgement.checked.find((each) => identifyCheck(each) === key);
      // Without a check, a step has not happened. Its key has its line, which changes when a scenario is minimised.
      const subject = check ? key : 'step';
      return {
        kind: 'expectation' as const,
        // A missing value means that publishing has stopped, which is a different finding.
        subjects: check?.observed === null ? [subject, 'nothing'] : [subject],
        ...NO_MESSAGES,
        basis: { failureIndex },
      };
    });
  }

  /** The recorded causes of lost, stranded or duplicated messages. */
  private selectCauses(
    problem: AnalysedProblem<Cause, Wait>,
    { result }: FilteredRun<Cause, Wait>,
  ): readonly SelectedProblem<Cause, Wait>[] {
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
        basis: { cause },
      };
    });
  }

  /**
   * A run joins the same cause in many queues. It is taken apart, so that a queue's finding does not depend on how many
   * other queues the cluster has. Unconfirmed messages only count if their publisher cannot know that they failed.
   */
  private listOwnCauses({ kind, evidence }: AnalysedProblem<Cause, Wait>): readonly Cause[] {
    const outcome = kind === 'duplicates' ? 'duplicated' : findProblemColumn(kind);
    const isOwn = ({ queues }: Cause): boolean => evidence.groups.some(({ queue }) => queues.includes(queue));
    return evidence.causes
      .filter((cause) => cause.outcome === outcome)
      .flatMap((cause) => (cause.parts?.some(isOwn) ? cause.parts.filter(isOwn) : cause))
      .filter(
        ({ isConfirmed, publishers }) =>
          kind === 'duplicates' || isConfirmed || publishers.some((name) => this.unaware.has(name)),
      );
  }

  /** The messages of a problem for which neither a cause nor an endless wait stands, by their reason and queue. */
  private selectUnexplained(
    problem: AnalysedProblem<Cause, Wait>,
    run: FilteredRun<Cause, Wait>,
  ): readonly SelectedProblem<Cause, Wait>[] {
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
        subjects: areDeadLetters ? [] : this.listClasses(queues),
        hazard: areDeadLetters ? DEAD_LETTER_HAZARD : '',
        messages: own.reduce((sum, { jobs }) => sum + jobs, 0),
        queues,
        publishers: [...new Set(own.flatMap(({ publishers }) => publishers))],
        basis: { groups: own },
      };
    });
  }

  /** True if an endless wait stands for these messages, or if their consumers do not keep up without a fault either. */
  private isExcusedBacklog({ reason, queue }: JobGroup, { problems }: FilteredRun<Cause, Wait>): boolean {
    const isHeldUp = [...mapEndlessWaits(problems).keys()].some(
      ({ queues }) => queues.length === 0 || queues.includes(queue),
    );
    if (isHeldUp || reason === 'unreachable' || reason === 'unattended') return true;
    const usual = reason === 'circling' ? [] : (this.usual?.result.work.groups ?? []);
    return usual.some((group) => group.reason === reason && group.queue === queue);
  }

  /** If a fault has removed nodes for good, their own clients may wait for ever. */
  private selectEndlessWaits(
    run: FilteredRun<Cause, Wait>,
    placed: readonly TimedFault[],
  ): readonly SelectedProblem<Cause, Wait>[] {
    const { result, problems } = run;
    const gone = new Set(placed.flatMap(({ fault }) => fault.gone));
    const frozen = new Set(placed.flatMap(({ fault }) => (fault.isStalled ? fault.nodes : [])));
    const stranded = new Set(
      listCauses(selectColumn(problems, 'stuck')).flatMap(({ outcome, queues }) =>
        outcome === 'stuck' ? queues : [],
      ),
    );
    const counts = ({ kind }: AnalysedProblem<Cause, Wait>, { hazard, nodes, queues }: Wait): boolean => {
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
  private isUsual(waitCause: Wait): boolean {
    const names = listConcerned(waitCause);
    return (this.usual?.problems ?? [])
      .flatMap(({ evidence }) => evidence.waitCauses)
      .some(
        (usual) => usual.kind === waitCause.kind && listConcerned(usual).some((name) => names.includes(name)),
      );
  }

  private toEndlessWait(
    problem: AnalysedProblem<Cause, Wait>,
    waitCause: Wait,
    result: AnalysedResult,
  ): SelectedProblem<Cause, Wait> {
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
      basis: { waitCause },
    };
  }

  private listClasses(queues: readonly string[]): readonly string[] {
    return [...new Set(queues.map((queue) => this.classifyQueue(queue)))].toSorted();
  }
}

/** RabbitMQ does not retry dead-lettering. */
const DEAD_LETTER_HAZARD = 'HAZ-27';

const NO_MESSAGES = { hazard: '', messages: 0, queues: [], publishers: [] } as const;

function locate({ key, size }: AnalysedProblem): Pick<ProblemIdentity, 'inRun'> {
  return { inRun: { key, size } };
}

/** The queues for which the messages of a problem were meant: those that its service publishes to, or consumes. */
function listServiceQueues(
  { service, is_output: isOutput }: AnalysedProblem,
  { services }: AnalysedResult,
): readonly string[] {
  return (services?.queues ?? [])
    .filter(({ publishers, subscribers }) => (isOutput ? publishers : subscribers).includes(service))
    .map(({ name }) => name);
}

/**
 * The longest wait of a publisher and of a subscriber, if it is over the limit. The outage of a run also counts the
 * time before a client's next message was due, so it can be over the limit although no wait is.
 */
function selectLongWaits(
  { problems, result }: FilteredRun,
  limitSeconds: number,
): readonly SelectedProblem<never, never>[] {
  const waits = problems.filter(({ kind }) => kind === 'wait').toSorted((a, b) => b.size - a.size);
  const count = (
    problem: AnalysedProblem | undefined,
    seconds: number,
    client?: LongWait['client'],
  ): SelectedProblem<never, never> => ({
    kind: 'wait',
    ...(problem && locate(problem)),
    subjects: [client?.awaited ?? 'broker'],
    ...NO_MESSAGES,
    basis: { longWait: { ...(client && { client }), seconds, limitSeconds } },
  });
  const findClient = ({ service }: AnalysedProblem): LongWait['client'] => {
    const node = result.services?.nodes.find(({ name }) => name === service);
    return node && { name: service, awaited: node.kind === 'publisher' ? 'confirm' : 'delivery' };
  };
  const long = waits.filter(({ size }) => size > limitSeconds);
  if (long.length > 0)
    return [...groupBy(long, (each) => findClient(each)?.awaited).values()].map(([longest]) =>
      count(longest, longest!.size, findClient(longest!)),
    );
  const { seconds, end } = result.scorecard.outage;
  return end !== 'never' && seconds > limitSeconds ? [count(waits[0], seconds)] : [];
}

/** The first of several problems of one finding, with the queues and publishers of all. */
function joinProblems<Cause, Wait>(
  alike: readonly SelectedProblem<Cause, Wait>[],
): SelectedProblem<Cause, Wait> {
  const collect = (field: 'queues' | 'publishers'): readonly string[] => [
    ...new Set(alike.flatMap((each) => each[field])),
  ];
  const first = alike[0]!;
  const queues = collect('queues');
  return {
    ...first,
    publishers: collect('publishers'),
    queues,
    otherQueues: queues.length - first.queues.length,
  };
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
