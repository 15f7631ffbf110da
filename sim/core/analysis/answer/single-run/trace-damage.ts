/** Traces each outcome of a run's messages to its causes, and marks those that the chain already explains. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { SECOND_US } from '../../../../model/time.ts';
import type { Answer } from '../../result/answer.ts';
import type { Chain, ChainLink } from '../../result/chain.ts';
import type { CheckedExpectation } from '../../result/checked-expectation.ts';
import {
  type DamageCause,
  type DamagedService,
  type DamageFault,
  type DamageOutcome,
  sumCounts,
} from '../../result/damage-cause.ts';
import { refusalOutcomes } from '../../result/job-outcomes.ts';
import type { RunResult } from '../../result/result.ts';
import { isSystem } from '../../result/service-tree.ts';
import type { ServiceNode } from '../../result/services.ts';
import { type DamageMeasure, isSubstantial } from '../../result/substantial.ts';
import type { FoundImpact } from '../../verdict/impacts/impact.ts';
import { getColumn } from '../../verdict/scorecard/scorecard.ts';
import {
  type DamageFacts,
  type DamagePart,
  listDamageParts,
  traceRedeliveries,
} from '../../why/chain/damage-parts.ts';
import { loopsInQueue } from '../../why/chain/impact-tracer.ts';
import { addDroppedInput } from '../../why/factors/list-factors.ts';
import { FEW_SHARE } from '../../words/brief.ts';
import { formatWhy } from '../../words/why-lines.ts';
import { failsOn, findCheckedWorkload } from './failed-check.ts';
import { addServices } from '../../why/chain/damaged-services.ts';
import { narrowToRow } from './explained-row.ts';

/** Worst first. */
const OUTCOMES: ReadonlySet<DamageOutcome> = new Set([
  'lost',
  'dropped',
  'stuck',
  'circling',
  'unconfirmed',
  'parked',
  ...refusalOutcomes,
  'unroutable',
  'duplicates',
  'interrupted',
  'redelivered',
]);

/** A cluster with thousands of queues can have a cause in each. The export of messages has them all. */
const CAUSES_PER_OUTCOME_MAX = 10;

/** Redeliveries are no impact. If they are all that happened, "Why" has room for the events behind them. */
export function explainRedeliveries(result: RunResult, { seriesCells, explainer }: DamageFacts): RunResult {
  const { is_uneventful: isUneventful, ...answer } = result.answer;
  if (!isUneventful || !isSubstantial('redelivered', result.messages.redelivered)) return result;
  const { chain } = traceRedeliveries(
    seriesCells.filter(({ kind }) => kind === 'redelivered'),
    explainer,
  );
  return chain?.complete
    ? { ...result, answer: { ...answer, explains: null, chain, why: formatWhy(chain) } }
    : result;
}

/** Messages with one outcome and one cause. */
export interface TracedDamage {
  readonly entry: DamageCause;
  /** The services at which it began.  */
  readonly owners: readonly DamagedService[];
  /** True if some of the messages had no subscriber. */
  readonly isUnowned: boolean;
  /** True if an expectation of the whole run fails on these messages. */
  readonly hasFailed: boolean;
  /** The steps of `chaos` to which the records lead, whatever the outcome. */
  readonly steps: readonly DamageFault[];
}

