/** A client program as data, and what a client observes while it runs. */
import { createHash } from 'node:crypto';
import type { NamedProperties } from '../../sim/tools/serve/protocol/content.ts';
import type { GivenFields, MethodName } from '../../sim/tools/serve/protocol/methods.ts';
import type { FieldTable, FieldValue } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';

/** Starts the name of a queue, exchange, policy or shovel. A run replaces it with the program's prefix. */
export const NAME_MARK = '@';
export const PROGRAM_DIGITS = 5;
/** Ten days, which no program lasts. The simulator lets a minute pass at each step that waits for a timeout. */
export const NEVER_MS = 864_000_000;

/**
 * `on` names a channel, and its first letter names the connection. Both open on first use, and again after an error.
 * Shrinking can therefore remove any step, and the rest still runs.
 */
export type MethodStep = {
  readonly [Name in MethodName]: { readonly do: Name; readonly on: string } & GivenFields<Name> & {
      readonly body?: string;
      readonly properties?: NamedProperties;
      /** Replaces `deliveryTag` with the tag at this position among the channel's unsettled deliveries. */
      readonly position?: number;
    };
}[MethodName];

export type OperatorStep =
  | {
      readonly do: 'set_policy' | 'set_operator_policy';
      readonly name: string;
      readonly pattern: string;
      readonly definition: FieldTable;
      readonly priority?: number;
    }
  | { readonly do: 'set_shovel'; readonly name: string; readonly definition: FieldTable }
  | { readonly do: 'clear_policy' | 'clear_operator_policy' | 'clear_shovel'; readonly name: string };

export type ProgramStep =
  | MethodStep
  | OperatorStep
  /** Closes the socket without `connection.close`. */
  | { readonly do: 'disconnect'; readonly on: string }
  /** Stops and starts the RabbitMQ application. */
  | { readonly do: 'restart' }
  /** Reads everything that is left in a queue. */
  | { readonly do: 'drain'; readonly queue: string };

export type StepNamed<Name> = Extract<ProgramStep, { do: Name }>;
export type Program = readonly ProgramStep[];

/** What happened after one step, by source, such as `deliver a1 k0` or `depth @q0`. Only a source has an order. */
export type StepTrace = Readonly<Record<string, readonly FieldValue[]>>;
export type ProgramTrace = readonly StepTrace[];

/** Appends the steps that reveal what the program has left in its queues. */
export function appendDrain(program: Program): Program {
  const channels = program.flatMap((step) =>
    step.do === 'basic.get' || step.do === 'basic.consume' ? [step.on] : [],
  );
  const shovels = program.flatMap((step) => (step.do === 'set_shovel' ? [step.name] : []));
  const queues = program.flatMap((step) => (step.do === 'queue.declare' ? [step.queue ?? ''] : []));
  return [
    ...program,
    ...sortUnique(shovels).map((name) => ({ do: 'clear_shovel' as const, name })),
    ...sortUnique(channels).map((on) => ({ do: 'channel.close' as const, on })),
    ...sortUnique(queues).map((queue) => ({ do: 'drain' as const, queue })),
  ];
}

/**
 * The number in the names of a program's queues and exchanges, which keeps programs apart on one broker. Both sides
 * need the same names, because a consistent-hash exchange routes by them.
 */
export function numberProgram(program: Program): number {
  return createHash('sha256').update(serialize(program)).digest().readUInt32BE() % 10 ** PROGRAM_DIGITS;
}

export function sortUnique(names: readonly string[]): readonly string[] {
  return [...new Set(names)].toSorted();
}

/** True if a delivery of this program can time out, so that a run has to wait for that after each step. */
export function usesConsumerTimeout(program: Program): boolean {
  return JSON.stringify(program).includes('consumer-timeout"');
}

export function isTable(value: unknown): value is FieldTable {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** JSON with sorted keys, so that equal values give equal texts. */
export function serialize(value: unknown): string {
  return JSON.stringify(value, (_, part: unknown) =>
    isTable(part) ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1))) : part,
  );
}
