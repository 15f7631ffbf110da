/** The environment of a container in a pod, including what it takes from ConfigMaps and Secrets. */
import { findResource } from './related-resources.ts';
import { listFiles } from './embedded-files.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';

/** The value may be a secret, so it must not reach any output. */
export interface Variable {
  /** Null if the files do not give the value. */
  readonly value: string | null;
  readonly place: Part['place'];
  /** Where the value is written, if that is not at `place`. */
  readonly valuePlace?: Part['place'];
}

export interface ContainerEnvironment {
  readonly variables: ReadonlyMap<string, Variable>;
  /** The references to ConfigMaps and Secrets that supply further variables, but are not in the files. */
  readonly missing: readonly Part[];
}

const sources = [
  ['ConfigMap', 'configMapRef', 'configMapKeyRef'],
  ['Secret', 'secretRef', 'secretKeyRef'],
] as const;

export function readEnvironment(container: Part | null, resources: readonly Part[]): ContainerEnvironment {
  const variables = new Map<string, Variable>();
  const missing: Part[] = [];
  for (const entry of container?.itemsAt('envFrom') ?? [])
    for (const [kind, key] of sources) {
      const reference = entry.get(key, 'name');
      if (reference === null) continue;
      const holder = findResource(resources, kind, reference.text);
      if (holder === null) missing.push(reference);
      for (const { name, part, decoded } of holder === null ? [] : listFiles(holder))
        variables.set(entry.textAt('prefix') + name, { value: decoded ?? part.text, place: part.place });
    }
  for (const entry of container?.itemsAt('env') ?? []) {
    const from = entry.get('valueFrom');
    const written = { value: entry.textAt('value'), valuePlace: (entry.get('value') ?? entry).place };
    const value = from === null ? written : followReference(from, resources);
    variables.set(entry.textAt('name'), { ...value, place: entry.place });
  }
  return { variables, missing };
}

function followReference(from: Part, resources: readonly Part[]): Omit<Variable, 'place'> {
  for (const [kind, , key] of sources) {
    const holder = from.has(key) ? findResource(resources, kind, from.textAt(key, 'name')) : null;
    const file = holder && listFiles(holder).find(({ name }) => name === from.textAt(key, 'key'));
    if (file) return { value: file.decoded ?? file.part.text, valuePlace: file.part.place };
  }
  return { value: null };
}
