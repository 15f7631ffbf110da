/**
 * The commands that change the limits for memory and disk alarms (BRK-44). A change lasts until the next start of the
 * application.
 */
import type { ToolCommand } from './command.ts';
import type { CommandRefusal } from './refusals.ts';
import { badArguments, EXIT_DATA } from './results.ts';

/** The units of RabbitMQ's tools: powers of 1,024 for `k`, `M`, `G` and `iB`, powers of 1,000 for other `B`. */
const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  k: 1_024,
  kiB: 1_024,
  kB: 1_000,
  KB: 1_000,
  M: 1_048_576,
  MiB: 1_048_576,
  MB: 1_000_000,
  G: 1_073_741_824,
  GiB: 1_073_741_824,
  GB: 1_000_000_000,
};

const FRACTION = /^\d{1,9}(\.\d{1,9})?$/;
const BAD_ARGUMENT: CommandRefusal = { reason: 'bad_argument' };

/** The number of bytes in a size such as `2GB`. Null: the text is not a size. */
function parseBytes(text: string): number | null {
  const match = /^(\d{1,15})([A-Za-z]*)$/.exec(text);
  const unit = UNITS[match?.[2] ?? ''];
  return match === null || unit === undefined ? null : Number(match[1]) * unit;
}

function checkArgumentCount(needed: number, given: readonly string[]): CommandRefusal | null {
  if (given.length === needed) return null;
  return { reason: given.length < needed ? 'not_enough_arguments' : 'too_many_arguments' };
}

export const limitCommands: readonly ToolCommand[] = [
  {
    usage: 'set_vm_memory_high_watermark <fraction> | absolute <value>',
    arguments: [1, 2],
    banner: ({ node, arguments: [first, value] }) =>
      `Setting memory threshold on ${node} to ${value === undefined ? first : `${value} bytes`} ...`,
    check: ({ arguments: given }) => {
      const [first = '', value = ''] = given;
      const isAbsolute = first === 'absolute';
      const wrong = checkArgumentCount(isAbsolute ? 2 : 1, given);
      if (wrong !== null) return wrong;
      if (isAbsolute) {
        if (parseBytes(value) !== null) return null;
        const isUnit = /^\d+[A-Za-z]/.test(value);
        return isUnit ? badArguments('Bad argument: Invalid units.', EXIT_DATA) : { reason: 'no_size' };
      }
      if (!FRACTION.test(first)) return BAD_ARGUMENT;
      return Number(first) > 1
        ? badArguments('Bad argument: The threshold should be a fraction between 0.0 and 1.0', EXIT_DATA)
        : null;
    },
    run: ({ control, arguments: [first = '', value = ''] }, finish) =>
      control.setResourceLimit(
        'memory',
        first === 'absolute'
          ? { kind: 'absolute', bytes: parseBytes(value)! }
          : { kind: 'relative', share: Number(first) },
        finish,
      ),
  },
  {
    usage: 'set_disk_free_limit <disk_limit> | mem_relative <fraction>',
    arguments: [1, 2],
    banner: ({ node, arguments: [first, value] }) =>
      `Setting disk free limit on ${node} to ` +
      (value === undefined ? `${first} bytes ...` : `${value} times the total RAM ...`),
    check: ({ arguments: given }) => {
      const [first = '', value = ''] = given;
      const isRelative = first === 'mem_relative';
      const wrong = checkArgumentCount(isRelative ? 2 : 1, given);
      if (wrong !== null) return wrong;
      const isValid = isRelative ? FRACTION.test(value) : parseBytes(first) !== null;
      return isValid ? null : BAD_ARGUMENT;
    },
    run: ({ control, arguments: [first = '', value = ''] }, finish) =>
      control.setResourceLimit(
        'disk',
        first === 'mem_relative'
          ? { kind: 'relative', share: Number(value) }
          : { kind: 'absolute', bytes: parseBytes(first)! },
        finish,
      ),
  },
];
