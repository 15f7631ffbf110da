/** The cluster of a drill, and the failovers that teams write as scenarios. */
import { requireHeap } from '../../engine/heap-check.ts';
import { loadFile, loadText, type TextLoadOptions } from '../../scenario/load.ts';
import { parseQuantity, time } from '../../scenario/units.ts';
import { readScenarioYaml } from '../../scenario/spelling/normalise.ts';
import { type Data, isDataMap } from '../../scenario/text/document.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { enableMqtt, usesMqtt } from '../../scenario/protocol-support.ts';
import { refuseDelayedExchanges } from '../../scenario/delayed-exchanges.ts';
import type { Scenario } from '../../scenario/model.ts';
import { computeStepEndUs } from '../../scenario/chaos/step-length.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { listSeries, listSeriesCaveats } from '../../scenario/series.ts';
import { type Failover, FAILOVERS } from './failovers.ts';
import { InvalidDrill } from './invalid-drill.ts';

/**
 * Three nodes. Clients that take the broker's heartbeat notice a silent node after 10 s instead of two minutes. Older
 * applications need transient queues, which 4.3 denies.
 */
const THREE_NODES = `name: drill
rabbitmq: "4.3"
nodes: [rabbit1, rabbit2, rabbit3]
config:
  heartbeat: 5
  deprecated_features.permit.transient_nonexcl_queues: true
`;

/** The longest time that a drill waits for a rolling update of pods. */
const UPDATE_MAX_MS = 900_000;

interface DrillCluster {
  /** The scenario without its own clients and faults. */
  readonly scenario: Scenario;
  /** The faults of the scenario, if it has some. */
  readonly failover: Failover | null;
}

function requireOneScenario(file: string, scenarios: readonly Scenario[]): Scenario {
  const [scenario] = scenarios;
  if (scenario === undefined || scenarios.length > 1)
    throw new InvalidDrill(
      `${file} has a matrix of ${scenarios.length} scenarios, but a drill needs exactly one`,
    );
  return scenario;
}

/** The files of a drill. */
export interface DrillFiles {
  /** The cluster. Null: three nodes. */
  readonly file: string | null;
  readonly load?: TextLoadOptions;
  /** Scenarios whose faults are failovers of a team's own. */
  readonly failovers: readonly string[];
  /** True: the nodes also accept MQTT clients if the cluster's file has none. */
  readonly mqtt?: boolean;
}

/** Reads the cluster of a drill, and lists all failovers. Throws ScenarioError and InvalidDrill. */
export function readDrill({ file, load: options, failovers, mqtt = false }: DrillFiles): {
  readonly scenario: Scenario;
  readonly failovers: readonly Failover[];
  readonly caveats: readonly string[];
} {
  const { scenario, failover } = loadCluster(file, mqtt, options);
  const own = failovers.map(loadFailover);
  const isVersionSet =
    file === null
      ? options?.overrides?.some(([key]) => key === 'rabbitmq') === true
      : scenario.rabbitmq !== undefined;
  return {
    scenario,
    failovers: makeNamesUnique([...FAILOVERS, ...(failover === null ? [] : [failover]), ...own]),
    caveats: isVersionSet
      ? listSeriesCaveats(listSeries(scenario))
      : [`No RabbitMQ version was given, so the drill assumed ${getVersion(scenario.rabbitmq).name}.`],
  };
}

/** Two scenarios may have the same name, and results are reported by name. The second becomes `NAME-2`. */
function makeNamesUnique(failovers: readonly Failover[]): readonly Failover[] {
  const taken = new Set<string>();
  return failovers.map((failover) => {
    let { name } = failover;
    for (let nth = 2; taken.has(name); nth += 1) name = `${failover.name}-${nth}`;
    taken.add(name);
    return { ...failover, name };
  });
}

