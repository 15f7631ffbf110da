/**
 * Finds the values of a chart for RabbitMQ, wherever a team keeps them: a values file, alone or for a chart with others
 * in it, a `HelmRelease` of Flux, an `Application` of Argo CD, a `HelmChart` of K3s, a `helmfile.yaml`, or `helmCharts`
 * of Kustomize.
 */
import { isScalar, Scalar, type Node } from 'yaml';
import { findValues, hasRabbitmqKeys, listCharts } from '../../../../inputs/manifests/recognise-values.ts';
import { Part } from '../../../../inputs/manifests/part.ts';
import { readDocuments } from '../../../../inputs/manifests/documents.ts';
import type { Data } from '../../../../scenario/text/document.ts';
import { findResource } from './related-resources.ts';

export type Maker = 'bitnami' | 'groundhog2k' | 'cloudpirates' | 'rabbitmq-ha';

export interface ChartValues {
  readonly maker: Maker;
  readonly values: Part;
  /** The key of `values` in the values of a parent chart. */
  readonly parentKey?: string | undefined;
  /** Version of the chart, as far as a file gives it. */
  readonly version: Part | null;
  /** Name of the release; empty if no file gives it. */
  readonly release: string;
  /** False if nothing identifies the chart, and `maker` is only the most common one. */
  readonly isIdentified: boolean;
  /** The name of the chart that has this one as a dependency. */
  readonly outerChart?: string | undefined;
}

/** Reads a values file that `holder` refers to; null if it is not available. */
export type ReadValues = (name: string, holder: Part) => Part | null;

/** The key under which `findValues` found the values; undefined if they are the whole file. */
export function findParentKey(file: Part | null, values: Part): string | undefined {
  return file?.entries.find(([, part]) => part === values)?.[0];
}

/** Finds the values in resources of Flux, Argo CD and K3s, and in the lists of Helmfile and Kustomize. */
export function releaseValues(
  resources: readonly Part[],
  documents: readonly Part[],
  readValues: ReadValues = () => null,
): readonly ChartValues[] {
  return mapReleases(resources, documents, readValues, readChart);
}

/** Null for a release of another chart. `source` is what the files say about the repository of the chart. */
type ReadRelease<Result> = (
  chart: Part | null,
  values: Part | null,
  release: string,
  source?: string,
) => Result | null;

/** Reads each release of any chart, with its values joined. */
export function mapReleases<Result>(
  resources: readonly Part[],
  documents: readonly Part[],
  readValues: ReadValues,
  read: ReadRelease<Result>,
): readonly Result[] {
  return [
    ...resources.flatMap((resource) => releaseIn(resource, resources, readValues, read) ?? []),
    ...documents.flatMap(listCharts).flatMap((entry) => {
      // Helmfile has a list of values and of names of files.
      const listed = entry.itemsAt('values');
      const layers = [entry.get('valuesFile'), ...(listed.length > 0 ? listed : [entry.get('values')])];
      const values = mergeLayers([...layers, entry.get('valuesInline')], readValues);
      const release = entry.textAt('releaseName') || entry.textAt('name');
      return read(entry, values, release, entry.textAt('repo')) ?? [];
    }),
  ];
}

/** Joins values and the values files that strings name. Later ones override earlier ones. */
function mergeLayers(layers: readonly (Part | null)[], readValues: ReadValues): Part | null {
  const [first = null, ...later] = layers.flatMap(
    (layer) => (layer === null || layer.isMap ? layer : readValues(layer.text, layer)) ?? [],
  );
  return first && later.reduce((before, each) => before.with(each), first);
}

