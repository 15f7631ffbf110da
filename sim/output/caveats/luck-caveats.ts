/** Caveats for a run that lost nothing: what only its timing, or chance, protected. */
import type { Scenario, Workload } from '../../scenario/model.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { getWorkloadClients } from '../../scenario/workload-clients.ts';
import { isFinalConsumer, isPublisher } from '../../scenario/workload-roles.ts';
import type { MessagesAtStake } from '../../analysis/result/measured-run.ts';
import type { MessageMetrics } from '../../analysis/result/result.ts';
import { list, formatCounted, formatNounWithNames, formatSubject, chooseVerb } from '../words/phrases.ts';
import { findVocabulary } from '../words/vocabulary.ts';
import { groupBy } from '../../kernel/get-or-insert.ts';
import { markAsLimits, type RunCaveat } from './run-caveat.ts';

export interface LuckFacts {
  readonly scenario: Pick<Scenario, 'workloads' | 'chaos'>;
  readonly byWorkload: ReadonlyMap<string, MessageMetrics>;
  readonly atStake?: readonly MessagesAtStake[] | undefined;
  /** True if a classic queue dead-lettered messages, which it does without confirms. */
  readonly hasUnconfirmedDeadLetters: boolean;
}

export function listLuckCaveats(facts: LuckFacts): readonly RunCaveat[] {
  const hasFault = facts.scenario.chaos.some(({ action }) => getVerb(action).kind !== 'harmless');
  return hasFault
    ? [
        ...describeStakes(facts.atStake ?? []),
        ...markAsLimits('a fault while unprotected messages are in flight', listUnprotected(facts)),
      ]
    : [];
}

export function describeStakes(stakes: readonly MessagesAtStake[]): readonly string[] {
  if (stakes.length === 0) return [];
  const [queues, nodes] = (['queue', 'node'] as const).map((key) => [
    ...new Set(stakes.map((each) => each[key])),
  ]);
  const messages = formatCounted(
    stakes.reduce((sum, each) => sum + each.messages, 0),
    'message',
  );
  return [
    `${formatSubject('queue', queues!)} had two leaders (a split-brain), and the side of ${list(nodes!)} was kept. If the other side wins, ${messages} that only this side had would be lost.`,
  ];
}

/** `fail` is drawn for each delivery, so a failed message that is delivered again usually succeeds. */
export function describeHealedFailures(
  workloads: readonly Workload[],
  byWorkload: LuckFacts['byWorkload'],
): readonly string[] {
  const names = workloads.flatMap((workload) => {
    const isRandom =
      'fail' in workload && workload.fail > 0 && workload.fail < 1 && workload.diesOfFailures !== true;
    const { delivered = 0, delivered_unique: unique = 0 } = byWorkload.get(workload.name) ?? {};
    return isRandom && workload.poison === undefined && delivered > unique ? [workload.name] : [];
  });
  if (names.length === 0) return [];
  return [
    `${formatSubject('consumer', names)} ${chooseVerb(names, 'fails', 'fail')} at random, so a redelivered message usually succeeds. If the same messages always fail, write "poison" instead of "fail".`,
  ];
}

function listUnprotected({ scenario, byWorkload, hasUnconfirmedDeadLetters }: LuckFacts): readonly string[] {
  const faults = scenario.chaos
    .map(({ action }) => action)
    .filter((action) => getVerb(action).kind !== 'harmless');
  const isOfCluster = faults.some((action) => !('workloads' in action));
  // A fault of one client endangers only that client's messages.
  const isExposed = (workload: Workload): boolean =>
    isOfCluster ||
    faults.some(
      (action) =>
        'workloads' in action &&
        [workload, ...getWorkloadClients(workload)].some(({ name }) => action.workloads.includes(name)),
    );
  const select = (holds: (workload: Workload) => boolean): readonly Workload[] =>
    scenario.workloads.filter((each) => holds(each) && isExposed(each));
  const unconfirmed = select(
    (each) =>
      isPublisher(each) &&
      !each.confirms &&
      each.transaction === undefined &&
      (byWorkload.get(each.name)?.published ?? 0) > 0,
  );
  const autoAcking = select((each) => isFinalConsumer(each) && each.ack === 'auto');
  const describe = (kind: string, workloads: readonly Workload[], gap: 'lacksConfirms' | 'autoAcks') =>
    [...groupBy(workloads, (each) => findVocabulary([each]))].map(([words, own]) => {
      const names = own.map(({ name }) => name);
      const [one, many] = words[gap];
      return `${formatNounWithNames(kind, names)} ${chooseVerb(names, one, many)}`;
    });
  const gaps = list([
    ...describe('publisher', unconfirmed, 'lacksConfirms'),
    ...describe('consumer', autoAcking, 'autoAcks'),
    isOfCluster && hasUnconfirmedDeadLetters ? 'classic queues dead-letter without confirms' : '',
  ]);
  // The caveat claims no loss, because only a run can show one. `Worse` names that run.
  return gaps === '' ? [] : [`Messages in flight are not protected: ${gaps}.`];
}
