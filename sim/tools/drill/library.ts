/** The drill of the library, as docs/guides/test-client-recovery.md describes it. */
import process from 'node:process';
import { estimateRemainingMs, type FeatureProgress } from '../../runner/progress.ts';
import { startProcess, VirtualProcess } from '../serve/index.ts';
import { type DrillApplication, RESTART_MS } from './application.ts';
import { prepareCommand } from './command-drill.ts';
import { drillAll, type DrillOptions, type DrillResult } from './drill.ts';
import { type FailoverName, FAILOVERS } from './failovers.ts';
import { onVirtualTime } from './on-virtual-time.ts';
import { readDrill, selectFailovers } from './scenario.ts';
import { warnOfUnknownOptions } from '../../inputs/check-arguments.ts';

/** The addresses of the brokers, as an application finds them. */
export interface DrillBroker {
  /** The AMQP address of the first node. */
  readonly url: string;
  /** The AMQP addresses of all nodes. */
  readonly urls: readonly string[];
  /** The MQTT addresses of all nodes. Empty unless `mqtt` is set or the scenario has an MQTT workload. */
  readonly mqttUrls: readonly string[];
}

export interface DrillCallOptions {
  /** A scenario with your cluster. If absent: three nodes of RabbitMQ 4.3. */
  readonly file?: string;
  /** True: the nodes also accept MQTT clients. A command finds them in `MQTT_URL` and `MQTT_URLS`. */
  readonly mqtt?: boolean;
  /** The body of a message that your application understands. If absent: a copy of one that it gets anyway, or `{}`. */
  readonly message?: string;
  /** The properties of the message, by the names of the HTTP API: `{ content_type: 'text/plain' }`. */
  readonly properties?: Readonly<Record<string, string | number>>;
  /** Only these built-in failovers, besides your own. If absent: all. An unknown name is an error. */
  readonly only?: readonly FailoverName[];
  /** Scenarios whose `chaos` are failovers of your own. */
  readonly failovers?: readonly string[];
  /** Seconds that your application has to recover once the cluster is healthy again. Default: 30. */
  readonly waitSeconds?: number;
  /**
   * For a function: true to call the function again when the application has ended, as a supervisor would. A command is
   * always started again.
   */
  readonly restart?: boolean;
  /** For a command: true to give it one address, which leads to any node that runs, as a load balancer does. */
  readonly balanced?: boolean;
  /** For a command: the number of failovers at once. Default: 5. */
  readonly jobs?: number;
  /** Cancels the drill. It stops your application, and then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called at the start, once the application has worked without a failover, and after each failover. */
  readonly onProgress?: ((progress: FeatureProgress) => void) | undefined;
}

const JOBS = 5;
const WAIT_S = 30;

/**
 * Puts an application through all failovers. A function starts the application in this process, on virtual time: a
 * drill takes seconds. A command, such as `['python3', 'service.py']`, starts it as a process. Throws ScenarioError,
 * and an error if an option is invalid or the application does not work without a failover.
 */
export async function drill(
  application: ((broker: DrillBroker) => unknown) | readonly string[],
  options: DrillCallOptions = {},
): Promise<DrillResult> {
  warnOfUnknownOptions('drill', options, {
    file: true,
    mqtt: true,
    message: true,
    properties: true,
    only: true,
    failovers: true,
    waitSeconds: true,
    restart: true,
    balanced: true,
    jobs: true,
    signal: true,
    onProgress: true,
  });
  const { file = null, message, properties = {}, only, failovers = [], waitSeconds = WAIT_S } = options;
  const { scenario, failovers: all, caveats } = readDrill({ file, failovers, mqtt: options.mqtt === true });
  const selected = selectFailovers(all, only ?? null);
  const chosen = all.filter((failover, nth) => nth >= FAILOVERS.length || selected.includes(failover));
  options.signal?.throwIfAborted();
  const common = {
    scenario,
    signal: options.signal,
    ...trackProgress(chosen.length, options.onProgress),
    message:
      message === undefined
        ? null
        : {
            body: Buffer.from(message),
            properties: { content_type: 'application/json', delivery_mode: 2, ...properties },
          },
    waitMs: waitSeconds * 1_000,
    failovers: chosen,
  };
  if (typeof application === 'function')
    return drillAll({
      ...common,
      application: () => new FunctionApplication(application, options.restart === true),
      onCluster: onVirtualTime,
      jobs: 1,
      caveats,
      words: process.argv,
    });
  const { realTime, ...command } = await prepareCommand(application, {
    poke: null,
    balanced: options.balanced === true,
    jobs: options.jobs ?? JOBS,
    warn: (line) => process.stderr.write(`watership: ${line}\n`),
  });
  return drillAll({
    ...common,
    ...command,
    onCluster: realTime.onCluster,
    caveats: [...command.caveats, ...caveats],
  });
}

/** Reports the start of a drill, and returns the listeners that report the rest. */
function trackProgress(
  total: number,
  onProgress: DrillCallOptions['onProgress'],
): Pick<DrillOptions, 'works' | 'done'> {
  let done = 0;
  let failed = 0;
  let beganMs = 0;
  const report = (status: string): void =>
    onProgress?.({
      done,
      total,
      remainingMs: estimateRemainingMs(performance.now() - beganMs, done, total),
      status,
      running: null,
    });
  report('starting the application');
  return {
    works: () => {
      beganMs = performance.now();
      report('the application works without a failover');
    },
    done: ({ outcome }) => {
      done += 1;
      if (outcome === 'not_recovered') failed += 1;
      report(`${failed} not recovered`);
    },
  };
}

class FunctionApplication implements DrillApplication {
  readonly ends: string[] = [];

  constructor(
    private readonly application: (broker: DrillBroker) => unknown,
    readonly isSupervised: boolean,
  ) {}

  start(urls: readonly string[], authority: string | null, mqttUrls: readonly string[]): void {
    const started = new VirtualProcess('function', (how) => {
      this.ends.push(how);
      if (this.isSupervised) setTimeout(() => this.start(urls, authority, mqttUrls), RESTART_MS);
    });
    startProcess(started, () => this.application({ url: urls[0]!, urls, mqttUrls }));
  }

  /** On virtual time, the application ends with its cluster. */
  stop(): void {}

  lastOutput(): string {
    return this.ends.join('\n');
  }
}
