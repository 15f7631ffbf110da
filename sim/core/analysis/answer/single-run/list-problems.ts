/** Lists the problems of a run: each kind of damage at the service where it begins, with its causes. */
import { groupBy } from '../../../../model/kernel/get-or-insert.ts';
import { sumCounts } from '../../result/damage-cause.ts';
import {
  measureProblem,
  type ProblemCause,
  type ProblemKind,
  rankProblem,
  type RunProblem,
} from '../../result/problems.ts';
import type { RunResult } from '../../result/result.ts';
import {
  findOutcomeMeasure,
  isServiceDamage,
  type OwnDamage,
  type ServiceGraph,
  type ServiceNode,
  sumDamage,
} from '../../result/services.ts';
import { isSubstantial } from '../../result/substantial.ts';
import { findEnding } from '../../verdict/scorecard/scorecard.ts';
import { failsOn } from './failed-check.ts';
import type { TracedDamage } from './trace-damage.ts';
import { listWaitProblems, type WaitFacts } from './wait-problems.ts';

export interface ProblemFacts extends WaitFacts {
  readonly damages: readonly TracedDamage[];
}

/** Only this many problems keep their causes, because thousands of queues can have one each. */
const EXPLAINED_MAX = 100;

/** The worst first. Problems that are minor, planned or only follow from another one come after all others. */
export function listProblems(result: RunResult, facts: ProblemFacts): readonly RunProblem[] {
  const graph = result.services ?? { bin_seconds: 1, nodes: [], queues: [] };
  const ofMessages = [...listServiceDamage(graph, facts.damages), ...listQueueDamage(graph, facts.damages)];
  const endings = listEndings(result, facts);
  const weigh = ({ substantial, follows, planned }: RunProblem): number =>
    4 * Number(!substantial) + 2 * Number(follows !== undefined) + Number(planned === true);
  return [
    ...ofMessages,
    ...graph.nodes.flatMap(listConfirmTimeouts),
    ...listRunDamage(result, facts),
    ...listWaitProblems(result, facts, [...ofMessages, ...endings]),
    ...endings,
  ]
    .toSorted(
      (a, b) =>
        weigh(a) - weigh(b) ||
        rankProblem(a) - rankProblem(b) ||
        Number(measureProblem(b) > measureProblem(a)) - Number(measureProblem(b) < measureProblem(a)),
    )
    .map((problem, nth) => (nth < EXPLAINED_MAX ? problem : { ...problem, causes: [] }));
}

function groupByOutcome(own: readonly OwnDamage[]): ReadonlyMap<ProblemKind, readonly OwnDamage[]> {
  return groupBy(own.filter(isServiceDamage), ({ outcome }) => outcome as ProblemKind);
}

function listServiceDamage({ nodes }: ServiceGraph, damages: readonly TracedDamage[]): readonly RunProblem[] {
  const shares = groupBy(
    damages.flatMap((damage) => damage.owners.map((owner) => ({ damage, owner }))),
    ({ damage, owner }) => `${damage.entry.outcome}:${owner.name}`,
  );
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
    [...groupByOutcome(node.own)].map(([kind, own]): RunProblem => {
      const key = `${kind}:${node.name}`;
      const size = sumDamage(own);
      const ownShares = (shares.get(key) ?? []).toSorted((a, b) => b.owner.count - a.owner.count);
      const fails = ownShares.some(({ owner }) => owner.fails);
      const isOutput = node.kind === 'publisher' || own.every(({ place }) => place === 'publish');
      const heirs = [...new Set(inheritance.get(key)?.map(({ name }) => name))];
      // A server's failed calls follow from those of its caller, because both count the same calls.
      const caller = isOutput
        ? undefined
        : node.sources.find(({ name }) => failedCalls.has(`${kind}:${name}`));
      const causes = ownShares.map(({ damage, owner }) =>
        toProblemCause(damage, owner.is_estimate ? undefined : owner.count),
      );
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
        ...markChain(ownShares.map(({ damage }) => damage)),
        causes,
      };
    }),
  );
}

/** Damage to messages that had no subscriber. */
function listQueueDamage({ queues }: ServiceGraph, damages: readonly TracedDamage[]): readonly RunProblem[] {
  const unowned = damages.filter(({ isUnowned }) => isUnowned);
  return queues.flatMap(({ name, own: all }) =>
    [...groupByOutcome(all)].map(([kind, own]): RunProblem => {
      const traced = unowned.filter(({ entry }) => entry.outcome === kind && entry.queues.includes(name));
      const size = sumDamage(own);
      const isFailing = traced.some(({ hasFailed }) => hasFailed);
      return {
        key: `${kind}:queue:${name}`,
        kind,
        service: '',
        queue: name,
        size,
        substantial: isSubstantial(findOutcomeMeasure(own[0]!.outcome), size, isFailing),
        ...(isFailing && { fails: true }),
        ...markChain(traced),
        causes: traced.map((damage) =>
          toProblemCause(damage, damage.entry.queues.length > 1 ? undefined : damage.entry.count),
        ),
      };
    }),
  );
}

