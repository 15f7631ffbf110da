/** Applies the advice for Compose files, manifests, Helm values and `rabbitmq.conf` where a finding points. */
import path from 'node:path';
import { type Document, isMap, isScalar, isSeq, parse, parseAllDocuments, visit, type YAMLMap } from 'yaml';
import type { FindingLocation } from '../../sim/analysis/result/finding.ts';
import type { AuditedCluster, AuditFinding } from '../../sim/tools/audit/audit-finding.ts';
import { type Data, type DataMap, isDataMap } from '../../sim/scenario/text/document.ts';
import type { Checkout } from './checkout.ts';

type KeyPath = readonly (string | number)[];

const POD: KeyPath = ['spec', 'template', 'spec'];
const DATA_DIRECTORY = '/var/lib/rabbitmq';

/** The document around a cited line. */
interface Target {
  readonly document: Document;
  readonly documents: Document[];
  readonly offset: number;
}

function merge(document: Document, keys: KeyPath, value: Data): void {
  const present = document.getIn(keys, true);
  if (isDataMap(value) && (isMap(present) || keys.length === 0))
    for (const [key, inner] of Object.entries(value)) merge(document, [...keys, key], inner);
  else if (Array.isArray(value) && isSeq(present))
    for (const item of value) present.add(document.createNode(item));
  else document.setIn(keys, document.createNode(value));
}

/** Null for advice in words. */
function parseAdvice(text: string): DataMap | null {
  if (!/^[a-z][\w-]*: /.test(text) || / the (?:name|labels|number) of /.test(text)) return null;
  return parse(text) as DataMap;
}

function editYaml(
  checkout: Checkout,
  { file, line }: FindingLocation,
  edit: (target: Target) => boolean,
): boolean {
  const text = checkout.read(file);
  const documents: Document[] = parseAllDocuments(text, { merge: false });
  const isTemplate = path.basename(path.dirname(file)) === 'templates';
  if (!/\.ya?ml$/.test(file) || isTemplate || documents.some(({ errors }) => errors.length > 0)) return false;
  const offset = text.split('\n').slice(0, line).join('\n').length;
  const document = documents.findLast(({ contents }) => (contents?.range?.[0] ?? Infinity) <= offset);
  if (document === undefined || !edit({ document, documents, offset })) return false;
  checkout.write(file, documents.map((each) => each.toString({ lineWidth: 0, directives: true })).join(''));
  return true;
}

/** Null for a service whose settings come from an anchor, where a merged list would replace the inherited one. */
function findService({ document, offset }: Target): KeyPath | null {
  const base = document.has('services') ? ['services'] : [];
  const services = base.length === 0 ? document.contents : document.get('services');
  const pair = (isMap(services) ? services.items : []).findLast(
    ({ key }) => isScalar(key) && key.range![0] <= offset,
  );
  return isMap(pair?.value) && !pair.value.has('<<') ? [...base, String(pair.key)] : null;
}

