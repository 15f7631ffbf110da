/** Sends a step of `chaos` to a served cluster, at the cluster's own address. */
import process from 'node:process';
import { type Data, type DataMap, isDataMap, readYaml } from '../../../../scenario/text/document.ts';
import { toPrintable } from '../../../../text/printable.ts';
import {
  CONTROL_VARIABLE,
  listRunningClusters,
  type RunningCluster,
} from '../../../../tools/serve/live/running.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import { ExitCode, UsageError } from '../../../shared/errors.ts';
import { readTextOption } from '../../options.ts';

export async function breakCluster(
  { operands: words, options }: ParsedArguments,
  { terminal }: CommandContext,
): Promise<ExitCode> {
  const step = parseStep(words, readTextOption(options, 'for'));
  const url = findAddress(readTextOption(options, 'port'));
  let response: Response;
  try {
    response = await fetch(new URL('step', url), { method: 'POST', body: JSON.stringify(step) });
  } catch {
    throw new UsageError('the cluster is not responding', '"watership serve" may have exited');
  }
  const { error, time_s: seconds = 0 } = (await response.json()) as {
    readonly error?: string;
    readonly time_s?: number;
  };
  if (error !== undefined) throw new UsageError(error);
  terminal.out(`${toPrintable(words.join(' '))} at ${seconds.toFixed(1)} s\n`);
  return ExitCode.held;
}

/** Steps that take groups of nodes: `partition rabbit1 rabbit2,rabbit3`. */
const grouped: ReadonlySet<string> = new Set(['partition', 'heal', 'cut', 'cut_one_way', 'reset']);

/** Returns the step that was written: `kill rabbit1`, or a whole row of `chaos`. */
function parseStep([verb = '', ...operands]: readonly string[], forTime: string | null): Data {
  const isWhole = operands.length === 0 && verb.includes(':');
  const row = isWhole ? parseWholeStep(verb) : { [verb]: parseOperands(verb, operands) };
  return forTime === null ? row : { ...row, for: forTime };
}

function parseWholeStep(text: string): DataMap {
  const data = readYaml('step', text);
  if (isDataMap(data)) return data;
  throw new UsageError('a step must be a YAML map', "for example: '{ kill: rabbit1 }'");
}

function parseOperands(verb: string, operands: readonly string[]): Data {
  if (operands.length === 0)
    throw new UsageError(`"${verb}" needs a target`, `for example: watership break ${verb} rabbit1`);
  if (grouped.has(verb) && operands[0] !== 'all') return operands.map((group) => group.split(','));
  return operands.length === 1 ? operands[0]! : operands;
}

/** `port` is that of the cluster's first node; null if it is the only cluster, or if it started this program. */
function findAddress(port: string | null): string {
  const own = process.env[CONTROL_VARIABLE];
  if (port === null && own !== undefined && own !== '') return own;
  const all = listRunningClusters();
  const found = port === null ? all : all.filter((each) => String(each.port) === port);
  const [only, another] = found;
  if (only === undefined)
    throw new UsageError(
      port === null ? 'no cluster is being served' : `no cluster is being served on port ${port}`,
      all.length > 0 ? `available: ${listClusters(all)}` : 'start one with: watership serve',
    );
  if (another !== undefined)
    throw new UsageError('several clusters are being served', `choose one: ${listClusters(all)}`);
  return only.url;
}

function listClusters(clusters: readonly RunningCluster[]): string {
  return clusters.map(({ name, port }) => `--port ${port} (${name})`).join(', ');
}
