/**
 * The kubelet's work for one pod: volume, first start, further starts (KB-22), probes (KB-20), and the stop with hook
 * and grace period (KB-23).
 */
import type { EventHandle } from '../kernel/virtual-clock.ts';
import { probeFailed } from '../world/records/pods.ts';
import { rulesByName } from '../catalog/rules/registry.ts';
import type { PodProbe } from './stateful-set.ts';
import type { Api } from './api.ts';
import type { Container } from './container.ts';
import type { Pod } from './objects.ts';
import { Prober, type Probed } from './prober.ts';
import { RestartDelay } from './restart-delay.ts';
import { runScript, type ScriptShell, type ScriptClock } from './script-runner.ts';

/** Time to set up the sandbox and start the process, with the image on the worker node. */
const START_US = 1_500_000;
/** The least time between SIGTERM and the kill: after a hook that outlasts the grace period, or a forced deletion. */
const LAST_SECONDS_US = 2_000_000;

const { KB_20, KB_22, KB_23, KB_29 } = rulesByName;

type ProbeKind = 'startup' | 'readiness' | 'liveness';

export interface WorkerOptions {
  readonly api: Api;
  readonly pod: Pod;
  readonly container: Container;
  /** Returns whether this worker node can talk to the API server. */
  readonly isConnected: () => boolean;
  /** Time until the pod's volume can be mounted here. */
  readonly volumeUs: () => number;
  /** Called when the volume is mounted, before anything of the pod runs. */
  readonly mounted: () => void;
  /** Called when all containers of a pod that was to end are gone. */
  readonly ended: () => void;
}

export class PodWorker {
  readonly pod: Pod;
  private readonly api: Api;
  private readonly container: Container;
  private readonly probers = new Map<ProbeKind, Prober>();
  private readonly clock: ScriptClock = { after: (delayUs, action) => this.after(delayUs, action) };
  private readonly restarts = new RestartDelay();
  private runningSinceUs: number | null = null;
  /** True once the startup probe of the present container has passed. */
  private hasPassedStartup = false;
  /** True while the postStart hook of the present container runs. */
  private isInStartHook = false;
  private isReadyHere = false;
  private next: EventHandle = 0;
  private graceTimer: EventHandle = 0;
  /** Called when the container has ended; null while nobody stops the container. */
  private whenStopped: (() => void) | null = null;
  /** True once the pod is to stop for good. */
  private isEnding = false;
  private isForced = false;
  private isOver = false;

  constructor(private readonly options: WorkerOptions) {
    const { api, pod, container } = options;
    this.api = api;
    this.pod = pod;
    this.container = container;
    const { startupProbe, readinessProbe, livenessProbe } = pod.template;
    this.addProber('startup', startupProbe, (isGood) =>
      isGood ? this.passedStartup() : this.giveUp('startup'),
    );
    this.addProber('readiness', readinessProbe, (isGood) => {
      if (!isGood) this.api.markRule(KB_20);
      this.setReady(isGood, 'readiness probe');
    });
    this.addProber('liveness', livenessProbe, (isGood) => {
      if (!isGood) this.giveUp('liveness');
    });
  }

  private addProber(kind: ProbeKind, probe: PodProbe | null, decided: (isGood: boolean) => void): void {
    if (probe !== null)
      this.probers.set(kind, new Prober(this.clock, probe, () => this.probed(kind), decided));
  }

  private probed(kind: ProbeKind): Probed {
    const { container, pod, runningSinceUs, hasPassedStartup, isInStartHook } = this;
    const isStartup = kind === 'startup';
    // Only readiness is probed while the container stops.
    const isStopping = pod.deletion !== null || this.whenStopped !== null;
    return {
      container,
      facts: pod.template,
      runningSinceUs,
      isDue: !isInStartHook && isStartup !== hasPassedStartup && (kind === 'readiness' || !isStopping),
      nowUs: this.api.simulation.nowUs,
    };
  }

