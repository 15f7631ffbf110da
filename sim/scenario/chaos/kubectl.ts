/** Kubernetes steps: `kubectl`, manifest changes, and worker nodes that are replaced. */
import type { Checker } from '../checks/checker.ts';
import { readKubectl } from '../kubernetes/task.ts';
import { type KubectlTask, listTaskMachines } from '../../kubernetes/kubectl-task.ts';
import { parseMinorVersion } from '../../catalog/versions/versions.ts';
import { statefulSetChange } from '../values/stateful-set.ts';
import type { WrittenSetChange } from '../../kubernetes/written.ts';
import { commandText, name, oneOrMore } from '../values/values.ts';
import { chooseVerb, NAMES_MAX } from '../../text/phrases.ts';
import { joinNames, joinWithCommas, were } from './phrases.ts';
import { defineVerb, type VerbPlace } from './verb.ts';
import { checkToolCall } from './command-line.ts';
import { maskPasswords } from '../redaction/passwords.ts';
import { readField, toMap } from '../text/document.ts';
import { didYouMean } from '../text/suggest.ts';
import { PLAIN_STEP } from './traits.ts';

const notOnRealCluster = 'the real nodes do not run on Kubernetes';

export interface KubectlFields {
  readonly command: string;
  readonly task: KubectlTask;
}

const kubectl = defineVerb('kubectl', {
  traits: { ...PLAIN_STEP, threat: 'node_failure' },
  example: { value: 'delete pod NODE', words: 'pod cordon', needsKubernetes: true },
  schema: commandText.meta({
    title: 'command line',
    description: 'runs a `kubectl` command, written as you would type it',
  }),
  kind: 'planned',
  notOnRealCluster,
  purpose: ({ task }: KubectlFields) =>
    task.kind === 'uncordon' || task.kind === 'in_service' ? 'repair' : 'fault',
  check(command, place): KubectlFields | undefined {
    const { at } = place;
    if (!needsPods(at)) return undefined;
    const { request, warnings } = readKubectl(command, at.file.names.service ?? '');
    for (const warning of warnings) at.warn(warning);
    switch (request.kind) {
      case 'problem':
        at.problem(request.problem, request.hint);
        return undefined;
      case 'query':
      case 'wait':
        at.unmodelled(
          'this kubectl command only reads or waits, and is not modelled as a step',
          'remove the step, or put the commands in a script for --runbook',
        );
        return undefined;
      case 'exec':
        // The action has the verb of the tool that runs in the pod, which then takes the place of this one.
        return checkToolCall(request.call, place) as KubectlFields | undefined;
      default:
        return { command, task: checkTask(request, at) };
    }
  },
  describe({ command, task }) {
    const ended = task.kind === 'drain' ? `kubectl drain ${listTaskMachines(task).join(' ')} has ended` : '';
    const shown = `kubectl ${maskPasswords(command.replace(/^.*?\bkubectl /, ''))}`;
    const attempt =
      task.kind === 'drain'
        ? `An operator began to drain ${joinNames(listTaskMachines(task), 'worker nodes')}`
        : `An operator ran ${shown}`;
    return {
      began: `kubectl ${command.replace(/^kubectl /, '')}`,
      lane: shown.slice('kubectl '.length),
      ended,
      shown: { began: shown, ended },
      past: task.kind === 'none' ? attempt : describeInPastTense(task),
      attempt,
      subjects: task.kind === 'delete_pods' && task.pods !== 'all' ? task.pods : [],
    };
  },
  begin: ({ task }, { kubernetes }, step) => kubernetes?.run(task, step) ?? undefined,
});

function checkTask(task: KubectlTask, at: Checker): KubectlTask {
  const { names, data } = at.file;
  if (task.kind === 'none') at.warn(`this step ${task.fails ? 'fails' : 'has no effect'}: ${task.reason}`);
  if ('machine' in task) {
    at.known(task.machine, 'machine');
    for (const other of task.otherMachines ?? [])
      if (!names.machine.has(other))
        at.warn(`unknown worker node "${other.slice(0, 60)}"`, didYouMean(other, names.machine));
  }
  if (task.kind === 'drain' && !task.deletesLocalData) {
    const { operator, volumes } = toMap(readField(data, 'nodes'));
    // Their emptyDir volumes hold no messages, so the drain that the scenario means is the one with the option.
    if (operator !== undefined && volumes !== 'emptyDir')
      at.warn(
        "kubectl refuses to drain the operator's pods without --delete-emptydir-data, which the run assumes",
      );
  }
  if (task.kind === 'delete_pods' && task.pods !== 'all') for (const pod of task.pods) at.known(pod, 'node');
  if (task.kind === 'set_image' && parseMinorVersion(task.rabbitmq) === undefined)
    at.problem(`RabbitMQ ${task.rabbitmq} is not a supported version`);
  if (task.kind !== 'delete_claims') return task;
  const pods = task.pods.map((claim) => findClaimPod(claim, at));
  for (const pod of pods) at.known(pod, 'node');
  return { ...task, pods };
}

