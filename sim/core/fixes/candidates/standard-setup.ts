/** The setup that RabbitMQ engineers work towards, as the parts that a scenario lacks. */
import type { SetupPart } from '../../../model/catalog/rules/companions.ts';
import { listFaults, measureFault, shutsDown } from '../../experiments/fault-lengths.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import { isSilentFault } from '../../scenario/chaos/traits.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { listClusters } from '../../scenario/clusters.ts';
import type { Scenario } from '../../scenario/model.ts';
import { formatTime } from '../../scenario/units.ts';
import { findAffected, listAffectedCluster, listIdleQueues } from '../trials/affected.ts';
import { createEdit, type Edit, type Edits, joinEffects } from '../edits/edit.ts';
import { growCluster, splitsEvenly } from './cluster-size.ts';
import { pickQuorum, secureDelayQueues } from './recipes.ts';
import { createSettingEdit, listEdits } from './setting-edits.ts';
import { listSites, type SettingSite } from '../edits/sites.ts';
import type { TriedRun } from '../trials/trials.ts';

/** Empty for a part that the scenario has, or cannot have. */
export type MissingParts = Readonly<Record<SetupPart, Edits>>;

/** True if a node or a link fails. A rehearsed upgrade has to work for the cluster as it is. */
export function isAboutFailover({ chaos }: Scenario): boolean {
  const hitsNodes = (action: ChaosAction): boolean => getVerb(action).threat !== null || stopsNode(action);
  return (
    chaos.some(({ action }) => hitsNodes(action)) && chaos.every(({ action }) => action.verb !== 'upgrade')
  );
}

function stopsNode(action: ChaosAction): action is ChaosAction<'rabbitmqctl'> {
  return action.verb === 'rabbitmqctl' && (action.words[0] === 'stop_app' || shutsDown(action));
}

/** The next failure may hit any node of a cluster, so the parts cover all its queues and clients. */
export function listMissingParts(scenario: Scenario, run: TriedRun): MissingParts {
  const affected = findAffected(scenario, run);
  const coversAll = isAboutFailover(scenario) && listClusters(scenario.nodes).length === 1;
  // Each conversion means draining and deleting a real queue, so idle ones are left alone.
  const idle = listIdleQueues(scenario, run);
  const sites = listSites(scenario, [])
    .filter(({ path, entryName }) => !(path.startsWith('queues.') && idle.has(entryName)))
    .filter(({ entryName }) => coversAll || entryName === '' || affected.has(entryName));
  const edits = sites.flatMap((site) => listEdits(site).edits.slice(0, 1));
  const pick = (...keys: readonly string[]): Edits =>
    edits.filter(({ key, standsFor = [key] }) => standsFor.some((each) => keys.includes(each)));
  // A timeout that is short already stays as it is. Republishing brings the confirms that it needs.
  const tighten = (key: string): Edits =>
    pick(key)
      .filter(({ target }) => target.startsWith('workloads.'))
      .filter(({ isWritten, direction, entersRange }) => !isWritten || entersRange || direction === 'lower')
      .map((edit) => ({ ...edit, companions: [] }));
  const isOfPublisher = ({ target }: Edit): boolean => /\.publish\.(?:watchdog$|settings\.)/.test(target);
  const republishing = pick('republish_unconfirmed');
  // A framework may retry by itself, but only learns from a confirm that it has to.
  const confirms = pick('confirms').filter(
    ({ frameworkKey, entryName, target }) =>
      frameworkKey !== undefined &&
      !target.includes('.consume.') &&
      !republishing.some((edit) => edit.entryName === entryName),
  );
  const { length } = listAffectedCluster(scenario, run);
  const quorum = pickQuorum({ scenario, run, affected, edits });
  const pods = edits.filter(({ target }) => target === 'nodes.replicas' && (length < 3 || length % 2 === 0));
  const nodes = length < 3 || splitsEvenly(scenario) ? [growCluster(scenario, 3, quorum) ?? pods].flat() : [];
  const hasMajority = length > 2 || nodes.length > 0;
  // A client that knows most nodes always knows one of the majority.
  const connected = new Set(
    scenario.workloads.flatMap(({ name, via }) => (2 * via.length > length ? name : [])),
  );
  return {
    republishing: [...republishing, ...confirms],
    manual_acks: pick('ack').filter(
      ({ isWritten, standsFor }) => isWritten === true || standsFor !== undefined,
    ),
    stored_offset: pick('track_offset'),
    consumer_prefetch: pick('global_prefetch').map((edit) => keepPrefetch(edit, sites)),
    quorum_queues: hasMajority ? quorum : [],
    safe_dead_lettering: hasMajority
      ? secureDelayQueues({
          scenario,
          run,
          affected: new Set(sites.map(({ entryName }) => entryName)),
          edits,
        })
      : [],
    every_address: pick('via', 'servers').filter(({ entryName }) => !connected.has(entryName)),
    odd_nodes: nodes,
    // A node that closes its connections needs no proxy to do so.
    health_checks: scenario.chaos.some(({ action }) => isSilentFault(getVerb(action)))
      ? pick('check').filter(({ entryName }) => isShared(scenario, entryName))
      : [],
    heartbeat: [...tighten('heartbeat'), ...tighten('connection_timeout')],
    publisher_timeout: tighten('watchdog').filter(isOfPublisher),
    consumer_timeout: tighten('watchdog').filter((edit) => !isOfPublisher(edit)),
  };
}

