/** Compares two traces of a program. */
import type { FieldValue } from '../../sim/rabbitmq/broker/amqp/basic-message.ts';
import { isTable, type ProgramTrace, serialize, sortUnique, type StepTrace } from './program.ts';

/**
 * - `fate`: a message is delivered, confirmed, returned or kept on one side only, or in another order.
 * - `error`: an operation fails on one side only, or with another code.
 * - `detail`: a property, a header, a flag, a consumer count or an error text differs.
 */
export type DivergenceKind = 'fate' | 'error' | 'detail';

export interface Divergence {
  readonly kind: DivergenceKind;
  readonly stepIndex: number;
  /** Names what differs without the names of one program, so that similar divergences have the same signature. */
  readonly signature: string;
}

/** Returns the first divergence that puts the two runs out of step, or else the first in a detail. */
export function findDivergence(real: ProgramTrace, simulated: ProgramTrace): Divergence | undefined {
  let detail: Divergence | undefined;
  for (let stepIndex = 0; stepIndex < Math.max(real.length, simulated.length); stepIndex += 1) {
    const found = compareStep(real[stepIndex] ?? {}, simulated[stepIndex] ?? {});
    if (found === undefined) continue;
    if (found.kind !== 'detail') return { ...found, stepIndex };
    detail ??= { ...found, stepIndex };
  }
  return detail;
}

function compareStep(real: StepTrace, simulated: StepTrace): Omit<Divergence, 'stepIndex'> | undefined {
  const findSources = (reduce: (event: FieldValue) => FieldValue): readonly string[] =>
    sortUnique([...Object.keys(real), ...Object.keys(simulated)]).filter(
      (source) => serialize(real[source]?.map(reduce)) !== serialize(simulated[source]?.map(reduce)),
    );
  const outOfStep = findSources(identify).filter((source) => !source.startsWith('consumers'));
  if (outOfStep.some((source) => source.startsWith('error')))
    return { kind: 'error', signature: `${listErrors(real)} instead of ${listErrors(simulated)}` };
  if (outOfStep.length > 0)
    return {
      kind: 'fate',
      signature: sortUnique(outOfStep.map((source) => source.split(' ')[0]!)).join('+'),
    };
  const [source] = findSources((event) => event);
  if (source === undefined) return undefined;
  return {
    kind: 'detail',
    signature: findField(real[source] ?? [], simulated[source] ?? []) ?? 'consumer count',
  };
}

/** Reduces a message to its body, and an error to its code. */
function identify(event: FieldValue): FieldValue {
  return isTable(event) ? (event['body'] ?? event['code'] ?? null) : event;
}

function listErrors(step: StepTrace): string {
  const errors = Object.entries(step).flatMap(([source, events]) =>
    source.startsWith('error') ? events : [],
  );
  return errors.length === 0 ? 'no error' : serialize(errors.map(identify));
}

function findField(real: readonly FieldValue[], simulated: readonly FieldValue[]): string | undefined {
  return real.flatMap((event, index) => {
    const other = simulated[index];
    if (!isTable(event) || !isTable(other)) return [];
    const fields = sortUnique([...Object.keys(event), ...Object.keys(other)]);
    return fields.filter((field) => serialize(event[field]) !== serialize(other[field]));
  })[0];
}
