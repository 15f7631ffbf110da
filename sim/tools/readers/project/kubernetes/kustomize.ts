/** Builds kustomizations from local files, keeping the file and line of every value. */
import path from 'node:path';
import { Part } from '../../../../inputs/manifests/part.ts';
import { readParts } from '../../../../inputs/manifests/documents.ts';
import { createOrigin } from '../../../../scenario/text/document.ts';
import { isolateBlock } from '../../kubernetes/manifests/chart-values.ts';
import { buildWithKustomize } from '../installed-tools.ts';
import { parseEnvFile } from '../../environment.ts';
import type { ProjectGap } from '../../cluster/gap.ts';
import { toLocation, type ProjectFiles } from '../project-files.ts';
import { mergePatch, applyOperation, setValue } from './patches.ts';
import { readRemoteOperator } from '../../kubernetes/manifests/operator-installs.ts';
import { listResources } from '../../kubernetes/manifests/resources.ts';

export interface Overlay {
  readonly file: string;
  readonly resources: readonly Part[];
  /** The kustomizations themselves, for their `helmCharts`. */
  readonly kustomizations: readonly Part[];
  /** Everything that was read. */
  readonly files: ReadonlySet<string>;
  /** What the build left out. */
  readonly gaps: readonly ProjectGap[];
  /** True if every kustomization was read, and everything that they name is a local file. */
  readonly isLocal: boolean;
}

const kustomizationName = /^(?:kustomization\.ya?ml|Kustomization)$/;

export function isKustomization(file: string): boolean {
  return kustomizationName.test(path.basename(file));
}

/** The kustomizations that no other one includes. */
export function findOverlays(files: ProjectFiles): readonly Overlay[] {
  const overlays = files.unclaimed
    .filter(({ file }) => isKustomization(file))
    .map(({ file }): Overlay => {
      const build = new KustomizeBuild(files);
      const resources = build.run(file, [], []);
      const { kustomizations, read, gaps, isLocal } = build;
      return { file, resources, kustomizations, files: read, gaps, isLocal };
    });
  const outermost = overlays.filter(
    ({ file }) => !overlays.some((other) => other.file !== file && other.files.has(file)),
  );
  return files.usesTools ? outermost.map((overlay) => rebuild(overlay, files)) : outermost;
}

/** Kustomize would download a remote file or a chart, so such an overlay stays as Watership built it. */
function rebuild(overlay: Overlay, files: ProjectFiles): Overlay {
  const { kustomizations, resources, isLocal } = overlay;
  const mayDownload =
    !isLocal ||
    kustomizations.some(
      (each) =>
        ['helmCharts', 'transformers', 'generators', 'validators'].some((key) => each.has(key)) ||
        each.scalars.some(({ text }) => /^\S*(?::\/\/|git@|github\.com)/.test(text)),
    );
  const isOfBroker = [...overlay.files].some((file) => /rabbit/i.test(files.textWithoutComments(file)));
  if (mayDownload || !isOfBroker) return overlay;
  const built = buildWithKustomize(kustomizations[0]!, resources, files);
  if (built !== null) return { ...overlay, resources: built, gaps: [] };
  files.skip(
    { file: overlay.file, line: 1 },
    'kustomize build failed, so Watership built this overlay by itself.',
  );
  return overlay;
}

/** Bounds the work if bases include each other many times over. */
const kustomizationsMax = 500;

class KustomizeBuild {
  readonly read = new Set<string>();
  readonly gaps: ProjectGap[] = [];
  readonly kustomizations: Part[] = [];
  isLocal = true;

  constructor(private readonly files: ProjectFiles) {}

