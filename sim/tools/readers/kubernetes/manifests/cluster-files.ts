/** Reads all files of a team for Kubernetes together, because one file often has what another one leaves open. */
import { findValues, listCharts } from '../../../../inputs/manifests/recognise-values.ts';
import { isFrom } from '../../../../kubernetes/version-order.ts';
import type { Part } from '../../../../inputs/manifests/part.ts';
import { readDocuments } from '../../../../inputs/manifests/documents.ts';
import { findBrokerSets, readStatefulSet } from './stateful-sets.ts';
import { readBitnamiSet } from './bitnami.ts';
import {
  proveMaker,
  identifyMaker,
  identifyChartMaker,
  releaseValues,
  findParentKey,
  type ChartValues,
} from './chart-values.ts';
import { selectByKind } from './related-resources.ts';
import type { FoundSet } from './found-set.ts';
import { refuseMisspeltFields } from './misspelt-fields.ts';
import { readOperatorSet } from './operator-clusters.ts';
import { readOtherSet } from './other-charts.ts';
import { listResources } from './resources.ts';

export interface TextFile {
  readonly file: string;
  readonly text: string;
}

export interface KubernetesFiles {
  /** Resources of Kubernetes in the order of the files. */
  readonly resources: readonly Part[];
  /** Clusters of the operator, then StatefulSets, then those of charts. */
  readonly sets: readonly FoundSet[];
  /** Values from which a chart makes a set. */
  readonly charts: ReadonlyMap<FoundSet, ChartValues>;
  /** Values for a team's own chart, which do not say what pods it makes; null if there are none. */
  readonly foreignValues: Part | null;
  /** The first thing in the files, for the message that they have nothing of RabbitMQ. */
  readonly first: Part | null;
}

/** Reads manifests and values. Throws ScenarioError if a file is not valid YAML or has misspelt fields. */
export function readClusterFiles(files: readonly TextFile[]): KubernetesFiles {
  return collectClusterFiles(files.flatMap(({ file, text }) => readDocuments(file, text)));
}

/** `given` are releases whose values the caller has already put together. */
export function collectClusterFiles(
  documents: readonly Part[],
  given: readonly ChartValues[] = [],
): KubernetesFiles {
  const resources = listResources(documents.filter((one) => one.textAt('kind') !== ''));
  refuseMisspeltFields(resources);
  const lists = documents.flatMap(listCharts);
  const ofFiles = joinValuesFiles(
    documents.filter((one) => one.textAt('kind') === '' && listCharts(one).length === 0),
    lists,
  );
  const known = ofFiles !== null && 'maker' in ofFiles ? [ofFiles] : [];
  const charts = new Map(
    [...releaseValues(resources, documents), ...known, ...given].map((chart) => [
      readChartSet(chart, resources),
      chart,
    ]),
  );
  const clusters = selectByKind(resources, 'RabbitmqCluster');
  const built = new Set(clusters.map((one) => `${one.textAt('metadata', 'name')}-server`));
  const plain = findBrokerSets(resources).filter((one) => !built.has(one.textAt('metadata', 'name')));
  return {
    resources,
    charts,
    sets: [
      ...clusters.map((one) => readOperatorSet(one, resources)),
      ...plain.map((one) => readStatefulSet(one, resources)),
      ...charts.keys(),
    ],
    foreignValues: ofFiles !== null && 'foreign' in ofFiles ? ofFiles.foreign : null,
    first: documents[0] ?? null,
  };
}

function readChartSet(chart: ChartValues, resources: readonly Part[]): FoundSet {
  return chart.maker === 'bitnami' ? readBitnamiSet(chart, resources) : readOtherSet(chart, resources);
}

/** Joins values files in their order, as Helm does. `Chart.yaml` has the version of the chart, or a list of charts. */
function joinValuesFiles(
  documents: readonly Part[],
  lists: readonly Part[],
): ChartValues | { readonly foreign: Part } | null {
  const charts = documents.filter((one) => one.has('apiVersion') && one.has('version'));
  const values = documents.filter((one) => !charts.includes(one)).flatMap((one) => findValues(one) ?? []);
  const [first, ...later] = values;
  if (first === undefined) return null;
  const joined = later.reduce((before, each) => before.with(each), first);
  const dependencies = [
    ...charts.flatMap((one) => [...(one.get('dependencies')?.items ?? []), one]),
    ...lists,
  ];
  const own = dependencies.find((one) => /^rabbitmq(?:-ha)?$/.test(one.textAt('name'))) ?? null;
  const source = `${own?.textAt('repository') ?? ''} ${own?.textAt('name') ?? ''}`;
  // A team's own chart is often called `rabbitmq`, too, but only Bitnami's has reached high version numbers.
  const isCopy = own !== null && charts.includes(own);
  const isEarly = isCopy && !isFrom(own.textAt('version'), '6');
  const identified = (isCopy ? identifyChartMaker(own) : null) ?? proveMaker(joined, source);
  const maker = isEarly ? identified : identifyMaker(joined, source, own !== null);
  if (maker === null) return { foreign: joined };
  return {
    maker,
    values: joined,
    parentKey: documents.map((one) => findParentKey(one, values.at(-1)!)).find(Boolean),
    version: own?.get('version') ?? null,
    release: '',
    isIdentified: identified !== null,
  };
}