function listConfirmTimeouts({ name, confirm_timeouts: size = 0 }: ServiceNode): RunProblem | [] {
  if (size === 0) return [];
  const kind = 'confirm_timeouts';
  const substantial = isSubstantial('refused', size);
  return { key: `${kind}:${name}`, kind, service: name, is_output: true, size, substantial, causes: [] };
}

/** Lists what is only counted for the whole run: unroutable messages, interrupted handlers and redeliveries. */
function listRunDamage(
  { scorecard, messages }: RunResult,
  { damages, checked }: ProblemFacts,
): readonly RunProblem[] {
  const listTraced = (kind: ProblemKind) => damages.filter(({ entry }) => entry.outcome === kind);
  const sizes = [
    ['unroutable', scorecard.unroutable],
    ['interrupted', sumCounts(listTraced('interrupted').map(({ entry }) => entry))],
    ['redelivered', messages.redelivered],
  ] as const;
  return sizes.flatMap(([kind, size]): RunProblem | [] => {
    if (size === 0) return [];
    const fails = failsOn(checked, kind, []);
    const traced = listTraced(kind);
    // The causes of duplicates are added, because redeliveries that led to a duplicate have no entry of their own.
    const ofDuplicates = kind === 'redelivered' ? damages.filter(({ entry }) => entry.redeliveries) : [];
    const causes = [
      ...traced.map((damage) => toProblemCause(damage, damage.entry.count)),
      ...ofDuplicates.map((damage) => toProblemCause(damage, damage.entry.redeliveries)),
    ];
    return {
      key: kind,
      kind,
      service: '',
      size,
      substantial: isSubstantial(kind, size, fails),
      ...(fails && { fails }),
      ...markChain([...traced, ...ofDuplicates]),
      causes: causes.toSorted((a, b) => b.count! - a.count!),
    };
  });
}

function listEndings(
  { scorecard, answer, standstills: all }: RunResult,
  { lead }: ProblemFacts,
): readonly RunProblem[] {
  const { cause } = answer.columns?.find(({ column }) => column === 'ends') ?? {};
  return scorecard.ends.map((kind, nth) => {
    const stalls = all.filter((stall) => findEnding(stall) === kind);
    const isInChain = (lead?.stall && findEnding(lead.stall) === kind) || (nth === 0 && cause?.in_chain);
    // Only the worst ending has a traced cause, that of the column `ends`. The others use their stall's sentence.
    const {
      text = '',
      settings = [],
      faults = [],
      kind: causeKind = '',
    } = nth === 0 && cause ? cause : { text: stalls[0]!.cause && `${stalls[0]!.cause}.` };
    return {
      key: kind,
      kind,
      service: '',
      size: 1,
      substantial: true,
      subjects: [...new Set(stalls.flatMap(({ nodes, queues }) => (kind === 'queue_down' ? queues : nodes)))],
      ...(isInChain && { in_chain: true }),
      causes: [{ kind: causeKind, text, settings, faults, ...(isInChain && { in_chain: true }) }],
    };
  });
}

function markChain(damages: readonly TracedDamage[]): Pick<RunProblem, 'in_chain'> {
  return damages.some(({ entry }) => entry.in_chain !== undefined) ? { in_chain: true } : {};
}

function toProblemCause({ entry, steps }: TracedDamage, count: number | undefined): ProblemCause {
  const { kind, text, settings, decided_by: before, is_mixed: isMixed, in_chain: inChain } = entry;
  const { without_confirms: lacksConfirms, processed_max: processedMax, actor, hazard, rule, queues } = entry;
  return {
    kind,
    text,
    settings,
    actor,
    hazard,
    rule,
    queues,
    ...(before && { decided_by: before }),
    ...(entry.ended_at !== undefined && { ended_at: entry.ended_at }),
    ...(count !== undefined && { count }),
    ...(isMixed && { is_mixed: isMixed }),
    ...(lacksConfirms && { without_confirms: lacksConfirms }),
    ...(processedMax !== undefined && { processed_max: processedMax }),
    ...(entry.cause_number !== undefined && { number: entry.cause_number }),
    faults: steps,
    ...((inChain === 'messages' || inChain === 'cause') && { in_chain: true }),
  };
}
