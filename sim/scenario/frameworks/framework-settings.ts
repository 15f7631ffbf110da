/** A framework's settings for the readers of applications, without its schemas and the plans of its clients. */
import type { Data } from '../text/document.ts';
import { type FrameworkName, FRAMEWORKS } from './frameworks.ts';
import { findKey } from './written-settings.ts';

/** A `key` is the name of a modelled setting, as `findKey` returns it. */
export interface FrameworkSettings {
  /** The framework's name and the modelled version. */
  readonly title: string;
  /** The key that a name stands for, in any spelling that the framework accepts; undefined if it is not modelled. */
  findKey(written: string): string | undefined;
  /** As the framework's users write it. Undefined: the key is not set by default. */
  getDefault(key: string): Data | undefined;
  /** A written value in the engine's units; null if the key does not take it. */
  parse(key: string, written: Data): { readonly value: unknown } | null;
  /** A setting in the framework's own syntax. */
  write(key: string, value: Data): string;
}

/** `name` is what a scenario writes under `client`. */
export function getFrameworkSettings(name: FrameworkName): FrameworkSettings {
  const framework = FRAMEWORKS[name];
  return {
    title: framework.title,
    findKey: (written) => findKey(framework, written),
    getDefault: (key) => framework.keys[key]!.default,
    parse(key, written) {
      const parsed = framework.keys[key]!.type.safeParse(written);
      return parsed.success ? { value: parsed.data } : null;
    },
    write: (key, value) => framework.write(key, value),
  };
}