/** True if the proxy can spare several clients a change of their own. */
function isShared({ workloads }: Scenario, proxy: string): boolean {
  return workloads.filter(({ via }) => via.some(({ name }) => name === proxy)).length > 1;
}

/** Removing a global prefetch must not leave the consumer without any limit. */
function keepPrefetch(removal: Edit, sites: readonly SettingSite[]): Edit {
  const site = sites.find(({ path }) => path === removal.target.replace(/global_prefetch$/, 'prefetch'));
  if (site === undefined || site.context.value !== undefined) return removal;
  return {
    ...removal,
    ...joinEffects([removal, createSettingEdit(site, site.context.siblings['global_prefetch'] ?? 1)]),
    label: 'a prefetch per consumer',
    instruction: 'give {name} a prefetch per consumer instead of a global one',
  };
}

/** For an operator's steps that stop a majority at once: the same work on one node at a time. */
export function staggerMaintenance(scenario: Scenario): Edit | null {
  const stops = listFaults(scenario).flatMap((row) => {
    const { action } = row;
    const span = measureFault(scenario, row);
    if (span === null) return [];
    if (stopsNode(action)) return { ...span, node: action.on };
    return action.verb === 'rolling_restart' && action.nodes.length === 1
      ? { ...span, node: action.nodes[0]! }
      : [];
  });
  const isPart = (row: (typeof scenario.chaos)[number]): boolean =>
    stops.some((stop) => stop.row === row || stop.endings.includes(row));
  const countDown = (atUs: number): number =>
    stops.filter((stop) => stop.atUs <= atUs && atUs < stop.atUs + stop.lastsUs).length;
  const most = Math.max(0, ...stops.map(({ atUs }) => countDown(atUs)));
  if (most < 2 || 2 * most < scenario.nodes.length || !scenario.chaos.every(isPart)) return null;
  const step = {
    at: formatTime(Math.min(...stops.map(({ atUs }) => atUs))),
    rolling_restart: [...new Set(stops.map(({ node }) => node))],
    downtime: formatTime(Math.max(...stops.map(({ lastsUs }) => lastsUs))),
  };
  return createEdit({
    isWritten: true,
    isCited: true,
    label: 'one node at a time',
    instruction: 'stop one node at a time, waiting until each has rejoined',
    changes: [{ path: 'chaos', value: [step] }],
  });
}
