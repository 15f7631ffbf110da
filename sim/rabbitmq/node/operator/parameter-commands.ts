/**
 * Commands of `rabbitmqctl` for shovels and federation: they change runtime parameters and print the status of links.
 * Left out: the time of the last change of a status, because the simulator has no calendar.
 */
import type { FieldValue } from '../../broker/amqp/basic-message.ts';
import type { LinkStatus } from '../links/link-context.ts';
import { readParameterValue } from '../links/parameter-values.ts';
import { isComponent } from '../links/parameters.ts';
import type { ToolCommand } from './command.ts';
import { formatInvalid } from './refusals.ts';
import { failure, table, type ResultTable } from './results.ts';

type ParameterFacts = Readonly<Record<string, string>>;

export const parameterCommands: readonly ToolCommand[] = [
  {
    usage: 'set_parameter [--vhost <vhost>] <component_name> <name> <value>',
    banner: ({ arguments: [component, name, value], vhost }) =>
      `Setting runtime parameter "${name}" for component "${component}" to "${value}" in vhost "${vhost}" ...`,
    run: ({ control, arguments: [component = '', name = '', text = ''], vhost }, finish) => {
      const value = tryParseJson(text);
      if (value === undefined) return finish({ reason: 'bad_json', text, of: 'parameter' });
      if (!isComponent(component)) return finish(failure(formatInvalid(`component ${component} not found`)));
      const { problems } = readParameterValue(component, value);
      const complaints = problems.map(({ message }) => message);
      if (complaints.length > 0) finish(failure(formatInvalid(complaints.join('\n'))));
      else control.links.setParameter({ vhost, component, name, value }, finish);
    },
  },
  {
    usage: 'clear_parameter [--vhost <vhost>] <component_name> <name>',
    banner: ({ arguments: [component, name], vhost }) =>
      `Clearing runtime parameter "${name}" for component "${component}" on vhost "${vhost}" ...`,
    run: ({ control, arguments: [component = '', name = ''], vhost }, finish) => {
      // An unknown component has no parameters.
      if (!isComponent(component)) finish({ reason: 'no_such_policy' });
      else control.links.clearParameter({ vhost, component, name }, finish);
    },
  },
  {
    usage: 'shovel_status',
    banner: ({ node }) => `Shovel status on node ${node}`,
    run: (call, finish) =>
      call.control.links.linkStatus('shovel', (refusal, links) => {
        const { columns, rows } = toRows(links.map(toShovelRow));
        finish(refusal ?? table(call, columns, rows));
      }),
  },
  {
    usage: 'federation_status [--only-down]',
    banner: ({ node, flags }) =>
      `Listing federation links ${flags.has('only-down') ? 'which are down ' : ''}on node ${node}...`,
    run: ({ control, flags }, finish) =>
      control.links.linkStatus('federation', (refusal, all) => {
        const links = all.filter(({ state }) => !flags.has('only-down') || state === 'terminated');
        const maps = links.map(({ facts, state, reason }) => ({
          exchange: '',
          queue: '',
          upstream_exchange: '',
          upstream_queue: '',
          ...facts,
          status: state === 'terminated' ? 'error' : state,
          error: reason,
        }));
        finish(
          refusal ?? { exit: 0, output: `[${maps.map(formatErlangMap).join(',\n ')}]`, rows: toRows(maps) },
        );
      }),
  },
];

/** The JSON value of a text. Undefined: the text is not JSON. */
export function tryParseJson(text: string): FieldValue | undefined {
  try {
    return JSON.parse(text) as FieldValue;
  } catch {
    return undefined;
  }
}

/** The row of a shovel. If the shovel does not run, the tool knows only its name, type and virtual host. */
function toShovelRow({ facts, state, reason }: LinkStatus): ParameterFacts {
  const { name = '', type = '', vhost = '' } = facts;
  const known = state === 'running' ? facts : { name, type, vhost, source: '', destination: '' };
  return { ...known, state, termination_reason: reason };
}

/** A table with all keys of the maps as columns, in the alphabetical order of the tools. */
function toRows(maps: readonly ParameterFacts[]): ResultTable {
  const columns = [...new Set(maps.flatMap((map) => Object.keys(map)))].toSorted();
  return { columns, rows: maps.map((map) => columns.map((column) => map[column] ?? '')) };
}

/** A map as Erlang prints it. The values of `status` and `type` are atoms. */
function formatErlangMap(map: ParameterFacts): string {
  const pairs = Object.keys(map)
    .toSorted()
    .map((key) => `${key} => ${['status', 'type'].includes(key) ? map[key] : `<<"${map[key]}">>`}`);
  return `#{${pairs.join(',')}}`.replaceAll('<<"">>', '<<>>');
}
