/** Lists the edits that a scenario needs for each recommended practice of the standard setup, such as quorum queues. */
import { practices, type StandardPractice, standardPractices } from '../../catalog/rules/practices.ts';
import { listFaults, measureFault } from '../../runs/fault-lengths.ts';
import type { ChaosAction } from '../../scenario/chaos/actions.ts';
import { getVerb } from '../../scenario/chaos/verbs.ts';
import { listClusters } from '../../scenario/clusters.ts';
import type { Scenario } from '../../scenario/model.ts';
import { chooseMetadataStore } from '../../scenario/predictions/metadata-store.ts';
import { readsStream } from '../../scenario/settings/alternatives.ts';
import { formatTime } from '../../scenario/units.ts';
import { findAffected, listAffectedCluster, listIdleQueues } from '../trials/affected.ts';
import { createEdit, type Edit, type Edits, joinEffects, sets } from '../edits/edit.ts';
import { growCluster, MAJORITY_NODES, splitsEvenly } from './cluster-size.ts';
import { keepExhausted, pickQuorum, secureDelayQueues, switchStrategy } from './recipes.ts';
import { listMirroredQueues } from './upgrade-edits.ts';
import { createSettingEdit, listEdits } from './setting-edits.ts';
import { toQueueId } from '../edits/declarations.ts';
import { listSites, type SettingSite } from '../edits/sites.ts';
import type { TriedRun } from '../trials/trials.ts';
import { shutsDown } from '../../scenario/chaos/hit-nodes.ts';
import { makeAction } from '../edits/edit-kinds.ts';

/** The edits that each standard practice needs. Empty for a practice that the scenario has, or cannot have. */
export type MissingParts = Readonly<Record<StandardPractice, Edits>>;

/** True if a node or a link fails. False for a rehearsed upgrade, which has to work for the cluster as it is. */
export function isAboutFailover({ chaos }: Scenario): boolean {
  const hitsNodes = (action: ChaosAction): boolean => getVerb(action).threat !== null || stopsNode(action);
  return (
    chaos.some(({ action }) => hitsNodes(action)) && chaos.every(({ action }) => action.verb !== 'upgrade')
  );
}

function stopsNode(action: ChaosAction): action is ChaosAction<'rabbitmqctl'> {
  return action.verb === 'rabbitmqctl' && (action.words[0] === 'stop_app' || shutsDown(action));
}

