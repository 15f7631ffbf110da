/** Renders charts and kustomizations with the installed `helm` and `kustomize`, offline and without plugins. */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import process from 'node:process';
import { isDeepStrictEqual } from 'node:util';
import { Part } from '../../../inputs/manifests/part.ts';
import { readDocuments } from '../../../inputs/manifests/documents.ts';
import { type Data, isDataMap } from '../../../scenario/text/document.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { placeOutput, type RenderedChart } from './helm/own-chart.ts';
import type { Rendered } from '../go-templates/template-renderer.ts';
import type { ProjectFiles } from './project-files.ts';

const TIMEOUT_MS = 60_000;
const RELEASE_NAME_MAX = 53;
const BRANCH_LINES_MAX = 5;
const OUTPUT_BYTES_MAX = 64_000_000;

/** Null if the tool fails. Its message is not passed on, because it may quote a secret. Throws UsageError. */
function runTool(
  tool: string,
  words: readonly string[],
  { context }: ProjectFiles,
  input = '',
): string | null {
  // Without the user's variables and home folder, neither tool finds plugins, repositories or a cluster.
  const nowhere = path.join(import.meta.dirname, 'no-such-folder');
  const env = { PATH: process.env['PATH'], HOME: nowhere, HELM_NO_PLUGINS: '1', GIT_ALLOW_PROTOCOL: 'none' };
  const { status, stdout, error } = spawnSync(tool, words, {
    input,
    env,
    encoding: 'utf8',
    timeout: Math.min(TIMEOUT_MS, context.timeLimit?.requireRemainingMs() ?? Infinity),
    killSignal: 'SIGKILL',
    maxBuffer: OUTPUT_BYTES_MAX,
  });
  if (error !== undefined && 'code' in error && error.code === 'ENOENT')
    throw new UsageError(
      `--render needs ${tool}, which is not installed`,
      'install it, or leave out --render',
    );
  return status === 0 ? stdout : null;
}

/** Null if Helm fails. It reads the chart's own values and `valuesFile` itself; `outer` comes from a parent chart. */
export function renderWithHelm(
  chart: Part,
  outer: Part,
  valuesFile: string | undefined,
  files: ProjectFiles,
): RenderedChart | null {
  const folder = path.dirname(chart.origin.file);
  // The name of a release is more restricted than that of a chart.
  const release =
    chart
      .textAt('name')
      .toLowerCase()
      .slice(0, RELEASE_NAME_MAX)
      .match(/[a-z\d]+/g)
      ?.join('-') ?? 'release';
  // The option takes a line of CSV.
  const further =
    valuesFile === undefined ? [] : ['--values', `"${path.resolve(valuesFile).replaceAll('"', '""')}"`];
  // A schema can refer to a URL, which Helm would fetch.
  const words = ['template', '--skip-schema-validation', '--values', '-', ...further, '--', release];
  const output = runTool('helm', [...words, path.resolve(folder)], files, JSON.stringify(outer.data));
  if (output === null) return null;
  const resources = output.split(/^---\n(?=# Source: )/m).flatMap((text) => {
    const name = /^# Source: [^/]+\/(.*)/.exec(text)?.[1];
    // The templates of a packed dependency are not files of the project.
    const file = name === undefined ? null : files.resolve(folder, name);
    const template = (file && files.text(file)) ?? '';
    return files.attempt(() => placeOutput(file ?? chart.origin.file, alignLines(text, template))) ?? [];
  });
  return { resources, failure: null };
}

/** Gives each line of the output the next line of the template that has the same key. */
function alignLines(output: string, template: string): readonly Rendered[] {
  const findKey = (line: string): string | undefined => /^\s*(?:- +)?[\w./-]+:/.exec(line)?.[0];
  const lines = template.split('\n').map((text) => text.trimEnd());
  const keys = lines.map(findKey);
  let line = 1;
  return output.split(/(?<=\n)/).map((text) => {
    const key = findKey(text);
    const next = key === undefined ? -1 : keys.indexOf(key, line - 1);
    // The branches of a condition repeat a key, and the literal one is recognised by its value.
    const literal = next < 0 ? -1 : lines.slice(next, next + BRANCH_LINES_MAX).indexOf(text.trimEnd());
    line = Math.max(line, next + Math.max(0, literal) + 1);
    return { text, line, isLiteral: false };
  });
}

/** Null if the build fails. `sources` are the same resources as Watership built them, which know their lines. */
export function buildWithKustomize(
  kustomization: Part,
  sources: readonly Part[],
  files: ProjectFiles,
): readonly Part[] | null {
  const { file } = kustomization.origin;
  const output = runTool('kustomize', ['build', path.resolve(file, '..')], files);
  if (output === null) return null;
  return readDocuments(file, output).map((built) => {
    const [source = null] = sources
      .filter((each) => each.textAt('kind') === built.textAt('kind'))
      // Kustomize adds prefixes and suffixes to names.
      .filter((each) => built.textAt('metadata', 'name').includes(each.textAt('metadata', 'name')))
      .toSorted((a, b) => b.textAt('metadata', 'name').length - a.textAt('metadata', 'name').length);
    return graft(source, built.data, kustomization);
  });
}

/** `data`, with the places of `source` wherever the two agree. Other values are placed at `otherwise`. */
function graft(source: Part | null, data: Data, otherwise: Part): Part {
  if (source === null) return Part.made(data, otherwise);
  if (isDeepStrictEqual(source.data, data)) return source;
  if (source.isMap && isDataMap(data)) {
    const keys = new Set([...source.entries.map(([key]) => key), ...Object.keys(data)]);
    return [...keys].reduce(
      (map, key) =>
        map.replaceField(key, data[key] === undefined ? null : graft(source.get(key), data[key], otherwise)),
      source,
    );
  }
  if (!source.isList || !Array.isArray(data)) return Part.made(data, otherwise);
  return source.replaceItems(
    (data as readonly Data[]).map((item, nth) => graft(source.items[nth] ?? null, item, otherwise)),
  );
}
