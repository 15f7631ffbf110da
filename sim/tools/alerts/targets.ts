/**
 * Infers the scrape configuration that the rules assume: the endpoint, and target labels such as `job` and `namespace`,
 * which nodes do not export themselves.
 */
import { judgeName } from '../../engine/metrics/names.ts';
import type { Labels, ScrapeRequest } from '../../engine/metrics/sample.ts';
import { planDetailedRequest } from '../../engine/metrics/scrape.ts';
import { DEFAULT_VERSION, getVersion } from '../../catalog/versions/versions.ts';
import { listGroupings, type LabelMatcher, listSelectors } from './promql.ts';
import type { PrometheusRule } from './rule-file.ts';
import { NODE_NAME } from './series.ts';

/** Labels that nodes or Prometheus give themselves. */
const OWN = new Set([
  '__name__',
  'instance',
  'alertname',
  'alertstate',
  'le',
  'watership_rule',
  'vhost',
  'queue',
  'queue_vhost',
  'queue_name',
  'queue_type',
  'membership',
  'exchange',
  'exchange_vhost',
  'channel',
  'connection',
  'peer',
  'protocol',
  'type',
  'node',
  'id',
  'usage',
  'kind',
  'alloc',
  'dead_letter_strategy',
  'rabbitmq_node',
  'rabbitmq_version',
  'rabbitmq_cluster_permanent_id',
  'rabbitmq_endpoint',
  'erlang_version',
  'prometheus_client_version',
  'prometheus_plugin_version',
  'product_name',
  'product_version',
  'interface',
  'ra_system',
  'module',
]);
/** Labels of single queues. Sums of a node do not have them. */
const OF_QUEUES = new Set(['queue', 'vhost']);
/** The metrics that have those labels in `/metrics/per-object`. */
const BY_QUEUE = /^rabbitmq_(?:queue|channel|consumer|exchange|raft|stream)_/;
/** Labels whose values a deployment chooses, so that those of a scenario may differ. */
const NAMING = [
  'queue',
  'vhost',
  'queue_vhost',
  'exchange',
  'exchange_vhost',
  'instance',
  'node',
  'peer',
  'rabbitmq_node',
  'rabbitmq_cluster',
  'rabbitmq_cluster_permanent_id',
];
/** Target labels that differ from node to node. */
const OF_ONE_NODE = new Set(['pod', 'pod_name', 'kubernetes_pod_name', 'host', 'hostname']);
export const JOB = 'rabbitmq';
const ABOUT_RABBITMQ = /rabbit|rmq|amqp|(?<![a-z])mq(?![a-z])/i;
/** Programs that run beside RabbitMQ and carry its name, but have an `up` of their own. */
const BESIDE_RABBITMQ = /exporter|operator/i;

type Selector = ReturnType<typeof listSelectors>[number];

function isOfNodes({ name }: Selector): boolean {
  return (
    /^(?:rabbitmq_|erlang_vm_)/.test(name ?? '') &&
    judgeName(name!, getVersion(DEFAULT_VERSION)).kind !== 'unknown'
  );
}

/** The matchers about labels that nodes do not have. */
function selectTargetMatchers({ matchers }: Selector): readonly LabelMatcher[] {
  return matchers.filter(({ label }) => !OWN.has(label));
}

function isPositive({ operator }: LabelMatcher): boolean {
  return operator === '=' || operator === '=~';
}

function listJobs({ matchers }: Selector): readonly string[] {
  return matchers.filter((each) => each.label === 'job' && isPositive(each)).map(({ value }) => value);
}

/**
 * The labels of all targets. `given` comes from the command line and always counts. Every program has an `up`, so a
 * selector of `up` counts only if it is about the nodes' job, or if something else says that it is about RabbitMQ.
 */
export function chooseTargetLabels(rules: readonly PrometheusRule[], given: Labels): Labels {
  const all = rules.flatMap((rule) => listSelectors(rule.expression).map((selector) => ({ rule, selector })));
  const ofNodes = all.filter(({ selector }) => isOfNodes(selector));
  const ups = all.filter(({ selector }) => selector.name === 'up');
  const jobs = new Set(all.flatMap(({ selector }) => listJobs(selector)));
  const isAboutNodes = ({ rule, selector }: (typeof all)[number]): boolean => {
    const values = selector.matchers.filter(isPositive).map(({ value }) => value);
    if (values.some((value) => BESIDE_RABBITMQ.test(value))) return false;
    if ([rule.name, ...values].some((text) => ABOUT_RABBITMQ.test(text))) return true;
    if (jobs.size === 0) return true;
    // The only job that the rules name, in a group about RabbitMQ.
    return (
      jobs.size === 1 &&
      (ABOUT_RABBITMQ.test(rule.group.name) || ofNodes.some((each) => each.rule.group === rule.group))
    );
  };
  const matchersIn = (some: typeof all): readonly LabelMatcher[] =>
    some.flatMap(({ selector }) => selectTargetMatchers(selector));
  const naming = ofNodes.some(({ selector }) => listJobs(selector).length > 0)
    ? ofNodes
    : [...ofNodes, ...ups.filter(isAboutNodes)];
  const job = given['job'] ?? chooseBestValue('job', matchersIn(naming));
  const isOfJob = (up: (typeof all)[number]): boolean =>
    up.selector.matchers.every((each) => each.label !== 'job' || isMet(each, job)) &&
    (listJobs(up.selector).length > 0 || isAboutNodes(up));
  const counting = [...ofNodes, ...ups.filter(isOfJob)];
  const matchers = matchersIn(counting);
  const joined = counting
    .flatMap(({ rule }) => listGroupings(rule.expression))
    .filter((name) => OF_ONE_NODE.has(name));
  const names = new Set([...matchers.map(({ label }) => label), ...joined]);
  names.delete('job');
  const guessed = [...names].map((name) => [name, chooseBestValue(name, matchers)] as const);
  return { job, ...Object.fromEntries(guessed.filter(([, value]) => value !== '')), ...given };
}

