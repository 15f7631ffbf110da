/** Builds a scenario from the written file, in the order in which a reader would check it. */
import { readSourceText } from '../text/document.ts';
import type { ChaosRow, Scenario, Proxy } from '../model.ts';
import { listRoles } from '../chaos/action-nodes.ts';
import { chooseMetadataStore } from '../predictions/metadata-store.ts';
import { METADATA_STORE, parseRole } from '../values/roles.ts';
import type { FieldValue } from '../model-parts.ts';
import { checkRows } from '../chaos/row.ts';
import type { Written } from '../schema/scenario.ts';
import type { Checker } from '../checks/checker.ts';
import { checkReach } from './clusters.ts';
import {
  buildLimits,
  buildMetadataLeader,
  buildPartitionHandling,
  buildTimings,
  checkTicktime,
  findLongestTicktimeUs,
  resolveClusterVersion,
} from './cluster.ts';
import { buildLinks } from './links.ts';
import { buildNodes } from './nodes.ts';
import { markDowngrades } from './downgrades.ts';
import { buildExpect } from './expect.ts';
import { createKnownQueues } from './known-queues.ts';
import { checkOrder, computePlannedDuration } from './order.ts';
import { buildStatefulSet } from './stateful-set.ts';
import { buildTopology } from './topology.ts';
import { markKeptHandlers } from '../chaos/clients.ts';
import { buildWorkloads } from './workloads.ts';
import { isPatchRelease } from '../../catalog/versions/find-known-bugs.ts';
import { findPatchBugs } from '../../catalog/versions/patches.ts';
import { DEFAULT_VERSION } from '../../catalog/versions/versions.ts';
import { buildProxyCheck } from './proxy-check.ts';
import { parseProxyOptions } from './proxy-options.ts';
import { checkZoneNames } from './zone-names.ts';
import { listSeries } from '../series.ts';
import { buildAssumed } from './assumed.ts';
import { checkBootSettings } from './boot-settings.ts';
import { listZones } from '../zones.ts';
import { checkSurvivalScopes } from './expect-survival.ts';
import { checkOldTopology, findOldRelease, findReleaseOfSteps } from './old-release.ts';

const usualSettleUs = 20_000_000;
/** Kubernetes gives up on a worker node after 6 min, and a boot that waits for peers times out after 5 min. */
const settleOfPodsUs = 900_000_000;

/** Builds the scenario. The result is only valid if the checker has found no problem. */
export function buildScenario(
  checker: Checker,
  written: Written,
  source: Scenario['source'],
  matrix: { readonly [path: string]: FieldValue },
): Scenario {
  const { name, description, rabbitmq, metadata_store: metadataStore, feature_flags: featureFlags } = written;
  checker.file.version = resolveClusterVersion(checker, written);
  const patchRelease = buildPatchRelease(checker);
  checker.file.release = findOldRelease(written, patchRelease.statedRelease);
  checkTicktime(checker, written.net_ticktime);
  const nodes = buildNodes(checker, written, patchRelease.statedRelease);
  const statefulSet = buildStatefulSet(checker, written);
  const names = nodes.map((node) => node.name);
  const firstNode = names[0] ?? '';
  const countdownUs = written.workloads.reduce(
    (most, { publish }) => Math.max(most, publish?.countdown ?? 0),
    0,
  );
  const settleUs =
    written.settle ?? countdownUs + (statefulSet === undefined ? usualSettleUs : settleOfPodsUs);
  const topology = buildTopology(checker, written, nodes);
  const proxies = buildProxies(checker, written, names);
  const workloads = buildWorkloads(
    checker,
    written,
    statefulSet?.name ?? firstNode,
    createKnownQueues({ topology, nodes, proxies }),
  );
  checker.file.zones = listZones({ nodes, statefulSet, proxies, workloads });
  checkZoneNames(checker);
  checkSurvivalScopes(checker, written, nodes);
  checkOldTopology(checker, written, { topology, workloads });
  checker.file.release = findReleaseOfSteps(checker);
  const steps = markKeptHandlers(checkRows(checker, written.chaos, firstNode), workloads);
  const chaos = markDowngrades(steps, nodes, rabbitmq);
  checkMetadataRoles(checker, chaos, chooseMetadataStore({ rabbitmq, metadataStore, nodes }));
  checkReach(checker, nodes, { topology, proxies, workloads, chaos });
  // Without a removed step, workload or node, the order of steps cannot be checked.
  const isWhole = ['chaos', 'workloads', 'nodes'].every((key) => !checker.in(key).isIncomplete);
  if (isWhole) checkOrder(checker, nodes, chaos);
  const endUs = isWhole ? computePlannedDuration(workloads, chaos, settleUs) : null;
  return {
    name,
    description: description ?? '',
    ...buildAssumed(written, listSeries({ rabbitmq, nodes, chaos })),
    source,
    ...(rabbitmq !== undefined && rabbitmq !== DEFAULT_VERSION && { rabbitmq }),
    ...(rabbitmq === undefined && { isVersionAssumed: true as const }),
    ...(/^\d$/.test(readSourceText(checker.file.document, ['rabbitmq'])) && { isMajorOnly: true as const }),
    ...patchRelease,
    ...(metadataStore !== undefined && { metadataStore }),
    ...(featureFlags !== undefined && { featureFlags }),
    seed: written.seed,
    seeds: written.seeds ?? null,
    matrix,
    ...(sweepsNodes(written.matrix ?? {}, nodes) && { sweepsNodes: true }),
    nodes,
    ...(statefulSet !== undefined && { statefulSet }),
    netTicktimeUs: findLongestTicktimeUs(written),
    partitionHandling: buildPartitionHandling(checker, written),
    ...buildMetadataLeader(checker, written, nodes),
    ...buildLinks(checker, written, names, workloads),
    topology,
    ...(checker.file.pluginParts.length > 0 && { pluginParts: checker.file.pluginParts }),
    proxies,
    workloads,
    chaos,
    ...checkBootSettings(checker, written, {
      nodes,
      workloads,
      chaos,
      proxies,
      statefulSet,
      ...patchRelease,
    }),
    ...(checker.file.lacking.size > 0 && { lacking: [...checker.file.lacking] }),
    ...buildIntendedLoss(checker, written),
    settleUs,
    ...(written.settle === undefined && { settlesUntilQuiet: true as const }),
    drain: written.drain,
    ...(written.oom_kill && { oomKill: true as const }),
    ...(written.fast_forward && { fastForward: true as const }),
    limits: buildLimits(written),
    timings: buildTimings(checker, written),
    expect: written.expect
      ? buildExpect(
          checker,
          written.expect,
          { endUs, workloads },
          { values: matrix, axes: written.matrix ?? {} },
        )
      : null,
  };
}

