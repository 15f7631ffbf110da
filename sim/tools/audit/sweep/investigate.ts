/** Proves damage from the general sweep on its own queue, with the fix that `run` would give. */
import type { AuditCell } from '../../../faults/selections/audit-cells.ts';
import type { AuditGrid } from '../../adapters/audit/audit-grid.ts';
import type { CellDamage } from '../../adapters/audit/cell-damage.ts';
import { type Rounds, runAll } from '../../../runner/rounds.ts';
import { seekAdvice } from '../../../commands/remedy-probe.ts';
import { formatDraft, setKeys } from '../../../fixes/edits/draft.ts';
import { reread, toScenarioData } from '../../../fixes/edits/reread.ts';
import { UNSET } from '../../../scenario/settings/setting.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { Advice } from '../../../analysis/result/answer.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { type Cost, measureCost, type Risk, type TrialMeasure } from '../../rules/index.ts';
import type { Allowance } from '../allowance.ts';
import type { ClusterAudit } from '../cluster-audit.ts';
import { isDescribed } from './setup.ts';
import type { Unforeseen } from './unexplained.ts';
import type { ScenarioRun } from '../../../output/scenario-run.ts';
import { losesMessages, toTraitsKey } from '../../../analysis/problems/problem-traits.ts';

function chooseMeasure(damage: CellDamage): TrialMeasure {
  if (!losesMessages(damage)) return 'outage';
  return damage.confirmed ? 'confirmed_lost' : 'lost';
}

interface RepeatedCell {
  readonly grid: AuditGrid;
  readonly cell: AuditCell;
  readonly run: ScenarioRun;
}

function* runOnce(scenario: Scenario, allowance: Allowance): Rounds<ScenarioRun, unknown> {
  const [run] = yield* runAll([scenario]) as Rounds<readonly ScenarioRun[], unknown>;
  allowance.runs += 1;
  return run!;
}

/** Null unless the same failure does the same damage in this grid. */
function* reproduce(
  grid: AuditGrid,
  found: Unforeseen,
  allowance: Allowance,
): Rounds<RepeatedCell | null, unknown> {
  const cell = grid.cells.find(
    ({ fault, purpose }) => fault.id === found.cell.fault.id && purpose === found.cell.purpose,
  );
  if (cell === undefined) return null;
  const run = yield* runOnce(grid.stage(cell), allowance);
  return grid.judge(cell, run).damage.some((each) => toTraitsKey(each) === toTraitsKey(found.damage))
    ? { grid, cell, run }
    : null;
}

/** Null if no advice was found that removes the damage. */
function* findFix(
  { grid, cell }: RepeatedCell,
  { column }: CellDamage,
  assumed: readonly string[],
  allowance: Allowance,
): Rounds<{ readonly advice: Advice; readonly run: ScenarioRun } | null, unknown> {
  const staged = grid.stage(cell);
  const advice = yield* seekAdvice(removeExpectations(staged), {
    seed: staged.seed,
    onlyPrevention: true,
  });
  allowance.runs += 1 + (advice?.tried ?? 0);
  const fixed = advice && applyAdvice(staged, advice, assumed);
  if (!fixed) return null;
  const run = yield* runOnce(fixed, allowance);
  const { doubt, columns } = grid.judge(cell, run);
  return doubt === null && !columns.includes(column) ? { advice, run } : null;
}

function removeExpectations(scenario: Scenario): Scenario {
  return reread(scenario, [{ path: 'expect', value: UNSET }]);
}

/** A search on all queues would take long, and its advice would be about all their mistakes. */
export function* investigate(
  audit: ClusterAudit,
  grid: AuditGrid,
  found: Unforeseen,
  suspected: Risk,
  allowance: Allowance,
): Rounds<void, unknown> {
  const { cluster } = audit;
  const { cell, damage, queues } = found;
  const measure = chooseMeasure(damage);
  const queue = queues[0] ?? grid.setup.topology.queues[0];
  const narrow = (queue && grid.narrow(formatDisplayName(queue.vhost, queue.name))) ?? grid;
  const alone = yield* reproduce(narrow, found, allowance);
  const shown = alone ?? (yield* reproduce(grid, found, allowance));
  if (shown === null) return;
  const assumed = grid.setup.workloads.map(({ name }) => name).filter((name) => !isDescribed(cluster, name));
  const fix = alone && (yield* findFix(alone, damage, assumed, allowance));
  const risk = { ...suspected, fix: fix && { summary: fix.advice.sentence, lines: fix.advice.lines } };
  // No check vouches for this damage, so it may be peculiar to a version that is only a guess.
  const isRead = cluster.origins.version.kind === 'read' && risk.assumes === undefined;
  // A confirmed message that is gone speaks for itself.
  if (!isRead || !(fix || measure === 'confirmed_lost'))
    return audit.observe({ ...risk, severity: 'warning' });
  const hasRealLoad =
    assumed.length === 0 &&
    !grid.hasLessLoad &&
    grid.sample === null &&
    (shown.grid === grid || queues.length === 1);
  const toCost = ({ result }: ScenarioRun): Cost =>
    hasRealLoad ? measureCost(measure, result) : omitCount(measureCost(measure, result));
  const cost = toCost(shown.run);
  const scenario = removeExpectations(shown.grid.stage(shown.cell));
  const trigger = cell.fault.words;
  const draft = setKeys(toScenarioData(scenario), {
    name: risk.kind.replaceAll('_', '-'),
    description: undefined,
    definitions: undefined,
    seeds: undefined,
  });
  audit.prove(
    { ...risk, message: damage.cause || risk.message },
    {
      trigger,
      cost,
      cost_with_fix: fix && toCost(fix.run),
      scenario: formatDraft(draft, [`When ${trigger}: ${cost.text}.`]),
      alerting: null,
    },
    { failure: cell.fault, scenario, queues: damage.queues },
  );
}

/** A number of messages would only repeat the load that the simulation assumed. */
function omitCount(cost: Cost): Cost {
  return cost.fate === undefined
    ? cost
    : { ...cost, text: `${cost.amount === 0 ? 'no ' : ''}messages are ${cost.fate}` };
}

/** Null if it changes nothing, or changes one of the `assumed` workloads. */
function applyAdvice(scenario: Scenario, { set = [] }: Advice, assumed: readonly string[]): Scenario | null {
  const isAssumed = (change: string): boolean =>
    assumed.some((name) => change.startsWith(`workloads.${name}.`));
  if (set.length === 0 || set.some(isAssumed)) return null;
  const added = set.map(
    (each) => [each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1)] as const,
  );
  const { source } = scenario;
  return reread(
    { ...scenario, source: { ...source, overrides: [...(source.overrides ?? []), ...added] } },
    [],
  );
}
