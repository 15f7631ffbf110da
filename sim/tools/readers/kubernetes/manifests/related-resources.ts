/**
 * Resources that affect the pods of a StatefulSet: Services, PodDisruptionBudgets, storage classes and worker nodes.
 */
import type { Part } from '../../../../inputs/manifests/part.ts';
import type { Data } from '../../../../scenario/text/document.ts';
import { Keys } from './found-set.ts';

/** Where the pods of a set are found among other resources. */
interface PodsOfSet {
  readonly name: string;
  readonly namespace: string;
  /** Labels of the pods; null if they are not known, and each selector is taken for theirs. */
  readonly labels: ReadonlyMap<string, string> | null;
  /** Name of the headless service; empty if it is not known. */
  readonly service: string;
}

export function selectByKind(resources: readonly Part[], kind: string): readonly Part[] {
  return resources.filter((one) => one.textAt('kind') === kind);
}

/** Finds the resource of a kind by its name. Resources without a namespace fit each namespace. */
export function findResource(
  resources: readonly Part[],
  kind: string,
  name: string,
  namespace = '',
): Part | null {
  const isThere = (one: Part): boolean => {
    const own = one.textAt('metadata', 'namespace');
    return own === '' || namespace === '' || own === namespace;
  };
  return (
    selectByKind(resources, kind).find((one) => one.textAt('metadata', 'name') === name && isThere(one)) ??
    null
  );
}

export function readLabels(part: Part | null): ReadonlyMap<string, string> {
  return new Map((part?.entries ?? []).map(([key, value]) => [key, value.text]));
}

/** True if a label selector takes pods with these labels. An empty selector takes every pod. */
function selects(selector: Part | null, labels: ReadonlyMap<string, string>): boolean {
  if (selector === null) return false;
  const isMatched = [...readLabels(selector.get('matchLabels'))].every(
    ([key, value]) => labels.get(key) === value,
  );
  const isAllowed = (selector.get('matchExpressions')?.items ?? []).every((expression) => {
    const own = labels.get(expression.textAt('key'));
    const isListed = (expression.get('values')?.items ?? []).some(({ text }) => text === own);
    const operator = expression.textAt('operator');
    if (operator === 'In') return own !== undefined && isListed;
    if (operator === 'NotIn') return !isListed;
    return operator === 'Exists' ? own !== undefined : own === undefined;
  });
  return isMatched && isAllowed;
}

/** Budgets that select the pods. */
function findBudgets(resources: readonly Part[], { namespace, labels }: PodsOfSet): readonly Part[] {
  return selectByKind(resources, 'PodDisruptionBudget').filter((budget) => {
    const own = budget.textAt('metadata', 'namespace');
    const isThere = own === '' || namespace === '' || own === namespace;
    return isThere && (labels === null || selects(budget.get('spec', 'selector'), labels));
  });
}

export function readBudgetKeys(resources: readonly Part[], pods: PodsOfSet): Keys {
  const keys = new Keys();
  const [budget] = findBudgets(resources, pods);
  if (budget === undefined) return keys;
  const { maxUnavailable, minAvailable = 0, unhealthyPodEvictionPolicy } = readFields(budget.get('spec'));
  keys.add(
    'podDisruptionBudget',
    {
      ...(maxUnavailable === undefined ? { minAvailable } : { maxUnavailable }),
      ...(unhealthyPodEvictionPolicy !== undefined && { unhealthyPodEvictionPolicy }),
    },
    budget.get('spec'),
  );
  return keys;
}

export function readFields(part: Part | null): { readonly [key: string]: Data | undefined } {
  return Object.fromEntries(
    (part?.entries ?? []).filter(([key]) => part?.get(key) !== null).map(([key, value]) => [key, value.data]),
  );
}

/** Annotation that had the effect of `publishNotReadyAddresses` in old versions of Kubernetes. */
const tolerates = 'service.alpha.kubernetes.io/tolerate-unready-endpoints';

