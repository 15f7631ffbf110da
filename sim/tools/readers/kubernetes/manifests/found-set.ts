/** The pods of a cluster as a team's own files describe them, in the keys that `nodes` of a scenario has. */
import type { ManifestKind } from '../../../../output/fix-text/manifest-lines.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { type Data, isDataMap } from '../../../../scenario/text/document.ts';
import { redactKeyedValue } from './allowed-values.ts';
import { refuseOtherWord } from './known-words.ts';
import type { Clustering } from './clustering.ts';

interface FoundKey {
  /** Key of `nodes` in a scenario, such as `podManagementPolicy`. */
  readonly key: string;
  readonly value: Data;
  /** Place in the team's files. Null: no file has the value, and `remark` gives the reason for the value. */
  readonly part: Part | null;
  /** Comment for the scenario: a guess, or a gap in the files. */
  readonly remark?: string;
  readonly isGuess?: true;
  /** The reason why the node in a new pod has another name, and so finds no data in its volume. */
  readonly newName?: NewName;
}

/** `address`: nodes are named by the address of their pod. `pod`: by the host name, which a Deployment changes. */
export type NewName = 'address' | 'pod';

const newNameRemarks: Readonly<Record<NewName, string>> = {
  address: "node names contain the pod's IP address, so a new pod cannot find its data",
  pod: 'every pod of a Deployment gets a new hostname and therefore a new node name, so it cannot find its data',
};

export interface MemoryLimit extends Pick<Part, 'text' | 'place'> {
  /** The `resourcesPreset` of Bitnami's chart that sets the limit. */
  readonly preset?: string;
}

export interface FoundSet {
  readonly dialect: ManifestKind;
  readonly name: string;
  /** Where `kubectl` finds the brokers, as the manifest spells it. Each part is empty if the manifest leaves it out. */
  readonly workload?: { readonly namespace: string; readonly container: string; readonly image: string };
  readonly replicas: number;
  /** Keys without `kind`, `name` and `replicas`. Keys that no file gives are left to the defaults of the scenario. */
  readonly keys: readonly FoundKey[];
  /** Place of the number of pods; null if no file gives the number. */
  readonly replicasPart: Part | null;
  /** Place at which the team would write a key that is not there yet. */
  readonly home: Part;
  /** The key of `home` in the values of a parent chart. */
  readonly parentKey?: string | undefined;
  /** The container's memory limit, if it is not passed on to RabbitMQ; otherwise null. */
  readonly memoryLimit: MemoryLimit | null;
  /** True if each new pod begins without data, although there are volumes: its node has another name. */
  readonly losesName: boolean;
  /** Whether the pods become members of one cluster. */
  readonly clustering: Clustering;
  /** Image of the brokers with its tag; empty if no file names an image. */
  readonly image: string;
  /** True if no file names the image, and `image` is the default of the chart or the operator. */
  readonly isDefaultImage: boolean;
}

/** True if no setting makes the pods members of one cluster. */
export function isSeparate({ clustering, replicas }: FoundSet): boolean {
  return clustering === 'separate' && replicas > 1;
}

/** Collects keys. The first value of a key counts, so the nearest file comes first. */
export class Keys {
  private readonly found = new Map<string, FoundKey>();

  add(key: string, value: Data | undefined, part: Part | null, remark?: string): void {
    if (value === undefined || this.found.has(key)) return;
    if (part !== null) refuseOtherWord(key, value, part);
    const typed = versions.includes(key) ? value : unquoteScalars(redactKeyedValue(key, value));
    this.found.set(key, { key, value: typed, part, ...(remark !== undefined && { remark }) });
  }

  /** Adds a value that no file has. */
  assume(key: string, value: Data | undefined, reason: string): void {
    if (value === undefined || this.found.has(key)) return;
    this.found.set(key, { key, value, part: null, remark: `assumed: ${reason}`, isGuess: true });
  }

  /** Adds that the data are lost with each pod, although there are volumes. `part` gives the nodes their names. */
  addNewName(newName: NewName, part: Part | null): void {
    if (this.found.has('volumes')) return;
    const remark = newNameRemarks[newName];
    this.found.set('volumes', { key: 'volumes', value: 'emptyDir', part, remark, newName });
  }

  /** Adds the memory limit of the container and the size of its volume, where they are given. */
  addSizes(memory: MemoryLimit | null, storage: Part | null): void {
    const isSize = (text: string): boolean => /^[1-9][\d.]*(?:[KMGT]i|[MGT])?$/.test(text);
    if (memory !== null && isSize(memory.text))
      this.add(
        'resources',
        { limits: { memory: memory.text } },
        null,
        memory.preset && `the limit of resourcesPreset ${memory.preset}`,
      );
    if (storage !== null && isSize(storage.text)) this.add('persistence', { storage: storage.text }, storage);
  }

  addAll(keys: readonly FoundKey[]): void {
    for (const each of keys) if (!this.found.has(each.key)) this.found.set(each.key, each);
  }

  /** True if each new pod begins without data, although there are volumes: its node has another name. */
  get losesName(): boolean {
    return this.list.some(({ newName }) => newName !== undefined);
  }

  get list(): readonly FoundKey[] {
    return [...this.found.values()];
  }
}

const versions = ['kubernetes', 'operator', 'chart'];

/** Takes numbers and truth values out of their quotes, except in commands. */
function unquoteScalars(value: Data): Data {
  if (typeof value === 'string') {
    if (/^\d{1,9}$/.test(value)) return Number(value);
    if (value === 'true' || value === 'false') return value === 'true';
    return value;
  }
  if (!isDataMap(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, key === 'command' ? each : unquoteScalars(each)]),
  );
}

/**
 * What stands for a missing setting in a values file, whose first line says nothing: the first of `keys` that it has,
 * or else the number of pods, or else the image. Null for any other kind of file.
 */
export function findValuesAnchor(
  { home, dialect, parentKey, replicasPart }: FoundSet,
  keys: readonly string[] = [],
): Part | null {
  if (parentKey !== undefined || ['StatefulSet', 'Deployment', 'RabbitmqCluster'].includes(dialect))
    return null;
  const [written] = keys.flatMap((key) => home.get(key) ?? []);
  return written ?? replicasPart ?? home.get('image');
}