function releaseIn<Result>(
  resource: Part,
  resources: readonly Part[],
  readValues: ReadValues,
  read: ReadRelease<Result>,
): Result | null {
  const spec = resource.get('spec');
  const name = resource.textAt('metadata', 'name');
  switch (resource.textAt('kind')) {
    case 'HelmRelease': {
      // The first version of Flux has the name, the version and the repository one level higher.
      const chart = spec?.get('chart', 'spec') ?? spec?.get('chart') ?? null;
      const values = mergeLayers(
        [resolveValuesFrom(spec, resources), spec?.get('values') ?? null],
        () => null,
      );
      const release = spec?.textAt('releaseName') || name;
      const source = chart?.textAt('sourceRef', 'name') || chart?.textAt('repository');
      const url = findResource(resources, 'HelmRepository', source ?? '')?.textAt('spec', 'url') ?? '';
      return read(chart, values, release, `${source ?? ''} ${url}`);
    }
    case 'Application': {
      const sources = [spec?.get('source') ?? null, ...(spec?.get('sources')?.items ?? [])];
      for (const source of sources) {
        const helm = source?.get('helm') ?? null;
        const inline = helm?.get('valuesObject') ?? readEmbeddedValues(helm?.get('values') ?? null);
        const values = mergeLayers(
          [...(helm?.itemsAt('valueFiles') ?? []), inline, ...readParameterValues(helm)],
          readValues,
        );
        const release = helm?.textAt('releaseName') || name;
        const found = read(source, values, release, source?.textAt('repoURL'));
        if (found !== null) return found;
      }
      return null;
    }
    case 'HelmChart':
      return read(spec, readEmbeddedValues(spec?.get('valuesContent') ?? null), name, spec?.textAt('repo'));
    default:
      return null;
  }
}

/** The `parameters` of Argo CD, each as a map of values. */
function readParameterValues(helm: Part | null): readonly Part[] {
  return (helm?.itemsAt('parameters') ?? []).map((parameter) => {
    const text = parameter.textAt('value');
    const value = text === 'true' || text === 'false' ? text === 'true' : text;
    const keys = parameter.textAt('name').split('.');
    return Part.made(
      keys.reduceRight<Data>((inner, key) => ({ [key]: inner }), value),
      parameter,
    );
  });
}

function readChart(
  chart: Part | null,
  values: Part | null,
  release: string,
  source = '',
): ChartValues | null {
  const version = chart?.get('version') ?? chart?.get('targetRevision') ?? null;
  const name = chart?.textAt('chart') || chart?.textAt('name') || '';
  const isBroker = /(?:^|\/)rabbitmq(?:-ha)?$/.test(name);
  // Another chart can only bring a broker if its name or its values say so.
  const isNamed = /rabbit(?!.*(?:operator|exporter))/.test(name);
  if (!isNamed && !/rabbit/i.test(JSON.stringify(values?.data ?? null))) return null;
  const own = isBroker ? (values ?? (chart && Part.made({}, chart))) : findValues(values, isNamed);
  const maker = own && identifyMaker(own, `${source} ${name}`, isBroker);
  if (own === null || maker === null || (!isBroker && own.textAt('enabled') === 'false')) return null;
  return {
    maker,
    values: own,
    parentKey: findParentKey(values, own),
    version: isBroker ? version : null,
    release,
    isIdentified: isBroker && proveMaker(own, `${source} ${name}`) !== null,
  };
}

function resolveValuesFrom(spec: Part | null, resources: readonly Part[]): Part | null {
  for (const source of spec?.get('valuesFrom')?.items ?? []) {
    const holder = findResource(resources, source.textAt('kind'), source.textAt('name'));
    const text = holder?.get('data', source.textAt('valuesKey') || 'values.yaml') ?? null;
    if (text !== null) return readEmbeddedValues(text);
  }
  return null;
}

/** Reads YAML that is embedded as a string in another YAML file. Positions refer to the outer file. */
function readEmbeddedValues(text: Part | null): Part | null {
  const node = text?.node;
  if (text === null || !isScalar(node) || typeof node.value !== 'string') return null;
  const { file, text: outer } = text.origin;
  const [document] = readDocuments(
    file,
    node.type === Scalar.BLOCK_LITERAL ? isolateBlock(outer, node) : node.value,
  );
  return document ?? null;
}

