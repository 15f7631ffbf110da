/** Starts a live cluster for tests, on free ports of this machine. */
import { rmSync } from 'node:fs';
import { onTestFinished } from 'vitest';
import { parse } from '../../../sim/inputs/load.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import type { LiveCluster } from '../../../sim/tools/serve/live-cluster.ts';
import { replayRecording } from '../../../sim/tools/serve/replay.ts';
import { ServedCluster } from '../../../sim/tools/serve/served-cluster.ts';
import type { ScenarioRun } from '../../../sim/output/scenario-run.ts';

export interface Served {
  readonly cluster: LiveCluster;
  readonly urls: readonly string[];
  readonly mqttUrls: readonly string[];
  readonly recording: string;
  /** Ends the cluster and gives its verdict. */
  readonly end: () => Promise<ScenarioRun>;
  /** Repeats the ended run from its recording. */
  readonly again: () => ScenarioRun;
}

const THREE_NODES = `
name: cluster
description: Three nodes.
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
`;

export function serve(more = '', speed = 1, nodes = THREE_NODES): Promise<Served> {
  return serveScenario(parse(`${nodes}${more}`, { realClients: true })[0]!, speed);
}

export async function serveScenario(scenario: Scenario, speed = 1): Promise<Served> {
  const served = await ServedCluster.open(scenario, {
    version: '0',
    speed,
    countsMetrics: true,
    forReport: false,
    host: null,
    port: 0,
    recording: null,
  });
  let run: Promise<ScenarioRun> | undefined;
  const end = (): Promise<ScenarioRun> => (run ??= served.end());
  onTestFinished(async () => {
    await end();
    rmSync(served.recording);
  });
  const { cluster, urls, mqttUrls, recording } = served;
  const again = (): ScenarioRun => replayRecording(recording, { version: '0', forReport: false });
  return { cluster, urls, mqttUrls, recording, end, again };
}
