/** Compares how a setup survives faults with a baseline. What the baseline did not have cannot have got worse. */
import { type CountColumn, countColumns } from '../../analysis/scorecard/scorecard.ts';
import { judgeDamage } from '../../analysis/checks/judge-damage.ts';
import { formatCounted, formatNounWithNames, formatSeconds, quote } from '../../text/phrases.ts';
import { findFaultScope } from '../../scenario/results.ts';
import { compareFailures, formatFaultId, safeguardEffects } from '../survival/index.ts';
import { coversSeeds } from './grid-moves.ts';
import type { BaselineShortfall, Resilience, SurvivalReport } from './report.ts';
import { listRouteChanges } from './route-changes.ts';
import { readScorecard } from './stored-scorecard.ts';
import { listLongerOutages } from './outage-changes.ts';

const LATENCY_NOISE = { factor: 3, seconds: 1 };
/** A limit that shrinks by an order of magnitude has another purpose, or the wrong unit. */
const LIMIT_FACTOR = 10;

/**
 * `rename` gives today's name of a workload of the baseline, and `publishers` are those that it had. `survival` is
 * undefined without `survives`.
 */
export function listResilienceShortfalls(
  before: Resilience,
  survival: SurvivalReport | undefined,
  rename: (workload: string) => string,
  publishers: readonly string[],
): readonly BaselineShortfall[] {
  if (survival === undefined) return [toShortfall(1, 0, 'The scenario no longer expects "survives"')];
  const after = omitLaterRules(before, survival.resilience);
  const comparesCells = coversSeeds(before, after);
  return [
    ...(comparesCells ? listNewProblems(before, after, survival.cells) : []),
    ...listNewRisks(before, after),
    ...[
      ...listDroppedScopes(before, survival.resilience),
      ...listRouteChanges(before, after, rename),
      ...listPodChanges(before, after),
      ...listLatentChanges(before, after, publishers),
    ].map((text) => toShortfall(1, 0, text)),
    ...(comparesCells
      ? [...listFullQueues(before, after), ...listLongerOutages(before, survival, rename)]
      : []),
    ...listSlowerConsumers(before, after, rename),
  ];
}

/** A risk that the release of the baseline could not record may have been there all along. */
function omitLaterRules({ rule_set: known = 1 }: Resilience, after: Resilience): Resilience {
  return {
    ...after,
    risks: after.risks.filter(({ since = 1 }) => since <= known),
    latent_risks: after.latent_risks?.filter(({ since = 1 }) => since <= known),
  };
}

function listDroppedScopes(before: Resilience, after: Resilience): readonly string[] {
  const [was, is] = [before, after].map(({ faults }) => new Set(faults.map(findFaultScope)));
  return [...was!]
    .filter((scope) => !is!.has(scope))
    .map((scope) => `The scenario no longer expects "survives: ${scope}"`);
}

function listPodChanges({ pods: was }: Resilience, { pods: is }: Resilience): readonly string[] {
  if (was === undefined || is === undefined) return [];
  return [
    ...Object.entries(safeguardEffects)
      .filter(([safeguard]) => was.safeguards.includes(safeguard) && !is.safeguards.includes(safeguard))
      .map(([, effect]) => `The StatefulSet no longer ${effect}`),
    ...Object.entries(is.risks)
      .filter(([kind]) => !Object.hasOwn(was.risks, kind))
      .map(([, title]) => `New risk for the pods: ${title}`),
  ];
}

function listLatentChanges(
  before: Resilience,
  after: Resilience,
  publishers: readonly string[],
): readonly string[] {
  const { latent_risks: known, queues } = before;
  if (known === undefined) return [];
  return (after.latent_risks ?? []).flatMap(({ kind, queue, publisher, limit, text }) => {
    if (queue !== undefined && !queues.includes(queue)) return [];
    if (publisher !== undefined && !publishers.includes(publisher)) return [];
    const was = known.find(
      (each) => each.kind === kind && each.queue === queue && each.publisher === publisher,
    );
    if (was === undefined) return `New risk: ${text}`;
    const isTighter =
      limit !== undefined && was.limit !== undefined && was.limit > 0 && limit * LIMIT_FACTOR <= was.limit;
    return isTighter ? `Much lower limit: ${text}` : [];
  });
}

function toShortfall(
  was: number,
  is: number,
  text: string,
  cell?: BaselineShortfall['cell'],
): BaselineShortfall {
  return { kind: 'resilience', was, is, text, ...(cell && { cell }) };
}

/** The cell with the most damage in a column. */
function findTellingCell(cells: SurvivalReport['cells'], column: CountColumn): BaselineShortfall['cell'] {
  const weigh = (cell: (typeof cells)[number]) => ({ column, hazards: [], scorecard: readScorecard(cell) });
  const [worst] = cells.toSorted((a, b) => compareFailures(weigh(a), weigh(b)));
  if (worst === undefined) return undefined;
  return { fault: formatFaultId({ kind: worst.fault, node: worst.node }), replay: worst.replay };
}

function listNewProblems(
  before: Resilience,
  after: Resilience,
  cells: SurvivalReport['cells'],
): readonly BaselineShortfall[] {
  if (before.scorecard === undefined) return [];
  // The flows show whether a subscriber misses unroutable messages.
  const [known, damaged] = [before, after].map((each) =>
    judgeDamage({ scorecard: readScorecard(each) }, { unroutable: Infinity }),
  );
  return countColumns.flatMap((column) => {
    if (known!.includes(column) || !damaged!.includes(column)) return [];
    const is = readScorecard(after)[column];
    const text = `${formatCounted(is, 'message')} ${column} under the added faults (was 0)`;
    return { ...toShortfall(0, is, text, findTellingCell(cells, column)), column };
  });
}

/** A risk may need a rare moment to do damage, which no run has to meet. */
function listNewRisks(before: Resilience, after: Resilience): readonly BaselineShortfall[] {
  const known = new Set(before.queues);
  return after.risks.flatMap(({ kind, label, queues }) => {
    const exposed = new Set(before.risks.flatMap((each) => (each.kind === kind ? each.queues : [])));
    const added = queues.filter((queue) => known.has(queue) && !exposed.has(queue));
    if (added.length === 0) return [];
    return toShortfall(
      exposed.size,
      queues.length,
      `New risk for ${formatNounWithNames('queue', added)}: ${label}`,
    );
  });
}

function listFullQueues(before: Resilience, after: Resilience): readonly BaselineShortfall[] {
  return (after.full_queues ?? [])
    .filter((queue) => before.queues.includes(queue) && before.full_queues?.includes(queue) === false)
    .map((queue) =>
      toShortfall(0, 1, `Under the added faults, queue ${quote(queue)} now fills up and rejects messages`),
    );
}

function listSlowerConsumers(
  before: Resilience,
  after: Resilience,
  rename: (workload: string) => string,
): readonly BaselineShortfall[] {
  return Object.entries(before.latencies).flatMap(([old, was]) => {
    const is = after.latencies[rename(old)] ?? 0;
    if (is <= was * LATENCY_NOISE.factor + LATENCY_NOISE.seconds) return [];
    const wait = `${formatSeconds(is)} (was ${formatSeconds(was)})`;
    return toShortfall(was, is, `Consumer ${quote(rename(old))} falls behind: its median latency is ${wait}`);
  });
}