function editService(target: Target, { kind, fix }: AuditFinding): boolean {
  const { document } = target;
  const service = findService(target);
  if (service === null) return false;
  const name = String(service.at(-1));
  if (kind === 'default_user') {
    if (!fix!.summary.startsWith('Set RABBITMQ_DEFAULT_USER')) return false;
    const own = { RABBITMQ_DEFAULT_USER: 'miller', RABBITMQ_DEFAULT_PASS: 'rye' };
    const isList = isSeq(document.getIn([...service, 'environment']));
    merge(
      document,
      [...service, 'environment'],
      isList ? Object.entries(own).map((pair) => pair.join('=')) : own,
    );
    return true;
  }
  // The lines are those of one service, as an example for the others.
  for (const { text } of fix!.lines) {
    const advice = parseAdvice(text.replace(/(hostname: |\[")[\w.-]+?(-data:|$)/, `$1${name}$2`));
    if (advice === null) return false;
    merge(document, service, advice);
    if ('volumes' in advice && service.length > 1) merge(document, ['volumes'], { [`${name}-data`]: {} });
  }
  return true;
}

function findContainer(document: Document): KeyPath {
  const containers = document.getIn([...POD, 'containers']);
  const nth = (isSeq(containers) ? containers.items : []).findIndex((each) =>
    /rabbit(?!.*exporter)/.test(String((each as YAMLMap).get('image'))),
  );
  return [...POD, 'containers', Math.max(0, nth)];
}

function editManifest({ document, documents }: Target, text: string): boolean {
  const data = document.toJS() as {
    kind?: string;
    metadata?: DataMap;
    spec?: { template?: { metadata?: DataMap } };
  };
  const isOperator = data.kind === 'RabbitmqCluster';
  if (!isOperator && !document.hasIn([...POD, 'containers'])) return false;
  if (text.startsWith('a PodDisruptionBudget')) {
    const { name = null, namespace } = data.metadata ?? {};
    const matchLabels = isOperator
      ? { 'app.kubernetes.io/name': name }
      : data.spec?.template?.metadata?.['labels'];
    const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name, namespace } };
    const spec = { maxUnavailable: 1, selector: { matchLabels } };
    return documents.push(parseAllDocuments(JSON.stringify({ ...budget, spec }))[0]!) > 0;
  }
  if (text.includes('volumeClaimTemplates')) {
    const claim = { metadata: { name: 'kept' }, spec: { resources: { requests: { storage: '10Gi' } } } };
    const mounts = document.getIn([...findContainer(document), 'volumeMounts']);
    if (isSeq(mounts)) mounts.items = mounts.items.filter((each) => !String(each).includes(DATA_DIRECTORY));
    merge(document, [], { kind: 'StatefulSet', spec: { volumeClaimTemplates: [claim] } });
    merge(document, findContainer(document), { volumeMounts: [{ name: 'kept', mountPath: DATA_DIRECTORY }] });
    return true;
  }
  const advice = parseAdvice(text);
  if (advice === null || 'publishNotReadyAddresses' in advice || 'selector' in advice) return false;
  const [key = ''] = Object.keys(advice);
  if (key === 'metadata') merge(document, [], advice);
  else if (isOperator || /^(?:replicas|podManagementPolicy)$/.test(key)) merge(document, ['spec'], advice);
  else if (/Probe$|^lifecycle$/.test(key)) {
    // A probe has one handler, so advice that names one replaces the probe.
    if (text.includes('tcpSocket')) document.deleteIn([...findContainer(document), key]);
    merge(document, findContainer(document), advice);
  } else merge(document, POD, advice);
  return true;
}

/** Appends to the cluster's `rabbitmq.conf`, be it a file or a part of a manifest. False if it has none. */
function editConf(checkout: Checkout, cluster: AuditedCluster, setting: string): boolean {
  const append = (text: string): string =>
    `${text.replaceAll(new RegExp(`^\\s*${setting.split(' ')[0]}\\s*=.*`, 'gm'), '')}\n${setting}\n`;
  const conf = cluster.files.find((file) => /rabbitmq\.conf$|conf\.d.*\.conf$/.test(file));
  if (conf !== undefined) checkout.write(conf, append(checkout.read(conf)));
  const editEmbedded = ({ documents }: Target): boolean => {
    let isFound = false;
    for (const document of documents)
      visit(document, {
        Pair(_, { key, value }) {
          if (!/^(?:rabbitmq\.conf|additionalConfig)$/.test(String(key)) || !isScalar(value)) return;
          value.value = append(String(value.value));
          isFound = true;
        },
      });
    return isFound;
  };
  return (
    conf !== undefined ||
    cluster.files.some((file) => editYaml(checkout, { file, line: Infinity }, editEmbedded))
  );
}

function pinImage(checkout: Checkout, { file, line }: FindingLocation): boolean {
  const lines = checkout.read(file).split('\n');
  const pinned = lines[line - 1]!.replace(
    /((?:image:|FROM) +["']?[\w./-]*rabbitmq)(?::[\w.-]+)?(?=["'\s]|$)/i,
    '$1:4.3',
  );
  checkout.write(file, lines.with(line - 1, pinned).join('\n'));
  return pinned !== lines[line - 1];
}

/** Returns false if the fix is not one that can be applied mechanically at this line. */
export function editDeployment(
  checkout: Checkout,
  finding: AuditFinding,
  cluster: AuditedCluster,
  location: FindingLocation,
): boolean {
  const { kind, fix } = finding;
  if (kind === 'unpinned_image' || kind === 'end_of_life') return pinImage(checkout, location);
  const isManifest = /^kind:/m.test(checkout.read(location.file));
  if ((kind === 'default_user' && !isManifest) || fix!.lines[0]?.place === 'compose.yaml')
    return editYaml(checkout, location, (target) => editService(target, finding));
  // Other settings replace the cited line, or hold a placeholder.
  const isAddition = (text: string): boolean =>
    !kind.endsWith('_setting') && !/SERVICE|the number/.test(text);
  const linesFor = (wanted: string): readonly string[] =>
    fix!.lines.filter(({ place }) => place === wanted).map(({ text }) => text);
  const settings = linesFor('rabbitmq.conf').filter(isAddition);
  const values = linesFor('values.yaml').flatMap((text) => parseAdvice(text) ?? []);
  const manifest = linesFor('manifest');
  if (fix!.lines.length === 0 || settings.length + values.length + manifest.length < fix!.lines.length)
    return false;
  const editCited = (target: Target): boolean => {
    for (const advice of values) merge(target.document, [], advice);
    return manifest.every((text) => editManifest(target, text));
  };
  return (
    (values.length + manifest.length === 0 || editYaml(checkout, location, editCited)) &&
    settings.every((setting) => editConf(checkout, cluster, setting))
  );
}
