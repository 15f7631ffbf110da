/**
 * Makes the smallest scenario that still shows a finding for the same cause. Parts are removed, and the rest is
 * simplified, as long as the run shows the finding. Each step first removes all parts of a kind at once, then tries
 * each part alone, and then removes together all parts that are not needed.
 */
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { Data } from '../../scenario/text/document.ts';
import { loadText } from '../../scenario/load.ts';
import type { Scenario } from '../../scenario/model.ts';
import { parseQuantity, time } from '../../scenario/units.ts';
import {
  isMap,
  readRows,
  formatSeconds,
  formatDraft,
  changeClients,
  setKeys,
  removeName,
  type Draft,
} from '../../fixes/edits/draft.ts';
import { ProblemFilter, type FilterOptions } from './problem-filter.ts';
import { tryIfValid } from '../../fixes/edits/change.ts';
import type { Rounds } from '../../runner/rounds.ts';
import type { TimedFault } from './stage.ts';
import type { SearchFinding } from './search-findings.ts';
import { type CountedProblem, isContainedIn, type ProblemIdentity, toCauseKey } from './counted-problem.ts';
import { describeProblem } from './describe-problem.ts';
import { losesMessages } from '../../analysis/problems/problem-traits.ts';

/** Lists that may be removed, in the order of the trials. A list comes before the lists to which it refers. */
const lists = [
  'workloads',
  'proxies',
  'shovels',
  'parameters',
  'bindings',
  'queues',
  'exchanges',
  'operator_policies',
  'policies',
  'topic_permissions',
  'permissions',
  'users',
  'vhosts',
  'links',
] as const;
const settings = ['config', 'advanced_config', 'disks', 'timings', 'net_ticktime'] as const;

export interface Reproduction {
  readonly draft: Draft;
  readonly problem: CountedProblem;
}

/**
 * Shrinks `draft` while it still reproduces `problem`. Each of `events` is a group of `chaos` rows that can only be
 * removed together: a kill without its restart would be a different fault.
 */
export function* shrink(
  { draft, problem }: Reproduction,
  events: readonly (readonly Data[])[],
  { placed, beside }: Pick<SearchFinding, 'placed' | 'beside'>,
  options: FilterOptions,
): Rounds<Reproduction> {
  const lab = new Shrinker(problem, beside, placed, options);
  let best: Reproduction = { draft, problem };
  for (const key of lists) best = yield* lab.without(best, listRowRemovals(best.draft, key));
  best = yield* lab.without(best, events.length < 2 ? [] : events.map(removeEvent));
  best = yield* lab.without(
    best,
    settings.filter((key) => key in best.draft).map((key) => (each) => setKeys(each, { [key]: undefined })),
  );
  best = yield* lab.without(best, listExpectationRemovals(best.draft));
  best = yield* lab.without(best, listNodeRemovals(best.draft));
  best = yield* lab.without(best, listClientSimplifications(best.draft));
  return yield* lab.without(best, shorter);
}

/** Removes or simplifies one part of a scenario. Returns the draft unchanged if there is nothing to do. */
type ShrinkStep = (draft: Draft) => Draft;

class Shrinker {
  /** By the text of the draft; null if it does not reproduce the problem. Many cuts lead to the same draft. */
  private readonly outcomes = new Map<string, CountedProblem | null>();

  constructor(
    private readonly problem: CountedProblem,
    private readonly beside: readonly CountedProblem[],
    private readonly placed: readonly TimedFault[],
    private readonly options: FilterOptions,
  ) {}

  /** Applies every cut that keeps the problem. */
  *without(reproduction: Reproduction, cuts: readonly ShrinkStep[]): Rounds<Reproduction> {
    if (cuts.length === 0) return reproduction;
    const all = yield* this.attempt([cuts.reduce((draft, cut) => cut(draft), reproduction.draft)]);
    if (all[0]) return all[0];
    const alone = yield* this.attempt(cuts.map((cut) => cut(reproduction.draft)));
    const spared = cuts.filter((_, nth) => alone[nth] !== null);
    const [together] = yield* this.attempt([spared.reduce((draft, cut) => cut(draft), reproduction.draft)]);
    if (together) return together;
    // Some parts can replace each other, so the cuts are tried one after the other.
    let best = reproduction;
    for (const cut of spared) best = (yield* this.attempt([cut(best.draft)]))[0] ?? best;
    return best;
  }

  /** Runs the drafts. The result is null for each one that does not reproduce the problem. */
  private *attempt(drafts: readonly Draft[]): Rounds<readonly (Reproduction | null)[]> {
    const { outcomes } = this;
    const texts = drafts.map((draft) => formatDraft(draft));
    const fresh = texts.flatMap((text, nth) => {
      if (outcomes.has(text)) return [];
      outcomes.set(text, null);
      const scenario = loadScenario(drafts[nth]!, this.options);
      return scenario === null ? [] : { text, scenario };
    });
    if (fresh.length > 0)
      yield {
        scenarios: fresh.map(({ scenario }) => scenario),
        onRun: (nth, run) => {
          const { text, scenario } = fresh[nth]!;
          outcomes.set(text, run && this.shownBy(scenario, run));
        },
      };
    return drafts.map((draft, nth) => {
      const problem = outcomes.get(texts[nth]!);
      return problem ? { draft, problem } : null;
    });
  }

