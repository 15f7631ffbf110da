/** Finds the Helm charts and values files of a project. Values are only interpreted if their chart is identified. */
import path from 'node:path';
import { findSecondLevel, findValues } from '../../../../inputs/manifests/recognise-values.ts';
import { Part } from '../../../../inputs/manifests/part.ts';
import { quoteArgument } from '../../../../scenario/text/quote-argument.ts';
import { findExactVersion, isInRange, parseChartRange } from '../../kubernetes/manifests/chart-range.ts';
import {
  type ChartValues,
  proveMaker,
  type Maker,
  identifyChartMaker,
  findNamedMaker,
  findParentKey,
} from '../../kubernetes/manifests/chart-values.ts';
import { measureDistance, isInside, toLocation, type ProjectFiles } from '../project-files.ts';
import { brokerTemplate } from './own-chart.ts';
import { isBesideChart, type OwnChart } from './own-releases.ts';

export interface HelmRelease {
  readonly chart: ChartValues;
  /** The last of its values files. */
  readonly entry: string;
  readonly files: readonly string[];
}

/** A known chart, as a copy or as a dependency of another chart. */
interface ChartUse {
  readonly file: string;
  readonly maker: Maker;
  readonly version: Part | null;
  /** The version that a lock file has chosen from a range. */
  readonly locked?: Part | undefined;
  /** The key of its values in the values of the outer chart; null for a copy. */
  readonly key: string | null;
  /** The name of the chart that has it as a dependency. */
  readonly outerChart?: string;
  /** The paths of the values that switch a dependency on or off. */
  readonly conditions: readonly string[];
  readonly defaults: Part;
}

