/**
 * Reduces a large scenario to one flow of each kind, so that the search for a fix runs on a small cluster. A flow is a
 * set of connected queues with their clients (see `flows.ts`).
 */
import { listHandlerModules } from '../../scenario/files/handler-modules.ts';
import { getOrInsert, groupBy } from '../../kernel/get-or-insert.ts';
import type { Data } from '../../scenario/text/document.ts';
import { loadText } from '../../scenario/load.ts';
import type { Scenario, Workload } from '../../scenario/model.ts';
import {
  DEFAULT_VHOST,
  formatDisplayName,
  toPlainName,
  toResourceName,
  getVhost,
} from '../../world/records/resource-name.ts';
import { changeClients, type Draft, isMap, readRows, formatDraft, setKeys } from '../edits/draft.ts';
import { tryIfValid } from '../edits/change.ts';
import { toScenarioData } from '../edits/reread.ts';
import { describeClient, type QueueFlow, findFlows } from './flows.ts';
import { listQueueClasses } from '../trials/affected.ts';
import { isOriginator } from '../../scenario/workload-roles.ts';
import { findObstacle, type GroupingObstacle } from './obstacles.ts';
import type { Representatives } from '../edits/representatives.ts';

export interface Groups {
  /** The scenario with only the representatives and the flows that are unique. It has no expectations. */
  readonly scenario: Scenario;
  readonly representatives: Representatives;
}

/** Smaller clusters are searched as they are. */
export const QUEUES_MIN = 16;
/** Grouping hides the effects of total load, which is only worth it if it leaves at most this share of the queues. */
const KEPT_SHARE_MAX = 0.5;

/**
 * Keeps one flow of each kind. Returns null if that would gain little. If the scenario has many identical queues that
 * must not be grouped, `onObstacle` gets the reason.
 */
export function groupQueues(
  scenario: Scenario,
  {
    needsExpectations = false,
    keptWorkloads = [],
    keptQueues = [],
    onObstacle,
  }: {
    needsExpectations?: boolean;
    keptWorkloads?: readonly string[];
    keptQueues?: readonly string[];
    onObstacle?: (obstacle: GroupingObstacle) => void;
  } = {},
): Groups | null {
  const flows = findFlows(scenario);
  const queueCount = flows.flatMap(({ queues }) => queues).length;
  if (queueCount < QUEUES_MIN) return null;
  const kinds = [...groupBy(flows, (flow) => flow.signature ?? flow).values()];
  const named = flows.filter(
    ({ clients, queues }) =>
      clients.some(({ workload }) => keptWorkloads.includes(workload.name)) ||
      queues.some((name) => keptQueues.includes(name)),
  );
  const kept = includeEarlierClients(new Set([...kinds.map(([first]) => first!), ...named]), flows);
  const testedCount = [...kept].flatMap(({ queues }) => queues).length;
  if (testedCount > queueCount * KEPT_SHARE_MAX) return null;
  const obstacle = findObstacle(scenario);
  const draft = obstacle === null ? toScenarioData(scenario) : {};
  const expects = needsExpectations && isMap(draft['expect']) && Object.keys(draft['expect']).length > 0;
  if (obstacle !== null || expects) {
    onObstacle?.(obstacle ?? 'expectations');
    return null;
  }
  const reduced = loadReduced(scenario, draft, flows, kept);
  return (
    reduced && {
      scenario: reduced,
      representatives: { queueCount, testedCount, ...chooseStandIns(kinds, kept) },
    }
  );
}

/**
 * The scenario with a flow for each class of queues and of clients, if possible one with a `damaged` queue. It ignores
 * placement and load, so what it shows has to be confirmed on the whole scenario. Null if it is not much smaller.
 */
export function keepOneOfEachClass(
  scenario: Scenario,
  damaged: ReadonlySet<string>,
  ratePerSecondMax = Infinity,
): Scenario | null {
  const flows = findFlows(scenario);
  const classes = new Map(
    listQueueClasses(scenario).flatMap((queues, nth) =>
      queues.map(({ vhost, name }) => [toResourceName(vhost, name), nth] as const),
    ),
  );
  const countDamaged = ({ queues }: QueueFlow): number =>
    queues.filter((queue) => damaged.has(formatDisplayName(getVhost(queue), toPlainName(queue)))).length;
  const seen = new Set<unknown>();
  const chosen = flows
    .toSorted((a, b) => countDamaged(b) - countDamaged(a))
    .filter(({ queues, clients, signature }) => {
      const { size } = seen;
      for (const trait of [...queues.map((queue) => classes.get(queue)), ...clients.map(describeClient)])
        seen.add(trait);
      return seen.size > size || signature === null;
    });
  const kept = includeEarlierClients(new Set(chosen), flows);
  const [tested, all] = [[...kept], flows].map((some) => some.flatMap(({ queues }) => queues).length);
  if (tested! > all! * KEPT_SHARE_MAX) return null;
  const draft = changeClients(toScenarioData(scenario), (settings, _, nth) => {
    const workload = scenario.workloads[nth]!;
    const isFast =
      isOriginator(workload) &&
      workload.messages === null &&
      (workload.ratePerSecond ?? 0) > ratePerSecondMax;
    return isFast ? { ...settings, rate: `${ratePerSecondMax}/s` } : settings;
  });
  return loadReduced(scenario, draft, flows, kept);
}