  /** `given` are the resources that a component changes. `above` are the kustomizations that include this one. */
  run(file: string, given: readonly Part[], above: readonly string[]): readonly Part[] {
    const [root] = this.documents(file);
    if (root === undefined || above.includes(file) || this.kustomizations.length >= kustomizationsMax) {
      this.isLocal = false;
      return given;
    }
    this.kustomizations.push(root);
    const include = (entry: Part, resources: readonly Part[]): readonly Part[] => {
      // Only a component can change the resources that were found.
      const target = this.resolve(entry, entry.text, resources.length === 0 ? 'resources' : 'settings');
      if (target === null) return [...resources, readRemoteOperator(entry) ?? []].flat();
      const inner = this.files.entries(target);
      if (inner === null)
        return [...resources, ...(this.files.attempt(() => listResources(this.documents(target))) ?? [])];
      const nested = inner.find(isKustomization);
      if (nested === undefined) this.isLocal = false;
      return nested === undefined ? resources : this.run(nested, resources, [...above, file]);
    };
    let resources: readonly Part[] = [
      ...given,
      ...[...root.itemsAt('bases'), ...root.itemsAt('resources')].flatMap((entry) => include(entry, [])),
    ];
    for (const generator of root.itemsAt('configMapGenerator'))
      resources = this.generate('ConfigMap', generator, resources);
    for (const generator of root.itemsAt('secretGenerator'))
      resources = this.generate('Secret', generator, resources);
    for (const component of root.itemsAt('components')) resources = include(component, resources);
    for (const key of ['patchesStrategicMerge', 'patches', 'patchesJson6902'])
      for (const patch of root.itemsAt(key)) resources = this.patch(patch, resources);
    for (const key of ['replacements', 'transformers', 'generators']) {
      const unsupported = root.get(key);
      if (unsupported !== null)
        this.gaps.push({ what: `the effect of ${key}`, location: toLocation(unsupported.place) });
    }
    return resources.map((resource) => transformResource(resource, root));
  }

  private documents(file: string): readonly Part[] {
    this.read.add(file);
    const text = this.files.textWithoutComments(file);
    // Installation manifests of operators are large, and hold nothing that is needed here.
    if (/^kind: *CustomResourceDefinition/m.test(text) && !/^kind: *Rabbitmq|cluster-operator:/m.test(text))
      return [];
    return (/rabbit/i.test(text) ? this.files.documents(file) : this.files.documentsIfValid(file)) ?? [];
  }

  private resolve(entry: Part, written: string, hides: ProjectGap['hides'] = 'settings'): string | null {
    const target = this.files.resolve(path.dirname(entry.origin.file), written);
    const isOperator = /(?:cluster|topology)-operator/.test(written);
    if (target === null) this.isLocal = false;
    if (target === null && !isOperator)
      this.gaps.push({ what: 'a remote or missing resource', hides, location: toLocation(entry.place) });
    return target;
  }

