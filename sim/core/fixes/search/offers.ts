/** The candidates against one damage of one run: cited settings, the catalog's preventions, and the standard setup. */
import type { SetupPart } from '../../../model/catalog/rules/companions.ts';
import type { PreventionKind } from '../../../model/catalog/rules/preventions.ts';
import { isDeadline } from '../../../model/catalog/rules/setting-purposes.ts';
import { groupBy } from '../../../model/kernel/get-or-insert.ts';
import { measureDamage } from '../../analysis/result/ordering.ts';
import { findExplainedEffect } from '../../analysis/result/stated-effect.ts';
import { readMeasure } from '../../analysis/verdict/index.ts';
import type { Scenario } from '../../scenario/model.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { isPublisher } from '../../scenario/workload-roles.ts';
import { listCandidates } from '../candidates/candidates.ts';
import type { Plan } from '../candidates/complete.ts';
import { listLaterFeatures } from '../candidates/later-features.ts';
import { listKhepriUpgrades, listLargerClusters, listShorterTimeouts } from '../candidates/options.ts';
import { switchStrategy, STRATEGY_KEY } from '../candidates/recipes.ts';
import { type MissingParts, staggerMaintenance } from '../candidates/standard-setup.ts';
import { QUEUE_TYPE_KEYS } from '../candidates/to-quorum.ts';
import {
  type Edit,
  type Edits,
  findIntent,
  identifyEdits,
  isCorrection,
  isEssential,
  isNewLimit,
  isOfClients,
  listChanges,
  sets,
} from '../edits/edit.ts';
import { LONG_OUTAGE_S } from '../measures/run-metrics.ts';
import type { Trials, TriedRun } from '../trials/trials.ts';
import { type GoalMeasure, failureMeasures, goalMeasures } from './compare.ts';
import type { FixCandidate, FixDisruption } from './search-terms.ts';
import { findCauseKind, toScorecardColumn } from './sizes.ts';
import { admitMove, type OfferedMove } from './vetoes.ts';

/**
 * Only a `fix` is always patched. A `choice` changes what the application is meant to do. A `stopgap` keeps this fault
 * from being noticed. A `redesign` is an upgrade, or makes a cluster of a single node. An `option` is never patched.
 */
export type OfferKind = 'fix' | 'choice' | 'stopgap' | 'redesign' | 'option';

export interface OfferContext extends Omit<OfferedMove, 'edit' | 'asWritten' | 'hasChoice' | 'isAlone'> {
  readonly trials: Trials;
  /** Null unless a node or a link fails. */
  readonly parts: MissingParts | null;
  readonly kinds: readonly OfferKind[];
}

const FAILOVER: readonly SetupPart[] = [
  'health_checks',
  'every_address',
  'publisher_timeout',
  'heartbeat',
  'consumer_timeout',
  'quorum_queues',
];

/** The parts of the standard setup that can matter to each damage, the most usual first. */
const PARTS: Readonly<Partial<Record<GoalMeasure, readonly SetupPart[]>>> = {
  lost: ['republishing', 'manual_acks', 'stored_offset', 'quorum_queues', 'safe_dead_lettering'],
  // A stream refuses a consumer with automatic acknowledgements.
  stuck: [...FAILOVER, 'manual_acks'],
  down: ['quorum_queues'],
  // A paused or restarted node takes its clients and its mirrors with it.
  split: ['every_address', 'quorum_queues'],
  not_recovered: FAILOVER,
  unconfirmed: ['health_checks', 'republishing', 'every_address', 'publisher_timeout', 'quorum_queues'],
  expectations: ['republishing', 'manual_acks', ...FAILOVER],
  outage: FAILOVER,
  refused: ['health_checks', 'republishing', 'every_address'],
};

/** What helps against a damage whatever its cause. */
export const LAST_RESORTS: Readonly<Partial<Record<GoalMeasure, PreventionKind>>> = {
  duplicates: 'idempotent_consumer',
  refused: 'keep_unsent',
};

/** Large topologies offer dozens of values for a key such as `routing_key`. */
const VALUES_MAX = 4;

/** The limit of a workload needs the cure of the damage that has broken it. */
export function findOfferMeasure(measure: GoalMeasure, { impacts }: TriedRun): GoalMeasure {
  if (measure !== 'expectations') return measure;
  const { column } = impacts.find(({ failsWorkload }) => failsWorkload) ?? {};
  return goalMeasures.find((each) => each === column) ?? measure;
}