export function loadReduced(
  scenario: Scenario,
  draft: Draft,
  flows: readonly QueueFlow[],
  kept: ReadonlySet<QueueFlow>,
): Scenario | null {
  const { file, allowUnmodelled = false } = scenario.source;
  const text = formatDraft(reduceDraft(draft, flows, kept));
  const options = { allowUnmodelled, handlers: listHandlerModules(scenario) };
  return tryIfValid(() => ({ ...loadText(file, text, options)[0]!, seed: scenario.seed }));
}

/** A numbered workload can only lose its last clients, and keeps two so that their names stay the same. */
function includeEarlierClients(kept: Set<QueueFlow>, flows: readonly QueueFlow[]): ReadonlySet<QueueFlow> {
  const flowsOfClients = new Map<Workload, QueueFlow[]>();
  for (const flow of flows)
    for (const { workload, number } of flow.clients)
      getOrInsert(flowsOfClients, workload, () => [])[number - 1] = flow;
  const counts = new Map<Workload, number>();
  // The set grows while it is walked.
  for (const flow of kept)
    for (const { workload, number } of flow.clients) {
      const [from, to] = [counts.get(workload) ?? 0, Math.max(number, 2)];
      for (const earlier of flowsOfClients.get(workload)!.slice(from, to)) kept.add(earlier);
      counts.set(workload, Math.max(from, to));
    }
  return kept;
}

function chooseStandIns(
  kinds: readonly (readonly QueueFlow[])[],
  kept: ReadonlySet<QueueFlow>,
): Pick<Representatives, 'queues' | 'workloads'> {
  const groups = kinds
    .map(([first, ...rest]) => ({ first: first!, others: rest.filter((flow) => !kept.has(flow)) }))
    .filter(({ others }) => others.length > 0);
  return {
    queues: groups.flatMap(({ first, others }) =>
      first.queues.map((queue, nth) => ({
        vhost: getVhost(queue),
        name: toPlainName(queue),
        others: others.map(({ queues }) => toPlainName(queues[nth]!)),
      })),
    ),
    workloads: groups.flatMap(({ first, others }) =>
      first.clients.flatMap(({ workload: { name, kind, numbered } }, nth) =>
        numbered === true
          ? []
          : [{ name, kind, others: others.map(({ clients }) => clients[nth]!.workload.name) }],
      ),
    ),
  };
}

function reduceDraft(draft: Draft, flows: readonly QueueFlow[], kept: ReadonlySet<QueueFlow>): Draft {
  const dropped = new Set(flows.flatMap((flow) => (kept.has(flow) ? [] : flow.queues)));
  const clients = groupBy(
    [...kept].flatMap((flow) => flow.clients),
    ({ workload }) => workload.name,
  );
  const rows = (key: string): readonly Draft[] => readRows(draft, key).filter((row) => isMap(row));
  const isDropped = (row: Draft, key: string): boolean =>
    dropped.has(toResourceName(toText(row['vhost']) ?? DEFAULT_VHOST, toText(row[key]) ?? ''));
  const rest = setKeys(draft, {
    definitions: undefined,
    expect: undefined,
    exchanges: undefined,
    queues: rows('queues').filter((row) => !isDropped(row, 'name')),
    bindings: rows('bindings').filter(
      (row) => row['destination_type'] === 'exchange' || !isDropped(row, 'destination'),
    ),
    workloads: rows('workloads').flatMap((row) => {
      const rowClients = clients.get(toText(row['name']) ?? '') ?? [];
      if (rowClients[0] === undefined) return [];
      return [rowClients[0].workload.numbered === true ? { ...row, count: rowClients.length } : row];
    }),
  });
  const mentioned = new Set(
    [rest, ...rows('exchanges').map((row) => row['arguments'] ?? null)].flatMap(collectTexts),
  );
  // All exchanges are kept beside a numbered workload, because names with its number are not spelled out.
  const keepsAll = [...clients.values()].some(([client]) => client!.workload.numbered === true);
  const exchanges = rows('exchanges').filter((row) => keepsAll || mentioned.has(toText(row['name']) ?? ''));
  return { ...rest, exchanges };
}

function toText(data: Data | undefined): string | undefined {
  return typeof data === 'string' || typeof data === 'number' ? String(data) : undefined;
}

export function collectTexts(data: Data): readonly string[] {
  if (typeof data !== 'object' || data === null) return [String(data)];
  return (Object.values(data) as readonly Data[]).flatMap(collectTexts);
}
