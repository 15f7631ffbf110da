/**
 * Earlier rule sets ran the general failure tests on a simplified copy of the setup. Their baselines still fail on
 * damage that such a copy shows. The lists describe those releases, so they never grow.
 */
import type { AuditGrid } from '../../../../core/public/experiments.ts';
import { toScenarioData } from '../../../../core/public/fixes.ts';
import { toList, toMap } from '../../../../core/public/parsing.ts';
import { type Cluster, findRule } from '../../rules/index.ts';
import type { AuditFinding } from '../audit-finding.ts';
import type { Unforeseen } from './unexplained.ts';

/** The first rule set that ran the setup itself. */
export const GRID_RULE_SET = 3;

/** The keys that the copy had, and those that only route or pace messages. */
const SETUP_KEY =
  /^(name|description|seeds?|expect|chaos|rabbitmq|nodes|net_ticktime|cluster_partition_handling|vhosts|queues|exchanges|bindings|policies|workloads)$/;
const QUEUE_KEY = /^(ha-|queue-type$)/;
const TRAFFIC_KEY =
  /^(vhost|queue|exchange|routing_key|rate|messages|start|stop|prefetch|confirms|persistent)$/;
const RECOVERY_KEY =
  /^(via|client|reconnect|watchdog|confirm_timeout|republish_unconfirmed|buffer|resubscribe|consumer_cancel_notify|acks_on_new_channel|dedupe)$/;

export function showedInCopy(
  { source }: Cluster,
  { setup, sample }: AuditGrid,
  { cell, damage, queues }: Unforeseen,
): boolean {
  // A silent node was away for another time, which decides the damage unless it has no peers.
  const isSameFault =
    cell.kind === 'kill' ||
    cell.kind === 'consumer_crash' ||
    (cell.kind === 'power_off' && setup.nodes.length === 1 && damage.column === 'lost');
  if (!isSameFault || cell.purpose !== 'fault' || damage.kind === 'outage') return false;
  if (source !== 'scenario' || sample !== null || setup.statefulSet || setup.chaos.length > 0) return false;
  const written = toScenarioData(setup);
  const rows = toList(written['workloads']).map(toMap);
  return (
    Object.keys(written).every((key) => SETUP_KEY.test(key)) &&
    queues.flatMap(({ settings }) => Object.keys(settings)).every((key) => QUEUE_KEY.test(key)) &&
    setup.workloads
      .flatMap(({ kind }, nth) => Object.keys(toMap(rows[nth]?.[kind])))
      .every((key) => TRAFFIC_KEY.test(key) || RECOVERY_KEY.test(key))
  );
}

/**
 * The first rule set that would record the finding as it is. The copy could show it on other queues, or less severely.
 */
export function findFirstRuleSet(
  { since = 1, feature, kind, cluster }: AuditFinding,
  baseline: readonly Pick<AuditFinding, 'kind' | 'cluster'>[],
): number {
  const isSimulated = feature === 'audit' && findRule(kind) === undefined;
  const hasNamesake = baseline.some((each) => each.kind === kind && each.cluster === cluster);
  return isSimulated && hasNamesake ? Math.max(since, GRID_RULE_SET) : since;
}