export function offerCandidates(context: OfferContext): readonly FixCandidate<Edits>[] {
  const { scenario, kinds } = context;
  const asWritten = context.trials.scenario;
  const ofCauses = listCauseMoves(context);
  const hasChoice = ofCauses.some((move) => findIntent(move) !== undefined);
  const admit = (moves: Plan, isAlone = false, setup = scenario): Plan =>
    moves
      .map((move) => admitMove(move, { ...context, scenario: setup, asWritten, hasChoice, isAlone }))
      .filter((move) => move.length > 0 && kinds.includes(classifyOffer(move, scenario)));
  const { parts, nodes, strategies } = listStandardMoves(context);
  const singles = limitValues(admit([...ofCauses, ...parts, ...strategies, ...nodes], true));
  const standard = admit([...parts, ...strategies.slice(0, 1)]);
  const grown = context.trials.apply(listChanges([...context.taken, ...nodes.flat()])) ?? scenario;
  const cited = limitValues(
    singles.filter(
      ([edit]) => (isCorrection(edit!) || edit!.isCited) && edit!.cost !== 'high' && !edit!.drawback,
    ),
    1,
  );
  const corrections = cited.filter(([edit]) => isCorrection(edit!) || isEssential(edit!));
  // Two defects can each cause the same damage, so that neither change gains anything alone.
  const bundles = [
    corrections,
    cited,
    [...corrections, ...standard.filter((move) => move.every(isOfClients))],
    [...corrections, ...standard],
    admit(nodes).length === 0
      ? []
      : [...corrections, ...admit([...parts, ...nodes, ...strategies.slice(0, 1)], false, grown)],
    // The catalog's strategy may be one that only a third node allows.
    admit(nodes).length > 0 && ofCauses.some(([edit]) => edit!.key === STRATEGY_KEY)
      ? admit(
          [
            ...limitValues(
              ofCauses.filter(([edit]) => edit!.prevention !== undefined),
              1,
            ),
            ...nodes,
          ],
          false,
          grown,
        )
      : [],
  ].filter(({ length }) => length > 1);
  // One line in a proxy comes before the same edit in each of its clients.
  const ofProxies = singles.filter(([edit]) =>
    context.parts?.health_checks.some(({ target }) => target === edit!.target),
  );
  return [
    ...ofProxies.map((move) => ({ ...toCandidate(move, scenario), isCited: true })),
    ...singles
      .filter((move) => !ofProxies.includes(move))
      .toSorted((a, b) => rankCatch(a, scenario) - rankCatch(b, scenario))
      .map((move) => toCandidate(move, scenario)),
    ...bundles.map((moves) => ({
      moves: moves.toReversed(),
      disruption: rateDisruption(moves.flat()),
      isCited: moves === corrections,
    })),
    ...(kinds.includes('option') ? listOptions(context) : []).map((edit) => toCandidate([edit], scenario)),
  ];
}

function listOptions({ trials, scenario, taken, run, measure, parts }: OfferContext): Edits {
  if (parts === null) return [];
  const isLong = measure === 'outage' && readMeasure(run.result.scorecard, measure) >= LONG_OUTAGE_S;
  return [
    ...(measure === 'split' ? listKhepriUpgrades(trials, scenario, taken) : []),
    ...(isLong ? listShorterTimeouts(scenario, run) : []),
    ...(isLong || measure === 'down' ? listLargerClusters(scenario) : []),
  ].filter((edit) => !taken.some(({ target }) => target === edit.target));
}

function listCauseMoves({ scenario, run, measure, trials, kinds }: OfferContext): Plan {
  const lastResort = LAST_RESORTS[measure];
  const own = listCandidates(scenario, focusOnDamage(run, measure), lastResort && [lastResort]);
  // What fails messages often lies behind another effect, such as the outage that let them expire.
  const others = failureMeasures.includes(measure)
    ? Object.values({ ...listCandidates(scenario, run) }).flat()
    : [];
  const staggered = staggerMaintenance(scenario);
  return [
    ...(staggered ? [[staggered]] : []),
    ...own.preventions.filter(([edit]) => edit!.isCited),
    ...own.cited.filter(([edit]) => edit!.isWritten),
    ...own.preventions,
    ...own.cited,
    ...others.filter(([edit]) => edit!.key !== STRATEGY_KEY),
    ...(kinds.includes('redesign') ? listLaterFeatures(trials) : []),
  ];
}

/** The run with only the causes of this damage. */
function focusOnDamage(run: TriedRun, measure: GoalMeasure): TriedRun {
  const column = toScorecardColumn(measure);
  if (column === undefined) return run;
  const { result } = run;
  const { chain: _, ...unexplained } = result.answer;
  const isExplained = findExplainedEffect(result.answer)?.column === column;
  const impacts = run.impacts.filter((impact) => impact.column === column);
  const main = result.answer.columns?.find((each) => each.column === column);
  const further = (result.answer.damages ?? []).filter(({ outcome }) => outcome === measure);
  const answer = {
    ...(isExplained ? result.answer : { ...unexplained, hazard: '' }),
    columns: main
      ? [
          main,
          ...further.map(({ kind, settings, hazard }) => ({
            ...main,
            cause: main.cause && { ...main.cause, kind, settings, hazard },
          })),
        ]
      : [],
  };
  return {
    ...run,
    impacts,
    causes: [
      ...impacts.flatMap(({ causes }) => causes),
      ...run.causes.filter(({ outcome }) => outcome === column),
    ],
    result: { ...result, answer, standstills: impacts.flatMap(({ stall }) => stall ?? []) },
  };
}

