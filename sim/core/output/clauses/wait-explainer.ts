/** Gives chains the obstacles of a wait with their reasons in words. */
import { getOrInsert } from '../../../model/kernel/get-or-insert.ts';
import type { History } from '../../analysis/facts/cluster/history.ts';
import type { Reason } from '../../analysis/why/evidence/explanation.ts';
import type { WaitReason } from '../../analysis/why/evidence/wait-reason.ts';
import type { HeldPeriod } from '../../analysis/why/stalls/obstacles/obstacle.ts';
import type { ExplainedPiece, Obstacles } from '../../analysis/why/stalls/obstacles/obstacles.ts';
import { describeReason } from './describe-reason.ts';

export interface DescribedPiece extends Omit<ExplainedPiece, 'reason'> {
  readonly reason: Reason | null;
}

export class WaitExplainer {
  constructor(
    private readonly history: History,
    private readonly obstacles: Obstacles,
  ) {}

  divide(period: HeldPeriod): readonly DescribedPiece[] {
    const described = new Map<WaitReason | null, Reason | null>();
    return this.obstacles.divide(period).map((piece) => ({
      ...piece,
      reason: getOrInsert(described, piece.reason, () => this.describe(piece.reason)),
    }));
  }

  explain(period: HeldPeriod): Reason | null {
    return this.describe(this.obstacles.explain(period));
  }

  explainHeldDelivery(period: HeldPeriod): Reason | null {
    return this.describe(this.obstacles.explainHeldDelivery(period));
  }

  private describe(reason: WaitReason | null): Reason | null {
    return reason && describeReason(this.history, reason);
  }
}
