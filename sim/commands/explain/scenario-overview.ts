/** The overview of the built-in scenarios, which `explain --scenarios` prints and scenarios/README.md repeats. */
import { listBuiltInPaths } from './built-in-scenarios.ts';

/** Paths in `scenarios/`, with what each shows, in the order in which they are best run. */
export const FIRST_SCENARIOS: Readonly<Record<string, string>> = {
  'tour/tour.yaml': 'A split-brain loses confirmed messages of a mirrored queue.',
  'broker/durable-and-persistent.yaml': 'Which messages survive a restart.',
  'ha-semantics/4-promotion/promote-on-failure.yaml': 'What an unsynchronised mirror loses.',
  'failover/power-off.yaml': 'After a power failure, the queue waits for the net tick.',
  'failover/quorum-leader-killed.yaml': 'A quorum queue elects a new leader under load.',
  'partitions/strategies-mirrored.yaml': 'Which is safest: ignore, pause_minority or autoheal?',
  'partitions/should-i-migrate.yaml': 'One partition, for a mirrored and a quorum queue.',
  'partitions/two-data-centres.yaml': 'Why high availability needs a third site.',
  'broker/poison-message.yaml': 'What each release does with a message that always fails.',
  'broker/memory-alarm.yaml': 'An alarm on one node blocks publishers on all of them.',
};

/** In the order in which they are best read. */
export const SCENARIO_FOLDERS: Readonly<Record<string, string>> = {
  tour: 'The scenario that npm start runs',
  'ha-semantics': 'The rules of mirroring, failover and partition handling, one claim in each file',
  partitions: 'Network partitions, with each strategy and queue type',
  failover: 'Nodes that crash, freeze, lose power or restart',
  hazards: 'Each known way to lose, duplicate, reorder or stall messages, named after its hazard',
  incidents: 'Long incidents to test alert rules against',
  applications: 'Retries, batches and frameworks in consumers',
  systems: 'Systems of several services, in which damage spreads from one to the next',
  broker: 'Routing, dead-lettering, limits, alarms, permissions, shovels and federation',
  clients: 'Client libraries and HAProxy during failures',
  clusters: 'Joining a cluster, and moving to a second one',
  kubernetes: 'Probes, rolling updates, drained worker nodes and lost pods',
  wan: 'Two sites as one cluster, with federation, or with shovels',
};

interface ScenarioFolder {
  readonly folder: string;
  readonly count: number;
  readonly description: string;
}

export function listScenarioFolders(): readonly ScenarioFolder[] {
  const paths = listBuiltInPaths();
  return Object.entries(SCENARIO_FOLDERS).map(([folder, description]) => ({
    folder,
    count: paths.filter((each) => each.startsWith(`${folder}/`)).length,
    description,
  }));
}