  /** Schedules an action with the cause of the pod. */
  private after(delayUs: number, action: () => void): EventHandle {
    return this.api.after(delayUs, () => this.because(action));
  }

  private because(action: () => void): void {
    this.api.simulation.runCausedBy(this.pod.because, action);
  }

  // --- the container ---------------------------------------------------------------------------------------

  /** Takes over a pod that has run for a while and is ready. `drawPhase` draws when each probe comes next. */
  adopt(drawPhase: (periodUs: number) => number): void {
    this.runningSinceUs = -1e12;
    this.hasPassedStartup = true;
    this.isReadyHere = true;
    for (const prober of this.probers.values()) prober.start(drawPhase);
  }

  /** Starts the pod: volume, init containers, RabbitMQ. */
  begin(): void {
    for (const prober of this.probers.values()) prober.start(() => 0);
    const volumeUs = this.options.volumeUs();
    this.next = this.after(volumeUs, () => {
      this.options.mounted();
      this.api.note(this.pod, 'starting', 'on its machine');
      this.next = this.after(this.pod.template.initSeconds * 1_000_000 + START_US, () =>
        this.startContainer(),
      );
    });
  }

  private startContainer(): void {
    const { pod, container, api } = this;
    const { template } = pod;
    // A step of the scenario may have started the node behind the kubelet's back.
    if (container.isUp) container.powerOff();
    if (template.forceBoot) container.forceBoot();
    container.start(template.rabbitmq);
    this.runningSinceUs = api.simulation.nowUs;
    this.hasPassedStartup = template.startupProbe === null;
    for (const prober of this.probers.values()) prober.reset();
    pod.phase = 'Running';
    api.note(pod, 'unready', 'its container runs');
    this.runStartHook();
    this.readyWithoutProbe();
    api.changed();
  }

  /** Runs the postStart hook. If the hook fails, the container is killed, and starts again (KB-22). */
  private runStartHook(): void {
    const { container, pod, runningSinceUs } = this;
    const { postStart } = pod.template;
    this.isInStartHook = postStart !== null;
    if (postStart === null) return;
    const isSameRun = (): boolean => this.runningSinceUs === runningSinceUs && !this.isOver;
    const clock: ScriptClock = {
      after: (delayUs, action) => this.after(delayUs, () => isSameRun() && action()),
    };
    runScript(clock, container, postStart, pod.template, (exit) => {
      if (!isSameRun()) return;
      if (exit !== 0) return container.kill();
      this.isInStartHook = false;
      this.readyWithoutProbe();
    });
  }

  private passedStartup(): void {
    if (this.hasPassedStartup) return;
    this.hasPassedStartup = true;
    this.probers.get('readiness')?.look();
    this.readyWithoutProbe();
  }

  private readyWithoutProbe(): void {
    const isProbed = this.probers.has('readiness');
    if (this.hasPassedStartup && !this.isInStartHook && !isProbed) this.setReady(true, 'its container runs');
  }

  /** Handles the end of the container, for whatever reason. */
  containerEnded(): void {
    if (this.isOver || this.runningSinceUs === null) return;
    const { api, pod } = this;
    const ranUs = api.simulation.nowUs - this.runningSinceUs;
    this.runningSinceUs = null;
    api.simulation.cancel(this.graceTimer);
    this.setReady(false, 'its container has ended');
    const { whenStopped } = this;
    this.whenStopped = null;
    if (whenStopped !== null) whenStopped();
    else this.restart(ranUs);
    if (pod.deletion === null) api.changed();
  }

  private restart(ranUs: number): void {
    const delayUs = this.restarts.afterRun(ranUs);
    this.api.markRule(KB_22);
    this.api.note(this.pod, 'restarting', delayUs === 0 ? 'at once' : `after ${delayUs / 1_000_000} s`);
    this.next = this.after(delayUs + START_US, () => this.startContainer());
  }

