/** Plans a trial of alert rules (what to scrape, and which rules to evaluate), and turns its runs into the answer. */
import type { Labels } from '../../engine/metrics/sample.ts';
import { getVhost } from '../../world/records/resource-name.ts';
import type { Scenario } from '../../scenario/model.ts';
import { DEFAULT_VERSION } from '../../catalog/versions/versions.ts';
import { describeAddition, lacks, PROMETHEUS } from '../../catalog/versions/old-releases/additions.ts';
import { findRelease } from '../../scenario/series.ts';
import { isOldRelease } from '../../catalog/versions/old-releases/releases.ts';
import { list } from '../../text/phrases.ts';
import { type AlertsAnswer, buildAlertsAnswer } from './answer.ts';
import { listIntervalCaveats } from './cadence.ts';
import { stripVhost } from './detection.ts';
import { judgeRules, type AlertContext } from './judge-rules.ts';
import { STEADY_US } from './long-run.ts';
import { isWrittenForKbudde, createLookup, findNewestVersion } from './metric-names.ts';
import { listAssumedMetrics, listSizeCaveats } from './node-sizes.ts';
import type { Watch } from './observed-run.ts';
import { listSelectorNames, listSelectors } from './promql.ts';
import { type PrometheusRule, type RuleGroup, readRuleGroups } from './rule-file.ts';
import { JOB, planRequests, listScrapeCaveats, type SeenNames, chooseTargetLabels } from './targets.ts';
import { type ThresholdCopy, createThresholdCopies } from './thresholds.ts';
import { type EvaluatedRun, summariseTriedRules } from './tried-rules.ts';
import { describeUnsearchedFaults, listSearchedClusters } from './chosen-faults.ts';

interface TrialOptions {
  /** The user's rules. */
  readonly own: readonly RuleGroup[];
  /** The text of the bundled rules, which are tried as advice; null to give no advice. */
  readonly bundledText: string | null;
  readonly scenarios: readonly Scenario[];
  /** True if the scenarios are the bundled incidents. */
  readonly areBundled: boolean;
  /** The target labels and the endpoint, as far as the user has named them. */
  readonly labels: Labels;
  readonly endpoint: 'aggregated' | 'per-object' | null;
  readonly seed: number | null;
  readonly triesThresholds: boolean;
}

export interface TrialPlan {
  readonly options: TrialOptions;
  /** All that promtool evaluates: the user's rules, the bundled rules, and the copies with other thresholds. */
  readonly groups: readonly RuleGroup[];
  readonly bundled: readonly PrometheusRule[];
  readonly copies: readonly ThresholdCopy[];
  readonly watch: Watch;
  readonly guesses: readonly string[];
}

const listRules = (groups: readonly RuleGroup[]): readonly PrometheusRule[] =>
  groups.flatMap(({ rules }) => rules);
const selectAlerts = (rules: readonly PrometheusRule[]): readonly PrometheusRule[] =>
  rules.filter(({ kind }) => kind === 'alert');

export function planTrial(options: TrialOptions): TrialPlan {
  const own = listRules(options.own);
  const labels = chooseTargetLabels(own, options.labels);
  // Every simulated target is a node, whatever the user's job is called.
  const bundledText = options.bundledText?.replaceAll(`{job="${JOB}"}`, '');
  const bundled = bundledText === undefined ? [] : readRuleGroups('silent-harms.yml', bundledText);
  const copies = options.triesThresholds ? createThresholdCopies(selectAlerts(own)) : [];
  const { requests, because } = planRequests(own, options.endpoint);
  const names = listSelectorNames([...own, ...listRules(bundled)].map(({ expression }) => expression));
  return {
    options,
    groups: [...options.own, ...bundled, { name: 'thresholds', rules: copies.map(({ rule }) => rule) }],
    bundled: listRules(bundled),
    copies,
    watch: { labels, requests, names, seed: options.seed },
    guesses: [
      ...listVersionCaveats(options),
      ...listScrapeCaveats(labels, options.labels, because),
      ...listIntervalCaveats(own),
      ...(options.areBundled ? listSizeCaveats(own, options.scenarios) : []),
    ],
  };
}