  private shownBy(scenario: Scenario, run: ScenarioRun): CountedProblem | null {
    const problems = new ProblemFilter(scenario, this.options).select(run, this.placed);
    if (problems.some((each) => this.isNewLoss(each))) return null;
    const shown = problems.find((each) => isContainedIn(each, this.problem));
    return shown ? describeProblem(shown, run.result) : null;
  }

  /** A cut can lose messages itself, as that of a publisher's only queue does. No fix of the finding prevents that. */
  private isNewLoss(problem: ProblemIdentity): boolean {
    return losesMessages(problem) && !this.beside.some((each) => toCauseKey(each) === toCauseKey(problem));
  }
}

/** The scenario of a draft; null if it is not valid. */
export function loadScenario(draft: Draft, { handlers = {} }: FilterOptions): Scenario | null {
  return tryIfValid(
    () => loadText('finding.yaml', formatDraft({ name: 'finding', ...draft }), { handlers })[0]!,
  );
}

function listRowRemovals(draft: Draft, key: string): readonly ShrinkStep[] {
  return readRows(draft, key).map((row) => (from) => {
    const left = readRows(from, key).filter((each) => each !== row);
    const whole = setKeys(from, { [key]: left.length === 0 ? undefined : left });
    // Publishers that name several queues go on with the remaining ones.
    return key === 'queues' && isMap(row) && typeof row['name'] === 'string'
      ? setKeys(whole, { workloads: removeName(readRows(whole, 'workloads'), row['name']) })
      : whole;
  });
}

/** Expectations that hold are irrelevant to the problem. */
function listExpectationRemovals({ expect }: Draft): readonly ShrinkStep[] {
  return (isMap(expect) ? Object.keys(expect) : []).map(
    (key) => (from) =>
      isMap(from['expect']) ? setKeys(from, { expect: setKeys(from['expect'], { [key]: undefined }) }) : from,
  );
}

/**
 * Smallest number of nodes with pause_minority. With two nodes, one node is already a minority, and would stop where it
 * went on before.
 */
const PAUSING_MIN = 3;

function listNodeRemovals(draft: Draft): readonly ShrinkStep[] {
  const least = draft['cluster_partition_handling'] === 'pause_minority' ? PAUSING_MIN : 1;
  return listNodeNames(draft).map(
    (name) => (from) =>
      listNodeNames(from).length <= least
        ? from
        : Object.fromEntries(Object.entries(from).map(([key, value]) => [key, removeName(value, name)])),
  );
}

function listNodeNames({ nodes }: Draft): readonly string[] {
  if (isMap(nodes)) return Object.keys(nodes);
  return Array.isArray(nodes) ? nodes.filter((name: Data) => typeof name === 'string') : [];
}

/** Simplifies clients: one address instead of several, one client instead of many, and no optional settings. */
function listClientSimplifications(draft: Draft): readonly ShrinkStep[] {
  const dispensable = [
    'body',
    'headers',
    'priority',
    'processing_time',
    'prefetch',
    'heartbeat',
    'connection_timeout',
    'client',
    'max_in_flight',
    'start',
  ];
  return readRows(draft, 'workloads').flatMap((row, index) => {
    if (!isMap(row)) return [];
    const inner = Object.values(row).find((value) => isMap(value)) ?? {};
    const changed =
      (change: { readonly [key: string]: Data | undefined }): ShrinkStep =>
      (from) =>
        changeClients(from, (settings, _kind, nth) => (nth === index ? setKeys(settings, change) : settings));
    const removeCount: ShrinkStep = (from) =>
      setKeys(from, {
        workloads: readRows(from, 'workloads').map((each, nth) =>
          nth === index && isMap(each) ? setKeys(each, { count: undefined }) : each,
        ),
      });
    const { via, routing_key: keys } = inner;
    return [
      ...(row['count'] === undefined ? [] : [removeCount]),
      ...dispensable.filter((key) => key in inner).map((key) => changed({ [key]: undefined })),
      ...(Array.isArray(via) && via.length > 0 ? [changed({ via: via[0] as Data })] : []),
      ...(Array.isArray(keys) && keys.length === 1 ? [changed({ routing_key: keys[0] as Data })] : []),
    ];
  });
}

/** Reduces the publish rate and the settle time, and rounds the times of faults. Fewer messages then show the same. */
const shorter: readonly ShrinkStep[] = [
  (draft) =>
    changeClients(draft, (settings, kind) =>
      kind === 'publish' && settings['rate'] !== undefined ? { ...settings, rate: '5/s' } : settings,
    ),
  (draft) => setKeys(draft, { settle: '30s' }),
  (draft) =>
    setKeys(draft, {
      chaos: readRows(draft, 'chaos').map((row) => (isMap(row) ? { ...row, at: roundTime(row['at']) } : row)),
    }),
];

/** Rounds a time to whole seconds. */
function roundTime(written: Data | undefined): Data {
  const us = typeof written === 'string' ? parseQuantity(time, written) : undefined;
  return us === undefined ? (written ?? null) : formatSeconds(Math.round(us / 1_000_000) * 1_000_000);
}

function removeEvent(rows: readonly Data[]): ShrinkStep {
  return (draft) => {
    const left = readRows(draft, 'chaos').filter((row) => !rows.includes(row));
    return setKeys(draft, { chaos: left.length === 0 ? undefined : left });
  };
}