  private generate(kind: string, generator: Part, resources: readonly Part[]): readonly Part[] {
    const name = generator.textAt('name');
    const old = resources.find(
      (each) => each.textAt('kind') === kind && each.textAt('metadata', 'name') === name,
    );
    let holder =
      generator.textAt('behavior') === 'merge' && old
        ? old
        : Part.made({ kind, metadata: { name } }, generator);
    const put = (key: string, value: Part): void => {
      holder = setValue(holder, [kind === 'Secret' ? 'stringData' : 'data', key], value);
    };
    const load = (entry: Part, written: string): Part | null => {
      // Only a file of the broker can change its settings, or is worth a remark if it is binary.
      const isOfBroker = /rabbit|definitions|\.conf(?:ig)?$/i.test(`${name} ${written}`);
      const file = this.resolve(entry, written, isOfBroker ? 'settings' : 'resources');
      const text = file && (isOfBroker ? this.files.text(file) : this.files.textIfReadable(file));
      if (file === null || text === null) return null;
      this.read.add(file);
      return Part.fromFile(file, text);
    };
    for (const entry of generator.itemsAt('files')) {
      const [, key, written = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(entry.text) ?? [];
      const content = load(entry, written);
      if (content !== null) put(key ?? path.basename(written), content);
    }
    for (const entry of generator.itemsAt('envs'))
      for (const [key, { value }] of parseEnvFile('', load(entry, entry.text)?.text ?? ''))
        put(key, Part.made(value, entry));
    for (const entry of generator.itemsAt('literals')) {
      const [key = '', ...value] = entry.text.split('=');
      put(key, Part.made(value.join('='), entry));
    }
    return [...resources.filter((each) => each !== old), holder];
  }

  private patch(entry: Part, resources: readonly Part[]): readonly Part[] {
    const target = entry.get('target');
    return this.patchesIn(entry).reduce(
      (current, patch) =>
        current.flatMap((resource) => {
          if (!isTarget(resource, target, patch)) return [resource];
          if (!patch.isList) {
            const isBuiltIn = !resource.textAt('apiVersion').startsWith('rabbitmq.com/');
            // With a target, the name in the patch is only a placeholder.
            return (
              mergePatch(
                resource,
                setValue(patch, ['metadata', 'name'], resource.get('metadata', 'name')),
                isBuiltIn,
              ) ?? []
            );
          }
          return patch.items.reduce((patched, operation) => {
            const result = applyOperation(patched, operation);
            if (result === null)
              this.gaps.push({ what: 'the effect of a patch', location: toLocation(operation.place) });
            return result ?? patched;
          }, resource);
        }),
      resources,
    );
  }

  private patchesIn(entry: Part): readonly Part[] {
    const inline = entry.get('patch') ?? (entry.text.includes('\n') ? entry : null);
    const file = inline?.origin.file ?? this.resolve(entry, entry.text || entry.textAt('path'));
    if (file === null) return [];
    this.read.add(file);
    const isBlock = inline?.isBlock === true;
    const inPlace =
      inline &&
      (isBlock
        ? isolateBlock(inline.origin.text, inline.node!)
        : '\n'.repeat(inline.place.line - 1) + inline.text);
    const origin = createOrigin(file, inPlace ?? this.files.text(file) ?? '');
    return this.files.attempt(() => readParts(origin)) ?? [];
  }
}

function isTarget(resource: Part, target: Part | null, patch: Part): boolean {
  const kind = (target ?? patch).textAt('kind');
  const name = target === null ? patch.textAt('metadata', 'name') : target.textAt('name');
  const hasAll = (selector: string, field: string): boolean =>
    (target?.textAt(selector) ?? '')
      .split(',')
      .filter(Boolean)
      .every(
        (pair) =>
          resource.get('metadata', field, pair.split('=')[0]!.trim())?.text ===
          pair.split('=').at(-1)!.trim(),
      );
  const own = resource.textAt('metadata', 'name');
  // Names are regular expressions; prefixes and alternatives are all that overlays use in practice.
  const isNamed = name
    .replaceAll(/[()^$]/g, '')
    .split('|')
    .some((each) => (each.endsWith('.*') ? own.startsWith(each.slice(0, -2)) : each === own));
  return (
    (target !== null || kind !== '') &&
    (kind === '' || kind === resource.textAt('kind')) &&
    (name === '' || isNamed) &&
    hasAll('labelSelector', 'labels') &&
    hasAll('annotationSelector', 'annotations')
  );
}

/** Applies `replicas` and `images`. Name prefixes, namespaces and common labels change no behaviour. */
function transformResource(resource: Part, root: Part): Part {
  const containers = resource.get('spec', 'template', 'spec', 'containers');
  if (containers === null) return resource;
  const count = root
    .itemsAt('replicas')
    .find((each) => each.textAt('name') === resource.textAt('metadata', 'name'))
    ?.get('count');
  const withImages = containers.items.map((container) => {
    const [, name, tag = ''] = /^(.*?)(:[^:/]*)?$/s.exec(container.textAt('image')) ?? [];
    const rule = root.itemsAt('images').find((each) => each.textAt('name') === name);
    if (rule === undefined) return container;
    const newTag = rule.has('newTag') ? `:${rule.textAt('newTag')}` : tag;
    const digest = rule.has('digest') ? `@${rule.textAt('digest')}` : '';
    return container.replaceField(
      'image',
      Part.made(`${rule.textAt('newName') || name}${newTag}${digest}`, rule),
    );
  });
  const changed = setValue(
    resource,
    ['spec', 'template', 'spec', 'containers'],
    containers.replaceItems(withImages),
  );
  return count ? setValue(changed, ['spec', 'replicas'], count) : changed;
}
