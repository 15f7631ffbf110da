/** Chooses what the answer of a cell's run opens with. */
import type { AddedFault } from '../../faults/selections/survives.ts';
import type { CellFailure } from './judge-cell.ts';
import type { CellFocus } from '../../output/single-run/focus-answer.ts';
import { describeCellDamage } from './failures.ts';
import { takesClientsDown } from './failover.ts';

/** Undefined if the run leads with the right problem by itself, as with damage that has broken the limit of a workload. */
export function findCellFocus(added: AddedFault, failure: CellFailure | undefined): CellFocus | undefined {
  if (!failure?.column || failure.service) return undefined;
  const { column, isBeyondExpect, cause } = failure;
  const damage = describeCellDamage(added, failure);
  return { column, damage, isBeyondExpect, cause, takesClientsDown: takesClientsDown(added) };
}