/** Reports a step on pods in a scenario without pods. */
function needsPods(at: Checker): boolean {
  const hasPods = at.file.names.machine.size > 0;
  if (!hasPods)
    at.key.problem(
      'this step requires nodes that run on Kubernetes',
      'write nodes: { kind: StatefulSet, replicas: 3 }',
    );
  return hasPods;
}

/** The pod of a claim such as `data-rabbitmq-0`. The template's name comes first. */
function findClaimPod(claim: string, at: Checker): string {
  return [...at.file.names.node].find((pod) => claim === pod || claim.endsWith(`-${pod}`)) ?? claim;
}

const WORKER_NODE_EFFECTS = {
  delete_machine: 'deleted',
  drain: 'drained',
  cordon: 'cordoned',
  uncordon: 'uncordoned',
  out_of_service: 'marked out of service',
  in_service: 'put back in service',
};

function describeInPastTense(task: Exclude<KubectlTask, { kind: 'none' }>): string {
  if ('machine' in task) {
    const names = listTaskMachines(task);
    const noun = names.length > NAMES_MAX ? '' : chooseVerb(names, 'Worker node ', 'Worker nodes ');
    return `${noun}${were(names, 'worker nodes')} ${WORKER_NODE_EFFECTS[task.kind]}`;
  }
  switch (task.kind) {
    case 'delete_pods':
      if (task.pods === 'all') return 'All pods were deleted';
      return `${task.pods.length > NAMES_MAX ? '' : chooseVerb(task.pods, 'Pod ', 'Pods ')}${were(task.pods, 'pods')} deleted`;
    case 'delete_claims':
      return `The ${chooseVerb(task.pods, 'PersistentVolumeClaim', 'PersistentVolumeClaims')} of ${joinNames(task.pods)} ${chooseVerb(task.pods, 'was', 'were')} deleted`;
    case 'restart':
      return 'A rolling restart was triggered';
    case 'undo':
      return 'The last rollout was undone';
    case 'scale':
      return `The StatefulSet was scaled to ${task.replicas}`;
    case 'set_image':
      return `The image was changed to RabbitMQ ${task.release ?? task.rabbitmq}`;
  }
}

const apply = defineVerb('apply', {
  traits: { ...PLAIN_STEP, changesSetup: true },
  example: { value: '{ replicas: 5 }', words: 'helm', needsKubernetes: true },
  schema: statefulSetChange.describe(
    'applies a manifest change: keys of `nodes` with their new values, such as `operator: "2.22"`',
  ),
  kind: 'planned',
  notOnRealCluster,
  check(written, { at }): { readonly change: WrittenSetChange } | undefined {
    if (!needsPods(at)) return undefined;
    if (Object.keys(written).length === 0)
      at.problem('the manifest change is empty', 'for example, apply: { minReadySeconds: 60 }');
    return { change: written };
  },
  describe: ({ change }) => ({
    began: `apply a changed manifest (${joinWithCommas(Object.keys(change))})`,
    lane: 'apply manifest',
    past: `The manifest was changed (${joinWithCommas(Object.keys(change))})`,
  }),
  begin: ({ change }, { kubernetes }, step) => step.report(kubernetes!.apply(change)),
});

const machines = oneOrMore(name);

function checkWorkerNodes(names: readonly string[], { at }: VerbPlace) {
  if (!needsPods(at)) return undefined;
  at.eachKnown(names, 'machine');
  at.distinct('machine', names);
  return { machines: names };
}

const isAre = (names: readonly string[]): string => (names.length === 1 ? 'is' : 'are');

const replaceMachines = defineVerb('replace_machines', {
  traits: { ...PLAIN_STEP, noun: 'outage', threat: 'node_failure', mayCutPower: true },
  example: { value: 'WORKER', words: 'spot', needsKubernetes: true },
  schema: machines.describe(
    'removes worker nodes and, once `for` has elapsed, adds new ones with the same names; use it for a node pool scaled to zero, spot instances or an image rollout',
  ),
  takesFor: true,
  notOnRealCluster,
  check: checkWorkerNodes,
  describe: ({ machines: names }) => ({
    began: `take away ${joinWithCommas(names)}`,
    ended: `new machines ${joinWithCommas(names)} ${isAre(names)} there`,
    past: `${were(names, 'worker nodes')} removed`,
  }),
  begin: ({ machines: names }, { kubernetes }, step) => kubernetes?.replaceMachines(names, step),
});

export const kubernetesVerbs = { kubectl, apply, replace_machines: replaceMachines };
