/** Looks up a framework's settings, with the keys, defaults and syntax that the simulator has for it. */
import type { FrameworkSettings } from '../../../../scenario/frameworks/framework-settings.ts';
import type { Data } from '../../../../scenario/text/document.ts';
import type { FindingLocation } from '../../../../analysis/result/finding.ts';
import type { Application, ClientAddress, Stated } from '../../application-facts.ts';
import type { Codebase } from '../codebase.ts';
import type { Grammar } from '../grammars.ts';
import { listHosts } from '../../broker-hosts.ts';

export interface FrameworkReader {
  /** What a scenario writes under `client`. */
  readonly client: string;
  /** Its worker exits when it loses the connection. */
  readonly needsSupervisor?: true;
  readonly grammars: readonly Grammar[];
  /** Files that contain this are parsed. */
  readonly marker: RegExp;
  readonly read: (codebase: Codebase) => readonly Application[];
}

export const NO_APPLICATION: Application = {
  queues: [],
  publishers: [],
  consumers: [],
  unread: [],
  exempt: [],
};

export interface SettingLine {
  /** As it is written, with dots between its parts. */
  readonly name: string;
  /** Undefined if it is only known at run time. */
  readonly value: Data | undefined;
  /** The value with its placeholders. */
  readonly text?: string;
  readonly location: FindingLocation;
}

/** Undefined unless all of these lines have the same literal value. */
export function readClientAddress([first, ...others]: readonly SettingLine[]): ClientAddress | undefined {
  if (typeof first?.value !== 'string' || others.some(({ value }) => value !== first.value)) return undefined;
  return { setting: first.name, hosts: listHosts(first.value), location: first.location };
}

export interface SettingQuery<Value> {
  readonly key: string;
  /** The value to advise. */
  readonly safe: Data;
  /** Converts a value that the framework's table has parsed. */
  readonly interpret: (value: unknown) => Value;
  /** How the application at this place has to write the key, if not as `key`. */
  readonly spell?: (location: FindingLocation) => string;
  /** Where the default takes effect; null if something that was not read may override it. */
  readonly defaultAt: FindingLocation | null;
}

/** One result for each line that sets the key, or else its default. Empty if the value is not known. */
export function stateSetting<Value>(
  framework: FrameworkSettings,
  lines: readonly SettingLine[],
  { key, safe, interpret, defaultAt, spell = () => key }: SettingQuery<Value>,
): readonly Stated<Value>[] {
  const usual = framework.getDefault(key);
  const state = (value: Data | undefined, location: FindingLocation, evidence: string) => {
    const parsed = value === undefined ? null : framework.parse(key, value);
    const settings = value === undefined || value === usual ? {} : { [key]: value };
    return parsed === null
      ? []
      : [
          {
            value: interpret(parsed.value),
            location,
            evidence,
            advice: framework.write(spell(location), safe),
            settings,
          },
        ];
  };
  const own = lines.filter(({ name }) => framework.findKey(name) === key);
  if (own.length > 0)
    return own.flatMap(({ name, value, location }) =>
      state(value, location, `The setting ${name} is ${JSON.stringify(value)}.`),
    );
  if (defaultAt === null) return [];
  const evidence = `Nothing that was read sets ${spell(defaultAt)}, which is ${JSON.stringify(usual)} by default in ${framework.title}.`;
  return state(usual, defaultAt, evidence);
}