  /** A probe has failed too often: the container is stopped, and starts again in the same pod. */
  private giveUp(probe: 'startup' | 'liveness'): void {
    const { api, pod } = this;
    if (this.whenStopped !== null || this.runningSinceUs === null || pod.deletion !== null) return;
    api.markRule(KB_20);
    api.simulation.journal.record(probeFailed, { node: pod.name, probe, because: pod.because });
    const own = pod.template[`${probe}Probe`]?.terminationGracePeriodSeconds ?? null;
    const ranUs = api.simulation.nowUs - this.runningSinceUs;
    this.because(() =>
      this.stopContainer(own ?? pod.template.terminationGracePeriodSeconds, () => this.restart(ranUs)),
    );
  }

  /** Runs the hook, asks the process to end, and kills the process when the grace period is over (KB-23). */
  private stopContainer(graceSeconds: number, stopped: () => void): void {
    const { container, pod, runningSinceUs } = this;
    const { preStop } = pod.template;
    if (!container.isUp || runningSinceUs === null) return stopped();
    this.whenStopped = stopped;
    this.api.markRule(KB_23);
    let isInHook = preStop !== null && graceSeconds > 0;
    const hasEnded = (): boolean => this.runningSinceUs !== runningSinceUs || this.isOver;
    const kill = (): void => {
      if (!hasEnded()) container.kill();
    };
    const endHook = (): void => {
      isInHook = false;
      if (!hasEnded()) container.terminate();
    };
    this.graceTimer = this.after(graceSeconds * 1_000_000, () => {
      if (!isInHook) return kill();
      endHook();
      this.graceTimer = this.after(LAST_SECONDS_US, kill);
    });
    if (!isInHook) return container.terminate();
    // Each command of the hook follows from whatever stops the pod, not only the first.
    const shell: ScriptShell = {
      get: (...request) => container.get(...request),
      accepts: (port) => container.accepts(port),
      run: (...command) => this.because(() => container.run(...command)),
    };
    runScript(this.clock, shell, preStop!, pod.template, () => {
      if (isInHook) this.because(endHook);
    });
  }

  /** Stops the pod for good. Further calls change nothing. */
  end(graceSeconds: number): void {
    if (this.isEnding) return;
    this.isEnding = true;
    const { api } = this;
    api.simulation.cancel(this.next);
    const over = (): void => this.finish();
    if (this.whenStopped !== null) this.whenStopped = over;
    else this.because(() => this.stopContainer(graceSeconds, over));
  }

  /** Stops a pod whose object is gone, with the shortest grace period and without its hook (KB-29). */
  endByForce(): void {
    if (this.isForced) return;
    this.isForced = true;
    const { api, container } = this;
    if (this.runningSinceUs === null || !container.isUp) return this.finish();
    api.markRule(KB_29);
    api.simulation.cancel(this.graceTimer);
    const over = (): void => this.finish();
    this.whenStopped = over;
    this.graceTimer = this.after(LAST_SECONDS_US, () => container.kill());
    this.because(() => container.terminate());
  }

  private finish(): void {
    if (this.isOver) return;
    this.discard();
    this.options.ended();
  }

  // --- the worker node -----------------------------------------------------------------------------------------

  /** Ends all work, because the worker node is off or the pod is gone. */
  discard(): void {
    this.isOver = true;
    this.api.simulation.cancel(this.next);
    this.api.simulation.cancel(this.graceTimer);
    for (const prober of this.probers.values()) prober.end();
  }

  /** Reports the result of the probes, when the worker node reaches the API server again. */
  report(): void {
    if (!this.isOver) this.api.setReady(this.pod, this.isReadyHere, 'its machine is back');
  }

  private setReady(isReady: boolean, why: string): void {
    this.isReadyHere = isReady;
    if (this.options.isConnected()) this.api.setReady(this.pod, isReady, why);
  }
}
