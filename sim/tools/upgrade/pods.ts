/** The steps of an upgrade where the nodes are pods: the set gets a new image, and Kubernetes replaces its pods. */
import type { Scenario } from '../../scenario/model.ts';
import { SECOND_US } from '../../time.ts';
import { quoteShellWord } from '../../scenario/text/shell-words.ts';
import { splitImage } from '../readers/project/image.ts';
import type { Cluster } from '../rules/index.ts';
import { COMMAND_US, type PlannedStep, type RehearsalRow, splitCommand, toRemark } from './steps.ts';

/** Time planned for one pod: its hook, the wait before its start, its boot, and the probes. */
const POD_US = 120 * SECOND_US;

/** Why one strategy is not rehearsed on Kubernetes. */
export const untriedWithPods =
  'Grow-then-shrink was not rehearsed: a StatefulSet scales down from the highest ordinal, so it would remove the new pods.';

/** The pods as the commands of a plan address them. */
export interface Pods {
  readonly name: string;
  readonly replicas: number;
  /** The operator and a chart write the manifest of the set, so the image is changed where they read it. */
  readonly owner: 'operator' | 'chart' | 'manifest';
  /** Such as `statefulset/mq`. */
  readonly workload: string;
  /** Null if the input does not say. */
  readonly namespace: string | null;
  readonly container: string;
  readonly image: string;
}

/** Undefined if the nodes are not pods. A scenario has no manifest, so it gets the usual container and image. */
export function describePods({ statefulSet: set }: Scenario, { deployment }: Cluster): Pods | undefined {
  if (set === undefined) return undefined;
  const found = deployment?.scenario?.set;
  const { namespace, container, image } = found?.workload ?? {};
  const owner = set.builtBy?.kind ?? (found && !found.workload ? 'chart' : 'manifest');
  // A kustomization may move its resources to another namespace.
  const isMoved = /kustomization[^/]*$/i.test(deployment?.entry ?? '');
  return {
    name: set.name,
    replicas: set.replicas,
    // Rendered manifests of a chart or of the operator are changed as they are.
    owner: found?.dialect === 'StatefulSet' && owner === 'chart' ? 'manifest' : owner,
    workload: `${found?.dialect === 'Deployment' ? 'deployment' : 'statefulset'}/${set.name}`,
    namespace: namespace && !isMoved ? namespace : null,
    container: container || 'rabbitmq',
    image:
      image || found?.image || set.written.image || `rabbitmq${owner === 'operator' ? ':management' : ''}`,
  };
}

/** Names of the pods in the order of a rolling update, the highest first. */
export function orderPods({ nodes, statefulSet }: Scenario): readonly string[] {
  return nodes
    .slice(0, statefulSet?.replicas)
    .map(({ name }) => name)
    .toReversed();
}

/** Without a namespace, kubectl would use the current one, which may have another cluster of the same name. */
function formatKubectl({ namespace }: Pods, command: string): string {
  return `kubectl ${command} -n ${namespace === null ? '"${NAMESPACE:?}"' : quoteShellWord(namespace)}`;
}

/**
 * The steps with RabbitMQ's commands typed in the broker's container, and their files kept outside of it. `names` are
 * the nodes that are pods. A command for any node goes to whichever pod kubectl picks.
 */
export function typeInPods(
  pods: Pods,
  names: readonly string[],
  steps: readonly PlannedStep[],
): readonly PlannedStep[] {
  const toExec = (text: string, usual: string | undefined): string => {
    const { line, on = usual } = splitCommand(text);
    if (!line.startsWith('rabbitmq') || (on !== undefined && !names.includes(on))) return text;
    const command = line
      .replace(/^rabbitmqctl export_definitions /, '$&- > ')
      .replace(/^rabbitmqctl import_definitions /, '$&< ');
    const exec = command.startsWith('rabbitmqctl import_definitions ') ? 'exec -i' : 'exec';
    return `${formatKubectl(pods, `${exec} ${addressPod(pods, on)} -c ${quoteShellWord(pods.container)}`)} -- ${command}`;
  };
  return steps.map((step) => {
    const pod = names.find((name) => name === step.on);
    const commands = step.commands.map((text) => toExec(text, pod));
    return { ...step, on: pod === undefined ? step.on : 'kubectl', commands };
  });
}

/** The pods of a Deployment have random names, so only those of a StatefulSet can be addressed one by one. */
function addressPod(pods: Pods, node: string | undefined): string {
  if (node === undefined) return pods.workload;
  const isNamed = pods.workload.startsWith('statefulset/') || node.startsWith(`${nameOfSecondSet(pods)}-`);
  return isNamed ? node : pods.workload;
}

/** A rolling update to the image of a version. `remarks` are changes that belong into the same manifest. */
export function planRollout(pods: Pods, to: string, remarks: readonly string[]): Omit<PlannedStep, 'to'> {
  return {
    title: `Update the image to RabbitMQ ${to}`,
    on: 'kubectl',
    commands: [
      ...remarks,
      ...listImageCommands(pods, to),
      ...(pods.owner === 'operator' ? listOperatorWait(pods, to) : []),
      formatWait(pods),
    ],
    why: 'Kubernetes replaces the pods from the highest ordinal down, and waits for each one to become ready.',
    trial: [toImageRow(pods, to, pods.replicas * POD_US)],
  };
}

/** Until the operator has passed the image on, `rollout status` reports the old pods as complete. */
function listOperatorWait(pods: Pods, to: string): readonly string[] {
  const condition = `jsonpath={.spec.template.spec.containers[0].image}=${upgradeImage(pods, to).image}`;
  return [
    '# upgrade RabbitMQ before the Cluster Operator: newer probes may call endpoints that older brokers lack',
    formatKubectl(pods, `wait ${pods.workload} --for ${quoteShellWord(condition)} --timeout 5m`),
  ];
}