export function traceDamage(
  result: RunResult,
  impacts: readonly FoundImpact[],
  facts: DamageFacts,
  checked: readonly CheckedExpectation[],
): readonly TracedDamage[] {
  const { answer } = result;
  const parts = [...addServices(listDamageParts(facts), facts), ...listUnroutable(answer, impacts)];
  const byOutcome = groupBy(parts, ({ outcome }) => outcome);
  const lead =
    answer.explains === null ? undefined : narrowToRow(impacts[answer.explains ?? 0], impacts, facts);
  const faults = facts.explainer.listFaults();
  const failed = listFailedChecks(checked, result);
  const inSystem = isSystem(result.services);
  const failing = new Set(
    parts.filter((part) => inSystem && part.services?.some((service) => failsAt(service, part, failed))),
  );
  return [...OUTCOMES].flatMap((outcome) =>
    (byOutcome.get(outcome) ?? [])
      .toSorted(
        (a, b) =>
          Number(failing.has(b)) - Number(failing.has(a)) ||
          Number(inSystem && isInherited(a)) - Number(inSystem && isInherited(b)) ||
          b.count - a.count,
      )
      .slice(0, CAUSES_PER_OUTCOME_MAX)
      .map((part): TracedDamage => {
        const {
          groups: _groups,
          origins: _origins,
          ranges: _ranges,
          publisher: _publisher,
          services: _services,
          cause_number: causeNumber,
          isUnowned = false,
          state,
          ...counts
        } = part;
        const { faults: traced = [], ...cause } = state();
        const inChain = compareWithChain(part, cause, answer, lead, faults);
        const owners = markServices(part, inChain === 'messages', lead, failed);
        const entry: DamageCause = {
          ...counts,
          ...(inSystem && part.services && { cause_number: causeNumber }),
          ...cause,
          ...(outcome === 'lost' && !inChain && addDroppedInput(cause, part, facts.explainer)),
          ...(inChain && { in_chain: inChain }),
        };
        const hasFailed = failsOn(checked, toMeasure(outcome), part.groups);
        const steps = listFaultsBehind(part, traced, facts);
        return { entry, owners, isUnowned, hasFailed, steps };
      }),
  );
}

/** A chain follows most of the messages. The records of the others can lead to further steps. */
function listFaultsBehind(
  { origins = [] }: DamagePart,
  traced: readonly DamageFault[],
  { explainer }: DamageFacts,
): readonly DamageFault[] {
  // Several steps can be written on one line, and one step can recur.
  const bySteps = groupBy(
    origins.flatMap(({ cause }) => cause?.fault ?? []),
    ({ line, label }) => `${line} ${label}`,
  );
  const others = [...bySteps.values()].flatMap((own) => {
    const { line, label } = own[0]!;
    const rounds = explainer.listFaults(
      (step) => step.line === line && (step.isDrawn || step.label === label),
    );
    const isTraced = traced.some(
      (each) => each.line === line && (label === undefined || rounds.some(({ text }) => text === each.text)),
    );
    if (isTraced) return [];
    return own.flatMap(({ timeUs }) => rounds.findLast(({ time }) => time <= timeUs / SECOND_US) ?? []);
  });
  return [...traced, ...[...new Set(others)].map(({ fault, text }) => ({ ...fault!, text }))].toSorted(
    (a, b) => a.time - b.time,
  );
}

function isInherited({ services }: DamagePart): boolean {
  return services?.length === 0;
}

interface FailedCheck {
  readonly check: CheckedExpectation;
  /** The service that it is about; undefined if it is about the whole run. */
  readonly node: ServiceNode | undefined;
}

function listFailedChecks(
  checked: readonly CheckedExpectation[],
  { services }: RunResult,
): readonly FailedCheck[] {
  const nodes = new Map(
    services?.nodes.flatMap((node) => node.workloads.map((name) => [name, node] as const)),
  );
  return checked
    .filter(({ held }) => !held)
    .map((check) => {
      const workload = findCheckedWorkload(check);
      return { check, node: workload === undefined ? undefined : nodes.get(workload) };
    });
}

function failsAt(
  service: DamagedService,
  { outcome, groups, redeliveries = 0 }: DamagePart,
  failed: readonly FailedCheck[],
): boolean {
  const reaches = ({ name, inherited }: ServiceNode): boolean =>
    name === service.name ||
    inherited.some((each) => each.origin === service.name && each.outcome === outcome);
  const own = failed.filter(({ node }) => node === undefined || reaches(node)).map(({ check }) => check);
  return failsOn(own, toMeasure(outcome), groups) || (redeliveries > 0 && failsOn(own, 'redelivered', []));
}