const brokerChart = /^rabbitmq(?:-ha)?$/;
const BROKER_CHART_WORD = /\S*\/rabbitmq(?:-ha)?(?=[\s`]|$)/;

/** Reads every `Chart.yaml`, and claims the files of the charts. `own` are charts whose templates create a broker. */
export function readCharts(files: ProjectFiles): {
  readonly uses: readonly ChartUse[];
  readonly own: readonly OwnChart[];
} {
  const charts = files.found
    .filter(({ file }) => path.basename(file) === 'Chart.yaml')
    .map(({ file }) => file);
  const uses: ChartUse[] = [];
  const own: OwnChart[] = [];
  for (const file of charts) {
    const folder = path.dirname(file);
    const templates = files.unclaimed.filter((each) => isInside(each.file, path.join(folder, 'templates')));
    for (const each of [file, ...templates.map((template) => template.file)]) files.claim(each);
    const [chart] = files.documents(file) ?? [];
    // The outer chart's values decide about an unpacked dependency.
    const isUnpacked = uses.some(
      (use) => use.key !== null && path.dirname(folder) === path.join(path.dirname(use.file), 'charts'),
    );
    const valuesFile = files.resolve(folder, 'values.yaml');
    if (valuesFile !== null) files.claim(valuesFile);
    if (chart === undefined || (isUnpacked && brokerChart.test(chart.textAt('name')))) continue;
    const maker = identifyChartMaker(chart);
    const requirements = files.resolve(folder, 'requirements.yaml');
    const allDependencies = [chart, ...((requirements && files.documents(requirements)) || [])].flatMap(
      (each) => each.itemsAt('dependencies'),
    );
    const dependencies = allDependencies.filter(
      (each) => brokerChart.test(each.textAt('name')) && /^(?!file:)./.test(each.textAt('repository')),
    );
    const hasOwnBroker =
      templates.some(({ text }) => brokerTemplate.test(text)) ||
      (brokerChart.test(chart.textAt('name')) && dependencies.length === 0);
    if (maker === null && !hasOwnBroker && dependencies.length === 0) continue;
    const defaults = ((valuesFile && files.documents(valuesFile)) || [])[0] ?? Part.made({}, chart);
    const render = `helm dependency build ${quoteArgument(folder)} && helm template ${quoteArgument(folder)} > rendered.yaml`;
    // Helm needs its dependencies in the chart's folder, and Watership never downloads them.
    const missing = findMissingDependency(allDependencies, folder, files);
    if (files.usesTools && missing === undefined) {
      own.push({ chart, defaults, usesHelm: true, lacksDependency: false });
      continue;
    }
    if (files.usesTools && missing !== undefined)
      files.skip(
        toLocation(missing.place),
        `Helm cannot render this chart without its dependency "${missing.textAt('name')}", so it was read as without --render.`,
        render,
      );
    if (maker !== null)
      uses.push({ file, maker, version: chart.get('version'), key: null, conditions: [], defaults });
    else if (hasOwnBroker && dependencies.length === 0)
      own.push({ chart, defaults, usesHelm: false, lacksDependency: missing !== undefined });
    for (const dependency of maker === null ? dependencies : []) {
      const key = dependency.textAt('alias') || dependency.textAt('name');
      const source = `${dependency.textAt('name')} ${dependency.textAt('repository')}`;
      const known = proveMaker(defaults.get(key) ?? Part.made({}, dependency), source);
      const conditions = dependency
        .textAt('condition')
        .split(',')
        .map((each) => each.trim());
      if (known !== null)
        uses.push({
          file,
          outerChart: chart.textAt('name'),
          maker: known,
          version: dependency.get('version'),
          locked: findLockedVersion(dependency, folder, files),
          key,
          conditions,
          defaults,
        });
      else
        files.skip(
          toLocation(dependency.place),
          'This RabbitMQ chart is not one that Watership knows.',
          render,
        );
    }
  }
  return { uses, own };
}

/** A lock file that is out of date does not count. */
function findLockedVersion(dependency: Part, folder: string, files: ProjectFiles): Part | undefined {
  const constraint = dependency.textAt('version');
  if (findExactVersion(constraint) !== null) return undefined;
  return ['Chart.lock', 'requirements.lock']
    .flatMap((name) => files.resolve(folder, name) ?? [])
    .flatMap((file) => files.documentsIfValid(file) ?? [])
    .flatMap((lock) => lock.itemsAt('dependencies'))
    .filter((each) => each.textAt('name') === dependency.textAt('name'))
    .flatMap((each) => each.get('version') ?? [])
    .find(({ text }) => isInRange(text, parseChartRange(constraint)));
}

/** A dependency is a folder or an archive in `charts`. */
function findMissingDependency(
  dependencies: readonly Part[],
  folder: string,
  files: ProjectFiles,
): Part | undefined {
  const charts = files.resolve(folder, 'charts');
  const present = ((charts && files.entries(charts)) || []).map((each) =>
    path.basename(each).replace(/-v?\d+\.\d+\.\d+.*\.tgz$/, ''),
  );
  return dependencies.find((each) => !present.includes(each.textAt('name')));
}

/** One release for each chart with its default values, and one for each further values file. */
export function listReleases(uses: readonly ChartUse[], files: ProjectFiles): readonly HelmRelease[] {
  const releases: HelmRelease[] = [];
  const overridden = new Set<ChartUse>();
  for (const values of findLooseValues(uses, files)) {
    const { file } = values.origin;
    const fits = (use: ChartUse): boolean =>
      use.key === null
        ? isBesideChart(file, use.file) ||
          (/rabbit/i.test(files.shortName(file) + JSON.stringify(values.data)) &&
            findValues(values) === values)
        : values.has(use.key);
    const [use] = uses
      .filter(fits)
      .toSorted((a, b) => measureDistance(file, a.file) - measureDistance(file, b.file));
    if (use === undefined) releases.push(...releaseWithoutChart(values, files));
    else {
      releases.push(...buildRelease(use, use.defaults.with(values), file));
      if (use.key === null || files.isNamed(file)) overridden.add(use);
    }
  }
  const plain = uses.filter((use) => !overridden.has(use));
  return [...plain.flatMap((use) => buildRelease(use, use.defaults, use.defaults.origin.file)), ...releases];
}

function buildRelease(
  { file, maker, version, locked, key, outerChart, conditions, defaults }: ChartUse,
  all: Part,
  entry: string,
): readonly HelmRelease[] {
  const switched = conditions
    .map((condition) => all.get(...condition.split('.')))
    .find((each) => each !== null);
  if (switched?.text === 'false') return [];
  const values = key === null ? all : (all.get(key) ?? Part.made({}, version ?? all));
  const chart = {
    maker,
    values,
    parentKey: key ?? undefined,
    outerChart,
    version: locked ?? version,
    release: '',
    isIdentified: true,
  };
  return [{ chart, entry, files: [file, defaults.origin.file, entry] }];
}

/** Words only select the files to parse. Their keys decide what they are. */
function findLooseValues(uses: readonly ChartUse[], files: ProjectFiles): readonly Part[] {
  const commands = listInstallCommands(files);
  return files.unclaimed.flatMap(({ file, text }) => {
    const name = files.shortName(file);
    const mayBeValues =
      /\.ya?ml$/.test(file) && (/values|helm|rabbit|environments/i.test(name) || files.isNamed(file));
    const mayBeOfBroker =
      /rabbit|^clustering:/im.test(`${name}\n${text}`) ||
      commands.some((command) => namesFile(command, file, files)) ||
      uses.some((use) => (use.key === null ? isBesideChart(file, use.file) : text.includes(`${use.key}:`)));
    if (!mayBeValues || !mayBeOfBroker) return [];
    const isCalledValues = /values/i.test(path.basename(file));
    const [values] = (isCalledValues ? files.documents(file) : files.documentsIfValid(file)) ?? [];
    const otherKeys = isCalledValues
      ? ['apiVersion']
      : ['apiVersion', 'kind', 'services', 'jobs', 'groups', 'nodes', 'spring'];
    return values === undefined || otherKeys.some((key) => values.has(key)) ? [] : values;
  });
}

/** The commands in scripts and documentation that install a RabbitMQ chart. */
function listInstallCommands({ found }: ProjectFiles): readonly Part[] {
  return found.flatMap(({ file, text }) =>
    [...text.matchAll(/\bhelm +(?:install|upgrade|template)\b(?:\\\r?\n|.)*/g)]
      .filter(([command]) => BROKER_CHART_WORD.test(command))
      .map(({ 0: command, index }) => Part.made(command, Part.fromFile(file, text, index))),
  );
}

/** The command may be run from its own folder, or from the root. */
function namesFile({ text, origin }: Part, file: string, files: ProjectFiles): boolean {
  const words = text.split(/[\s="'`]/).map((word) => path.normalize(word));
  return [path.relative(path.dirname(origin.file), file), files.shortName(file)].some((name) =>
    words.includes(name),
  );
}

