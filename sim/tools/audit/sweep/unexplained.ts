/** Sorts out the damage of the general sweep that a check has already reported by its root cause. */
import type { AuditCell } from '../../../faults/selections/audit-cells.ts';
import type { AuditedRun, CellDamage } from '../../adapters/audit/cell-damage.ts';
import type { AuditGrid } from '../../adapters/audit/audit-grid.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import {
  type Cluster,
  type ClusterQueue,
  describeScenario,
  findRule,
  listConsumedQueues,
  listPublishedQueues,
  type Risk,
} from '../../rules/index.ts';
import { isDescribed } from './setup.ts';

export interface Unforeseen {
  readonly damage: CellDamage;
  /** The cell that showed it. */
  readonly cell: AuditCell;
  /** With those that they stand for. Empty if it concerns the whole cluster. */
  readonly queues: readonly ClusterQueue[];
}

const nameQueue = ({ vhost, name }: ClusterQueue): string => formatDisplayName(vhost, name);

function isClientStall({ kind }: CellDamage): boolean {
  return kind === 'not_recovered';
}

export function restsOnAssumedClients(cluster: Cluster, damage: CellDamage): boolean {
  return isClientStall(damage) && !damage.workloads.some((name) => isDescribed(cluster, name));
}

export function listUnexplained(
  cluster: Cluster,
  { setup, sample }: AuditGrid,
  runs: ReadonlyMap<AuditCell, AuditedRun | null>,
  risks: readonly Risk[],
): readonly Unforeseen[] {
  const byName = groupBy(cluster.queues, nameQueue);
  const sources = groupBy(cluster.queues, ({ vhost, deadLetterQueue }) =>
    formatDisplayName(vhost, deadLetterQueue ?? ''),
  );
  const findQueues = (names: readonly string[]) => names.flatMap((name) => byName.get(name) ?? []);
  const { clients } = describeScenario(cluster.name, setup);
  const listUsed = (workloads: readonly string[]): readonly string[] =>
    clients
      .filter(({ name }) => workloads.includes(name))
      .flatMap((client) => [...listPublishedQueues(client), ...listConsumedQueues(client)].map(nameQueue));
  return [...runs].flatMap(([cell, run]) =>
    (run?.damage ?? []).flatMap((damage) => {
      // A client that waits for a lost node also waits for a killed one, which is reported as a missing failover.
      if (isClientStall(damage) && cell.fault.gone.length > 0) return [];
      const isNamed = damage.queues.length > 0;
      const hit = findQueues(isNamed ? damage.queues : listUsed(damage.workloads));
      // The rules leave out the queues that are meant to end with their client.
      if (isNamed && hit.length === 0 && damage.column === 'lost') return [];
      const causes = risks.filter((risk) => explains(risk, damage, cell));
      // A dead letter is missed in its target, but the mistake is that of its source.
      const ofHazard = causes.filter(({ hazard }) => hazard === damage.hazard);
      const open = hit.filter(
        (queue) =>
          !causes.some((risk) => isAbout(risk, queue)) &&
          !sources.get(nameQueue(queue))?.some((source) => ofHazard.some((risk) => isAbout(risk, source))),
      );
      // Damage that names no queue may come from any, so one explanation is enough.
      const isExplained = hit.length === 0 ? causes.length > 0 : open.length < (isNamed ? 1 : hit.length);
      const alike = findQueues(open.flatMap((queue) => sample?.alike.get(nameQueue(queue)) ?? []));
      return isExplained ? [] : { damage, cell, queues: [...open, ...alike] };
    }),
  );
}

function explains(risk: Risk, damage: CellDamage, { fault, purpose }: AuditCell): boolean {
  if (risk.severity !== 'info' && risk.hazard === damage.hazard) return true;
  if (risk.explains !== undefined) return purpose !== 'control' && risk.explains(damage, fault);
  return risk.severity !== 'info' && findRule(risk.kind)?.damages?.includes(damage.column) === true;
}

/** A client whose queues are unknown may use any. */
function isAbout({ queues, vhost }: Risk, queue: ClusterQueue): boolean {
  return queues.length === 0 || (vhost === queue.vhost && queues.includes(queue.name));
}