function markServices(
  part: DamagePart,
  isInChain: boolean,
  lead: FoundImpact | undefined,
  failed: readonly FailedCheck[],
): readonly DamagedService[] {
  const { services = [], outcome } = part;
  // A caller and its server both count a failed call.
  const isOfCalls = outcome === 'timed out' || outcome === 'failed calls';
  return services.map((service) => {
    const isExplained = isInChain && (isOfCalls || (lead?.row?.node.name ?? service.name) === service.name);
    return {
      ...service,
      ...(isExplained && { in_chain: true }),
      ...(failsAt(service, part, failed) && { fails: true }),
    };
  });
}

function toMeasure(outcome: DamageOutcome): DamageMeasure {
  return outcome === 'unroutable' || outcome === 'interrupted' || outcome === 'redelivered'
    ? outcome
    : getColumn(outcome);
}

/** Builds the entry for unroutable messages from their impact, because they have no group of jobs. */
function listUnroutable({ columns = [] }: Answer, impacts: readonly FoundImpact[]): readonly DamagePart[] {
  const count = impacts.find(({ column }) => column === 'unroutable')?.count;
  const cause = columns.find(({ column }) => column === 'unroutable')?.cause;
  if (count === undefined || !cause) return [];
  const { kind, text, settings, hazard, rule } = cause;
  return [
    {
      outcome: 'unroutable',
      count,
      groups: [],
      queues: [],
      state: () => ({ kind, actor: '', text, settings, hazard, rule }),
    },
  ];
}

function compareWithChain(
  part: DamagePart,
  { kind, actor, text }: Pick<DamageCause, 'kind' | 'actor' | 'text'>,
  { chain }: Answer,
  lead: FoundImpact | undefined,
  faults: readonly ChainLink[],
): DamageCause['in_chain'] {
  const { outcome, count, groups, queues } = part;
  const links = chain?.links.filter((link) => link.key && link.kind === kind && link.actor === actor) ?? [];
  const measure = toMeasure(outcome);
  const isOfLead = chain?.column === measure || groups.some((group) => lead?.groups?.includes(group));
  const explainsAll = chain?.share ? chain.share.messages === chain.share.of : count === lead?.count;
  if (links.length > 0 && hasOtherOrigins(part, chain!, faults))
    return isOfLead || links.some((link) => link.text === text) ? 'some' : undefined;
  if (isOfLead && (links.length > 0 || explainsAll)) return 'messages';
  if (isOfLead && count === chain?.share?.of) return 'some';
  if (outcome === 'unroutable' && lead?.column === outcome) return 'messages';
  // The headline of a stall counts the messages that it holds up.
  const stall = lead?.stall;
  if (stall?.kind === 'not_published' && outcome === 'never sent' && count === stall.messages)
    return 'messages';
  if (stall && outcome === 'circling' && queues.every((queue) => loopsInQueue(stall, queue)))
    return 'messages';
  if (!links.some((link) => link.text === text)) return undefined;
  // The chain does not explain the refusals of other publishers, because it cites its own ones' settings.
  const isOfOthers =
    lead?.groups !== undefined &&
    groups.some(
      ({ state, publishers }) =>
        state === 'refused' && publishers.some((name) => !lead.clients.includes(name)),
    );
  if (isOfOthers) return undefined;
  return measure === 'stuck' && queues.every((queue) => stall?.queues.includes(queue)) ? 'messages' : 'cause';
}

function listStepLines(links: readonly ChainLink[]): readonly number[] {
  return links.flatMap(({ fault, repeated_at: repeated }) => repeated ?? fault?.line ?? []);
}

/**
 * True if more than a few of the part's messages may go back to a step outside the chain. If a cause names no
 * step, as when a client left, the latest step before it is assumed.
 */
function hasOtherOrigins(
  { origins = [] }: DamagePart,
  { links }: Chain,
  faults: readonly ChainLink[],
): boolean {
  const lines = listStepLines(links);
  const others = origins.filter(({ cause }) => {
    if (cause === null || (cause.fault === null && lines.length === 0)) return false;
    const step = cause.fault ?? faults.findLast(({ time }) => time <= cause.timeUs / SECOND_US)?.fault;
    return step === undefined || !lines.includes(step.line);
  });
  return sumCounts(others) > FEW_SHARE * sumCounts(origins);
}