/** Mnesia has no leader. An upgrade or a feature flag may still bring Khepri before the step runs. */
function checkMetadataRoles(
  checker: Checker,
  chaos: readonly ChaosRow[],
  store: Scenario['metadataStore'],
): void {
  const mayMigrate = chaos.some(
    ({ action }) =>
      ['upgrade', 'apply', 'kubectl'].includes(action.verb) ||
      (action.verb === 'start' && action.to !== undefined) ||
      (action.verb === 'rabbitmqctl' && action.words[0] === 'enable_feature_flag'),
  );
  if (store === 'khepri' || mayMigrate || checker.file.names.queue.has(METADATA_STORE)) return;
  for (const { action, index } of chaos)
    if (listRoles(action).some((role) => parseRole(role)!.of === METADATA_STORE))
      checker
        .in('chaos', index, action.verb)
        .problem(
          'this cluster uses Mnesia, which has no leader',
          'name a node or a queue, or set metadata_store: khepri',
        );
}

function buildPatchRelease({ file }: Checker): Pick<Scenario, 'patchRelease' | 'statedRelease'> {
  // The schema has reduced the version to its series.
  const release = file.document.yaml.get('rabbitmq');
  if (!isPatchRelease(release)) return {};
  return { statedRelease: release, ...(findPatchBugs(release).length > 0 && { patchRelease: release }) };
}

function buildIntendedLoss(
  checker: Checker,
  { intended_loss: byQueue }: Written,
): Pick<Scenario, 'intendedLoss'> {
  if (byQueue === undefined) return {};
  for (const [name, endings] of Object.entries(byQueue)) {
    const { key } = checker.in('intended_loss', name);
    if (endings.includes('unroutable')) key.known(name, 'exchange');
    if (endings.some((ending) => ending !== 'unroutable')) key.known(name, 'queue');
  }
  return { intendedLoss: Object.entries(byQueue).map(([queue, endings]) => ({ queue, endings })) };
}

function buildProxies(checker: Checker, { proxies }: Written, nodes: readonly string[]): readonly Proxy[] {
  checker.file.warnings.push(...(checker.file.document.spelling?.warnings ?? []));
  const all = checker.in('proxies');
  const names = proxies.map(({ name }) => name);
  all.distinct('proxy', names, (index) => all.in(index, 'name'));
  return proxies.map(({ name, zone, balance, servers, check, options }, index) => {
    const at = all.in(index);
    if (checker.file.names.node.has(name)) at.in('name').problem(`"${name}" is already the name of a node`);
    if (name.startsWith('client-'))
      at.in('name').problem('names that start with "client-" are reserved for client hosts');
    servers?.forEach((server, nth) => at.in('servers', nth).known(server, 'node'));
    at.in('servers').distinct('server', servers ?? []);
    return {
      name,
      ...(zone !== undefined && { zone }),
      balance,
      servers: servers ?? nodes,
      check: buildProxyCheck(at, check, options),
      ...parseProxyOptions(at.in('options'), options),
      line: at.line,
    };
  });
}

function sweepsNodes(axes: Readonly<Record<string, readonly unknown[]>>, nodes: Scenario['nodes']): boolean {
  return Object.entries(axes).some(
    ([path, values]) => path.startsWith('chaos.') && nodes.every(({ name }) => values.flat().includes(name)),
  );
}
