/** A live cluster with its ports and its recording, for the command line and `rehearse`. */
import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import process from 'node:process';
import type { Scenario } from '../../scenario/model.ts';
import { usesMqtt } from '../../scenario/protocol-support.ts';
import { runAtExit } from './at-exit.ts';
import { bundleAuthorities } from './authorities.ts';
import { ensureUserFolder } from './live/running.ts';
import { LiveCluster } from './live-cluster.ts';
import { Ports } from './ports.ts';
import { describeBeginning, SessionRecording, createTemporaryRecording } from './recording.ts';
import { createReplayer } from './replay.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';

export interface ServeOptions {
  /** The version of the package. */
  readonly version: string;
  /** The seed. If absent, the scenario's own seed counts. */
  readonly seed?: number;
  /** Speed of the cluster, as a multiple of the clients' time. */
  readonly speed: number;
  readonly forReport: boolean;
  /** The address to listen on. Null: only clients on this machine can connect. */
  readonly host: string | null;
  /** The port of the first node; the others follow. 0 means free ports. */
  readonly port: number;
  /** The same for MQTT, if the scenario uses it. If absent, free ports are used. */
  readonly mqttPort?: number;
  /** A temporary file for the recording, never one of the user: it may be removed. Null: a new one. */
  readonly recording: string | null;
  /** True: Prometheus may ask for the metrics of the nodes. */
  readonly countsMetrics?: boolean;
}

let opened = 0;

export class ServedCluster {
  /** The file with the recording, from which the run can be made again. */
  readonly recording: string;
  /** The file with the certificate that `amqps` clients have to trust. It exists as long as the cluster. */
  readonly authority: string;
  private readonly version: string;
  private readonly release: () => void;

  private constructor(
    readonly cluster: LiveCluster,
    readonly ports: Ports,
    readonly mqttPorts: Ports | null,
    private readonly recorder: SessionRecording,
    { version, authority }: { readonly version: string; readonly authority: string },
  ) {
    this.recording = recorder.file;
    this.version = version;
    this.authority = authority;
    this.release = runAtExit(() => {
      // A recording without its end cannot be replayed.
      for (const file of [authority, recorder.file]) rmSync(file, { force: true });
    });
  }

  /** Opens the cluster. Clients may connect when the promise resolves. Throws ScenarioError and PortTaken. */
  static async open(scenario: Scenario, options: ServeOptions): Promise<ServedCluster> {
    const { version, seed = scenario.seed, speed, forReport, host, port, mqttPort = 0 } = options;
    // Loaded on demand, so that importing the library does not pay for the ASN.1 schemas.
    const { makeCertificate } = await import('./certificate.ts');
    opened += 1;
    const file = options.recording ?? createTemporaryRecording();
    const recorder = new SessionRecording(file, describeBeginning(scenario, { version, seed, speed }));
    const cluster = new LiveCluster(scenario, {
      version,
      seed,
      speed,
      forReport,
      recorder,
      countsMetrics: options.countsMetrics === true,
      nowMs: () => performance.now(),
      epochSeconds: Math.floor(Date.now() / 1_000),
    });
    recorder.accepts = cluster.accepts;
    const certificate = makeCertificate(Date.now(), host);
    const authority = path.join(ensureUserFolder(), `${process.pid}-${opened}.pem`);
    let ports: Ports | undefined;
    try {
      writeFileSync(authority, bundleAuthorities(certificate.cert));
      ports = await Ports.open(cluster, { protocol: 'amqp', host, firstPort: port, certificate });
      const mqttPorts = usesMqtt(scenario)
        ? await Ports.open(cluster, { protocol: 'mqtt', host, firstPort: mqttPort, certificate })
        : null;
      return new ServedCluster(cluster, ports, mqttPorts, recorder, { version, authority });
    } catch (error) {
      cluster.finish();
      await ports?.close();
      // The recording is discarded, so it does not matter whether it could be written.
      await recorder.close().catch(() => undefined);
      rmSync(file, { force: true });
      rmSync(authority, { force: true });
      throw error;
    }
  }

  get urls(): readonly string[] {
    return this.ports.urls;
  }

  /** Empty without MQTT listeners. */
  get mqttUrls(): readonly string[] {
    return this.mqttPorts?.urls ?? [];
  }

  reach(timeUs: number): Promise<void> {
    const { cluster } = this;
    return new Promise((resolve, reject) => {
      const early = `the cluster ended before ${timeUs / 1_000_000} s`;
      cluster.endedEarly.then(() => reject(new Error(early)), reject);
      const forget = cluster.onTurn(() => {
        if (cluster.nowUs < timeUs) return;
        forget();
        resolve();
      });
    });
  }

  async end(): Promise<ScenarioRun> {
    // Before the analysis, which may take long and must stay interruptible.
    rmSync(this.authority, { force: true });
    this.release();
    const run = this.cluster.end(createReplayer(this.recording, this.version));
    await Promise.all([this.ports.close(), this.mqttPorts?.close(), this.recorder.close()]);
    return run;
  }
}
