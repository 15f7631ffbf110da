/** Runs recorded experiments again: the simulated controllers have to do with each pod what the real ones did. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { NO_RECORD } from '../../sim/kernel/record-values.ts';
import {
  kubernetesExperiments,
  STOP_SECONDS,
  type KubernetesExperiment,
  type KubernetesStep,
} from '../../bench/kubernetes/experiments.ts';
import type { RecordedPodEvent } from '../../bench/kubernetes/machines.ts';
import { Simulation } from '../../sim/kernel/virtual-clock.ts';
import type { Container } from '../../sim/kubernetes/container.ts';
import { Kubernetes } from '../../sim/kubernetes/kubernetes.ts';
import { podState } from '../../sim/world/records/pods.ts';
import { resolveStatefulSet } from '../../sim/scenario/kubernetes/written-set.ts';
import { statefulSet } from '../../sim/scenario/values/stateful-set.ts';

const { experiments } = JSON.parse(readFileSync(new URL('recorded.json', import.meta.url), 'utf8')) as {
  readonly experiments: Readonly<Record<string, readonly RecordedPodEvent[]>>;
};

const S = 1_000_000;
const pods = ['rabbit-0', 'rabbit-1', 'rabbit-2'];

/**
 * Time from the start of a container until its process takes connections. Sandbox and probe make three seconds of it.
 */
const BOOT_US = S;

interface Happened {
  readonly atSeconds: number;
  readonly what: string;
}

/** The readiness probe of this image. The image is a part of the template. */
function buildProbe(image: string) {
  return { exec: { command: ['rabbitmqctl', image] }, periodSeconds: 1, failureThreshold: 1 };
}

function simulated(experiment: KubernetesExperiment): ReadonlyMap<string, readonly Happened[]> {
  const simulation = new Simulation({ seed: '1' });
  const { podManagementPolicy, minReadySeconds, updateStrategy, budget, stopSeconds = {} } = experiment;
  const written = statefulSet.parse({
    kind: 'StatefulSet',
    name: 'rabbit',
    kubernetes: '1.34',
    podManagementPolicy,
    minReadySeconds,
    updateStrategy:
      updateStrategy?.type === 'RollingUpdate'
        ? { type: 'RollingUpdate', rollingUpdate: { partition: updateStrategy.partition } }
        : updateStrategy,
    podDisruptionBudget: budget,
    // Other machines of the same Kubernetes lived on in every experiment.
    machines: { a: { zone: 'x' }, b: { zone: 'x' }, c: { zone: 'x' }, d: { zone: 'y' } },
    volumes: 'emptyDir',
    publishNotReadyAddresses: true,
    readinessProbe: buildProbe('rabbitmq:old'),
  });
  const unready = new Set<string>();
  const startedUs = new Map(pods.map((pod) => [pod, -100 * S]));
  const containers = new Map(pods.map((pod) => [pod, createContainer(pod)]));
  const events = new Map<string, Happened[]>([...pods, 'evictions'].map((pod) => [pod, []]));
  const note = (of: string, what: string): void =>
    void events.get(of)!.push({ atSeconds: simulation.nowUs / S, what });

  function createContainer(name: string): Container {
    const end = (): void => {
      if (startedUs.delete(name)) simulation.after(0, 0, () => kubernetes.containerEnded(name));
    };
    return {
      get isUp() {
        return startedUs.has(name);
      },
      start: () => void startedUs.set(name, simulation.nowUs),
      terminate: () => void simulation.after((stopSeconds[name] ?? STOP_SECONDS) * S, 0, end),
      kill: end,
      powerOff: () => void startedUs.delete(name),
      eraseData: () => {},
      forceBoot: () => {},
      run: (_tool, [image], _facts, done) => {
        const hasBooted = simulation.nowUs - (startedUs.get(name) ?? Infinity) >= BOOT_US;
        const isAlone = experiment.readyTogether === true && startedUs.size < pods.length;
        done(hasBooted && !isAlone && !unready.has(name) && image !== 'rabbitmq:bad' ? 0 : 1);
      },
      get: () => {},
      accepts: () => true,
    };
  }

  const wasReady = new Set(pods);
  simulation.journal.on(podState, ({ node, state }) => {
    const pod = simulation.journal.text(node);
    const now = simulation.journal.text(state);
    if (now === 'unready' && !wasReady.has(pod)) return;
    if (now === 'ready') wasReady.add(pod);
    else wasReady.delete(pod);
    const what = now === 'waiting' ? 'created' : now;
    if (['created', 'ready', 'unready', 'terminating', 'gone'].includes(what)) note(pod, what);
  });
  const kubernetes: Kubernetes = new Kubernetes({
    buildSet: resolveStatefulSet,
    simulation,
    statefulSet: resolveStatefulSet(written, null, 1),
    getContainer: (pod) => containers.get(pod)!,
    setName: () => {},
    markRule: () => {},
  });
  const machineOf = new Map(pods.map((pod) => [pod, kubernetes.findWorkerNode(pod)!]));
  const ended = { because: NO_RECORD, ended: () => {}, report: () => {} };

  function take(step: KubernetesStep): void {
    if ('delete' in step)
      kubernetes.run({ kind: 'delete_pods', pods: [step.delete], isForced: step.force === true }, ended);
    else if ('evict' in step) note('evictions', `${step.evict} ${kubernetes.evict(step.evict)}`);
    else if ('unready' in step) unready.add(step.unready);
    else if ('readyAgain' in step) unready.delete(step.readyAgain);
    else if ('scale' in step) kubernetes.run({ kind: 'scale', replicas: step.scale }, ended);
    else if ('rollout' in step) kubernetes.apply({ readinessProbe: readProbe(step.rollout) });
    else if ('machineDies' in step) kubernetes.machine(machineOf.get(step.machineDies)!)!.powerOff();
    else if ('machineReturns' in step) kubernetes.machine(machineOf.get(step.machineReturns)!)!.start();
    else if ('deleteMachine' in step)
      kubernetes.run({ kind: 'delete_machine', machine: machineOf.get(step.deleteMachine)! }, ended);
    else kubernetes.run({ kind: 'out_of_service', machine: machineOf.get(step.outOfService)! }, ended);
  }

  for (const step of experiment.steps) simulation.after(step.atSeconds * S, 0, () => take(step));
  simulation.run({ untilUs: experiment.seconds * S, maxEvents: 1e6 });
  return events;
}