/** Whether pods have a name before they are ready. */
export function readServiceKeys(resources: readonly Part[], { service, namespace }: PodsOfSet): Keys {
  const keys = new Keys();
  const found = service === '' ? null : findResource(resources, 'Service', service, namespace);
  if (found === null) {
    const which = service === '' ? 'the headless Service' : `the Service ${service}`;
    keys.assume('publishNotReadyAddresses', true, `${which} was not found`);
    return keys;
  }
  const spec = found.get('spec');
  const written = spec?.get('publishNotReadyAddresses') ?? null;
  const isTolerant = found.textAt('metadata', 'annotations', tolerates) === 'true';
  keys.add('publishNotReadyAddresses', written?.text === 'true' || isTolerant, written ?? spec ?? found);
  return keys;
}

/** Provisioners of node-local volumes. */
const localProvisioner = /no-provisioner|local-path|hostpath|topolvm|localpv|lvm|directpv/;

/** True if the volumes of a storage class cannot follow a pod to another worker node. */
export function isLocalClass(resources: readonly Part[], name: string): boolean {
  const storage = findResource(resources, 'StorageClass', name);
  const provisioner = storage?.textAt('provisioner') ?? '';
  return provisioner === '' ? /^local\b|-local\b|hostpath/.test(name) : localProvisioner.test(provisioner);
}

/**
 * The worker nodes with their zones, and the Kubernetes version, from `kubectl get nodes -o yaml`. Without that, the
 * names are taken from the pods. The worker node of pod 0 comes first, because pods are scheduled in this order.
 */
export function readWorkerNodeKeys(resources: readonly Part[], set: string): Keys {
  const keys = new Keys();
  const used = findPodWorkerNodes(resources, set);
  const rankWorkerNode = (machine: Part): number => {
    const rank = [...used.keys()].indexOf(machine.textAt('metadata', 'name'));
    return rank < 0 ? used.size : rank;
  };
  const machines = selectByKind(resources, 'Node')
    .filter((machine) => !(machine.get('spec', 'taints')?.items ?? []).some(isForControl))
    .toSorted((one, other) => rankWorkerNode(one) - rankWorkerNode(other));
  const [first] = machines;
  if (first === undefined) {
    const [pod] = used.values();
    if (pod !== undefined) keys.add('machines', [...used.keys()], pod);
    return keys;
  }
  const rows = machines.map((machine): [string, Data] => {
    const zone = readZone(machine);
    return [machine.textAt('metadata', 'name'), zone === '' ? null : { zone }];
  });
  keys.add('kubernetes', readKubeletVersion(first), first);
  keys.add('machines', Object.fromEntries(rows), first);
  return keys;
}

/** Empty if the worker node has no zone label. */
export function readZone(machine: Part): string {
  return (
    machine.textAt('metadata', 'labels', 'topology.kubernetes.io/zone') ||
    machine.textAt('metadata', 'labels', 'failure-domain.beta.kubernetes.io/zone')
  );
}

/** The worker nodes that run the pods of a StatefulSet, each with its first pod, in pod order. */
function findPodWorkerNodes(resources: readonly Part[], set: string): ReadonlyMap<string, Part> {
  const parseOrdinal = (pod: Part): number => {
    const name = pod.textAt('metadata', 'name');
    return name.startsWith(`${set}-`) ? Number(name.slice(set.length + 1)) : Number.NaN;
  };
  const pods = selectByKind(resources, 'Pod').filter((pod) => Number.isInteger(parseOrdinal(pod)));
  const machines = new Map<string, Part>();
  for (const pod of pods.toSorted((one, other) => parseOrdinal(one) - parseOrdinal(other))) {
    const machine = pod.textAt('spec', 'nodeName');
    if (machine !== '' && !machines.has(machine)) machines.set(machine, pod);
  }
  return machines;
}

function isForControl(taint: Part): boolean {
  return /^node-role\.kubernetes\.io\/(?:control-plane|master)$/.test(taint.textAt('key'));
}

function readKubeletVersion(machine: Part): string | undefined {
  return /^v?(\d+\.\d+(?:\.\d+)?)/.exec(machine.textAt('status', 'nodeInfo', 'kubeletVersion'))?.[1];
}

/** The PodDisruptionBudgets that select the pods of no workload among the resources. */
export function findUnmatchedBudgets(resources: readonly Part[]): readonly Part[] {
  const pods = resources
    .flatMap((one) => one.get('spec', 'template', 'metadata', 'labels') ?? [])
    .map(readLabels);
  return selectByKind(resources, 'PodDisruptionBudget').filter(
    (budget) => !pods.some((labels) => selects(budget.get('spec', 'selector'), labels)),
  );
}