/** All pods are stopped, and start again with the image of a version. */
export function planFullRestart(pods: Pods, to: string, remarks: readonly string[]): Omit<PlannedStep, 'to'> {
  const { name, replicas } = pods;
  const toScaleRow = (count: number): RehearsalRow => ({
    row: { kubectl: `scale statefulset/${name} --replicas=${count}` },
    lastsUs: replicas * POD_US,
  });
  return {
    title: `Scale to zero, then scale back up with the RabbitMQ ${to} image`,
    on: 'kubectl',
    commands: [
      formatScale(pods, 0),
      '# wait until all pods are gone',
      ...remarks,
      ...listImageCommands(pods, to),
      formatScale(pods, replicas),
      formatWait(pods),
    ],
    why: 'Versions are never mixed, but the cluster is unavailable until enough pods are back.',
    trial: [toScaleRow(0), toImageRow(pods, to, COMMAND_US), toScaleRow(replicas)],
  };
}

/** A rolling restart in the same version. */
export function planPodRestart(pods: Pods): Pick<PlannedStep, 'commands' | 'trial'> {
  const { name, workload, replicas } = pods;
  return {
    commands: [formatKubectl(pods, `rollout restart ${workload}`), formatWait(pods)],
    trial: [
      { row: { kubectl: `rollout restart statefulset/${name}` }, lastsUs: replicas * POD_US + COMMAND_US },
    ],
  };
}

/** Name of the resource from which the cluster operator makes the set. */
function getResourceName(setName: string): string {
  return setName.replace(/-server$/, '');
}

/** Name of a second set beside this one. */
export function nameOfSecondSet({ name, owner }: Pods): string {
  return owner === 'operator' ? `${getResourceName(name)}-new-server` : `${name}-new`;
}

/** The lines that create the second set. Plugins belong into its manifest: a new container forgets others. */
export function describeSecondSet(pods: Pods, to: string, plugin: string): readonly string[] {
  const name = nameOfSecondSet(pods);
  const { image, tag } = upgradeImage(pods, to);
  const instruction = {
    operator: `apply a RabbitmqCluster ${getResourceName(name)} with the image ${image} and ${plugin} in additionalPlugins`,
    chart: `helm install a second release of the chart, with fullnameOverride: ${name}, image.tag: "${tag}", and ${plugin} in extraPlugins`,
    manifest: `apply a StatefulSet ${name} with its own Services, the image ${image} in the container ${pods.container}, and ${plugin} in enabled_plugins`,
  }[pods.owner];
  return [
    toRemark(`in the same namespace, ${instruction}`),
    formatWait({ ...pods, workload: `statefulset/${name}` }),
  ];
}

/** The command that removes the set. */
export function formatDeleteCommand(pods: Pods): string {
  const { owner, name, workload } = pods;
  if (owner === 'chart') return '# helm uninstall the old release';
  return formatKubectl(
    pods,
    `delete ${owner === 'operator' ? `rabbitmqcluster ${getResourceName(name)}` : workload}`,
  );
}

function formatPatch(pods: Pods, spec: object): string {
  const patch = quoteShellWord(JSON.stringify({ spec }));
  return formatKubectl(pods, `patch rabbitmqcluster ${getResourceName(pods.name)} --type merge -p ${patch}`);
}

function formatScale(pods: Pods, replicas: number): string {
  return pods.owner === 'operator'
    ? formatPatch(pods, { replicas })
    : formatKubectl(pods, `scale ${pods.workload} --replicas=${replicas}`);
}

function formatWait(pods: Pods): string {
  return formatKubectl(pods, `rollout status ${pods.workload} --timeout 30m`);
}

function toImageRow({ name }: Pods, to: string, lastsUs: number): RehearsalRow {
  return { row: { kubectl: `set image statefulset/${name} rabbitmq=rabbitmq:${to}` }, image: to, lastsUs };
}

/** The version that begins a tag, or else the start of a floating tag. */
const TAG_VERSION = /^(v?)[34](?:\.\d+){0,2}(?=-|$)|^(?:latest$|$|(?=management|alpine))/;
/** Stands for a tag that does not follow RabbitMQ's versions. */
const UNKNOWN_TAG = 'TAG';

/** The same repository and variant in another version. A digest and Bitnami's revision belong to the old build. */
function upgradeImage({ image }: Pods, to: string): { readonly image: string; readonly tag: string } {
  const { repository, tag: old } = splitImage(image);
  const [version, prefix = ''] = TAG_VERSION.exec(old) ?? [];
  const variant = old.slice(version?.length).replaceAll(/^-|-r\d+$/g, '');
  const tag = version === undefined ? UNKNOWN_TAG : `${prefix}${to}${variant && `-${variant}`}`;
  return { image: `${repository}:${tag}`, tag };
}

function listImageCommands(pods: Pods, to: string): readonly string[] {
  const { owner, workload, container } = pods;
  const { image, tag } = upgradeImage(pods, to);
  const check =
    tag === UNKNOWN_TAG
      ? `replace ${tag} with the tag of your image for RabbitMQ ${to}`
      : `check that your registry has the tag ${tag}, with the latest ${to} patch release`;
  if (owner === 'chart')
    return [
      check,
      `set image.tag: "${tag}" in the chart's values, without a digest, then run helm upgrade`,
    ].map(toRemark);
  return [
    toRemark(check),
    owner === 'operator'
      ? formatPatch(pods, { image })
      : formatKubectl(pods, `set image ${workload} ${quoteShellWord(`${container}=${image}`)}`),
    '# change the image in your own files too, or their next deployment downgrades the pods',
  ];
}
