/** Reads the Helm releases and the manifests that Terraform code spells out. */
import path from 'node:path';
import type { Part } from '../../../../inputs/manifests/part.ts';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import type { ProjectFiles } from '../project-files.ts';
import { type HclBody, type HclValue, maskInterpolations, parseHcl } from './hcl.ts';
import { type HelmInstall, isBrokerChart, readValuesFile, tryReading } from './helm-install.ts';
import { type HelmAssignment, parseAssignments, parsePath } from './set-values.ts';
import {
  blank,
  createUnknownMap,
  createValueMaker,
  readMaskedDocuments,
  UNKNOWN,
  type ValueMaker,
} from './unknown-values.ts';

export interface TerraformResource {
  readonly start: number;
  readonly end: number;
  readonly install: HelmInstall | null;
  /** True if it installs an operator or an exporter without values, and so creates no broker. */
  readonly isTool: boolean;
  readonly manifests: readonly Part[];
}

export function readTerraform(source: TextFile, files: ProjectFiles): readonly TerraformResource[] {
  const module = new TerraformModule(source, files);
  return parseHcl(source.text).blocks.flatMap(({ labels: [block, type], body }) => {
    if (block !== 'resource' || readText(body.attributes.get('count')) === '0') return [];
    const isBroker = type === 'helm_release' && isBrokerChart(readText(body.attributes.get('chart')));
    return {
      start: body.offset,
      end: body.end,
      install: isBroker ? module.readRelease(body) : null,
      isTool:
        /-(?:operator|exporter)$/.test(readText(body.attributes.get('chart'))) &&
        !body.attributes.has('values'),
      manifests: module.readManifests(type, body),
    };
  });
}

function readText(value: HclValue | undefined): string {
  if (value === undefined) return '';
  return 'data' in value ? String(value.data ?? '') : UNKNOWN;
}

class TerraformModule {
  private readonly make: ValueMaker;

  constructor(
    private readonly source: TextFile,
    private readonly files: ProjectFiles,
  ) {
    this.make = createValueMaker(source.file, source.text);
  }

  readRelease(body: HclBody): HelmInstall {
    const { attributes, offset } = body;
    const version = attributes.get('version');
    const values = attributes.get('values');
    const layers = values?.kind === 'list' ? values.items : [values ?? []].flat();
    return {
      at: this.make(null, offset),
      chart: readText(attributes.get('chart')),
      repository: readText(attributes.get('repository')),
      version: version === undefined ? null : this.toPart(version),
      layers: layers.flatMap((each) => this.readYaml(each) ?? createUnknownMap(this.toPart(each))),
      assignments: ['set', 'set_list', 'set_sensitive', 'set_wo'].flatMap((name) =>
        this.readSettings(body, name),
      ),
    };
  }

  readManifests(type: string | undefined, { attributes }: HclBody): readonly Part[] {
    const object = type === 'kubernetes_manifest' ? attributes.get('manifest') : undefined;
    if (object?.kind === 'body') return [this.toPart(object)];
    const decoded = object?.kind === 'call' && object.name === 'yamldecode' ? object.items[0] : undefined;
    const text = type === 'kubectl_manifest' ? attributes.get('yaml_body') : decoded;
    // A manifest in a file of its own is found anyway.
    return text?.kind === 'heredoc' ? (this.readYaml(text) ?? []) : [];
  }

  /** Up to version 2 of the provider each setting is a block. Later, they are a list of objects. */
  private readSettings({ attributes, blocks }: HclBody, name: string): readonly HelmAssignment[] {
    const listed = attributes.get(name);
    const settings = [
      ...blocks.flatMap(({ labels, body }) => (labels.at(-1) === name ? body : [])),
      ...(listed?.kind === 'list' ? listed.items : [listed ?? []].flat()),
    ];
    return settings.flatMap((setting) => {
      const fields = setting.kind === 'body' ? setting.attributes : undefined;
      const key = readText(fields?.get('name'));
      const value = fields?.get('value');
      if (key === '' || value === undefined)
        return { path: [UNKNOWN], value: this.make(UNKNOWN, setting.offset) };
      if (name === 'set_list') return { path: parsePath(key), value: this.toPart(value) };
      const option = readText(fields?.get('type')) === 'string' ? '--set-string' : '--set';
      // A sensitive value is never read, so that it cannot reach any output.
      const text = name === 'set' ? readText(value) : UNKNOWN;
      return parseAssignments(option, `${key}=${text}`, (data) => this.make(data, value.offset));
    });
  }

  /** The documents of an expression that yields YAML; null if they are unknown. */
  private readYaml(value: HclValue): readonly Part[] | null {
    const { file, text } = this.source;
    if (value.kind === 'heredoc')
      return tryReading(() => readMaskedDocuments(file, blank(text.slice(0, value.offset)) + value.data));
    if (value.kind === 'scalar') {
      const written = readText(value);
      const documents =
        written.trim() === UNKNOWN ? null : tryReading(() => readMaskedDocuments(file, written));
      return documents && documents.map(({ data }) => this.make(data, value.offset));
    }
    if (value.kind !== 'call') return null;
    const [argument] = value.items;
    if (/^(?:yaml|json)encode$/.test(value.name))
      return argument?.kind === 'body' ? [this.toPart(argument)] : null;
    const named = /^(?:template)?file$/.test(value.name)
      ? this.files.resolve(path.dirname(file), readText(argument))
      : null;
    if (named === null) return null;
    if (value.name === 'file') return [readValuesFile(named, this.toPart(value), this.files)];
    const template = this.files.textIfReadable(named);
    return template === null
      ? null
      : tryReading(() => readMaskedDocuments(named, maskInterpolations(template)));
  }

  private toPart(value: HclValue): Part {
    const { offset } = value;
    if ('data' in value) return this.make(value.data, value.kind === 'heredoc' ? offset - 1 : offset);
    if (value.kind === 'call') return this.make(UNKNOWN, offset);
    if (value.kind === 'list')
      return this.make([], offset).replaceItems(value.items.map((each) => this.toPart(each)));
    return [...value.attributes].reduce(
      (map, [key, each]) => map.replaceField(key, this.toPart(each)),
      this.make({}, offset),
    );
  }
}