/** The lines of a block in their places, with blanks before them. */
export function isolateBlock(text: string, { range }: Node): string {
  const [start = 0, end = 0] = range ?? [];
  const from = text.indexOf('\n', start) + 1;
  return text.slice(0, from).replaceAll(/[^\n]/g, ' ') + text.slice(from, end);
}

/** Keys by which the charts of each maker are told apart. */
const marks: readonly (readonly [Maker, readonly string[]])[] = [
  ['rabbitmq-ha', ['rabbitmqErlangCookie', 'rabbitmqUsername', 'persistentVolume', 'rabbitmqVhost']],
  [
    'groundhog2k',
    ['k8sPeerDiscoveryPlugin', 'customConfig', 'authentication', 'options', 'prometheusPlugin'],
  ],
  [
    'cloudpirates',
    ['peerDiscoveryK8sPlugin', 'queueBalancing', 'customScripts', 'additionalPlugins', 'installPlugins'],
  ],
];

/**
 * The maker of the chart that takes these values. Null: they are for a team's own chart, which only its templates
 * describe. `isNamed`: a file says that the chart is called `rabbitmq`.
 */
export function identifyMaker(values: Part, source: string, isNamed: boolean): Maker | null {
  const named = findNamedMaker(`${source} ${formatImage(values)}`);
  if (named !== null) return named;
  const marked = marks.find(([, keys]) => keys.some((key) => values.has(key)))?.[0];
  if (marked !== undefined) return marked;
  const isOfBitnami = isNamed || !hasOfficialImage(values) || hasRabbitmqKeys(values);
  return isOfBitnami ? 'bitnami' : null;
}

/** Keys that no other chart is known to have. */
const uniqueKeys: readonly (readonly [Maker, RegExp])[] = [
  ['rabbitmq-ha', /^rabbitmqErlangCookie$/],
  ['groundhog2k', /^k8sPeerDiscoveryPlugin$/],
  ['cloudpirates', /^(?:peerDiscoveryK8sPlugin|queueBalancing)$/],
  ['bitnami', /^(?:extraConfiguration|loadDefinition|communityPlugins|ulimitNofiles|resourcesPreset)$/],
];

/** The maker, if `source`, the image or a key of the values proves it; otherwise null. */
export function proveMaker(values: Part, source: string): Maker | null {
  return (
    findNamedMaker(source) ??
    uniqueKeys.find(([, unique]) => values.entries.some(([key]) => unique.test(key)))?.[0] ??
    findNamedMaker(formatImage(values))
  );
}

export function findNamedMaker(words: string): Maker | null {
  return (/rabbitmq-ha|groundhog2k|cloudpirates|bitnami/i.exec(words)?.[0].toLowerCase() ??
    null) as Maker | null;
}

/** The maker of the chart that a `Chart.yaml` describes; null if it is not a copy of a known RabbitMQ chart. */
export function identifyChartMaker(chart: Part): Maker | null {
  if (!/^rabbitmq(?:-ha)?$/.test(chart.textAt('name'))) return null;
  const about = ['name', 'home', 'icon', 'sources', 'maintainers', 'annotations'];
  return findNamedMaker(
    about.flatMap((key) => chart.get(key)?.scalars.map(({ text }) => text) ?? []).join(' '),
  );
}

function formatImage(values: Part): string {
  return `${values.textAt('image', 'registry')} ${values.textAt('image', 'repository')}`;
}

/** True for the image of RabbitMQ's makers, which Bitnami's chart cannot start. */
function hasOfficialImage(values: Part): boolean {
  const image = values.textAt('image', 'repository') || values.textAt('image');
  const registry = values.textAt('image', 'registry');
  return (
    /^(?:docker\.io\/)?(?:library\/)?rabbitmq(?:[:@]|$)/.test(image) && /^(?:docker\.io)?$/.test(registry)
  );
}