/** The `--version` of these commands, if they agree on one. */
function findInstalledVersion(commands: readonly Part[]): Part | null {
  const [first = null, ...others] = commands.map(({ text, origin, offset }) => {
    const version = /--version[ =]+["']?v?(\d+\.\d+\.\d+)\b/.exec(text);
    return version && Part.made(version[1]!, Part.fromFile(origin.file, origin.text, offset + version.index));
  });
  return others.every((each) => each?.text === first?.text) ? first : null;
}

/** Values that are passed to `helm install`. The command is often in a script or the README. */
function releaseWithoutChart(document: Part, files: ProjectFiles): readonly HelmRelease[] {
  const { file } = document.origin;
  const ownChart = files.unread.some(
    ({ kind, location }) =>
      kind === 'template' &&
      path.basename(location.file) === 'Chart.yaml' &&
      isInside(file, path.dirname(location.file)),
  );
  const commands = listInstallCommands(files);
  const own = commands.filter((command) => namesFile(command, file, files));
  const namesakes = commands.filter(({ text }) => text.split(/[\s=/"']/).includes(path.basename(file)));
  const values = findValues(document) ?? (own.length > 0 ? document : null);
  if (values === null || ownChart || values.textAt('enabled') === 'false') return [];
  const isWhole = values === document;
  const isOfBroker =
    own.length > 0 ||
    values.has('clustering') ||
    /rabbit/i.test(files.shortName(file) + values.textAt('image', 'repository'));
  if (isWhole && !isOfBroker) return [];
  const installed = (isWhole ? [...own, ...commands] : [])
    .map(({ text }) => findNamedMaker(BROKER_CHART_WORD.exec(text)![0]))
    .find(Boolean);
  const leftover = isWhole ? findSecondLevel(document)?.[1] : undefined;
  // An image of Bitnami also runs under a team's own chart, so it alone proves nothing.
  const maker =
    proveMaker(
      values.has('auth') || values.has('clustering') || values.has('memoryHighWatermark')
        ? values
        : values.replaceField('image', null),
      '',
    ) ??
    installed ??
    (leftover ? proveMaker(leftover, '') : null);
  // Up to version 6, Bitnami's chart had the broker's settings under `rabbitmq`, and those of the pods beside them.
  const isOldLayout =
    !isWhole && ['rbacEnabled', 'podManagementPolicy', 'replicas'].some((key) => document.has(key));
  if (maker !== null && !isOldLayout)
    return [
      {
        chart: {
          maker,
          values,
          parentKey: findParentKey(document, values),
          version: isWhole ? findInstalledVersion(own.length > 0 ? own : namesakes) : null,
          release: '',
          isIdentified: true,
        },
        entry: file,
        files: [file],
      },
    ];
  if (
    /values/i.test(path.basename(file)) &&
    (isWhole || isOldLayout || values.has('image') || values.has('replicaCount'))
  )
    files.skip(
      toLocation(values.place),
      `These look like Helm values for RabbitMQ, but not for a chart that Watership can identify.${isWhole ? ` If the chart is Bitnami's, "watership init --conf ${quoteArgument(file)}" reads them.` : ''}`,
      `helm template CHART --values ${quoteArgument(file)} > rendered.yaml`,
    );
  return [];
}
