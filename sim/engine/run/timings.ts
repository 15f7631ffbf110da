/**
 * Timing draws give durations that no rule fixes. A scenario (or its defaults) gives a few durations. They are divided
 * here among the phases of a node's start, in the proportions of the recorded runs that are marked quiet in the ground
 * truth (medians of 26 experiments on an idle machine):
 *
 * - from `start` to distribution 1.76 s (1.28 to 2.06, 8 boots; first nodeup), from there to Mnesia's start 3.43 s (2.6
 * to 3.9; 25 ms
 *   before the log's "Starting RabbitMQ"): a third and two thirds of `vm_boot`;
 * - from `start_app` or a resume to Mnesia's start 0.39 s (0.37 to 0.72, 9 starts), from the announcement to open
 * listeners 0.147 s (0.10
 *   to 0.25, 24 starts): shares of `app_boot` (0.68 s from command to started). The phase between them is simulated;
 * - from the decision to stop to closed connections 0.073 s (0.04 to 0.33, 21 stops): `app_stop`;
 * - from the start of a command line tool to its first action 0.337 s (0.33 to 0.40, 9 `stop_app`): `cli`.
 *
 * RabbitMQ 4.3 starts its distribution later in its boot (after 3.2 of 4.5 s, medians of 45 boots) and has less to do
 * afterwards. RabbitMQ 4.0 lies between (after 1.2 to 2.1 of 3.4 s, 4 boots).
 */
import { getOrInsert } from '../../kernel/get-or-insert.ts';
import type { RandomStream, RandomStreams } from '../../kernel/random.ts';
import type { BootTimings, NodeTimings } from '../../rabbitmq/node/settings.ts';
import type { Duration, Timings } from '../../scenario/model.ts';
import { busyAppStop, busyBootSlowdown } from '../../catalog/versions/table.ts';
import { carryOverSettings, type Version } from '../../catalog/versions/versions.ts';

const APP_BOOT_SHARE = 0.57;
const LISTENERS_SHARE = 0.22;

/** Draws a duration, in µs. */
export function drawUs(duration: Duration, random: RandomStream): number {
  return duration.kind === 'fixed' ? duration.us : random.lognormalUs(duration.medianUs, duration.p99Us);
}

/**
 * Durations of one run, drawn anew at each call. Each node has its own random streams, so that draws for one node do
 * not change another node.
 */
export class TimingDraws {
  private readonly others = new Map<string, TimingDraws>();
  private readonly busyHosts = new Map<string, boolean>();

  constructor(
    private readonly timings: Timings,
    private readonly random: RandomStreams,
    private readonly version: Version,
  ) {}

  /** Timing draws for nodes that run this version. */
  of(version: Version): TimingDraws {
    if (version.name === this.version.name) return this;
    return getOrInsert(this.others, version.name, () => {
      const timings = carryOverSettings(this.timings, this.version.timings, version.timings);
      return new TimingDraws(timings, this.random, version);
    });
  }

  /** Durations of one node. `cliUs` is the time from the start of a command line tool to its first action. */
  drawForNode(node: string): Readonly<NodeTimings> & { readonly cliUs: () => number } {
    const { vmBoot, appBoot, appStop, cli } = this.timings;
    const { distributionShare } = this.version;
    const draw =
      (what: string, duration: Duration, share = 1): (() => number) =>
      () =>
        Math.round(this.draw(what, node, duration) * share);
    const quietBoot: BootTimings = {
      appBootUs: draw('app_boot', appBoot, APP_BOOT_SHARE),
      bootStepsUs: () => 0,
      listenersUs: draw('app_boot', appBoot, LISTENERS_SHARE),
    };
    return {
      ...quietBoot,
      vmBootUs: draw('vm_boot', vmBoot, distributionShare),
      firstAppBootUs: draw('vm_boot', vmBoot, 1 - distributionShare),
      appStopUs: draw('app_stop', appStop),
      strategyStopUs: () => this.draw('app_stop', node, this.isBusy(node) ? busyAppStop : appStop),
      strategyBoot: () => (this.isBusy(node) ? this.drawBusyBoot(node) : quietBoot),
      cliUs: draw('cli', cli),
    };
  }

  /** The time in which a heal leads to a new connection; null if the scenario sets none. */
  get reconnectUs(): (() => number) | null {
    const { reconnect } = this.timings;
    return reconnect === null ? null : () => this.draw('reconnect', 'network', reconnect);
  }

  /** Returns a function that draws the duration of each fsync of a node's disk. */
  fsync(node: string, duration: Duration): () => number {
    const stream = this.random.stream(`disks/fsync/${node}`);
    return () => drawUs(duration, stream);
  }

  /**
   * Whether a host is busy when its node pauses or restarts is unknown, and decides races with the network. So the seed
   * tosses a coin for each host, unless the scenario sets `app_stop` or `app_boot`.
   */
  private isBusy(node: string): boolean {
    const isDefault = (name: 'appStop' | 'appBoot'): boolean => {
      const [given, { medianUs, p99Us }] = [this.timings[name], this.version.timings[name]];
      return given.kind !== 'fixed' && given.medianUs === medianUs && given.p99Us === p99Us;
    };
    const toss = (): boolean => this.random.stream(`timings/is_busy/${node}`).chance(0.5);
    return isDefault('appStop') && isDefault('appBoot') && getOrInsert(this.busyHosts, node, toss);
  }

  /** One start on a busy host, where every phase is slower. */
  private drawBusyBoot(node: string): BootTimings {
    const quietUs = this.version.timings.appBoot.medianUs;
    const wholeUs = this.random
      .stream(`timings/app_boot/${node}`)
      .lognormalUs(quietUs * busyBootSlowdown.median, quietUs * busyBootSlowdown.p99);
    return {
      appBootUs: () => Math.round(wholeUs * APP_BOOT_SHARE),
      bootStepsUs: () => Math.round(wholeUs * (1 - APP_BOOT_SHARE - LISTENERS_SHARE)),
      listenersUs: () => Math.round(wholeUs * LISTENERS_SHARE),
    };
  }

  private draw(what: string, node: string, duration: Duration): number {
    return drawUs(duration, this.random.stream(`timings/${what}/${node}`));
  }
}
