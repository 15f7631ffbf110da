/** Applies the variables of a node to its settings, in the order in which the node does. */
import type { Part } from '../../../inputs/manifests/part.ts';
import { isSecretName } from '../../../scenario/text/secret-name.ts';
import { parseEnvFile } from '../environment.ts';
import type { Variable } from '../kubernetes/manifests/variables.ts';
import type { ConfSetting } from './conf-file.ts';
import { readErlangFlags } from './erlang-flags.ts';
import { noteUnreadSource } from './unread-settings.ts';

export type NodeVariables = ReadonlyMap<string, Variable>;

export interface ConfiguredSettings {
  readonly conf: readonly ConfSetting[];
  /** They override `conf`. */
  readonly advanced: readonly ConfSetting[];
}

export interface NodeEnvironment {
  readonly variables: NodeVariables;
  /** A note if `rabbitmq-env.conf` has more than assignments. */
  readonly unread?: readonly ConfSetting[];
}

/** `rabbitmq-env.conf` may name these without `RABBITMQ_`, and then loses to the environment. */
const SHORT_NAME = /^(?:SERVER_\w*ARGS|(?:ADVANCED_)?CONFIG_FILES?|DISTRIBUTION_BUFFER_SIZE)$/;
/** A line of a shell script that does more than assign a value. */
const COMMAND = /^[ \t]*(?:if|case|for|while|source|eval|unset|\.|\[+|test)[ \t]/m;

/** A node sources `rabbitmq-env.conf` as a shell script, before it reads any other file. */
export function applyEnvFile(
  variables: NodeVariables,
  file: Part | null,
  text = file?.text,
): NodeEnvironment {
  if (file === null || text === undefined) return { variables };
  const lookup = (name: string): string | undefined =>
    variables.has(name) ? (variables.get(name)!.value ?? undefined) : '';
  const all = new Map(variables);
  const script = text.replaceAll(/\\\r?\n/g, ' ');
  const assigned = parseEnvFile(file.origin.file, script, lookup);
  for (const [name, { value, place }] of assigned) {
    const variable = {
      value: value === null || /\$\(|`/.test(value) ? null : value,
      place: script === file.origin.text ? place : file.place,
    };
    const long = `RABBITMQ_${name}`;
    if (!SHORT_NAME.test(name)) all.set(name, variable);
    else if (!assigned.has(long) && (!variables.has(long) || variables.get(long)!.value === ''))
      all.set(long, variable);
  }
  const unread = COMMAND.test(text)
    ? [noteUnreadSource('the commands in rabbitmq-env.conf', file.place)]
    : [];
  return { variables: all, unread };
}

/**
 * Fills in `$(NAME)`, and adds the flags of the Erlang VM. A flag for `rabbit` overrides every file. One for `kernel`
 * loses to them, because that application is already running when the files are read.
 */
export function applyEnvironment(
  { conf, advanced }: ConfiguredSettings,
  { variables, unread = [] }: NodeEnvironment,
): ConfiguredSettings {
  const flags = readErlangFlags(variables);
  const fillIn = (setting: ConfSetting): ConfSetting => ({
    ...setting,
    value: setting.value.replaceAll(/\$\((\w+)\)/g, (written, name: string) =>
      isSecretName(name) ? written : variables.get(name)?.value || written,
    ),
  });
  return {
    conf: [...flags.kernel, ...conf.map(fillIn), ...unread],
    advanced: [...advanced, ...flags.others],
  };
}
