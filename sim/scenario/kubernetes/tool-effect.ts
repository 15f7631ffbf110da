/** Finds the row of the catalog for a command line in a probe or hook. */
import type { CliTool } from '../../catalog/versions/cli-commands.ts';
import { findCommandEffect, type ProbeEffect } from '../../catalog/versions/probe-effects.ts';
import { moveCommandFirst } from '../commands.ts';

/** Returns when the command fails in this release. Undefined if its name is a shell variable or was redacted. */
export function findToolEffect(
  tool: CliTool,
  words: readonly string[],
  release: string,
): ProbeEffect | undefined {
  const [name = '', ...rest] = moveCommandFirst(tool, words);
  if (!/^[a-z][\w-]*$/.test(name)) return undefined;
  // The cluster operator's startup probe (KB-44).
  if (name === 'eval' && rest.join(' ').includes('reached_target_cluster_size'))
    return { needs: 'vm', countsMembers: true };
  return findCommandEffect(tool, name, release);
}
