/** Says at which stage of a message an aimed fault comes. */
import type { FaultAim, MessageStage } from '../../analysis/result/message-stage.ts';
import { formatMoment } from '../../text/phrases.ts';

const STAGE_TEXTS: Readonly<Record<MessageStage, (client: string) => string>> = {
  sent: (client) => `a message from "${client}" is on its way to the broker`,
  accepted: (client) => `the broker is storing a message from "${client}"`,
  safe: (client) => `a message from "${client}" is stored, but not yet confirmed`,
  delivering: (client) => `a message is on its way to "${client}"`,
  handling: (client) => `"${client}" is handling a message`,
  acknowledging: (client) => `"${client}" has handled a message, and its ack is under way`,
};

/** `while "worker" is handling a message`. */
export function describeStage({ stage, client }: Pick<FaultAim, 'stage' | 'client'>): string {
  return `while ${STAGE_TEXTS[stage](client)}`;
}

/** `the fault at 0:10 comes while "worker" is handling a message`. */
export function describeAim(aim: Pick<FaultAim, 'atSeconds' | 'stage' | 'client'>): string {
  return `the fault at ${formatMoment(aim.atSeconds)} comes ${describeStage(aim)}`;
}
