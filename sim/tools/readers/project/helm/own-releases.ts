/** Renders each of a team's own charts with its default values, and with every values file that fits it. */
import path from 'node:path';
import { Part } from '../../../../inputs/manifests/part.ts';
import { quoteArgument } from '../../../../scenario/text/quote-argument.ts';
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
  /** True if `charts` does not have all of its dependencies. */
  readonly lacksDependency: boolean;
}

export interface OwnRelease {
  /** The last of its values files. */
  readonly entry: string;
  readonly resources: readonly Part[];
}

/** A chart that yields no broker is listed as unread. */
export function renderOwnReleases(
  { chart, defaults, usesHelm, lacksDependency }: OwnChart,
  files: ProjectFiles,
): readonly OwnRelease[] {
  const folder = path.dirname(chart.origin.file);
  // Configuration files inside a chart only apply as its templates decide.
  for (const { file } of files.unclaimed)
    if (isInside(file, folder) && /\.conf(?:ig)?$/.test(file)) files.claim(file);
  const outer = findOuterValues(chart, files);
  const results = [null, ...findFurtherValues(chart, defaults, files)].map((further) => {
    const entry = (further ?? defaults).origin.file;
    const rendered = usesHelm ? renderWithHelm(chart, outer, further?.origin.file, files) : null;
    if (usesHelm && rendered === null)
      files.skipPart(
        { file: entry, line: 1 },
        'helm template failed, so Watership tried to render this chart by itself.',
      );
    const base = defaults.with(outer);
    return { entry, ...(rendered ?? renderChart(chart, further ? base.with(further) : base, files)) };
  });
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
        : `could not be rendered: in ${path.basename(failure.file)}, ${failure.reason}`;
    const own = failure?.lacksValue === true ? ' --values VALUES' : '';
    const command = `helm template ${lacksDependency ? '--dependency-update ' : ''}${quoteArgument(folder)}${isDefault ? own : ` --values ${quoteArgument(entry)}`} > rendered.yaml`;
    files.skip(
      { file: isDefault ? chart.origin.file : entry, line: 1 },
      `Helm chart "${chart.textAt('name')}" ${reason}.`,
      command,
    );
  }
  return releases;
}

/** What the chart in whose `charts` folder this one lies passes on to it. */
function findOuterValues(chart: Part, files: ProjectFiles): Part {
  const parent = path.join(chart.origin.file, '..', '..');
  const isInner = path.basename(parent) === 'charts' && files.resolve(parent, '../Chart.yaml') !== null;
  const file = isInner ? files.resolve(parent, '../values.yaml') : null;
  const outer = file === null ? undefined : files.documentsIfValid(file)?.[0];
  const none = Part.made({}, chart);
  return (outer?.get(chart.textAt('name')) ?? none).replaceField('global', outer?.get('global') ?? none);
}

/** True for a file such as `values-prod.yaml` or `values/prod.yaml` in the folder of this `Chart.yaml`. */
export function isBesideChart(file: string, chartFile: string): boolean {
  const name = path.relative(path.dirname(chartFile), file).replaceAll(path.sep, '/');
  return /^(?:values\/[^/]*|[^/]*values[^/]*)\.ya?ml$/.test(name);
}

/** The chart's values files, and other files in or named after the chart, most of whose keys it has. */
function findFurtherValues(chart: Part, defaults: Part, files: ProjectFiles): readonly Part[] {
  const folder = path.dirname(chart.origin.file);
  const candidates = files.unclaimed.filter(
    ({ file }) =>
      /\.ya?ml$/.test(file) &&
      (isInside(file, folder) || files.shortName(file).includes(chart.textAt('name'))),
  );
  return candidates.flatMap(({ file, text }) => {
    const isOwn = isBesideChart(file, chart.origin.file);
    if (!isOwn && /^(?:apiVersion|kind):/m.test(text)) return [];
    const [values] = (isOwn ? files.documents(file) : files.documentsIfValid(file)) ?? [];
    const keys = values?.entries.map(([key]) => key) ?? [];
    const fitting = keys.filter((key) => isOwn || defaults.has(key) || defaults.entries.length === 0);
    if (values === undefined || fitting.length * 2 <= keys.length) return [];
    files.claim(file);
    return values;
  });
}
