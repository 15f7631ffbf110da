/** The commands of `rabbitmqctl` for connections. */
import type { Call, ToolCommand } from './command.ts';
import { succeedIdly, success } from './results.ts';

const NUMERIC_OPTIONS = ['limit', 'per-connection-delay'];

const readNumber = ({ values }: Call, option: string): number => Number(values.get(option) ?? 0);

/** Closes those of one virtual host on all nodes. `--global` means all of one node instead, and ignores `--limit`. */
export const closeAllConnections: ToolCommand = {
  usage:
    'close_all_connections [--vhost <vhost> --limit <limit>] [-n <node> --global] [--per-connection-delay <delay>] <explanation>',
  values: NUMERIC_OPTIONS,
  flags: ['global'],
  check: ({ values }) => {
    const invalid = NUMERIC_OPTIONS.find((option) => !/^\d{1,9}$/.test(values.get(option) ?? '0'));
    return invalid === undefined ? null : { reason: 'invalid_option', option: `--${invalid}` };
  },
  banner: (call) => {
    const which = call.flags.has('global')
      ? `all connections to node ${call.node} (across all vhosts)`
      : `${readNumber(call, 'limit') || 'all'} connections in vhost ${call.vhost}`;
    return `Closing ${which}, reason: ${call.arguments[0]}...`;
  },
  run: (call, finish) => {
    const isGlobal = call.flags.has('global');
    const request = {
      vhost: isGlobal ? null : call.vhost,
      limit: isGlobal ? Infinity : readNumber(call, 'limit') || Infinity,
      delayUs: readNumber(call, 'per-connection-delay') * 1_000,
      explanation: call.arguments[0]!,
    };
    call.control.closeConnections(request, (refusal, count) => {
      const output = `Closed ${count} connections`;
      finish(refusal ?? (count === 0 ? succeedIdly('it found no connection', output) : success(output)));
    });
  },
};
