/** The command `watership find` with all sources of a cluster. */
import { createClusterReader } from '../../../../tools/rules/cluster/searched-cluster.ts';
import { readClusterSource } from './cluster-options.ts';
import type { CommandContext, ParsedArguments } from '../../command.ts';
import type { ExitCode } from '../../../shared/errors.ts';
import { readSearchSettings } from '../../find/find-request.ts';
import { findCommand } from '../../find/run-find.ts';

export function runFindCommand(given: ParsedArguments, context: CommandContext): Promise<ExitCode> {
  return findCommand(given, context, (onNote) => {
    const cluster = readClusterSource(given, context.terminal);
    const settings = { ...readSearchSettings(given.options), onNote };
    return { ...settings, cluster: createClusterReader({ ...settings, cluster }) };
  });
}