/** The value of a label that satisfies the most matchers; empty if the label is best left out. */
function chooseBestValue(name: string, matchers: readonly LabelMatcher[]): string {
  const own = matchers.filter(({ label }) => label === name);
  const plain = [name === 'job' ? JOB : '', ...own.flatMap(listCandidateValues)];
  const candidates = OF_ONE_NODE.has(name) ? [...plain.map((value) => value + NODE_NAME), ...plain] : plain;
  const fits = (value: string): number => own.filter((matcher) => isMet(matcher, value)).length;
  return candidates.toSorted((a, b) => fits(b) - fits(a))[0]!;
}

/** The first label that a rule asks for and no target has, such as `job="other"`; null if there is none. */
export function findUnmetLabel({ expression }: PrometheusRule, labels: Labels): string | null {
  const unmet = listSelectors(expression)
    .filter((selector) => selector.name === 'up' || isOfNodes(selector))
    .flatMap(selectTargetMatchers)
    .filter(({ label }) => !(labels[label] ?? '').includes(NODE_NAME))
    .find((matcher) => !isMet(matcher, labels[matcher.label] ?? ''));
  return unmet === undefined ? null : formatMatcher(unmet);
}

/** The values that each label had in the runs. */
export type SeenNames = ReadonlyMap<string, ReadonlySet<string>>;

/** The condition of a rule about a queue, a node or another name that no run has; null if there is none. */
export function findUnmetName({ expression }: PrometheusRule, seen: SeenNames): string | null {
  const matchers = listSelectors(expression).flatMap((selector) => selector.matchers.filter(isPositive));
  for (const name of [...NAMING, ...OF_ONE_NODE]) {
    const asked = matchers.filter(({ label }) => label === name);
    const values = ['', ...(seen.get(name) ?? [])];
    if (asked.length > 0 && !asked.some((matcher) => values.some((value) => isMet(matcher, value))))
      return formatMatcher(asked[0]!);
  }
  return null;
}

function formatMatcher({ label, operator, value }: LabelMatcher): string {
  return `${label}${operator}"${value}"`;
}

/** Values that may fit a matcher. */
function listCandidateValues({ operator, value }: LabelMatcher): readonly string[] {
  if (operator === '=') return [value];
  if (operator !== '=~') return [];
  const plain = value.replaceAll(/[.][*+]|[\^$()?]/g, '').replaceAll(String.raw`\.`, '.');
  const values = plain.split('|');
  return [...values.filter((each) => ABOUT_RABBITMQ.test(each)), ...values, JOB];
}

function isMet({ operator, value }: LabelMatcher, actual: string): boolean {
  if (operator === '=') return actual === value;
  if (operator === '!=') return actual !== value;
  return matches(value, actual) === (operator === '=~');
}

/** Prometheus uses the syntax of RE2. A pattern that JavaScript cannot read counts as a match. */
function matches(pattern: string, text: string): boolean {
  try {
    return new RegExp(`^(?:${pattern})$`, 'su').test(text);
  } catch {
    return true;
  }
}

/**
 * What Prometheus requests from each node. Per-queue rules need `/metrics/per-object`, unless they use the names of
 * `/metrics/detailed`; `because` is such a rule, or null. Unused endpoints are left out, because a metric that two
 * endpoints export breaks some joins.
 */
export function planRequests(
  rules: readonly PrometheusRule[],
  wanted: 'aggregated' | 'per-object' | null,
): { readonly requests: readonly ScrapeRequest[]; readonly because: PrometheusRule | null } {
  const because = wanted === null ? (rules.find(needsPerQueueMetrics) ?? null) : null;
  const selectors = rules.flatMap(({ expression }) => listSelectors(expression));
  const mentionsDetailed = selectors.some(({ matchers }) =>
    matchers.some(({ value }) => value.includes('_detailed_')),
  );
  const detailed: ScrapeRequest | null =
    planDetailedRequest(new Set(selectors.flatMap(({ name }) => name ?? []))) ??
    (mentionsDetailed ? { endpoint: 'detailed' } : null);
  return {
    requests: [
      { endpoint: because !== null || wanted === 'per-object' ? 'per-object' : 'aggregated' },
      ...(detailed === null ? [] : [detailed]),
    ],
    because,
  };
}

function needsPerQueueMetrics({ expression }: PrometheusRule): boolean {
  const sums = listSelectors(expression)
    .filter(isOfNodes)
    .filter(({ name }) => BY_QUEUE.test(name ?? ''));
  return (
    sums.some(({ matchers }) => matchers.some(({ label }) => OF_QUEUES.has(label))) ||
    (sums.length > 0 && listGroupings(expression).some((label) => OF_QUEUES.has(label)))
  );
}

/** What was guessed about the scrapes, as a caveat. */
export function listScrapeCaveats(
  labels: Labels,
  given: Labels,
  because: PrometheusRule | null,
): readonly string[] {
  const added = Object.entries(labels)
    .filter(([name, value]) => !Object.hasOwn(given, name) && value !== (name === 'job' ? JOB : NODE_NAME))
    .map(([name, value]) => `${name}="${value}"`);
  const guesses = [
    ...(because === null ? [] : [`scrapes /metrics/per-object, which "${because.name}" requires (--scrape)`]),
    ...(added.length === 0 ? [] : [`adds ${added.join(', ')} to each node (--label)`]),
  ];
  return guesses.length === 0 ? [] : [`Guessed from the rules: Prometheus ${guesses.join(' and ')}.`];
}
