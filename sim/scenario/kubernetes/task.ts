/** Reads a command line of `kubectl` as a task for the simulated Kubernetes. */
import type { KubectlTask, WorkerNodeTask } from '../../kubernetes/kubectl-task.ts';
import { parseShellSeconds } from '../../kubernetes/shell-seconds.ts';
import { findProgram, type ProgramCall, readProgramCall } from '../text/invocation.ts';
import { describeIgnored } from '../text/option-table.ts';
import { didYouMean } from '../text/suggest.ts';
import {
  hasFlag,
  isSetName,
  type KubectlLine,
  listTargets,
  parseKubectlLine,
  selectPods,
  toPlainType,
} from './kubectl-line.ts';
import {
  KUBECTL_COMMANDS,
  KUBECTL_QUERIES,
  KUBECTL_RESOURCES,
  ROLLOUT_RESOURCES,
  TARGET_OPTIONS,
} from './kubectl-table.ts';
import { PODS_READY, readWaitGoal, type WaitGoal } from './wait-conditions.ts';

export interface KubectlWait {
  readonly kind: 'wait';
  readonly goal: WaitGoal;
  /** Empty: all pods. */
  readonly pods: readonly string[];
  readonly timeoutSeconds: number | null;
}

type KubectlRequest =
  | KubectlTask
  | { readonly kind: 'exec'; readonly call: ProgramCall }
  | { readonly kind: 'query' }
  | KubectlWait
  | { readonly kind: 'problem'; readonly problem: string; readonly hint?: string };

type RequestReader = (line: KubectlLine, setName: string) => KubectlRequest;

const REPLICAS_MAX = 24;
/** The default of `kubectl wait --timeout`. */
const WAIT_SECONDS = 30;

export function isKubectl(program: string): boolean {
  return program === 'kubectl' || program === 'oc';
}

/** Reads a command line with or without `kubectl`. `setName` is the StatefulSet that runs RabbitMQ. */
export function readKubectl(
  text: string,
  setName: string,
): { readonly request: KubectlRequest; readonly warnings: readonly string[] } {
  const call = readProgramCall(text);
  if ('error' in call) return { request: refuse(call.error), warnings: [] };
  const line = parseKubectlLine(isKubectl(call.program) ? call.words : [call.program, ...call.words]);
  const request = readRequest(line, setName);
  return { request, warnings: [...call.warnings, ...line.warnings] };
}

function readRequest(line: KubectlLine, setName: string): KubectlRequest {
  const { command, options } = line;
  if (command === '') return refuse('the command is empty');
  if (KUBECTL_QUERIES.includes(command)) return { kind: 'query' };
  if (!Object.hasOwn(readers, command)) {
    const commands = Object.keys(KUBECTL_COMMANDS);
    const hint = ['apply', 'patch', 'edit'].includes(command)
      ? 'use kubectl scale or set image; for other changes, a scenario has the "apply" step'
      : (didYouMean(command, commands) ?? `supported commands: ${commands.join(', ')}`);
    return refuse(`kubectl ${command.slice(0, 60)} is not modelled`, hint);
  }
  const unknownTarget = TARGET_OPTIONS.find((option) => options.has(option));
  if (unknownTarget !== undefined)
    return skip(`${unknownTarget} is not modelled, so its target is not known`);
  const preview = ['--dry-run', '--help'].find((option) => hasFlag(line, option));
  if (preview !== undefined) return skip(`it changes nothing with ${preview}`);
  if (command !== 'exec' && line.inner.length > 0) line.warnings.push(describeIgnored('the part after "--"'));
  return readers[command as keyof typeof readers](line, setName);
}

const readers: Readonly<Record<keyof typeof KUBECTL_COMMANDS, RequestReader>> = {
  delete: readDelete,
  drain: readDrain,
  cordon: (line) => readWorkerNodeTask('cordon', line),
  uncordon: (line) => readWorkerNodeTask('uncordon', line),
  taint: readTaint,
  rollout: readRollout,
  scale: readScale,
  set: readSetImage,
  wait: readWait,
  exec: readExec,
};

function refuse(problem: string, hint?: string): KubectlRequest {
  return { kind: 'problem', problem, hint };
}

function skip(reason: string): KubectlRequest {
  return { kind: 'none', reason };
}

function fail(reason: string): KubectlRequest {
  return { kind: 'none', reason, fails: true };
}

function skipSelector(selector: string): KubectlRequest {
  return skip(`the RabbitMQ pods are not known to match the selector ${selector.slice(0, 100)}`);
}

function readWorkerNodeTask(
  kind: WorkerNodeTask['kind'],
  line: KubectlLine,
  operands = line.operands,
): KubectlRequest {
  const [machine, ...otherMachines] = operands.map((word) => word.slice(word.indexOf('/') + 1));
  if (machine === undefined) return refuse(`${line.command} needs the name of a worker node`);
  return { kind, machine, ...(otherMachines.length > 0 && { otherMachines }) };
}

/** Without a limit, and with 0, a command waits without end. */
function readTimeout({ options }: KubectlLine): number | null {
  return parseShellSeconds(options.get('--timeout') ?? '') || null;
}