/** The failovers with these names, each once; all of them for null. Throws InvalidDrill for an unknown name. */
export function selectFailovers(
  all: readonly Failover[],
  only: readonly string[] | null,
): readonly Failover[] {
  if (only === null) return all;
  const names = all.map(({ name }) => name);
  return [...new Set(only.map((name) => name.trim()))].map((name) => {
    const found = all.find((each) => each.name === name);
    if (found !== undefined) return found;
    throw new InvalidDrill(
      `unknown failover "${name}"`,
      didYouMean(name, names) ?? `choose from ${names.join(', ')}`,
    );
  });
}

/** `file` is null for three nodes. */
function loadCluster(
  file: string | null,
  mqtt: boolean,
  { overrides = [], allowUnmodelled = false }: TextLoadOptions = {},
): DrillCluster {
  const options = { allowUnmodelled, realClients: true };
  const scenario =
    file === null
      ? requireOneScenario('the cluster', loadText('scenario.yaml', THREE_NODES, { ...options, overrides }))
      : requireOneScenario(
          file,
          loadFile(file, { ...options, overrides: [['config.heartbeat', '5'], ...overrides] }),
        );
  refuseDelayedExchanges(scenario, 'drill');
  const bare = {
    ...(mqtt || usesMqtt(scenario) ? enableMqtt(scenario) : scenario),
    workloads: [],
    chaos: [],
    omitsDelayPlugin: true as const,
  };
  // The heap is checked now, because the cluster only forms once the drill is under way.
  requireHeap(bare);
  return { scenario: bare, failover: scenario.chaos.length === 0 ? null : toFailover(scenario) };
}

/** The faults of another scenario, for the cluster of the drill. */
function loadFailover(file: string): Failover {
  const scenario = requireOneScenario(file, loadFile(file, { realClients: true }));
  if (scenario.chaos.length === 0)
    throw new InvalidDrill(`${file} cannot be used as a failover: it has no chaos steps`);
  return toFailover(scenario);
}

/** The rows of `chaos`, each at its time after the beginning of the failover. */
function toFailover({ name, description, source, chaos: loaded }: Scenario): Failover {
  const { chaos } = readScenarioYaml(source.file, source.text) as { readonly chaos?: Data };
  const rows = (Array.isArray(chaos) ? (chaos as readonly Data[]) : []).filter(isDataMap);
  const steps = rows.flatMap(({ at, after, every, repeat, ...step }, index) => {
    const everyMs = every === undefined ? 0 : parseAtMs(every);
    const own = loaded.filter((row) => row.index === index);
    return Array.from({ length: repeat === undefined ? 1 : own.length }, (_, nth) => {
      const atMs = parseAtMs(at ?? after) + nth * everyMs;
      const row = own[nth];
      return { atMs, endMs: row === undefined ? atMs : computeStepEndUs(row, atMs * 1_000) / 1_000, step };
    });
  });
  return {
    name,
    title: description === '' ? name : description,
    async run({ wait, drilled: { cluster } }) {
      let nowMs = 0;
      for (const { atMs, step } of steps.toSorted((a, b) => a.atMs - b.atMs)) {
        await wait(atMs - nowMs);
        nowMs = atMs;
        cluster.step(step);
      }
      // The application is only judged once the last fault is over.
      await wait(Math.max(nowMs, ...steps.map(({ endMs }) => endMs)) - nowMs + 1_000);
      // A rolling update restarts one pod after the other. Each one is a part of the failover.
      for (let waitedMs = 0; cluster.broker.isUpdatingPods && waitedMs < UPDATE_MAX_MS; waitedMs += 1_000)
        await wait(1_000);
    },
  };
}

/**
 * The time of a row in milliseconds. A row that waits for an event comes so long after the row before as `plus` says.
 */
function parseAtMs(written: Data | undefined): number {
  const text = isDataMap(written) ? written['plus'] : written;
  return typeof text === 'string' ? (parseQuantity(time, text) ?? 0) / 1_000 : 0;
}
