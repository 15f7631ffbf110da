/** The features that the benchmark combines, and the combinations of which no sound setup exists. */
import { frameworkNames } from '../../sim/scenario/frameworks/frameworks.ts';

/** The first value of each feature goes with the most others. */
export const featureValues = {
  queue: ['quorum', 'mirrored', 'stream'],
  release: ['3.10', '3.11', '3.12', '3.13', '4.0', '4.1', '4.2', '4.3'],
  retry: ['none', 'in_process', 'delay_queue', 'countdown', 'requeue', 'delayed_requeue', 'dead_letter_loop'],
  deadLetters: ['none', 'exchange', 'consumed', 'error_queue', 'undeclared_error_queue'],
  framework: ['none', ...frameworkNames],
  batch: [false, true],
  protocol: ['amqp091', 'mqtt', 'mqtt5', 'stomp', 'amqp10'],
  federation: ['none', 'queue', 'exchange'],
  shovel: [false, true],
  chain: [false, true],
  rpc: [false, true],
  haproxy: [false, true, 'pair'],
  zones: [false, true],
  kubernetes: [false, true],
} as const;

export type FeatureName = keyof typeof featureValues;
export type Features = { readonly [Name in FeatureName]: (typeof featureValues)[Name][number] };

type Condition = { readonly [Name in FeatureName]?: readonly Features[Name][] };

const { release: releases } = featureValues;
const before = (release: Features['release']) => releases.slice(0, releases.indexOf(release));
const from = (release: Features['release']) => releases.slice(releases.indexOf(release));

export function isSince({ release }: Features, first: Features['release']): boolean {
  return from(first).includes(release);
}

/** A combination is invalid if it has one of the listed values of every feature in a row. */
const EXCLUSIONS: readonly Condition[] = [
  // The release lacks it, or its model does.
  { queue: ['mirrored'], release: from('4.0') },
  { retry: ['delayed_requeue'], release: before('4.3') },
  { protocol: ['amqp10'], release: before('3.11') },
  { protocol: ['mqtt'], release: before('3.12') },
  { protocol: ['mqtt5'], release: before('3.13') },
  // Only quorum queues dead-letter at least once.
  { queue: ['mirrored', 'stream'], deadLetters: ['exchange', 'consumed'] },
  { queue: ['mirrored', 'stream'], retry: ['dead_letter_loop', 'delayed_requeue'] },
  // A stream redelivers nothing, and cannot be federated.
  { queue: ['stream'], retry: ['requeue'] },
  { queue: ['stream'], federation: ['queue'], shovel: [false] },
  { queue: ['stream'], framework: ['spring-cloud-stream', 'celery', 'masstransit', 'symfony'] },
  // Symfony polls, which no federation link reacts to. It also fails each redelivered message without an attempt.
  { framework: ['symfony'], federation: ['queue'], shovel: [false] },
  { framework: ['symfony'], retry: ['none', 'in_process', 'requeue', 'delayed_requeue'] },
  // From 4.0, a rejected message comes back from a dead-letter loop as a redelivery.
  { framework: ['symfony'], retry: ['dead_letter_loop'], release: from('4.0') },
  // It rejects the original of each retry, which a consumer of dead letters would process too.
  { framework: ['symfony'], deadLetters: ['consumed'] },
  // A failed message takes only one way out.
  {
    retry: ['dead_letter_loop'],
    deadLetters: ['exchange', 'consumed', 'error_queue', 'undeclared_error_queue'],
  },
  { retry: ['requeue', 'delayed_requeue'], deadLetters: ['error_queue', 'undeclared_error_queue'] },
];

/** False if the features chosen so far already rule out a sound setup. */
export function isAllowed(chosen: Partial<Features>): boolean {
  return !EXCLUSIONS.some((row) =>
    Object.entries<readonly unknown[]>(row).every(([name, values]) =>
      values.includes(chosen[name as FeatureName]),
    ),
  );
}
