/** Reads the manifests and the Helm releases that Ansible's Kubernetes modules are given literally. */
import path from 'node:path';
import { createOrigin } from '../../../../scenario/text/document.ts';
import { Part } from '../../../../inputs/manifests/part.ts';
import { readParts } from '../../../../inputs/manifests/documents.ts';
import { isolateBlock } from '../../kubernetes/manifests/chart-values.ts';
import type { TextFile } from '../../kubernetes/manifests/cluster-files.ts';
import type { ProjectFiles } from '../project-files.ts';
import { type HelmInstall, isBrokerChart, readValuesFile, tryReading } from './helm-install.ts';
import { parseAssignments, SET_OPTIONS } from './set-values.ts';
import { createUnknownMap, maskSubstitutions, readMaskedDocuments, UNKNOWN } from './unknown-values.ts';

const MODULE = String.raw`(?:(?:kubernetes\.core|community\.(?:kubernetes|okd)|redhat\.openshift)\.)?(k8s|helm)`;
const MODULE_KEY = new RegExp(`^${MODULE}$`);
const MODULE_LINE = new RegExp(`^[ -]+${MODULE}:`, 'm');
const TASK_LISTS = ['pre_tasks', 'tasks', 'post_tasks', 'handlers', 'block', 'rescue', 'always'];

export function hasKubernetesTasks({ file, text }: TextFile): boolean {
  return /\.ya?ml$/.test(file) && MODULE_LINE.test(text) && /^(?:\s*(?:#.*|---)\r?\n)*\s*- /.test(text);
}

export function readAnsible(
  { file, text }: TextFile,
  files: ProjectFiles,
): {
  readonly installs: readonly HelmInstall[];
  readonly manifests: readonly Part[];
  readonly unread: readonly Part[];
} {
  const masked = maskSubstitutions(
    text.replaceAll(/\{\{ *(?:playbook_dir|role_path) *\}\}/g, '.'),
    /\{\{[^]*?\}\}/g,
  );
  const calls = (tryReading(() => readParts(createOrigin(file, masked))) ?? [])
    .flatMap(listTasks)
    .flatMap(({ entries }) => entries)
    .filter(([, call]) =>
      /^(?:present|\$VARIABLE|)$/.test(call.textAt('state') || call.textAt('release_state')),
    );
  const select = (module: string): readonly Part[] =>
    calls.flatMap(([key, call]) => (MODULE_KEY.exec(key)?.[1] === module ? call : []));
  return {
    installs: select('helm').flatMap((call) =>
      isBrokerChart(call.textAt('chart_ref')) ? readRelease(call, files) : [],
    ),
    manifests: select('k8s').flatMap(readDefinition),
    unread: select('k8s').filter(
      (call) => readDefinition(call).length === 0 && JSON.stringify(call.data).includes('RabbitmqCluster'),
    ),
  };
}

function listTasks({ items }: Part): readonly Part[] {
  return items.flatMap((item) => [
    item,
    ...TASK_LISTS.flatMap((key) => item.get(key) ?? []).flatMap(listTasks),
  ]);
}

/** A map, a list of maps, or YAML in a string. */
function readInline(value: Part): readonly Part[] {
  if (value.isMap) return [value];
  if (value.isList) return value.items.filter(({ isMap }) => isMap);
  if (!value.isBlock) return [];
  const { file, text } = value.origin;
  const block = isolateBlock(text, value.node!).replaceAll(/^ +(?=---\s*$)/gm, '');
  return tryReading(() => readMaskedDocuments(file, block)) ?? [];
}

function readDefinition(call: Part): readonly Part[] {
  const definition = call.get('definition') ?? call.get('resource_definition') ?? call.get('inline');
  // Without a kind of its own, a definition usually changes a few fields of an existing object.
  return (definition === null ? [] : readInline(definition)).filter((each) => each.has('kind'));
}

function readRelease(call: Part, files: ProjectFiles): HelmInstall {
  const folder = path.dirname(call.origin.file);
  // The folder of a role's tasks lies beside that of its files.
  const find = (name: string): string | null =>
    ['.', '..', '../files'].map((base) => files.resolve(path.join(folder, base), name)).find(Boolean) ?? null;
  const listed = call.get('values_files');
  const inline = call.get('values') ?? call.get('release_values');
  const settings = call.get('set_values');
  const toOption = (setting: Part): string => `--set-${setting.textAt('value_type')}`;
  return {
    at: call,
    chart: call.textAt('chart_ref'),
    repository: call.textAt('chart_repo_url'),
    version: call.get('chart_version'),
    layers: [
      ...(listed?.isList === true ? listed.items : [listed ?? []].flat()).map((name) =>
        readValuesFile(find(name.text), name, files),
      ),
      ...(inline === null ? [] : [readInline(inline)[0] ?? createUnknownMap(inline)]),
    ],
    assignments: (settings?.isList === true ? settings.items : [settings ?? []].flat()).flatMap((setting) => {
      const value = setting.get('value') ?? Part.made(UNKNOWN, setting);
      const option = SET_OPTIONS.find((each) => each === toOption(setting)) ?? '--set';
      return parseAssignments(option, value.text, (data) => Part.made(data, value));
    }),
  };
}
