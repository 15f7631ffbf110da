/** Gives chains the obstacles of a wait with their resolved reasons. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import type { History } from '../../facts/cluster/history.ts';
import { type Reason, listRecords } from '../evidence/explanation.ts';
import { findStep } from '../evidence/trace.ts';
import type { WaitReason } from '../evidence/wait-reason.ts';
import type { HeldPeriod } from '../waits/obstacles/obstacle.ts';
import type { ExplainedPiece, Obstacles } from '../waits/obstacles/obstacles.ts';
import { resolveReason } from '../waits/resolve-reason.ts';

export interface ResolvedPiece extends Omit<ExplainedPiece, 'reason'> {
  readonly reason: Reason | null;
}

export class WaitExplainer {
  constructor(
    private readonly history: History,
    private readonly obstacles: Obstacles,
  ) {}

  divide(period: HeldPeriod): readonly ResolvedPiece[] {
    const resolved = new Map<WaitReason | null, Reason | null>();
    return this.obstacles.divide(period).map((piece) => ({
      ...piece,
      step: this.findConcurrentStep(piece) ?? piece.step,
      reason: getOrInsert(resolved, piece.reason, () => this.resolve(piece.reason)),
    }));
  }

  explain(period: HeldPeriod): Reason | null {
    return this.resolve(this.obstacles.explain(period));
  }

  explainHeldDelivery(period: HeldPeriod): Reason | null {
    return this.resolve(this.obstacles.explainHeldDelivery(period));
  }

  private findConcurrentStep({ path }: ExplainedPiece): ExplainedPiece['step'] {
    const found = path.find(({ obstacle }) => obstacle.isConcurrent);
    return found ? findStep(listRecords(found.obstacle.explain!(found.period)), this.history) : null;
  }

  private resolve(reason: WaitReason | null): Reason | null {
    return reason && resolveReason(this.history, reason);
  }
}
