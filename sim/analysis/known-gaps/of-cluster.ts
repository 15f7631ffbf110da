/** Finds the known gaps in nodes, replication, plugins and the network. */
import { FRAGMENT_BYTES, QUORUM_TICK_US } from '../../catalog/versions/defaults.ts';
import { AT_LEAST_ONCE_POLICY } from '../../catalog/versions/queue-options.ts';
import { listUnsimulatedProbes } from '../../scenario/predictions/probes.ts';
import { describeRole, isSubscriber } from '../../scenario/workload-roles.ts';
import { SECOND_US } from '../../time.ts';
import { type KnownGap, makeKnownGapStatement as state } from '../notes/known-gap.ts';
import { listExposedLetterRoutes } from './dead-letters-in-flight.ts';
import { type GapFacts, hasShown, isNode, listCrashes, sumPublishingRates } from './gap-facts.ts';
import { ScenarioQueueSettings } from '../../scenario/queries/queue-settings.ts';

/** A backlog of this size is about as large as one full write-ahead log (WAL). */
const LARGE_BACKLOG_BYTES = 500_000_000;
/** At this rate, recorded crashes caused up to 26 duplicates where no seed has any. */
const BUSY_RATE_PER_SECOND = 200;
/** About what keeps one core busy with a single channel. */
const HEAVY_RATE_PER_SECOND = 10_000;

export function findClusterGaps(facts: GapFacts): readonly KnownGap[] {
  return [
    findSlowFragments,
    findSlowReplication,
    findLateRejoin,
    findLinkLossAtHeal,
    findAutohealDeadLetters,
    findDeadLettersInFlight,
    findRecoveryTime,
    findFlagPause,
    findLostAcknowledgements,
    findProcessorLoad,
    findUnsimulatedProbes,
  ].flatMap((find) => find(facts) ?? []);
}

function listSaturatedNodeLinks({ scenario, history }: GapFacts) {
  return history.saturations.filter(({ from, to }) => isNode(scenario, from) && isNode(scenario, to));
}

/**
 * Only a whole fragment shows that a peer is alive (NET-2), and a real link needs longer for it than its bandwidth
 * says.
 */
function findSlowFragments(facts: GapFacts): KnownGap | null {
  const link = listSaturatedNodeLinks(facts).find(
    ({ bandwidthBps, loss }) =>
      loss === undefined &&
      (FRAGMENT_BYTES * 8 * SECOND_US) / bandwidthBps > facts.scenario.netTicktimeUs / 2,
  );
  if (link === undefined || facts.history.peers.all.length > 0) return null;
  return { name: 'saturated_link', damage: 'lasting', statement: state('slowFragments', link.from, link.to) };
}

/** Ra resends entries at its ticks, and sends a snapshot in chunks where the model makes one call (QQ-27). */
function findSlowReplication(facts: GapFacts): KnownGap | null {
  const link = listSaturatedNodeLinks(facts).find(
    ({ fromUs, untilUs }) => untilUs - fromUs > QUORUM_TICK_US || facts.rules.includes('QQ-27'),
  );
  if (link === undefined || !facts.history.queues.all.some(({ type }) => type === 'quorum')) return null;
  return { name: 'saturated_link', damage: 'waits', statement: state('slowReplication', link.from, link.to) };
}

function findLateRejoin({ scenario, history }: GapFacts): KnownGap | null {
  if (!hasShown(scenario, 'lateRejoin')) return null;
  const subscribers = scenario.workloads
    .filter(isSubscriber)
    .filter(({ protocol }) => protocol !== undefined && 'qos' in protocol);
  const hasSubscriber = (node: string, timeUs: number): boolean =>
    subscribers.some(({ name }) => history.client(name).nodeAt(timeUs) === node);
  const hasLed = (node: string): boolean =>
    [...history.queues.known].some(
      ({ type, promotions }) => type === 'quorum' && promotions.some(({ former }) => former === node),
    );
  const healed = history.peers.all.find(
    ({ node, untilUs }) => untilUs < Infinity && hasSubscriber(node, untilUs) && hasLed(node),
  );
  return healed
    ? { name: 'late_rejoin', damage: 'waits', statement: state('lateRejoin', healed.node) }
    : null;
}

