/** Traces each outcome of a run's messages to its causes, and marks those that the chain already explains. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { SECOND_US } from '../../time.ts';
import type { LinkFacts } from '../result/chain.ts';
import { type DamageFault, sumCounts } from '../result/damage-shares.ts';
import type { ProblemCause } from '../result/problems.ts';
import { isSystem } from '../result/service-tree.ts';
import type { FoundProblem } from '../problems/problem.ts';
import { type DamagePart, listDamageParts } from '../causes/chain/damage-parts.ts';
import { loopsInQueue } from '../causes/chain/problem-tracer.ts';
import { addServices } from '../causes/chain/damaged-services.ts';
import { type PartCause, findCauseOfPart } from './cause-of-part.ts';
import { FEW_SHARE } from '../result/substantial.ts';
import { findDroppedInputFactor, findDuplicateFactor } from '../causes/factors/list-factors.ts';
import type { FoundChain } from '../result/diagnosis.ts';
import type { FoundFactor } from '../causes/factors/factor.ts';
import type { ProblemSymptom } from './symptoms.ts';
import type { StatingFacts } from './statements.ts';
import type { Unworded } from '../result/unworded.ts';

/** A cluster with thousands of queues can have a cause in each. The export of messages has them all. */
const CAUSES_PER_OUTCOME_MAX = 10;

/** Messages with one outcome and one cause. */
export interface TracedDamage {
  readonly part: DamagePart;
  /** Its `faults` are the steps of `chaos` to which the records lead, whatever the outcome. */
  readonly cause: ProblemCause<Unworded>;
  /** Present if the chain explains these very `messages` or `some` of them, or states the same `cause` for others. */
  readonly inChain: 'messages' | 'some' | 'cause' | undefined;
}

/** `unroutable` counts and explains those messages, which have no records. */
export function traceDamage(
  problems: readonly FoundProblem[],
  { chain, lead }: { readonly chain: FoundChain | undefined; readonly lead: ProblemSymptom | undefined },
  facts: StatingFacts,
  unroutable: { readonly count: number; readonly explain: () => PartCause },
): readonly TracedDamage[] {
  const ofUnroutable: DamagePart = {
    outcome: 'unroutable',
    count: unroutable.count,
    groups: [],
    queues: [],
    trace: () => ({ kind: 'unroutable' }),
  };
  const byOutcome = groupBy(
    [...addServices(listDamageParts(facts), facts), ...(unroutable.count > 0 ? [ofUnroutable] : [])],
    ({ outcome }) => outcome,
  );
  const faults = facts.explainer.listFaults();
  const inSystem = isSystem(facts.services);
  const failing = new Set(problems.flatMap(({ key, fails }) => (fails ? key : [])));
  const isFailing = ({ outcome, services = [] }: DamagePart): boolean =>
    inSystem && services.some(({ name }) => failing.has(`${outcome}:${name}`));
  const trace = (part: DamagePart): TracedDamage => {
    const { outcome, queues, without_confirms: lacksConfirms, processed_max: processedMax, number } = part;
    const found = part.trace();
    const {
      faults: traced = [],
      identity,
      ...stated
    } = findCauseOfPart(found, facts.statements, unroutable.explain, chain?.links ?? []);
    const links = (found.kind === 'chain' && found.chain?.links) || [];
    const inChain = metOtherFault(part, links, chain)
      ? undefined
      : compareWithChain(part, { ...stated, identity }, chain, lead, faults);
    const cause = {
      ...stated,
      ...(outcome === 'lost' &&
        !inChain &&
        addFactor(stated, findDroppedInputFactor(stated.kind, part, facts.explainer), facts)),
      ...(outcome === 'duplicates' &&
        !inChain &&
        addFactor(stated, findDuplicateFactor(links, part, facts.explainer), facts)),
      queues,
      ...(lacksConfirms && { without_confirms: lacksConfirms }),
      ...(processedMax !== undefined && { processed_max: processedMax }),
      ...(inSystem && number !== undefined && { number }),
      faults: listFaultsBehind(part, traced, links, facts),
      ...((inChain === 'messages' || inChain === 'cause') && { in_chain: true as const }),
    };
    return { part, cause, inChain };
  };
  return [...byOutcome.values()].flatMap((parts) =>
    parts
      .toSorted(
        (a, b) =>
          Number(isFailing(b)) - Number(isFailing(a)) ||
          Number(inSystem && isInherited(a)) - Number(inSystem && isInherited(b)) ||
          b.count - a.count,
      )
      .slice(0, CAUSES_PER_OUTCOME_MAX)
      .map(trace),
  );
}