function listStandardMoves({
  scenario,
  run,
  measure,
  parts,
}: OfferContext): Readonly<Record<'parts' | 'nodes' | 'strategies', Plan>> {
  // No setup shortens the downtime that the scenario gives to a client.
  if (parts === null || findCauseKind(run.result, measure) === 'wait_process_restart')
    return { parts: [], nodes: [], strategies: [] };
  const { lost } = run.result.scorecard;
  // No publisher sends again what the broker has confirmed.
  const wasConfirmed = measure === 'lost' && (measureDamage(run.result).confirmedLost ?? 0) >= lost;
  const names = (PARTS[measure] ?? []).filter((name) => name !== 'republishing' || !wasConfirmed);
  const isSplit = run.result.scorecard.ends.includes('partitioned');
  return {
    parts: names.map((name) => parts[name].map((edit) => ({ ...edit, milder: [] }))),
    nodes: names.includes('quorum_queues') || isSplit ? [parts.odd_nodes] : [],
    strategies: (isSplit ? ['pause_minority', 'autoheal'] : []).map((name) => switchStrategy(scenario, name)),
  };
}

/** Without repeats, and with the first few values of each key. */
function limitValues(moves: Plan, most = VALUES_MAX): Plan {
  const distinct = [...groupBy(moves, identifyEdits).values()].map(([first]) => first!);
  const byKey = groupBy(distinct, ([edit]) => edit!.key || edit);
  const kept = new Set([...byKey.values()].flatMap((own) => own.slice(0, most)));
  return distinct.filter((move) => kept.has(move));
}

/** Orders the candidates that are equally disruptive. */
function rankCatch(move: Edits, scenario: Scenario): number {
  return [
    hasCatch(move),
    isDeadline([move[0]!.target]),
    move.some(addsCapacity),
    move.some(isNewLimit),
    onlyRecovers(move, scenario),
  ].lastIndexOf(true);
}

/** More hardware or handlers absorb any backlog, whatever has caused it. */
function addsCapacity(edit: Edit): boolean {
  const { purpose, cost, prevention, isWritten } = edit;
  return (
    (purpose === 'room' && cost === 'high') ||
    (prevention === 'keep_up' && !isWritten && !sets(edit, 'prefetch'))
  );
}

/** A higher limit may only suit this run. */
function hasCatch(move: Edits): boolean {
  return move.some(({ drawback, direction }) => drawback !== undefined || direction === 'higher');
}

/** Without a fault, whatever has stopped a client will do so again. */
function onlyRecovers(move: Edits, { chaos }: Scenario): boolean {
  return (
    chaos.length === 0 &&
    move.every(
      (edit) =>
        sets(edit, 'reconnect', 'supervisor', 'exit_on_channel_error') ||
        edit.target.includes('.supervisor.'),
    )
  );
}

function classifyOffer(move: Edits, { nodes }: Scenario): OfferKind {
  const { target, isStopgap } = move[0]!;
  if (findIntent(move) !== undefined) return 'choice';
  if (isStopgap === true) return 'stopgap';
  return target === 'rabbitmq' || (target === 'nodes' && nodes.length === 1) ? 'redesign' : 'fix';
}

/** Upgrades, capacity and a new limit, which refuses messages, rank with more nodes. */
export function rateDisruption(edits: Edits): FixDisruption {
  if (edits.some((edit) => addsCapacity(edit) || isNewLimit(edit))) return 'more_nodes';
  const costly = edits.filter(({ cost }) => cost === 'high');
  if (costly.some(({ key }) => !QUEUE_TYPE_KEYS.includes(key))) return 'more_nodes';
  if (costly.length > 0) return 'migration';
  return edits.some(({ isCode }) => isCode) ? 'client_code' : 'setting';
}

function addressesCause(move: Edits, scenario: Scenario): boolean {
  const first = move[0]!;
  // Clients that fail over would only work around a bug or a saturated link.
  if (first.prevention === 'patch_release' || first.prevention === 'faster_links') return true;
  // A handler's deadline is only raised if no other setting meets it.
  if (first.cost === 'high' || isDeadline([first.target]) || onlyRecovers(move, scenario)) return false;
  return (
    isCorrection(first) ||
    (first.isCited === true && first.prevention !== undefined && rankCatch(move, scenario) < 0)
  );
}

function toCandidate(move: Edits, scenario: Scenario): FixCandidate<Edits> {
  const { chaos, workloads } = scenario;
  const first = move[0]!;
  // Traffic that reaches a limit without any outage may reach a higher one after the run, so that limit stays removed.
  const isUndisturbed =
    chaos.length === 0 && workloads.every((each) => isPublisher(each) || each.startUs === 0);
  const milder = (isUndisturbed && first.changes[0]?.value === UNSET ? [] : (first.milder ?? [])).map(
    (_, nth) => move.map((edit) => ({ ...edit, ...edit.milder?.[nth], milder: [] })),
  );
  return {
    moves: [move],
    disruption: rateDisruption(move),
    isCited: addressesCause(move, scenario),
    isEssential: first.entersRange === true || isEssential(first),
    milder: milder.map((form) => ({
      moves: [form],
      tight: [form.map((edit) => edit.withoutHeadroom ?? edit)],
    })),
  };
}
