/** Writes probes and hooks in the form of a manifest, so that a team's values can change parts of them. */
import type { DataMap } from '../../scenario/text/document.ts';
import type { PodProbe } from '../../kubernetes/stateful-set.ts';
import type { ScriptCommand } from '../../kubernetes/script-command.ts';
import { readScript } from '../../scenario/kubernetes/script.ts';

const joints = { always: '; ', passed: ' && ', failed: ' || ' } as const;

export function formatScript(script: readonly ScriptCommand[]): string {
  return script
    .map(({ words, when, repeatsAfterSeconds: pause }, at) => {
      const line = words.join(' ');
      const text = pause === undefined ? line : `until ${line}; do sleep ${pause}; done`;
      return (at === 0 ? '' : joints[when]) + text;
    })
    .join('');
}

/** The commands of a hook that wait for the node, as a script; null if it has none. */
export function extractStartupWait(hook: readonly string[]): string | null {
  const waits = readScript(hook).flatMap((command) => {
    if (command.repeatsAfterSeconds !== undefined) return [command];
    return command.words.includes('await_startup') ? [{ ...command, repeatsAfterSeconds: 1 }] : [];
  });
  return waits.length === 0 ? null : formatScript(waits);
}

export function toWrittenProbe({ check, terminationGracePeriodSeconds: grace, ...times }: PodProbe): DataMap {
  const { kind, ...fields } = check;
  return {
    [kind]: 'script' in fields ? { command: formatScript(fields.script) } : { ...fields },
    ...times,
    ...(grace !== null && { terminationGracePeriodSeconds: grace }),
  };
}
