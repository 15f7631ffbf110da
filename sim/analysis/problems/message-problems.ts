/** Lists the problems that are measured in messages, such as losses and duplicates. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { classifyGroup } from '../result/job-outcomes.ts';
import type { ProblemKind } from '../result/problem-order.ts';
import {
  type OwnDamage,
  type ServiceDamage,
  type ServiceNode,
  type ServiceOutcome,
  findOutcomeMeasure,
  isServiceDamage,
  sumDamage,
} from '../result/services.ts';
import { isSubstantial } from '../result/substantial.ts';
import type { JobGroup } from '../result/work.ts';
import { holdsDamage, holdsOnlyMessages } from './evidence.ts';
import {
  type FailedCheck,
  failsAt,
  failsOn,
  findCheckedWorkload,
  listFailedChecks,
} from './failed-checks.ts';
import type { ProblemDraft, ProblemFacts } from './problem.ts';

export function listMessageProblems(facts: ProblemFacts): readonly ProblemDraft[] {
  const placed = addUnplacedGroups([...listServiceDamage(facts), ...listQueueDamage(facts)], facts);
  return [...placed, ...facts.services.nodes.flatMap(listConfirmTimeouts), ...listRunDamage(facts)];
}

function groupByOutcome(own: readonly OwnDamage[]): ReadonlyMap<ProblemKind, readonly OwnDamage[]> {
  return groupBy(own.filter(isServiceDamage), ({ outcome }) => outcome as ProblemKind);
}

function listGroups(damage: readonly ServiceDamage[], { damagedWork }: ProblemFacts): readonly JobGroup[] {
  return [...new Set(damage.flatMap((entry) => damagedWork.get(entry)!.map(({ group }) => group)))];
}

function listServiceDamage(facts: ProblemFacts): readonly ProblemDraft[] {
  const { nodes } = facts.services;
  const failed = listFailedChecks(facts.checked, facts.services);
  const inheritance = groupBy(
    nodes.flatMap(({ name, inherited }) => inherited.map((each) => ({ ...each, name }))),
    ({ outcome, origin }) => `${outcome}:${origin}`,
  );
  const failedCalls = new Set(
    nodes.flatMap(({ name, own }) =>
      own.flatMap(({ outcome, place }) =>
        place === 'publish' && (outcome === 'timed out' || outcome === 'failed calls')
          ? `${outcome}:${name}`
          : [],
      ),
    ),
  );

  return nodes.flatMap((node) =>
    [...groupByOutcome(node.own)].map(([kind, own]): ProblemDraft => {
      const key = `${kind}:${node.name}`;
      const size = sumDamage(own);
      const groups = listGroups(own, facts);
      const fails = failsAt(node.name, own[0]!.outcome, groups, failed);
      const isOutput = node.kind === 'publisher' || own.every(({ place }) => place === 'publish');
      const heirs = [...new Set(inheritance.get(key)?.map(({ name }) => name))];
      // A server's failed calls follow from its caller's problem, because both count the same calls.
      const caller = isOutput
        ? undefined
        : node.sources.find(({ name }) => failedCalls.has(`${kind}:${name}`));
      return {
        key,
        kind,
        service: node.name,
        ...(isOutput && { is_output: true }),
        size,
        ...(size <= node.due && { of: node.due }),
        substantial: isSubstantial(findOutcomeMeasure(own[0]!.outcome), size, fails),
        ...(caller && { follows: `${kind}:${caller.name}` }),
        ...(heirs.length > 0 && { heirs }),
        ...(fails && { fails }),
        groups,
      };
    }),
  );
}

/** Damage to messages that had no subscriber. */
function listQueueDamage(facts: ProblemFacts): readonly ProblemDraft[] {
  return facts.services.queues.flatMap(({ name, own: all }) =>
    [...groupByOutcome(all).values()].map((own) =>
      createQueueProblem(own[0]!.outcome, name, sumDamage(own), listGroups(own, facts), facts),
    ),
  );
}

