/** Judges the name of a metric: whether a version exposes such a metric, and whether the simulator models it. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import type { MetricsFeature } from '../../catalog/versions/metrics-features.ts';
import { type BrokerVersion, type Version, listVersionsWith } from '../../catalog/versions/versions.ts';
import { families } from './families/families.ts';
import type { MetricInfo } from './family.ts';

export type NameJudgement =
  /** Simulated nodes of this version expose the metric. */
  | { readonly kind: 'exposed' }
  /** Real nodes of this version expose the metric, simulated nodes do not. */
  | { readonly kind: 'not_modelled' }
  /** Only other versions expose the metric, the oldest first. `replacedBy`: the name of its equivalent, if any. */
  | {
      readonly kind: 'other_version';
      readonly versions: readonly BrokerVersion[];
      readonly replacedBy: string | null;
    }
  /** No version exposes a metric of this name. */
  | { readonly kind: 'unknown' };

const metrics: ReadonlyMap<string, readonly MetricInfo[]> = groupBy(
  families.flatMap((family) => family.metrics),
  ({ name }) => name,
);

/** The beginnings of names that real nodes expose and that the simulator leaves out as a whole. */
const NOT_MODELLED: readonly (readonly [beginning: string, feature: MetricsFeature | null])[] = [
  ['erlang_vm_', null],
  ['erlang_mnesia_', null],
  ['telemetry_scrape_', null],
  ['rabbitmq_auth_attempts_detailed_', null],
  ['rabbitmq_detailed_auth_attempts_detailed_', null],
  ['rabbitmq_global_stream_', null],
  ['rabbitmq_federation_', null],
  ['rabbitmq_shovel_', null],
  ['rabbitmq_memory_', 'memory_breakdown'],
];

/** Names that some versions do not have, each with the name of its equivalent in the others. */
const REPLACED: readonly (readonly [older: string, newer: string])[] = [
  ['raft_term_total', 'raft_term'],
  ['raft_log_snapshot_index', 'raft_snapshot_index'],
  ['raft_log_last_applied_index', 'raft_last_applied'],
  ['raft_log_commit_index', 'raft_commit_index'],
  ['raft_log_last_written_index', 'raft_last_written_index'],
  ['raft_entry_commit_latency_seconds', 'raft_commit_latency_seconds'],
];

/** Whether nodes of this version expose a metric of this name. */
export function judgeName(name: string, version: Version): NameJudgement {
  const has = (feature: MetricsFeature | null): boolean =>
    feature === null || version.metrics.includes(feature);
  const known = metrics.get(name) ?? [];
  const here = known.filter((metric) => has(metric.in));
  if (here.length > 0)
    return { kind: here.some(({ isModelled }) => isModelled) ? 'exposed' : 'not_modelled' };
  const features = known.map((metric) => metric.in);
  for (const [beginning, feature] of NOT_MODELLED) {
    if (!name.startsWith(beginning)) continue;
    if (has(feature)) return { kind: 'not_modelled' };
    features.push(feature);
  }
  if (features.length === 0) return { kind: 'unknown' };
  return {
    kind: 'other_version',
    versions: listVersionsWith((other) =>
      features.some((feature) => feature !== null && other.metrics.includes(feature)),
    ),
    replacedBy: findReplacement(name, version),
  };
}

/** The metrics that real nodes of this version expose, apart from groups that the simulator leaves out as a whole. */
export function listMetricNames(version: Version): readonly string[] {
  return [...metrics.keys()].filter((name) =>
    ['exposed', 'not_modelled'].includes(judgeName(name, version).kind),
  );
}

function findReplacement(name: string, version: Version): string | null {
  const [, prefix = '', bare = ''] = /^(rabbitmq_(?:detailed_)?)(.*)$/.exec(name) ?? [];
  const pair = REPLACED.find((names) => names.includes(bare));
  const other = pair?.find((each) => each !== bare);
  if (other === undefined) return null;
  const isHere = metrics
    .get(`${prefix}${other}`)
    ?.some((metric) => metric.in === null || version.metrics.includes(metric.in));
  return isHere === true ? `${prefix}${other}` : null;
}
