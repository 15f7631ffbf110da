/** The services of one or more Compose files, merged as Compose merges them. */
import path from 'node:path';
import type { Part } from '../../../../inputs/manifests/part.ts';
import type { Variable } from '../../kubernetes/manifests/variables.ts';
import { parseEnvFile, interpolateText, type VariableLookup } from '../../environment.ts';
import { toLocation, type ProjectFiles } from '../project-files.ts';

/** One definition of a service. Its relative paths start at `folder`. */
interface Layer {
  readonly part: Part;
  readonly folder: string;
}

/** Whoever copies an example replaces these values. */
const CREDENTIAL = /USER|LOGIN|PASS|PWD|SECRET|COOKIE|TOKEN|KEY$|CREDENTIAL/i;

export class ComposeService {
  /** The file of `example`, once `text` has taken a value from it. */
  usedExample: string | undefined;

  constructor(
    readonly name: string,
    private readonly layers: readonly Layer[],
    /** The documents of the files, for their top-level `configs`. */
    readonly documents: readonly Part[],
    readonly lookup: VariableLookup,
    /** Guesses for the variables that have neither a value nor a default. */
    private readonly example: ReadonlyMap<string, Variable> = new Map(),
  ) {}

  omitExample(): ComposeService {
    return new ComposeService(this.name, this.layers, this.documents, this.lookup);
  }

  /** The last definition, which is where a change belongs. */
  get home(): Part {
    return this.layers.at(-1)!.part;
  }

  get files(): readonly string[] {
    return this.layers.map(({ part }) => part.origin.file);
  }

  /** The values of a key in all definitions, from the last one that resets or overrides it. */
  all(...keys: readonly string[]): readonly Layer[] {
    const values: Layer[] = [];
    for (const { part, folder } of this.layers) {
      const tag = part.entries.find(([key]) => key === keys[0])?.[1].node?.tag;
      if (tag === '!reset' || tag === '!override') values.length = 0;
      const value = part.get(...keys);
      if (value !== null && tag !== '!reset') values.push({ part: value, folder });
    }
    return values;
  }

  last(...keys: readonly string[]): Part | null {
    return this.all(...keys).at(-1)?.part ?? null;
  }

  /** The entries of a list. A single value counts as a list of one. */
  items(key: string): readonly Layer[] {
    return this.all(key).flatMap(({ part, folder }) =>
      (part.isList ? part.items : [part]).map((item) => ({ part: item, folder })),
    );
  }

  /** A value with its variables filled in; empty if it is absent. */
  text(part: Part | null): string {
    return interpolateText(part?.text ?? '', this.lookup).replaceAll(
      /\$\{(\w+)\}/g,
      (unresolved, name: string) => {
        const guess = this.example.get(name);
        if (!guess?.value || CREDENTIAL.test(name)) return unresolved;
        this.usedExample = guess.place.file;
        return guess.value;
      },
    );
  }

  /** The entries of a map, or of a list of `NAME=value`. */
  assignments(...keys: readonly string[]): readonly (readonly [name: string, value: string, part: Part])[] {
    const passedOn = (name: string): string => interpolateText(`\${${name}}`, this.lookup);
    return this.all(...keys).flatMap(({ part }) => [
      ...part.entries.map(
        ([name, value]) => [name, value.isNull ? passedOn(name) : this.text(value), value] as const,
      ),
      ...part.items.map((item) => {
        const [, name = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(this.text(item)) ?? [];
        return [name, value ?? passedOn(name), item] as const;
      }),
    ]);
  }
}

/** The map of services; null if this is not a Compose file. The first file format has them at the top level. */
export function findServices(document: Part): Part | null {
  if (document.has('services'))
    return document.get('services')?.isMap === true ? document.get('services') : null;
  const hasServices = document.entries.some(
    ([key, part]) => !key.startsWith('x-') && (part.has('image') || part.has('build')),
  );
  return hasServices && /compose/.test(path.basename(document.origin.file)) ? document : null;
}

/** `documents` are in the order of `docker compose -f A -f B`. */
export function readServices(documents: readonly Part[], files: ProjectFiles): readonly ComposeService[] {
  const folder = path.dirname(documents[0]!.origin.file);
  const readEnv = (name: string): ReadonlyMap<string, Variable> | undefined => {
    const file = files.resolve(folder, name);
    return file === null ? undefined : parseEnvFile(file, files.text(file) ?? '');
  };
  const values = readEnv('.env');
  const example = values === undefined && files.context.readsExample ? readEnv('.env.example') : undefined;
  const lookup: VariableLookup = (name) => values?.get(name)?.value ?? undefined;
  const names = new Set(
    documents.flatMap((document) => findServices(document)?.entries.map(([name]) => name) ?? []),
  );
  return [...names].map((name) => {
    const layers = documents.flatMap((document) => listLayers(document, name, folder, files));
    return new ComposeService(name, layers, documents, lookup, example);
  });
}

/** Ends a chain of `extends` that refers back to itself. */
const extendsMax = 10;

function listLayers(
  document: Part,
  name: string,
  folder: string,
  files: ProjectFiles,
  depth = 0,
): readonly Layer[] {
  const part = findServices(document)?.entries.find(([key]) => key === name)?.[1];
  if (part === undefined) return [];
  const base = part.get('extends');
  if (base === null || depth === extendsMax) return [{ part, folder }];
  const file = base.has('file') ? files.resolve(folder, base.textAt('file')) : document.origin.file;
  if (file === null)
    files.skipPart(
      toLocation(base.get('file')?.place ?? base.place),
      `The file that service "${name}" extends was not read, because it was not found in the project.`,
      // The service may have nothing to do with RabbitMQ.
      { isDoubtful: true },
    );
  const [other] = file === document.origin.file ? [document] : ((file && files.documents(file)) ?? []);
  if (file === null || typeof other !== 'object') return [{ part, folder }];
  if (other !== document) files.claim(file);
  const inherited = listLayers(
    other,
    base.text || base.textAt('service'),
    other === document ? folder : path.dirname(file),
    files,
    depth + 1,
  );
  // Two containers of one file cannot share a node name.
  const own = (layer: Layer): Layer =>
    other === document ? { ...layer, part: layer.part.replaceField('hostname', null) } : layer;
  return [...inherited.map(own), { part, folder }];
}