function findLinkLossAtHeal({ scenario, history, metrics }: GapFacts): KnownGap | null {
  if (!hasShown(scenario, 'linkLossAtHeal') || metrics.messages.confirmed_lost > 0) return null;
  const { sources, placements } = history.links;
  // Only the link of an exchange has a queue of its own upstream.
  const isOfExchange = (link: string): boolean =>
    [...(sources.get(link) ?? [])].some((queue) => queue.includes('federation: '));
  const placed = placements.find(
    ({ link, node }) => isOfExchange(link) && history.nodes.get(node).partition !== null,
  );
  if (placed === undefined) return null;
  return { name: 'federation_at_heal', damage: 'lasting', statement: state('linkLossAtHeal', placed.link) };
}

function findAutohealDeadLetters({ scenario, history }: GapFacts): KnownGap | null {
  if (history.partitions.rounds.length === 0) return null;
  const sources = new Set(history.deadLetterRoutes.all.map(({ from }) => from));
  const settings = new ScenarioQueueSettings(scenario);
  const changesPolicies = scenario.chaos.some(
    ({ action }) => action.verb === 'rabbitmqctl' && /^(?:set|clear)_policy$/.test(action.words[0]!),
  );
  const isAtLeastOnce = (name: string): boolean =>
    !changesPolicies &&
    Object.entries(AT_LEAST_ONCE_POLICY).every(([key, wanted]) => {
      const values = settings.of(name, key);
      return values.length > 0 && values.every(({ value }) => value === wanted);
    });
  const names = [...sources].filter(
    (name) => history.queues.find(name)?.type === 'quorum' && !isAtLeastOnce(name),
  );
  if (names.length === 0) return null;
  return { name: 'autoheal_dead_letters', damage: 'lasting', statement: state('autohealDeadLetters', names) };
}

/** If a fault has lost confirmed dead letters on a route, the run shows that damage, and its check judges it. */
function findDeadLettersInFlight({ history, metrics }: GapFacts): KnownGap | null {
  const shown = metrics.groups
    .filter(({ cause, confirmed }) => cause.hazard === 'HAZ-27' && cause.fault !== null && confirmed > 0)
    .map(({ queue }) => queue);
  const hidden = listExposedLetterRoutes(history).filter(
    ({ from, to }) => !shown.includes(from) && !shown.includes(to),
  );
  const names = [...new Set(hidden.map(({ from }) => from))];
  if (names.length === 0) return null;
  return { name: 'messages_in_flight', damage: 'loss', statement: state('deadLettersInFlight', names) };
}

function findRecoveryTime({ history, resources = {} }: GapFacts): KnownGap | null {
  const found = Object.entries(resources).find(
    ([node, { peak_disk_bytes: bytes }]) =>
      bytes > LARGE_BACKLOG_BYTES &&
      history.nodes.get(node).outages.all.some(({ how, untilUs }) => how !== 'frozen' && untilUs < Infinity),
  );
  if (found === undefined) return null;
  const [node, { peak_disk_bytes: bytes }] = found;
  return { name: 'recovery_time', damage: 'waits', statement: state('recoveryTime', node, bytes) };
}

function findFlagPause({ scenario, rules }: GapFacts): KnownGap | null {
  if (!rules.includes('U-21') || sumPublishingRates(scenario) === 0) return null;
  return { name: 'feature_flag_pause', damage: 'waits', statement: state('flagPause') };
}

function findLostAcknowledgements({ scenario, history, metrics: { messages } }: GapFacts): KnownGap | null {
  if (messages.acked === 0 || messages.duplicated > 0 || sumPublishingRates(scenario) < BUSY_RATE_PER_SECOND)
    return null;
  if (listCrashes(history).length === 0) return null;
  const consumers = scenario.workloads.filter((each) => describeRole(each).intake !== null);
  // Without such a workload, real clients have acknowledged, and nothing is known of them.
  const areRecognised =
    consumers.length > 0 && consumers.every((each) => isSubscriber(each) && each.sharesDedupeStore === true);
  const damage = areRecognised ? 'repeated_deliveries' : 'duplicates';
  return { name: 'extra_duplicates', damage, statement: state('lostAcknowledgements') };
}

function findProcessorLoad({ scenario, metrics }: GapFacts): KnownGap | null {
  const rate = sumPublishingRates(scenario);
  // A burst that is over within a second delays no heartbeat.
  if (rate <= HEAVY_RATE_PER_SECOND || metrics.messages.published <= rate) return null;
  return { name: 'broker_cpu', damage: 'waits', statement: state('processorLoad', rate) };
}

function findUnsimulatedProbes({ scenario }: GapFacts): readonly KnownGap[] {
  return listUnsimulatedProbes(scenario).map((sentence) => ({
    name: 'unknown_probe',
    damage: 'lasting',
    statement: state('probe', sentence),
  }));
}