/** Undefined if pods keep their own grace period, which a negative value also asks for. */
function readGraceSeconds(line: KubectlLine): number | undefined {
  const text = line.options.get('--grace-period') ?? (hasFlag(line, '--now') ? '1' : '-1');
  if (!/^-?\d{1,9}$/.test(text))
    line.warnings.push(describeIgnored('a --grace-period that is not a number of seconds'));
  return /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

function readDrain(line: KubectlLine, setName: string): KubectlRequest {
  const cordon = readWorkerNodeTask('cordon', line);
  if (cordon.kind !== 'cordon') return cordon;
  const selector = line.options.get('--pod-selector');
  if (selector !== undefined && selectPods(selector, setName) !== 'all') {
    line.warnings.push('the RabbitMQ pods are not known to match --pod-selector, so the drain only cordons');
    return cordon;
  }
  return {
    ...cordon,
    kind: 'drain',
    timeoutSeconds: readTimeout(line),
    graceSeconds: readGraceSeconds(line),
    ...(hasFlag(line, '--delete-emptydir-data') && { deletesLocalData: true }),
    ...(hasFlag(line, '--disable-eviction') && { skipsEviction: true }),
  };
}

function readTaint(line: KubectlLine): KubectlRequest {
  const taints = line.operands.filter((word) => /[=:]|-$|\.io\//.test(word));
  const own = taints.find((taint) => taint.startsWith('node.kubernetes.io/out-of-service'));
  if (own === undefined) return refuse('only the taint node.kubernetes.io/out-of-service is modelled');
  for (const taint of taints) if (taint !== own) line.warnings.push(describeIgnored(`the taint ${taint}`));
  const machines = line.operands.filter(
    (word) => !taints.includes(word) && !KUBECTL_RESOURCES.node.includes(word),
  );
  return readWorkerNodeTask(own.endsWith('-') ? 'in_service' : 'out_of_service', line, machines);
}

/** A command without names hits whatever is in its namespace, and a scenario does not say where RabbitMQ is. */
function noteNamespace({ options, warnings }: KubectlLine, setName: string): void {
  const namespace = options.get('--namespace');
  if (namespace !== undefined && !options.has('--selector') && !isSetName(namespace, setName))
    warnings.push(
      `namespaces are not modelled, so RabbitMQ is assumed to run in "${namespace.slice(0, 60)}"`,
    );
}

/** The request to do nothing if the operands name only other workloads. Without operands, RabbitMQ is meant. */
function skipOtherWorkloads(
  line: KubectlLine,
  operands: readonly string[],
  setName: string,
): KubectlRequest | undefined {
  const selector = line.options.get('--selector');
  if (selector !== undefined && selectPods(selector, setName) !== 'all') return skipSelector(selector);
  const targets = listTargets(operands);
  const own = targets.find(({ resource, type, name }) =>
    resource === 'set' || resource === 'cluster' ? isSetName(name ?? setName, setName) : type === setName,
  );
  const others = targets
    .filter((each) => each !== own)
    .map(({ type, name }) => (name ? `${type}/${name}` : type));
  const reason = `only statefulset/${setName} is simulated, not ${others.join(' or ').slice(0, 100)}`;
  if (others.length > 0 && own === undefined) return skip(reason);
  if (others.length > 0) line.warnings.push(reason);
  if (own?.name === undefined) noteNamespace(line, setName);
  return undefined;
}

function readRollout(line: KubectlLine, setName: string): KubectlRequest {
  const [what = '', ...operands] = line.operands;
  const types = listTargets(operands).map(({ type }) => type);
  if (
    types.length > 0 &&
    !types.some((type) => type === setName || ROLLOUT_RESOURCES.includes(toPlainType(type)))
  )
    return fail('kubectl rollout only takes a StatefulSet, a Deployment or a DaemonSet');
  if (what === 'history' || (what === 'status' && line.options.get('--watch') === 'false'))
    return { kind: 'query' };
  const skipped = skipOtherWorkloads(line, operands, setName);
  if (what === 'restart' || what === 'undo') return skipped ?? { kind: what };
  if (what === 'status')
    return (
      skipped ?? { kind: 'wait', goal: { kind: 'rolled_out' }, pods: [], timeoutSeconds: readTimeout(line) }
    );
  return refuse(
    `kubectl rollout ${what.slice(0, 60)} is not modelled`,
    'rollout restart and rollout undo are',
  );
}

function readScale(line: KubectlLine, setName: string): KubectlRequest {
  const skipped = skipOtherWorkloads(line, line.operands, setName);
  if (skipped !== undefined) return skipped;
  const replicas = Number(line.options.get('--replicas') ?? Number.NaN);
  if (Number.isInteger(replicas) && replicas >= 0 && replicas <= REPLICAS_MAX)
    return { kind: 'scale', replicas };
  return refuse(`expected a replica count of at most ${REPLICAS_MAX}, such as --replicas=5`);
}

function readSetImage(line: KubectlLine, setName: string): KubectlRequest {
  const [what, ...operands] = line.operands;
  const example = `for example, set image statefulset/${setName} rabbitmq=rabbitmq:4.2`;
  if (what !== 'image') return refuse('only "set image" is modelled', example);
  const images = operands.filter((word) => /[=:]/.test(word));
  const targets = operands.filter((word) => !images.includes(word));
  const skipped = skipOtherWorkloads(line, targets, setName);
  if (skipped !== undefined) return skipped;
  const own = images.find(
    (word) => /^(?:rabbitmq|\*)=|rabbitmq:/.test(word) || word.startsWith(`${setName}=`),
  );
  if (own === undefined && images.length > 0)
    return skip('neither its container nor its image is called rabbitmq');
  if (images.length > 1) line.warnings.push(describeIgnored('the image of another container'));
  const [, rabbitmq, patch] = /:v?(\d+\.\d+)(\.\d+)?/.exec(own ?? '') ?? [];
  if (rabbitmq === undefined) return refuse('expected an image whose tag has a minor version', example);
  return { kind: 'set_image', rabbitmq, release: patch === undefined ? null : rabbitmq + patch };
}

function readDelete(line: KubectlLine, setName: string): KubectlRequest {
  const targets = listTargets(line.operands);
  const { resource, type = '' } = targets[0] ?? {};
  if (resource === undefined || resource === 'set' || resource === 'cluster')
    return refuse(
      `kubectl delete ${type.slice(0, 60)} is not modelled`,
      'supported resources: pods, pvc, nodes',
    );
  for (const other of targets.filter((each) => each.resource !== resource))
    line.warnings.push(`a step deletes one type of resource, so "${other.type.slice(0, 60)}" is left out`);
  const names = targets.flatMap((each) => (each.resource === resource ? (each.name ?? []) : []));
  if (resource === 'node') return readWorkerNodeTask('delete_machine', line, names);
  const waiting = line.options.get('--wait') === 'false' && ({ returnsAtOnce: true } as const);
  if (resource === 'claim')
    return names.length > 0
      ? { kind: 'delete_claims', pods: names, ...waiting }
      : refuse(
          'expected the name of a PersistentVolumeClaim',
          '--all and selectors are only modelled for pods',
        );
  const selector = line.options.get('--selector');
  const named = hasFlag(line, '--all') ? 'all' : names;
  const pods = selector === undefined ? named : selectPods(selector, setName);
  if (pods.length === 0)
    return selector === undefined ? refuse('expected pod names or --all') : skipSelector(selector);
  if (pods === 'all') noteNamespace(line, setName);
  // `--force` implies a grace period of 0. Without it, kubectl turns 0 into 1.
  const seconds = readGraceSeconds(line);
  const isForced = hasFlag(line, '--force') && (seconds ?? 0) === 0;
  const grace = !isForced && seconds !== undefined && { graceSeconds: Math.max(1, seconds) };
  return { kind: 'delete_pods', pods, isForced, ...grace, ...waiting };
}

function readWait(line: KubectlLine, setName: string): KubectlRequest {
  const targets = listTargets(line.operands);
  const { resource } = targets[0] ?? {};
  const goal = readWaitGoal(
    line.options.get('--for') ?? '',
    resource === 'set' || resource === 'cluster' ? resource : 'pod',
  );
  if (goal === 'invalid') return fail('--for takes create, delete, condition=NAME or jsonpath=PATH');
  if (goal === undefined)
    line.warnings.push('this condition is not modelled, so the command waits for ready pods');
  else if (goal.kind === 'never') line.warnings.push('this resource never meets the condition');
  const timeoutSeconds = readWaitSeconds(line);
  const wait = { kind: 'wait', goal: goal ?? PODS_READY, pods: [], timeoutSeconds } as const;
  if (resource !== 'pod') return skipOtherWorkloads(line, line.operands, setName) ?? wait;
  const selector = line.options.get('--selector');
  if (selector === undefined) return { ...wait, pods: targets.flatMap(({ name }) => name ?? []) };
  const pods = selectPods(selector, setName);
  if (pods === 'all') return wait;
  return pods.length === 0 ? skipSelector(selector) : { ...wait, pods };
}

/** With 0, `wait` checks once. With a negative timeout, it waits for a week. */
function readWaitSeconds({ options, warnings }: KubectlLine): number {
  const text = options.get('--timeout') ?? `${WAIT_SECONDS}s`;
  if (/^(?:0|-?(?:[\d.]+(?:ms|[smh]))+)$/.test(text))
    return parseShellSeconds(text.startsWith('-') ? '7d' : text);
  const seconds = parseShellSeconds(text) || WAIT_SECONDS;
  warnings.push(`kubectl needs a --timeout such as ${seconds}s, which the run assumes`);
  return seconds;
}

function readExec({ operands: [pod, ...rest], inner }: KubectlLine, setName: string): KubectlRequest {
  if (pod === undefined) return refuse('exec needs the name of a pod');
  const name = pod.slice(pod.indexOf('/') + 1);
  // Of a StatefulSet or a Service, kubectl picks one pod.
  const host = isSetName(name, setName) ? `${setName}-0` : name;
  return { kind: 'exec', call: { ...findProgram([...rest, ...inner]), host } };
}
