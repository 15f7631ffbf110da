/** Renders each of a team's own charts with its default values, and with every values file that fits it. */
import path from 'node:path';
import { quoteShellWord } from '../../../analysis/words/shell-word.ts';
import { Part } from '../../kubernetes/manifests/part.ts';
import { findBrokerSets } from '../../kubernetes/manifests/stateful-sets.ts';
import { renderWithHelm } from '../installed-tools.ts';
import { isInside, type ProjectFiles } from '../project-files.ts';
import { renderChart } from './own-chart.ts';

export interface OwnChart {
  /** The content of `Chart.yaml`. */
  readonly chart: Part;
  readonly defaults: Part;
  /** False for Watership's own interpreter. */
  readonly usesHelm: boolean;
}

export interface OwnRelease {
  /** The last of its values files. */
  readonly entry: string;
  readonly resources: readonly Part[];
}

/** A chart that yields no broker is listed as unread. */
export function renderOwnReleases(
  { chart, defaults, usesHelm }: OwnChart,
  files: ProjectFiles,
): readonly OwnRelease[] {
  const folder = path.dirname(chart.origin.file);
  // Configuration files inside a chart only apply as its templates decide.
  for (const { file } of files.unclaimed)
    if (isInside(file, folder) && /\.conf(?:ig)?$/.test(file)) files.claim(file);
  const base = applyOuterValues(chart, defaults, files);
  const variants = findFurtherValues(chart, defaults, files).map((values) => ({
    entry: values.origin.file,
    values: base.with(values),
  }));
  const results = [{ entry: defaults.origin.file, values: base }, ...variants].map(({ entry, values }) => ({
    entry,
    ...(usesHelm ? renderWithHelm : renderChart)(chart, values, files),
  }));
  const hasBroker = (resources: readonly Part[]): boolean =>
    findBrokerSets(resources).length > 0 ||
    resources.some((each) => each.textAt('kind') === 'RabbitmqCluster');
  const releases = results.filter(({ failure, resources }) => failure === null && hasBroker(resources));
  for (const { entry, failure } of results) {
    const isDefault = entry === defaults.origin.file;
    // Default values are often incomplete, or switch the broker off.
    const isSuperseded =
      releases.length > 0 || (failure !== null && results.slice(1).some((each) => each.failure !== null));
    if (isDefault ? isSuperseded : failure === null) continue;
    const reason =
      failure === null
        ? 'has no RabbitMQ pods that Watership can render with its default values'
        : `could not be rendered: ${failure.file === chart.origin.file ? '' : `in ${path.basename(failure.file)}, `}${failure.reason}`;
    const own = failure?.lacksValue === true ? ' --values VALUES' : '';
    const command = `helm template ${quoteShellWord(folder)}${isDefault ? own : ` --values ${quoteShellWord(entry)}`} > rendered.yaml`;
    files.skip(
      { file: isDefault ? chart.origin.file : entry, line: 1 },
      `Helm chart "${chart.textAt('name')}" ${reason}.`,
      command,
    );
  }
  return releases;
}

/** The chart in whose `charts` folder this one lies overrides its values. */
function applyOuterValues(chart: Part, defaults: Part, files: ProjectFiles): Part {
  const parent = path.join(chart.origin.file, '..', '..');
  const isInner = path.basename(parent) === 'charts' && files.resolve(parent, '../Chart.yaml') !== null;
  const file = isInner ? files.resolve(parent, '../values.yaml') : null;
  const outer = file === null ? undefined : files.documentsIfValid(file)?.[0];
  const global = Part.made({}, chart)
    .with(defaults.get('global') ?? Part.made({}, chart))
    .with(outer?.get('global') ?? Part.made({}, chart));
  const own = outer?.get(chart.textAt('name'));
  return (own ? defaults.with(own) : defaults).replaceField('global', global);
}

/** The values files beside the default one, and files in or named after the chart, most of whose keys it has. */
function findFurtherValues(chart: Part, defaults: Part, files: ProjectFiles): readonly Part[] {
  const folder = path.dirname(chart.origin.file);
  const candidates = files.unclaimed.filter(
    ({ file, text }) =>
      /\.ya?ml$/.test(file) &&
      !/^(?:apiVersion|kind):/m.test(text) &&
      (isInside(file, folder) || files.shortName(file).includes(chart.textAt('name'))),
  );
  return candidates.flatMap(({ file }) => {
    const [values] = files.documentsIfValid(file) ?? [];
    const keys = values?.entries.map(([key]) => key) ?? [];
    const fitting = keys.filter((key) => defaults.has(key) || defaults.entries.length === 0);
    const isBeside = path.dirname(file) === folder && path.basename(file).includes('values');
    if (values === undefined || fitting.length * 2 <= (isBeside ? 0 : keys.length)) return [];
    files.claim(file);
    return values;
  });
}
