/** Sentences for the settings that let the events of a chain do their damage. */
import { createDescriber } from '../words/statement-texts.ts';
import type { FactorSubjects } from '../../analysis/causes/factors/factor-statement.ts';
import { formatSeconds } from '../../text/phrases.ts';
import { SECOND_US } from '../../time.ts';

export const describeFactorStatement = createDescriber<FactorSubjects>({
  // Publishers, and any client.
  lateDetection: (client, seconds) =>
    `Client "${client}" took ${formatSeconds(seconds)} to notice that its connection was dead.`,
  inputDropped: (consumer, queue) =>
    `Consumer "${consumer}" requeued its input after each nack, until queue "${queue}" dropped it at its delivery limit.`,
  noConfirms: (client) => `Client "${client}" publishes without confirms, so it never learned of the loss.`,
  noRepublishing: (publisher) => `Publisher "${publisher}" does not send such messages again.`,
  noRepublishingOfNacked: (publisher) => `Publisher "${publisher}" does not republish nacked messages.`,
  proxyReset: (proxy, server) =>
    `Proxy ${proxy} could not deliver them to ${server}, and discarded them when it reset that connection.`,
  takenElsewhere: () => 'Another queue still took these messages, so none was returned.',
  notMandatory: (client) => `Client "${client}" does not ask for unroutable messages to be returned.`,
  noHeartbeats: (client) => `Client "${client}" sends no heartbeats.`,
  rareHeartbeats: (client) => `The heartbeat of "${client}" is longer than the proxy's idle timeout.`,

  // Consumers.
  graceTooShort: (consumer, graceUs) =>
    `Consumer "${consumer}" was killed with handlers still running when its grace period of ${formatSeconds(graceUs / SECOND_US)} ended.`,
  immediateShutdown: (consumer) => `Consumer "${consumer}" does not finish its running handlers on SIGTERM.`,
  shortShutdown: (consumer, timeoutUs) =>
    `Consumer "${consumer}" waits only ${formatSeconds(timeoutUs / SECOND_US)} for its handlers on SIGTERM.`,
  holdsDuringWork: (consumer) => `Consumer "${consumer}" holds each delivery while it works on it.`,
  timeoutInBuffer: (consumer) =>
    `The timeout also runs while deliveries wait their turn in the prefetch buffer of "${consumer}".`,
  backlogInClient: (consumer) =>
    `No prefetch limit applies then, so whatever "${consumer}" cannot keep up with piles up in its own memory.`,
  tooSlow: (consumer) => `Consumer "${consumer}" did not keep up.`,
  noBackoff: (consumer) => `Consumer "${consumer}" requeues a failed message at once, without a backoff.`,
  leftOver: (consumer) =>
    `The client library of "${consumer}" still runs the handler for the prefetched deliveries of a closed channel.`,
  batchedAcks: (consumer) => `Consumer "${consumer}" acknowledges only after a whole batch.`,
  dedupeByFlag: (consumer) => `Consumer "${consumer}" only recognises copies that have the redelivered flag.`,
  dedupeInMemory: (consumer) => `Each process of "${consumer}" only recognises the IDs in its own memory.`,

  // Queues and pods.
  uncountedNacks: () =>
    'From RabbitMQ 4.3, basic.nack does not count towards the delivery limit; basic.reject does.',
  classicWithoutLimit: (queue) => `Queue "${queue}" is a classic queue, which has no delivery limit.`,
  noDeliveryLimit: (queue) => `Queue "${queue}" has no delivery limit.`,
  mirroringArgument: (queue) =>
    `The argument x-ha-policy has no effect, so queue "${queue}" is not mirrored.`,
  oneReplica: (queue) => `Queue "${queue}" is a classic queue that exists on one node only.`,
  noDeadLetterExchange: (queue) => `Queue "${queue}" has no dead-letter exchange.`,
  noReadinessProbe: (down, pods) =>
    `The pods have no readiness probe, so the rollout had ${down} of ${pods} nodes down at once.`,
  emptyDir: () => 'Each pod keeps its data in an emptyDir volume, which is deleted with the pod.',
});
