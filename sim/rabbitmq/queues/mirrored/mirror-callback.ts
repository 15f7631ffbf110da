/** Passes messages from the ring to a mirror, until the mirror is promoted or ends. */
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import type { CallRequest, ExitReason, Pid } from '../../../world/erlang/message.ts';
import type { QueuePid } from '../classic/leader-messages.ts';
import type { MirrorCoordinator } from './coordinator.ts';
import { RING_SHUTDOWN, type GmCallback } from './gm-messages.ts';
import type { Batch, Instruction } from './instructions.ts';

/** A call to the mirror, at priority 5 (OVR-2). */
export interface GmDeathsCall extends CallRequest<'gm_deaths', GmDeathsAnswer> {
  readonly deaths: readonly Pid[];
  readonly reason: ExitReason;
}

/** The mirror's answer: the coordinator that the ring process works for from now on, or null if nothing changes. */
export type GmDeathsAnswer = MirrorCoordinator | null;

export class MirrorCallback implements GmCallback {
  constructor(private readonly mirror: QueuePid) {}

  joined(gm: ErlangProcess): void {
    gm.send(this.mirror, { type: 'joined' });
  }

  takeBatch(gm: ErlangProcess, batch: Batch): void {
    gm.send(this.mirror, batch);
  }

  takeOne(gm: ErlangProcess, instruction: Instruction): ExitReason | undefined {
    switch (instruction.type) {
      case 'hibernate_heartbeat':
      case 'process_death':
      case 'request_depth':
      case 'ensure_monitoring':
        return undefined;
      case 'sync_start':
        if (instruction.mirrors.includes(this.mirror)) gm.send(this.mirror, instruction);
        return undefined;
      default: {
        const hasControl = instruction.type === 'delete_and_terminate';
        const batch: Batch = { type: 'gm', number: -1, instructions: [instruction], bytes: 0, hasControl };
        gm.send(this.mirror, batch);
        return hasControl ? RING_SHUTDOWN : undefined;
      }
    }
  }

  deaths(
    gm: ErlangProcess,
    deaths: readonly Pid[],
    reason: ExitReason,
    then: (next?: GmCallback) => void,
  ): void {
    const request: GmDeathsCall = { type: 'gm_deaths', deaths, reason };
    gm.call(this.mirror, request, {
      reply: (coordinator) => (coordinator === null ? then() : then(coordinator)),
      failed: () => then(),
    });
  }

  terminated(): void {}
}
