/** Which services have damage under the faults of `survives`, and which of them had none in a baseline. */
import type { RunResult } from '../../analysis/result/result.ts';
import { failoverCosts } from '../../analysis/checks/judge-damage.ts';
import { hasProblem } from '../../analysis/scorecard/scorecard.ts';
import { formatNumber, quote } from '../../text/phrases.ts';
import { formatFaultId, type GridCell } from '../survival/index.ts';
import { findTotal } from './problem-changes.ts';
import type { BaselineShortfall, Resilience, SurvivalReport } from './report.ts';
import type { ServiceMatches } from './service-matches.ts';
import { readScorecard } from './stored-scorecard.ts';

type DamageByService = NonNullable<Resilience['damage']>;

export class DamagedServices {
  private readonly worst = new Map<string, DamageByService[number]>();

  /**
   * Keeps the worst damage of each service and column. Call it after the run was added to its cell. It skips what any
   * failover costs, and the messages that an accepted hazard leaves stuck.
   */
  add({ added, comparableScorecard: scorecard }: GridCell, { answer }: RunResult): void {
    for (const { kind, service, size } of answer.problems) {
      const column = findTotal(kind);
      if (column === undefined || column === 'not_recovered' || failoverCosts.includes(column)) continue;
      const key = `${column} ${service}`;
      if (
        service !== '' &&
        scorecard &&
        hasProblem(scorecard, column) &&
        size > (this.worst.get(key)?.size ?? 0)
      )
        this.worst.set(key, { service, column, size, fault: formatFaultId(added) });
    }
  }

  list(): DamageByService {
    return [...this.worst.values()];
  }
}

/**
 * Lists the services that now have a kind of damage which only others had in the baseline. The grid's totals show a new
 * kind of damage, but not that it has reached a further service.
 */
export function listNewlyDamaged(
  before: Resilience,
  { resilience: { damage = [] }, cells }: SurvivalReport,
  services: ServiceMatches,
): readonly BaselineShortfall[] {
  if (before.damage === undefined) return [];
  const known = new Set(
    before.damage.map(({ service, column }) => `${column} ${services.findSuccessor(service)}`),
  );
  return (
    damage
      .filter(
        ({ service, column }) =>
          hasProblem(readScorecard(before), column) && !known.has(`${column} ${service}`),
      )
      // Parked messages are skipped, because the comparison of routes covers where poison messages go.
      .filter(({ column }) => column !== 'parked')
      .map(({ service, column, size, fault }) => ({
        kind: 'resilience',
        was: 0,
        is: size,
        text: `Under the added faults, client ${quote(service)} has ${formatNumber(size)} ${column} (was 0)`,
        cell: {
          fault,
          replay: cells.find((cell) => formatFaultId({ kind: cell.fault, node: cell.node }) === fault)!
            .replay,
        },
      }))
  );
}