/** The cause, followed by the factor if there is one. */
function addFactor(
  { text, settings }: Pick<PartCause, 'text' | 'settings'>,
  factor: FoundFactor | null,
  { statements }: StatingFacts,
): Pick<PartCause, 'text' | 'settings'> {
  if (factor === null) return { text, settings };
  return {
    text: statements.join(text, statements.add({ type: 'factor', factor: factor.statement })),
    settings: [...settings, ...factor.settings],
  };
}

/** A chain follows most of the messages. The records of the others can lead to further steps. */
function listFaultsBehind(
  { origins = [] }: DamagePart,
  traced: readonly DamageFault<Unworded>[],
  links: readonly LinkFacts[],
  { explainer, statements }: StatingFacts,
): readonly DamageFault<Unworded>[] {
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
    const isTraced = links.some(
      ({ key, fault, identity }) =>
        key &&
        fault?.line === line &&
        (label === undefined || rounds.some((round) => round.identity === identity)),
    );
    if (isTraced) return [];
    return own.flatMap(({ timeUs }) => rounds.findLast(({ time }) => time <= timeUs / SECOND_US) ?? []);
  });
  return [
    ...traced,
    ...[...new Set(others)].map(statements.addLink).map(({ fault, text }) => ({ ...fault!, text })),
  ].toSorted((a, b) => a.time - b.time);
}

function isInherited({ services }: DamagePart): boolean {
  return services?.length === 0;
}

function compareWithChain(
  part: DamagePart,
  { kind, actor, identity }: Pick<PartCause, 'kind' | 'actor'> & { readonly identity: string | undefined },
  chain: FoundChain | undefined,
  lead: ProblemSymptom | undefined,
  faults: readonly LinkFacts[],
): TracedDamage['inChain'] {
  const { outcome, count, groups, queues } = part;
  const links = chain?.links.filter((link) => link.key && link.kind === kind && link.actor === actor) ?? [];
  const isStated = links.some((link) => link.identity === identity);
  const isOfLead = groups.some((group) => lead?.groups?.includes(group));
  const explainsAll = chain?.share ? chain.share.messages === chain.share.of : count === lead?.count;
  if (links.length > 0 && hasOtherOrigins(part, chain!, faults))
    return isOfLead || isStated ? 'some' : undefined;
  if (isOfLead && (links.length > 0 || explainsAll)) return 'messages';
  if (isOfLead && count === chain?.share?.of) return 'some';
  if (outcome === 'unroutable' && lead?.column === outcome) return 'messages';
  // The headline of a wait counts the messages that it holds up.
  const waitCause = lead?.waitCause;
  if (waitCause?.kind === 'not_published' && outcome === 'never sent' && count === waitCause.messages)
    return 'messages';
  if (waitCause && outcome === 'circling' && queues.every((queue) => loopsInQueue(waitCause, queue)))
    return 'messages';
  if (!isStated) return undefined;
  // The chain does not explain the refusals of other publishers, because it cites its own ones' settings.
  const isOfOthers =
    lead?.groups !== undefined &&
    groups.some(
      ({ state, publishers }) =>
        state === 'refused' &&
        publishers.some((name) => !lead.groups!.some((group) => group.publishers.includes(name))),
    );
  if (isOfOthers) return undefined;
  const isStuck = outcome === 'stuck' || outcome === 'circling';
  return isStuck && queues.every((queue) => waitCause?.queues.includes(queue)) ? 'messages' : 'cause';
}

/** Calls time out in the same way whichever fault they meet, so only the steps tell their parts apart. */
function metOtherFault(
  { outcome }: DamagePart,
  links: readonly LinkFacts[],
  chain: FoundChain | undefined,
): boolean {
  if (outcome !== 'timed out') return false;
  const [own, shown] = [links, chain?.links ?? []].map((each) =>
    listStepLines(each.filter(({ key }) => key)),
  );
  return own!.join() !== shown!.join();
}

function listStepLines(links: readonly LinkFacts[]): readonly number[] {
  return links.flatMap(({ fault, repeated_at: repeated }) => repeated ?? fault?.line ?? []);
}

/**
 * True if more than a few of the part's messages may go back to a step outside the chain. If a cause names no
 * step, as when a client left, the latest step before it is assumed.
 */
function hasOtherOrigins(
  { origins = [] }: DamagePart,
  { links }: FoundChain,
  faults: readonly LinkFacts[],
): boolean {
  const lines = listStepLines(links);
  const others = origins.filter(({ cause }) => {
    if (cause === null || (cause.fault === null && lines.length === 0)) return false;
    const step = cause.fault ?? faults.findLast(({ time }) => time <= cause.timeUs / SECOND_US)?.fault;
    return step === undefined || !lines.includes(step.line);
  });
  return sumCounts(others) > FEW_SHARE * sumCounts(origins);
}
