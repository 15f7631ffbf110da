/** The failures that a scenario holds for a client's handler: `fail`, `fail_first`, `poison` and `dependency_down`. */
import type { RandomStream } from '../kernel/random.ts';
import { NO_RECORD, type RecordNumber } from '../kernel/record-values.ts';
import type { BasicMessage } from '../rabbitmq/broker/amqp/basic-message.ts';
import type { CitedSettings } from '../world/records/reasons.ts';
import type { HandlerFailure } from './handler.ts';
import { findOrigin, formatId, type MessageId } from './job-headers.ts';
import { isPoison } from './poison.ts';
import type { ConsumeOptions } from './workload-options.ts';

const POISON: HandlerFailure = { kind: 'poison', because: NO_RECORD };
export const TRANSIENT: HandlerFailure = { kind: 'transient', because: NO_RECORD };

export class InjectedFailures {
  /** The number of failed attempts on each message that the application cannot handle yet. */
  private readonly tries = new Map<string, number>();

  constructor(
    private readonly spec: ConsumeOptions,
    private readonly random: RandomStream,
  ) {}

  /** Decides one attempt. `outage` is the record of the dependency's outage when the attempt began, or `NO_RECORD`. */
  draw(message: BasicMessage, outage: RecordNumber): HandlerFailure | null {
    const { fail, poison = 0, diesOfFailures } = this.spec;
    const origin = findOrigin(message);
    const { sequence } = origin;
    // A deadly message kills every consumer that works on it. With `fail: 1%`, each hundredth message is deadly.
    const isDeadly =
      diesOfFailures === true && Math.floor(sequence * fail) > Math.floor((sequence - 1) * fail);
    if (isDeadly || isPoison(sequence, poison)) return POISON;
    if (outage !== NO_RECORD) return { kind: 'dependency_down', because: outage };
    if (this.failsAtFirst(origin)) return TRANSIENT;
    return diesOfFailures !== true && fail > 0 && this.random.chance(fail) ? TRANSIENT : null;
  }

  /** The settings that can make an attempt fail in this way. */
  listSettings(kind: HandlerFailure['kind']): CitedSettings {
    const { fail, poison = 0, failFirst, handlerModule } = this.spec;
    if (kind === 'dependency_down') return {};
    if (kind === 'poison') return poison > 0 ? { poison: formatShare(poison) } : { fail: formatShare(fail) };
    return {
      fail: fail > 0 ? formatShare(fail) : undefined,
      fail_first: failFirst,
      handler: handlerModule?.file,
    };
  }

  private failsAtFirst(origin: MessageId): boolean {
    const { failFirst = 0 } = this.spec;
    if (failFirst === 0) return false;
    const id = formatId(origin);
    const tries = (this.tries.get(id) ?? 0) + 1;
    if (tries <= failFirst) this.tries.set(id, tries);
    else this.tries.delete(id);
    return tries <= failFirst;
  }
}

function formatShare(share: number): string {
  return `${Number((share * 100).toFixed(6))}%`;
}
