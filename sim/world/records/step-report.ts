/** What became of a step of `chaos`, as the code that performs it reports. */

export interface StepReport {
  readonly outcome: 'took_effect' | 'no_effect' | 'failed' | 'unfinished';
  /** The error, or a clause that says what was missing. Absent if the step took effect. */
  readonly reason?: string;
  /** True if an unfinished step has not hit anything yet. */
  readonly isBlocked?: boolean;
  readonly exitCode?: number;
  readonly output?: string;
  /** The events of the timeline with which a scenario can expect this outcome. */
  readonly events?: readonly {
    readonly event: 'operator' | 'amqp_reply';
    readonly fields: Readonly<Record<string, string | number>>;
  }[];
}

export const TOOK_EFFECT: StepReport = { outcome: 'took_effect' };

export function toNoEffect(reason: string): StepReport {
  return { outcome: 'no_effect', reason };
}

export function toFailed(reason: string): StepReport {
  return { outcome: 'failed', reason };
}

export function toUnfinished(reason: string): StepReport {
  return { outcome: 'unfinished', reason };
}

/** True if the step has done at least a part of its work, and has not failed. */
export function hasHit({ outcome, isBlocked }: StepReport): boolean {
  return outcome === 'took_effect' || (outcome === 'unfinished' && isBlocked !== true);
}
