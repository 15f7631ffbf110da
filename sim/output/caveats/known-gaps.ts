/** Words the known gaps of the model that a run has met. */
import type { KnownGap, KnownGapSubjects } from '../../analysis/notes/known-gap.ts';
import type { KnownGapName } from '../../scenario/results.ts';
import { noteSentence } from '../notes/note-texts.ts';
import { formatBytes } from '../words/bytes.ts';
import { nameLink } from '../words/names.ts';
import { formatNounWithNames, formatNumber } from '../../text/phrases.ts';
import { createDescriber } from '../words/statement-texts.ts';
import type { RunCaveat } from './run-caveat.ts';

/** What each gap leaves unchecked, in a few words. */
export const KNOWN_GAP_TOPICS: Readonly<Record<KnownGapName, string>> = {
  messages_in_flight: 'unconfirmed messages in flight',
  connection_retries: 'how soon retries run out',
  framework_recovery: "Celery's prefetch after a reconnect",
  extra_duplicates: 'duplicates after a crash or an alarm',
  saturated_link: 'resends on a saturated link',
  late_rejoin: 'how soon a former leader rejoins',
  federation_at_heal: 'federation when a partition heals',
  autoheal_dead_letters: 'dead letters during autoheal',
  recovery_time: 'the time to recover a backlog',
  feature_flag_pause: 'the pause for feature flags',
  broker_cpu: "the brokers' CPU",
  memory_estimate: 'memory beyond the estimate',
  disk_estimate: 'disk usage beyond the estimate',
  untraced_losses: 'what a missing queue did not get',
  unknown_probe: 'what a probe does',
};

const MEMORY_HOLDERS = {
  mailboxes: 'publishes that wait for another node',
  delayed_messages: 'delayed messages',
  shovel: 'messages that a link holds for a blocked destination',
};

const describeStatement = createDescriber<KnownGapSubjects>({
  bunnyRecovery: (names) =>
    `Not modelled: while Bunny recovers its connection, a publish of ${formatNounWithNames('publisher', names)} can return normally and be lost.`,
  libraryBuffer: (names) =>
    `Not modelled: the loss of what ${formatNounWithNames('publisher', names)} still had in the client library's buffer when the process ended.`,
  qos0AtCrash: (names) =>
    `With QoS 0, ${formatNounWithNames('subscriber', names)} can lose a few messages when a real node crashes.`,
  addressResolution: (names) =>
    `Not modelled: ARP. On one subnet, connecting to a host without power fails after 3 s, so ${formatNounWithNames('client', names)} can run out of retries sooner.`,
  prefetchReduction: (names) =>
    `Not modelled: if tasks are still running at a reconnect, Celery lowers the prefetch of ${formatNounWithNames('worker', names)} (worker_enable_prefetch_count_reduction). On a quorum queue it stays that low, which can leave most of the pool idle.`,
  readsAfterClose: (names) =>
    `A real node can publish more from the blocked connection that ${formatNounWithNames('publisher', names)} left, which causes duplicates.`,
  lostAcknowledgements: () =>
    'At this rate, a real node that crashes often loses a few acknowledgements, which causes duplicates.',
  slowFragments: (from, to) =>
    `Not modelled: TCP retransmissions on the saturated link from ${from} to ${to}. It is so slow that real nodes can exceed net_ticktime and declare each other down.`,
  slowReplication: (from, to) =>
    `Real quorum queues can resend more on the saturated link from ${from} to ${to}, which delays confirms and the catch-up of a member.`,
  lateRejoin: (node) =>
    `Not modelled: a real former leader of a quorum queue can rejoin over 20 s after a partition heals. MQTT subscribers on ${node} would receive nothing until then.`,
  linkLossAtHeal: (link) =>
    `On a real cluster, ${nameLink(link)} can lose a confirmed message when the partition heals. The model rarely shows that.`,
  autohealDeadLetters: (names) =>
    `While real autoheal restarts nodes, at-most-once dead-lettering can lose messages of ${formatNounWithNames('queue', names)}.`,
  deadLettersInFlight: (names) =>
    `Classic queues dead-letter without confirms, so the same fault at another instant can lose a dead letter from ${formatNounWithNames('queue', names)}.`,
  recoveryTime: (node, bytes) =>
    `Not modelled: the time that ${node} needs to recover up to ${formatBytes(bytes)} when it boots. Set "timings" to that of a real boot.`,
  flagPause: () => 'While feature flags are enabled, real publishers can wait up to 5 s for confirms.',
  processorLoad: (rate) =>
    `Not modelled: the brokers' CPU. At up to ${formatNumber(Math.round(rate))} messages a second, a real cluster can fall behind and time out.`,
  uncountedMemory: (node, holder, bytes) =>
    `Not modelled: the memory of ${MEMORY_HOLDERS[holder]}. Up to ${formatBytes(bytes)} could raise an alarm on ${node}.`,
  nearMemoryLimit: (node) =>
    `The estimated memory of ${node} is so near its limit that a real node can be killed.`,
  nearAlarm: (node, resource) => `${node} comes so near a ${resource} alarm that a real node can raise it.`,
  noted: noteSentence,
  probe: (sentence) => sentence,
});

export function describeKnownGap({ statement }: KnownGap): string {
  return describeStatement(statement);
}

/** A gap that can hide lasting damage is always shown. The others share the closing note of a run that looks safe. */
export function listGapCaveats(gaps: readonly KnownGap[]): readonly RunCaveat[] {
  return (
    gaps
      // The caveats about resources and the notes state these.
      .filter(({ statement }) => !['nearMemoryLimit', 'nearAlarm', 'noted'].includes(statement.kind))
      .map((gap) => {
        const text = describeKnownGap(gap);
        return ['lasting', 'loss'].includes(gap.damage) ? text : { topic: KNOWN_GAP_TOPICS[gap.name], text };
      })
  );
}
