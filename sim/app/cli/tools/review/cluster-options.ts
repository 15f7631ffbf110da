/** Reads the options that name a cluster: a scenario, the files of a real cluster, or a running cluster. */
import { toPrintable } from '../../../../text/printable.ts';
import type { ClusterFiles } from '../../../../tools/readers/cluster-scenario.ts';
import { type ClusterSources, needsSources } from '../../../../tools/readers/read-cluster.ts';
import { readPassword, type SourceOptions } from '../../../../tools/readers/sources.ts';
import { parseQuantity, time } from '../../../../scenario/units.ts';
import type { ParsedArguments } from '../../command.ts';
import { UsageError } from '../../../shared/errors.ts';
import { readTextOption, readListOption, type ParsedOptions } from '../../options.ts';
import { askPassword } from './password-prompt.ts';
import { sourceFlags } from './source-flags.ts';
import type { Terminal } from '../../terminal.ts';

export function readClusterFileOptions(options: ParsedOptions): ClusterFiles {
  return {
    definitions: readTextOption(options, 'definitions'),
    conf: readListOption(options, 'conf'),
    nodes: readTextOption(options, 'nodes'),
    queues: readTextOption(options, 'queues'),
  };
}

const TIMEOUT_US_MAX = 3_600_000_000;

/** Reads `sourceFlags` and `--conf`. The prompt appears only if a URL needs a password. Throws UsageError. */
export function readSourceOptions(options: ParsedOptions, terminal: Terminal): SourceOptions {
  const timeout = readTextOption(options, 'timeout');
  const timeoutUs = timeout === null ? null : (parseQuantity(time, timeout) ?? 0);
  if (timeoutUs !== null && (timeoutUs <= 0 || timeoutUs > TIMEOUT_US_MAX))
    throw new UsageError(
      `--timeout must be a duration of up to 1h, not "${timeout}"`,
      'for example 30s or 2m',
    );
  return {
    deployment: readTextOption(options, 'deployment') ?? undefined,
    facts: readTextOption(options, 'facts') ?? undefined,
    user: readTextOption(options, 'user') ?? undefined,
    password:
      readPassword(terminal.environment) ??
      ((user, host) => askPassword(toPrintable(`Password for ${user} at ${host}: `), terminal)),
    ca: readTextOption(options, 'ca') ?? undefined,
    timeoutMs: timeoutUs === null ? undefined : timeoutUs / 1_000,
    saveSnapshot: readTextOption(options, 'save-snapshot') ?? undefined,
    conf: readListOption(options, 'conf'),
  };
}

/** Throws UsageError. */
export function readSourceOperands(
  { operands, options }: ParsedArguments,
  terminal: Terminal,
): ClusterSources {
  const ofFiles = ['definitions', 'nodes', 'queues'].find((each) => options[each] !== undefined);
  if (ofFiles !== undefined && operands.length > 0)
    throw new UsageError(`--${ofFiles} cannot be combined with a URL, a folder or other operands`);
  const ofSources = ['deployment', 'facts'].find((each) => options[each] !== undefined);
  if (ofFiles !== undefined && ofSources !== undefined)
    throw new UsageError(`--${ofFiles} cannot be combined with --${ofSources}`);
  return { sources: operands, ...readSourceOptions(options, terminal) };
}

export function hasSourceFlags(options: ParsedOptions): boolean {
  return Object.keys(sourceFlags).some((each) => options[each] !== undefined);
}

/** Throws UsageError. */
export function readClusterSource(
  given: ParsedArguments,
  terminal: Terminal,
): string | ClusterFiles | ClusterSources {
  const { operands, options } = given;
  if (operands.length > 1 || operands.some(needsSources) || hasSourceFlags(options))
    return readSourceOperands(given, terminal);
  const [file] = operands;
  const ofCluster = ['definitions', 'conf', 'nodes', 'queues'].find((each) => options[each] !== undefined);
  if (file !== undefined) {
    if (ofCluster === undefined) return file;
    throw new UsageError(
      `--${ofCluster} cannot be combined with ${file}, which already describes a cluster`,
      "pass either a scenario or your cluster's files",
    );
  }
  if (ofCluster === undefined)
    throw new UsageError(
      'FILE is missing',
      'pass a scenario, or the files of a cluster: --definitions definitions.json --conf rabbitmq.conf --nodes rabbit1,rabbit2,rabbit3',
    );
  return readClusterFileOptions(options);
}
