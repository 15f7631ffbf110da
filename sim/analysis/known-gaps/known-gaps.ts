/**
 * The known gaps are the limits of the model that can hide damage. A check that would pass is inconclusive if its run
 * meets a gap whose damage the check forbids, until the scenario lists the gap under `accept`.
 */
import type { ExpectBlock, Expectations } from '../../scenario/expect-model.ts';
import type { Scenario } from '../../scenario/model.ts';
import { isFireAndForget } from '../../scenario/workload-roles.ts';
import type { JudgedRun } from '../checks/expectations.ts';
import { type JudgedCheck, makeCheckRemark, makeDemand } from '../checks/judged-check.ts';
import { countsDamage } from '../checks/named-damage.ts';
import { selectUpperLimits } from '../checks/upper-limits.ts';
import { type FoundGap, makeGapStatement } from '../notes/found-gap.ts';
import { type KnownGap, makeKnownGapStatement } from '../notes/known-gap.ts';
import type { Note } from '../notes/note.ts';
import type { GapFacts } from './gap-facts.ts';
import { findClientGaps } from './of-clients.ts';
import { findClusterGaps } from './of-cluster.ts';
import { findResourceGaps } from './of-resources.ts';

/** The columns, measures and metrics that each kind of damage raises. */
const RAISES: Readonly<Record<KnownGap['damage'], (metric: string) => boolean>> = {
  lasting: countsLastingDamage,
  loss: countsLastingDamage,
  duplicates: (metric) => ['duplicates', 'duplicated', 'processed_repeatedly'].includes(metric),
  repeated_deliveries: (metric) => metric === 'duplicated',
  waits: (metric) => /^outage$|^longest_|_latency_/.test(metric),
};

/** The notes that name a limit of the model which can hide damage. */
const OF_NOTES: Readonly<Partial<Record<Note['kind'], Omit<KnownGap, 'statement'>>>> = {
  losses_not_traced: { name: 'untraced_losses', damage: 'lasting' },
  boots_as_with_few_queues: { name: 'recovery_time', damage: 'waits' },
};

function countsLastingDamage(metric: string): boolean {
  return (
    countsDamage(metric) ||
    ['lost', 'unconfirmed', 'stuck', 'not_recovered', 'unprocessed', 'gone', 'oom_kills'].includes(metric)
  );
}

export function findKnownGaps(facts: GapFacts): readonly KnownGap[] {
  const noted = facts.notes.flatMap((note) => {
    const gap = OF_NOTES[note.kind];
    return gap === undefined ? [] : { ...gap, statement: makeKnownGapStatement('noted', note) };
  });
  return [...findClientGaps(facts), ...findClusterGaps(facts), ...findResourceGaps(facts), ...noted];
}

/** Selects the gaps whose damage would fail the check, whether the scenario accepts them or not. */
export function selectDecidingGaps(
  { expect, workloads }: Pick<Scenario, 'expect' | 'workloads'>,
  met: readonly KnownGap[],
): readonly FoundGap[] {
  if (expect === null) return [];
  return met
    .filter(({ damage }) => forbids(expect, damage, workloads.some(isFireAndForget)))
    .map((gap) => ({ kind: gap.name, line: expect.line, statement: makeGapStatement('knownGap', gap) }));
}

/** Adds an undecided check for each gap that the scenario does not accept. A run that has failed needs none. */
export function withholdPass(
  run: JudgedRun,
  expect: Expectations | null,
  gaps: readonly FoundGap[],
): JudgedRun {
  const open = gaps.filter(({ kind }) => expect?.allowedGaps?.includes(kind) !== true);
  if (open.length === 0 || run.checked.some(({ held }) => !held)) return run;
  const undecided = open.map((gap): JudgedCheck => ({
    line: gap.line!,
    path: ['expect'],
    expected: makeDemand('noGap', gap.kind),
    observed: 'unknown',
    held: false,
    isUndecided: true,
    impliedBy: 'default',
    gap: gap.kind,
    remarks: [makeCheckRemark('gap', gap)],
  }));
  return { ...run, checked: [...run.checked, ...undecided] };
}

function forbids(expect: Expectations, damage: KnownGap['damage'], lacksConfirms: boolean): boolean {
  const { otherDamage, guarantee, scorecard = [], openColumns = [] } = expect;
  if ([expect, ...expect.anyOf].flatMap(listLimitedMetrics).some(RAISES[damage])) return true;
  const allowsLoss = openColumns.includes('lost') && (!lacksConfirms || openColumns.includes('unconfirmed'));
  if (damage === 'loss' && allowsLoss) return guarantee !== undefined;
  if (damage === 'lasting' || damage === 'loss') return otherDamage !== 'any' || guarantee !== undefined;
  if (damage === 'duplicates' && guarantee?.name === 'exactly_once') return true;
  const named = [...scorecard.map(({ column }) => column), ...openColumns];
  return otherDamage === 'strict' && !named.some(RAISES[damage]);
}

function listLimitedMetrics(expect: ExpectBlock): readonly string[] {
  const { scorecard, services, messages, availability, workloads, queues, resources, outcomes } =
    selectUpperLimits(expect);
  const scoped = [...workloads, ...queues, ...resources].flatMap(({ figures }) => figures);
  return [
    ...scorecard.map(({ column }) => column),
    ...services.map(({ measure }) => measure),
    ...[...messages, ...availability, ...scoped, ...outcomes]
      .filter(({ bounds }) => bounds.length > 0)
      .map(({ figure }) => figure),
  ];
}