function readProbe(image: string) {
  return statefulSet.parse({ kind: 'StatefulSet', readinessProbe: buildProbe(image) }).readinessProbe;
}

function recordedEvents(events: readonly RecordedPodEvent[]): ReadonlyMap<string, readonly Happened[]> {
  const byPod = new Map<string, Happened[]>([...pods, 'evictions'].map((pod) => [pod, []]));
  for (const event of events) {
    const { atSeconds } = event;
    if ('pod' in event) byPod.get(event.pod)!.push({ atSeconds, what: event.became });
    else if ('evict' in event)
      byPod.get('evictions')!.push({ atSeconds, what: `${event.evict} ${event.accepted}` });
  }
  return byPod;
}

/**
 * Greatest difference in seconds. Signs of life and collections have phases that no recording fixes. In the others the
 * recorder was up to half a second late with each step of a pod.
 */
function chooseTolerance(name: string, atSeconds: number): number {
  if (name.includes('machine')) return 20;
  // A look at the wrong time costs six seconds for each pod.
  return name === 'rollout-min-ready' ? 2 + atSeconds / 10 : 3 + atSeconds / 5;
}

/**
 * The recorder began when the pods had been ready for five seconds. With `minReadySeconds` they were not available yet.
 */
function findBeginning(
  events: ReadonlyMap<string, readonly Happened[]>,
  { minReadySeconds }: KubernetesExperiment,
) {
  if (minReadySeconds === undefined) return 0;
  return Math.min(...[...events.values()].flat().map(({ atSeconds }) => atSeconds));
}

test.each(Object.entries(kubernetesExperiments))(
  'pods change in the order and at the times of the recording %s',
  (name, experiment) => {
    const real = recordedEvents(experiments[name]!);
    const ours = simulated(experiment);
    const told = (events: ReadonlyMap<string, readonly Happened[]>) =>
      [...events].map(([pod, each]) => `${pod}: ${each.map(({ what }) => what).join(', ')}`);
    expect(told(ours)).toEqual(told(real));
    const lateSeconds = findBeginning(real, experiment) - findBeginning(ours, experiment);
    const late = [...real].flatMap(([pod, each]) =>
      each.flatMap(({ atSeconds, what }, index) => {
        const own = ours.get(pod)![index]!.atSeconds + lateSeconds;
        return Math.abs(own - atSeconds) > chooseTolerance(name, atSeconds)
          ? [`${pod} ${what}: ${own} and ${atSeconds} s`]
          : [];
      }),
    );
    expect(late).toEqual([]);
  },
);
