/** Reports damage from the general sweep that no check explains. */
import { adviseOnHazard } from '../../../output/words/unavoidable-hazards.ts';
import type { AuditGrid } from '../../adapters/audit/audit-grid.ts';
import type { CellDamage } from '../../adapters/audit/cell-damage.ts';
import type { Rounds } from '../../../runner/rounds.ts';
import { isHazardId } from '../../../catalog/rules/hazard-id.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import { type Allowance, formatError } from '../allowance.ts';
import {
  addGuesses,
  type Cluster,
  concernCluster,
  concernQueues,
  knows,
  type Risk,
  temper,
} from '../../rules/index.ts';
import type { ClusterAudit } from '../cluster-audit.ts';
import { investigate } from './investigate.ts';
import { restsOnAssumedClients, type Unforeseen } from './unexplained.ts';
import { isOfCluster, losesMessages, toTraitsKey } from '../../../analysis/problems/problem-traits.ts';
import { getFindingKind } from '../../../output/words/finding-kinds.ts';

/** A search for a fix takes up to twenty runs. */
const SEARCHES_MAX = 3;

/** The rule set that added the run without a fault. */
const FAULT_FREE_RULE_SET = 3;

function describeProblem(problem: CellDamage, where: string): string {
  if (isOfCluster(problem)) return 'The cluster stays partitioned or down';
  const { kind, confirmed, waiter } = problem;
  if (losesMessages(problem))
    return confirmed
      ? `Confirmed messages are lost in ${where}`
      : `Messages for ${where} are lost without an error`;
  if (kind === 'not_recovered')
    return waiter === 'consumer'
      ? `Consumers of ${where} get no messages`
      : `Publishers to ${where} stay stuck`;
  return kind === 'queue_down' ? `Service is down for ${where}` : `Clients of ${where} have no failover`;
}

/** Damage of one kind on queues of one type counts as one finding, whichever failures cause it. */
export function* reportUnforeseen(
  audit: ClusterAudit,
  grid: AuditGrid,
  all: readonly Unforeseen[],
  allowance: Allowance,
): Rounds<void, unknown> {
  const { cluster } = audit;
  const groups = groupBy(
    // The rules single_node and two_nodes report that.
    all.filter(({ damage }) => !damage.unavoidable.includes('too_few_nodes')),
    ({ damage, queues }) =>
      adviseOnUnavoidable(cluster, damage) ||
      JSON.stringify([toTraitsKey(damage), queues[0]?.type, restsOnAssumedClients(cluster, damage)]),
  );
  let searches = 0;
  for (const same of groups.values()) {
    const example = same.find(({ cell }) => cell.kind !== 'freeze') ?? same[0]!;
    const isFaultFree = example.cell.purpose === 'control';
    const found = { ...example, queues: [...new Set([example, ...same].flatMap(({ queues }) => queues))] };
    const risk = { ...toRisk(cluster, found), ...(isFaultFree && { since: FAULT_FREE_RULE_SET }) };
    const summary = adviseOnUnavoidable(cluster, found.damage);
    for (const { cell } of same) audit.expose(cell.fault, [risk.kind]);
    if (summary !== '') audit.observe({ ...risk, severity: 'info', fix: { summary, lines: [] } });
    else if (restsOnAssumedClients(cluster, found.damage))
      audit.skip(
        risk.kind,
        `${risk.title}, if the clients are as assumed (${risk.kind}). ${risk.message}`,
        isFaultFree && cluster.source === 'files' && knows(cluster, 'clients') ? { essential: true } : {},
      );
    else
      yield* report(
        audit,
        risk,
        found.damage,
        searches++ < SEARCHES_MAX ? investigate(audit, grid, found, risk, allowance) : null,
        allowance,
      );
  }
}

/**
 * The hazards that `survives` can accept. Those that lose messages stay risks, because another topology avoids them.
 */
function adviseOnUnavoidable({ version }: Cluster, { column, unavoidable }: CellDamage): string {
  return column === 'lost' ? '' : unavoidable.map((name) => adviseOnHazard(name, version.name)).join(' ');
}

function* report(
  audit: ClusterAudit,
  risk: Risk,
  { confirmed }: CellDamage,
  search: Rounds<void, unknown> | null,
  allowance: Allowance,
): Rounds<void, unknown> {
  const before = audit.findings.length;
  try {
    if (search !== null && risk.doubt === undefined) yield* allowance.unlessInterrupted(search);
  } catch (error) {
    audit.skip('failed_run', `The search for a fix failed: ${formatError(error)}.`, { essential: true });
  }
  if (audit.findings.length > before) return;
  audit.observe({ ...risk, ...(!confirmed && { severity: 'warning' }) });
  if (allowance.isSpent())
    audit.skip(
      'proofs',
      `No fix was tested for an impact that the general failure tests showed, because ${allowance.leaveOut()}.`,
      { essential: true },
    );
}

function toRisk(cluster: Cluster, { damage, cell, queues: all }: Unforeseen): Risk {
  const { kind, confirmed, hazard, cause } = damage;
  const { words } = cell.fault;
  const queues = all.filter(({ vhost }) => vhost === all[0]!.vhost);
  const concerned = queues.length > 0 ? concernQueues(cluster, queues) : concernCluster(cluster);
  const where = concerned.queues.length > 0 ? formatNounWithNames('queue', concerned.queues) : 'the cluster';
  const risk: Risk = {
    kind: getFindingKind(damage).name,
    traits: damage,
    severity: confirmed === false || kind === 'wait' ? 'warning' : 'critical',
    title: `${describeProblem(damage, where)} ${cell.purpose === 'control' ? 'even without' : 'after'} a failure`,
    // Without a proof beside it, the cause in a run would read like a real incident.
    message: cause === '' ? `A simulation showed this when ${words}.` : `In a simulation: ${cause}`,
    hazard: isHazardId(hazard) ? hazard : null,
    ...concerned,
    evidence: [`Found by the general failure tests, when ${words}.`, ...concerned.evidence],
    fix: null,
    trials: [],
  };
  return addGuesses(cluster, queues, { ...risk, severity: temper(cluster, risk) });
}