/** If nodes fail, the edits cover all queues and clients, because the next failure may hit any node. */
export function listMissingParts(scenario: Scenario, run: TriedRun): MissingParts {
  const affected = findAffected(scenario, run);
  const coversAll = isAboutFailover(scenario) && listClusters(scenario.nodes).length === 1;
  // Idle queues are left alone, because each conversion means draining and deleting a real queue.
  const idle = listIdleQueues(scenario, run);
  const sites = listSites(scenario, [])
    .filter(({ path, entryName }) => !(path.startsWith('queues.') && idle.has(entryName)))
    .filter(({ entryName }) => coversAll || entryName === '' || affected.has(entryName));
  const edits = sites.flatMap((site) => listEdits(site).edits.slice(0, 1));
  const pick = (...keys: readonly string[]): Edits => edits.filter((edit) => sets(edit, ...keys));
  const republishing = pick('republish_unconfirmed');
  // A framework's publisher without a republishing key gets confirms, which its own retries depend on.
  const confirms = pick('confirms').filter(
    (edit) =>
      edit.frameworkKey !== undefined &&
      isOfPublisher(edit) &&
      !republishing.some(({ entryName }) => entryName === edit.entryName),
  );
  const { length } = listAffectedCluster(scenario, run);
  const ingredients = { scenario, run, affected: new Set(sites.map(({ entryName }) => entryName)), edits };
  const quorum = pickQuorum({ ...ingredients, affected });
  const pods = edits.filter(({ target }) => target === 'nodes.replicas' && (length < 3 || length % 2 === 0));
  const nodes = length < 3 || splitsEvenly(scenario) ? [growCluster(scenario, 3, quorum) ?? pods].flat() : [];
  const hasMajority = length >= MAJORITY_NODES || nodes.length > 0;
  const conversions = hasMajority ? quorum : [];
  const isNode = (address: { readonly name: string }): boolean =>
    scenario.nodes.some(({ name }) => name === address.name);
  // A client that lists most nodes needs no more addresses, because one of them is in any majority.
  const connected = new Set(
    scenario.workloads.flatMap(({ name, via }) => (2 * via.filter(isNode).length > length ? name : [])),
  );
  const hasUnsafeStrategy = length > 1 && needsStrategy(scenario, conversions, idle);
  const special: Partial<MissingParts> = {
    pause_minority: hasUnsafeStrategy && hasMajority ? switchStrategy(scenario, 'pause_minority') : [],
    // Two nodes get autoheal, because pause_minority would pause both.
    autoheal: hasUnsafeStrategy && !hasMajority ? switchStrategy(scenario, 'autoheal') : [],
    consumer_prefetch: pick('global_prefetch').map((edit) => keepPrefetch(edit, sites)),
    quorum_queue: conversions,
    three_or_five_nodes: nodes,
    keep_exhausted: keepExhausted(ingredients, conversions),
    safe_delay_queues: hasMajority ? secureDelayQueues(ingredients) : [],
    failover: pick('via', 'servers').filter(({ entryName }) => !connected.has(entryName)),
    shorter_heartbeat: pick('heartbeat').filter(shortensTimeout),
    reopen_stream_channel: pick('reopen_channels').filter(({ target }) =>
      sites.some(({ path, context }) => path === target && readsStream(context)),
    ),
    connection_timeout: pick('connection_timeout').filter(shortensTimeout),
    send_again: [...republishing, ...confirms],
    // The watchdog names no companions, because `send_again` already turns on confirms.
    connect_anew: pick('watchdog')
      .filter((edit) => isOfPublisher(edit) && shortensTimeout(edit))
      .map((edit) => ({ ...edit, companions: [] })),
    manual_acks: pick('ack')
      .filter(({ isWritten, standsFor }) => isWritten === true || standsFor !== undefined)
      .map((edit) => addSecondKey(edit, pick('lost_handler'))),
    confirmed_outputs: pick('confirms').filter(({ target }) => /\.(?:service|rpc)\./.test(target)),
  };
  const pickListed = (name: StandardPractice): Edits => pick(...Object.keys(practices[name].settings ?? {}));
  return Object.fromEntries(
    standardPractices.map((practice): [StandardPractice, Edits] => [
      practice,
      (special[practice] ?? pickListed(practice)).map((edit) => ({ ...edit, practice, milder: [] })),
    ]),
  ) as MissingParts;
}

export function isOfPublisher({ target, entryName }: Edit): boolean {
  return target.startsWith(`workloads.${entryName}.publish.`);
}

/** True if the edit sets a client's missing timeout, lowers it, or brings it into the recommended range. */
function shortensTimeout({ target, isWritten, isAdvised, direction, entersRange }: Edit): boolean {
  return (
    target.startsWith('workloads.') &&
    !isAdvised &&
    (!isWritten || entersRange === true || direction === 'lower')
  );
}

/** True if Mnesia's strategy may be unsafe. Autoheal is only safe once no mirrored queue is in use. */
function needsStrategy(scenario: Scenario, conversions: Edits, idle: ReadonlySet<string>): boolean {
  if (chooseMetadataStore(scenario) !== 'mnesia') return false;
  if (scenario.partitionHandling.kind !== 'autoheal') return true;
  const converted = new Set(
    conversions.flatMap(({ changes }) => changes.flatMap(({ use }) => use?.queueId ?? [])),
  );
  return listMirroredQueues(scenario).some(
    (queue) => !idle.has(queue.name) && !converted.has(toQueueId(queue)),
  );
}

/** Adds the key that stops a framework with late acks from acknowledging the task of a lost worker. */
function addSecondKey(ack: Edit, ofLostHandlers: Edits): Edit {
  const second = ofLostHandlers.filter(
    ({ entryName, isWritten }) => entryName === ack.entryName && !isWritten,
  );
  return { ...ack, ...joinEffects([ack, ...second]) };
}

/** Replaces a global prefetch with one per consumer, so that the consumer is not left without a limit. */
function keepPrefetch(removal: Edit, sites: readonly SettingSite[]): Edit {
  const site = sites.find(({ path }) => path === removal.target.replace(/global_prefetch$/, 'prefetch'));
  if (site === undefined || site.context.value !== undefined) return removal;
  return {
    ...removal,
    ...joinEffects([removal, createSettingEdit(site, site.context.siblings['global_prefetch'] ?? 1)]),
    action: makeAction('prefetchPerConsumer'),
  };
}

/** Replaces an operator's steps that stop half or more of the nodes at once with a rolling restart. */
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
    action: makeAction('oneNodeAtATime'),
    changes: [{ path: 'chaos', value: [step] }],
  });
}
