/** Declares the stages of a message at which a fault can be aimed. */

/**
 * On the way from a publisher or a service: `sent` is on its way to the broker, `accepted` is not yet safe there, and
 * `safe` is not yet confirmed. Then `delivering` is on its way to the consumer, `handling` is in the handler, and
 * `acknowledging` is handled, but not yet acknowledged.
 */
export const messageStages = ['sent', 'accepted', 'safe', 'delivering', 'handling', 'acknowledging'] as const;
export type MessageStage = (typeof messageStages)[number];

/** The time that one message spent in a stage. */
export interface StageSpan {
  readonly stage: MessageStage;
  /** The client that published the message, or that received it. */
  readonly client: string;
  /** The nodes and proxies that the message passed on this part of its way. */
  readonly hosts: readonly string[];
  readonly fromUs: number;
  readonly untilUs: number;
}

/** The moment at which a step took effect, with the latest message of each client before it. */
export interface StepImpact {
  /** When the step began. */
  readonly stepUs: number;
  readonly timeUs: number;
  readonly latest: readonly StageSpan[];
}

/** What a pilot run has shown. */
export interface PilotStages {
  /** The first message of each client, by queue. */
  readonly first: readonly StageSpan[];
  readonly impacts: readonly StepImpact[];
}

/** A fault that was moved to meet a message at a stage. */
export interface FaultAim extends Pick<StageSpan, 'stage' | 'client'> {
  /** The number of its step in `chaos`, from 0. */
  readonly step: number;
  /** When it takes effect as the scenario is written, rounded to whole seconds if that is later than its step. */
  readonly atSeconds: number;
  /** How much later it comes, with all later steps. Negative if it comes earlier. */
  readonly shiftUs: number;
}