export function buildTrialAnswer(plan: TrialPlan, runs: readonly EvaluatedRun[]): AlertsAnswer {
  const { options, bundled, copies, watch, guesses } = plan;
  const { scenarios } = options;
  const ownRules = listRules(options.own);
  const fired = runs.flatMap(({ series }) => series).filter(({ firing }) => firing.some(Boolean));
  const triedWith = (assumedFor: AlertContext['assumedFor']) =>
    summariseTriedRules(
      runs,
      judgeRules(ownRules, createLookup(findNewestVersion(scenarios)), {
        labels: watch.labels,
        seen: collectSeenNames(runs),
        isEndpointGiven: options.endpoint !== null,
        assumedFor,
        historyS: options.areBundled ? STEADY_S : measureHistoryS(runs),
        fired: new Set(fired.map(({ alert }) => alert)),
      }),
    );
  const assumed = listAssumedMetrics(scenarios);
  // The sizes of a built-in incident are part of its script. They only fail an alert that is always on with them.
  const alwaysOn = options.areBundled ? triedWith(() => []).always : null;
  const tried = triedWith((alert) => (alwaysOn === null || alwaysOn.includes(alert) ? assumed : []));
  const alerts = selectAlerts([...ownRules, ...bundled]);
  const { job = JOB } = watch.labels;
  return buildAlertsAnswer(tried, {
    alerts,
    copies,
    ownRules,
    guesses: [
      ...guesses,
      ...new Set(listSearchedClusters(options, runs).flatMap(describeUnsearchedFaults)),
      ...sumCaveats(
        plan,
        tried.always.flatMap((alert) => selectAlerts(ownRules)[alert] ?? []),
      ),
    ],
    prerequisites: [
      ...(isWrittenForKbudde(ownRules) ? ['These rules need the rabbitmq_prometheus plugin.'] : []),
      ...(job === JOB ? [] : [`Replace job="${JOB}" in these rules with job="${job}".`]),
    ],
  });
}

const STEADY_S = STEADY_US / 1_000_000;

/** The time before the earliest change of any run. `prolongRun` leaves at least half of the steady time. */
function measureHistoryS(runs: readonly EvaluatedRun[]): number {
  return Math.max(STEADY_S / 2, Math.min(...runs.map(({ stepS }) => stepS ?? STEADY_S)));
}

/** An alert about queues may be always on only because it was given the sums of each node. */
function sumCaveats({ options, watch }: TrialPlan, alwaysOn: readonly PrometheusRule[]): readonly string[] {
  if (options.endpoint !== null || watch.requests[0]!.endpoint !== 'aggregated') return [];
  const onSums = alwaysOn.find(({ expression }) =>
    listSelectors(expression).some(({ name }) => name?.startsWith('rabbitmq_queue_')),
  );
  return onSums === undefined
    ? []
    : [
        `Alert "${onSums.name}" was tested against the per-node totals in /metrics. If you scrape per-queue metrics, add --scrape per-object.`,
      ];
}

/** The label values of all runs. Their queues count even if the scraped endpoint only has sums. */
function collectSeenNames(runs: readonly EvaluatedRun[]): SeenNames {
  const queues = runs.flatMap(({ result }) => Object.keys({ ...result.queues, ...result.by_queue }));
  const all = new Map([
    ['queue', new Set(queues.map(stripVhost))],
    ['vhost', new Set(queues.map(getVhost))],
  ]);
  for (const { seen } of runs)
    for (const [label, values] of seen) all.set(label, new Set([...(all.get(label) ?? []), ...values]));
  return all;
}

/** Names the version if the user has not: always for own scenarios, for bundled ones if a metric depends on it. */
function listVersionCaveats({ own, scenarios, areBundled }: TrialOptions): readonly string[] {
  const old = scenarios.map((each) => findRelease(each)).find(isOldRelease);
  if (old !== undefined)
    return [
      `The metrics are those of RabbitMQ ${DEFAULT_VERSION}. ${lacks(old, PROMETHEUS) ? `${describeAddition(PROMETHEUS, old)}, so ${old} has none of them: the rules need an upgrade, or the names of your exporter` : `Check that ${old} exports those in the rules`}.`,
    ];
  if (!areBundled)
    return scenarios.some(({ rabbitmq }) => rabbitmq === undefined)
      ? [`A scenario without "rabbitmq:" runs as RabbitMQ ${DEFAULT_VERSION}.`]
      : [];
  const byVersion = new Map(scenarios.map((each) => [each.rabbitmq ?? DEFAULT_VERSION, each]));
  const lookups = [...byVersion.values()].map((each) => createLookup(findNewestVersion([each])));
  const varying = listRules(own)
    .flatMap(({ expression }) => listSelectors(expression))
    .find(({ name }) => name !== null && lookups.some((lookup) => lookup(name)?.why === 'gone'));
  if (varying === undefined) return [];
  return [
    `The built-in incidents run on RabbitMQ ${list([...byVersion.keys()].toSorted())}, and ${varying.name} depends on the version. Use a scenario with your version.`,
  ];
}
