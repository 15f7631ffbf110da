/**
 * The arguments and policy keys of each queue type. All names were read in the sources of each version
 * (`capabilities` of the queue types).
 */

export interface QueueTypeOptions {
  /** The arguments of the type's queues, in the order in which a second declaration is compared (BRK-12). */
  readonly queueArguments: readonly string[];
  readonly consumerArguments: readonly string[];
  /** Policy keys that the type does not support. A policy with one of them does not apply to queues of the type. */
  readonly unsupportedPolicyKeys: readonly string[];
}

/** The options by queue type. An argument of one type is refused by the other types. */
export interface QueueOptions extends Readonly<Record<'classic' | 'quorum' | 'stream', QueueTypeOptions>> {
  /** The values of `x-queue-leader-locator`. All but `client-local` mean `balanced`. */
  readonly leaderLocators: readonly string[];
}

/** A quorum queue needs both keys. With another `overflow`, it dead-letters at most once (QQ-25). */
export const AT_LEAST_ONCE_POLICY = { 'dead-letter-strategy': 'at-least-once', overflow: 'reject-publish' };
/** The same as queue arguments. */
export const AT_LEAST_ONCE_ARGUMENTS = Object.fromEntries(
  Object.entries(AT_LEAST_ONCE_POLICY).map(([key, value]) => [`x-${key}`, value]),
);

const splitWords = (text: string): readonly string[] => text.trim().split(/\s+/);

const mirroringKeys = splitWords(`
  ha-mode ha-params ha-sync-mode ha-promote-on-shutdown ha-promote-on-failure queue-master-locator`);
const streamKeys = splitWords('max-age stream-max-segment-size-bytes initial-cluster-size');

export const optionsOf310: QueueOptions = {
  leaderLocators: splitWords('client-local balanced random least-leaders'),
  classic: {
    queueArguments: splitWords(`
      x-expires x-message-ttl x-dead-letter-exchange x-dead-letter-routing-key x-max-length x-max-length-bytes
      x-max-priority x-overflow x-queue-mode x-queue-version x-single-active-consumer x-queue-type x-queue-master-locator`),
    consumerArguments: splitWords('x-cancel-on-ha-failover x-priority x-credit'),
    unsupportedPolicyKeys: [
      ...streamKeys,
      ...splitWords('queue-leader-locator delivery-limit dead-letter-strategy'),
    ],
  },
  quorum: {
    queueArguments: splitWords(`
      x-dead-letter-exchange x-dead-letter-routing-key x-dead-letter-strategy x-expires x-max-length x-max-length-bytes
      x-max-in-memory-length x-max-in-memory-bytes x-overflow x-single-active-consumer x-queue-type
      x-quorum-initial-group-size x-delivery-limit x-message-ttl x-queue-leader-locator`),
    consumerArguments: splitWords('x-priority x-credit'),
    unsupportedPolicyKeys: [...mirroringKeys, ...streamKeys, ...splitWords('max-priority queue-mode')],
  },
  stream: {
    queueArguments: splitWords(`
      x-max-length-bytes x-queue-type x-max-age x-stream-max-segment-size-bytes x-initial-cluster-size
      x-queue-leader-locator`),
    consumerArguments: splitWords('x-stream-offset x-credit'),
    unsupportedPolicyKeys: [
      ...mirroringKeys,
      ...splitWords(`
        expires message-ttl dead-letter-exchange dead-letter-routing-key dead-letter-strategy max-length
        max-in-memory-length max-in-memory-bytes max-priority overflow queue-mode delivery-limit`),
    ],
  },
};

export const optionsOf312: QueueOptions = {
  ...optionsOf310,
  classic: {
    ...optionsOf310.classic,
    unsupportedPolicyKeys: [
      ...optionsOf310.classic.unsupportedPolicyKeys,
      ...splitWords('max-in-memory-length max-in-memory-bytes target-group-size'),
    ],
  },
  stream: {
    ...optionsOf310.stream,
    unsupportedPolicyKeys: [...optionsOf310.stream.unsupportedPolicyKeys, 'target-group-size'],
  },
};

/** Since 4.0, classic queues have the same leader locator as the other types. */
export const optionsOf40: QueueOptions = {
  leaderLocators: [...optionsOf312.leaderLocators, 'min-masters'],
  classic: {
    queueArguments: [...optionsOf312.classic.queueArguments, 'x-queue-leader-locator'],
    consumerArguments: ['x-priority'],
    unsupportedPolicyKeys: optionsOf312.classic.unsupportedPolicyKeys.filter(
      (key) => key !== 'queue-leader-locator',
    ),
  },
  quorum: { ...optionsOf312.quorum, consumerArguments: ['x-priority'] },
  stream: {
    ...optionsOf312.stream,
    consumerArguments: splitWords('x-stream-offset x-stream-filter x-stream-match-unfiltered'),
  },
};

export const optionsOf42: QueueOptions = {
  ...optionsOf40,
  stream: {
    ...optionsOf40.stream,
    queueArguments: [...optionsOf40.stream.queueArguments, 'x-stream-filter-size-bytes'],
  },
};

export const optionsOf43: QueueOptions = {
  ...optionsOf42,
  quorum: {
    ...optionsOf42.quorum,
    queueArguments: [
      ...optionsOf42.quorum.queueArguments,
      ...splitWords(`
        x-consumer-disconnected-timeout x-consumer-timeout x-delayed-retry-type x-delayed-retry-min x-delayed-retry-max`),
    ],
    consumerArguments: splitWords('x-priority x-consumer-timeout'),
  },
};

/** Read in the development branch, eight weeks before the release. */
export const optionsOf44: QueueOptions = {
  ...optionsOf43,
  quorum: {
    ...optionsOf43.quorum,
    queueArguments: [...optionsOf43.quorum.queueArguments, 'x-member-placement-tag'],
  },
};
