/** Extends the words and lines of a fix from the simulated queues and clients to all that they stand for. */
import { formatNumber } from '../../text/phrases.ts';
import type { Change } from '../../fixes/edits/change.ts';
import type { AdviceLine } from '../../analysis/result/answer.ts';
import { type Representatives, expandChanges } from '../../fixes/edits/representatives.ts';
import { buildAdviceLines } from './advice-lines.ts';

/** Repeats each command in `lines` for all that its representative stands for, with its comment. */
export function expandLines(
  representatives: Representatives,
  changes: readonly Change[],
  lines: readonly AdviceLine[],
  rabbitmq?: string,
): readonly AdviceLine[] {
  const commands = changes
    .filter(({ path }) => path.endsWith('.+'))
    .flatMap((change) => buildAdviceLines([change], rabbitmq).map(({ text }) => ({ change, text })));
  return lines.flatMap((line) => {
    const command = commands.find(({ text }) => line.text === text || line.text.startsWith(`${text} #`));
    if (command === undefined) return line;
    const comment = line.text.slice(command.text.length);
    return buildAdviceLines(expandChanges(representatives, [command.change]), rabbitmq).map(
      ({ place, text }) => ({
        place,
        text: text + comment,
      }),
    );
  });
}

/** An instruction that may name representatives, extended to the rest. */
export function expandInstruction(instruction: string): string {
  return `${instruction} (likewise for all identical queues and clients)`;
}

export function describeGrouping({ queueCount, testedCount }: Representatives): string {
  return `Identical queues and clients were grouped: ${formatNumber(testedCount)} of the ${formatNumber(queueCount)} queues were simulated, and the message counts refer to those. Effects of the total load were not tested, and rare timing is less likely to be hit.`;
}