function createQueueProblem(
  outcome: ServiceOutcome,
  queue: string,
  size: number,
  groups: readonly JobGroup[],
  { checked }: ProblemFacts,
): ProblemDraft {
  const kind = outcome as ProblemKind;
  const fails = failsAt('', outcome, groups, listFailedChecks(checked).filter(isOfWholeRun));
  return {
    key: `${kind}:queue:${queue}`,
    kind,
    service: '',
    queue,
    size,
    substantial: isSubstantial(findOutcomeMeasure(outcome), size, fails),
    ...(fails && { fails }),
    groups,
  };
}

function isOfWholeRun({ check }: FailedCheck): boolean {
  return findCheckedWorkload(check) === undefined;
}

/**
 * Gives each damaged message a problem. Some are not a service's own damage: inherited ones belong to the problem of
 * their origin, and the rest, such as dead letters that cannot move on, to their queue.
 */
function addUnplacedGroups(drafts: readonly ProblemDraft[], facts: ProblemFacts): readonly ProblemDraft[] {
  const { work, messages, services } = facts;
  const byKey = new Map(drafts.map((draft) => [draft.key, draft]));
  const placed = new Set(drafts.flatMap(({ groups = [] }) => groups));
  const extend = (draft: ProblemDraft, groups: readonly JobGroup[]): void => {
    byKey.set(draft.key, { ...draft, groups: [...draft.groups!, ...groups] });
    for (const group of groups) placed.add(group);
  };
  for (const entry of services.nodes.flatMap(({ inherited }) => inherited)) {
    const origin = byKey.get(`${entry.outcome}:${entry.origin}`);
    if (origin)
      extend(
        origin,
        listGroups([entry], facts).filter((group) => !placed.has(group)),
      );
  }
  const rest = work.groups.filter((group) => !placed.has(group) && classifyGroup(group, messages) !== null);
  for (const groups of groupBy(
    rest,
    (group) => `${classifyGroup(group, messages)} ${group.queue}`,
  ).values()) {
    const first = groups[0]!;
    const draft = createQueueProblem(
      classifyGroup(first, messages)!,
      first.queue,
      facts.countMessages(groups),
      groups,
      facts,
    );
    const existing = byKey.get(draft.key);
    if (existing) extend({ ...existing, size: existing.size + draft.size }, groups);
    else byKey.set(draft.key, draft);
  }
  for (const waitCause of facts.waitCauses.filter(
    (each) => holdsOnlyMessages(each) && !holdsDamage(each, facts),
  )) {
    const draft = createQueueProblem('stuck', waitCause.queues[0] ?? '', waitCause.messages, [], facts);
    const existing = byKey.get(draft.key) ?? draft;
    byKey.set(draft.key, { ...existing, waitCauses: [...(existing.waitCauses ?? []), waitCause] });
  }
  return [...byKey.values()];
}

function listConfirmTimeouts({ name, confirm_timeouts: size = 0 }: ServiceNode): ProblemDraft | [] {
  if (size === 0) return [];
  const kind = 'confirm_timeouts';
  const substantial = isSubstantial('refused', size);
  return { key: `${kind}:${name}`, kind, service: name, is_output: true, size, substantial };
}

/** Lists what is only counted for the whole run: unroutable messages, interrupted handlers and redeliveries. */
function listRunDamage({
  scorecard,
  messages,
  interruptions,
  checked,
}: ProblemFacts): readonly ProblemDraft[] {
  const sizes = [
    ['unroutable', scorecard.unroutable],
    ['interrupted', [...interruptions.values()].reduce((sum, { handlers }) => sum + handlers, 0)],
    ['redelivered', messages.redelivered],
  ] as const;
  return sizes.flatMap(([kind, size]): ProblemDraft | [] => {
    if (size === 0) return [];
    const fails = failsOn(checked, kind, []);
    return {
      key: kind,
      kind,
      service: '',
      size,
      substantial: isSubstantial(kind, size, fails),
      ...(fails && { fails }),
    };
  });
}
