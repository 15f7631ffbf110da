/** The drawbacks of a configuration for which `check` has no rule. They decide close comparisons. */
import type { Version } from '../versions/version.ts';
import { versions } from '../versions/versions.ts';

export interface Liability {
  /** Such as `classic queue mirroring`. */
  readonly name: string;
  /** For a feature that RabbitMQ has removed: the first version without it. Null for a risk to messages. */
  readonly removedIn: string | null;
}

/** The choices of a configuration that can be liabilities. */
export interface ConfigurationChoices {
  readonly mirrorsQueues: boolean;
  readonly hasTransientQueues: boolean;
  /** True if `net_ticktime` is below RabbitMQ's default. */
  readonly lowersNetTicktime: boolean;
}

interface RemovableFeature {
  readonly name: string;
  readonly applies: (choices: ConfigurationChoices) => boolean;
  readonly isMissing: (version: Version) => boolean;
}

/** The drawback of a short `net_ticktime`: a shorter freeze is enough to partition the cluster (HAZ-14). */
export const SHORT_TICK = 'the risk that a brief freeze partitions the cluster';

const removableFeatures: readonly RemovableFeature[] = [
  {
    name: 'classic queue mirroring',
    applies: ({ mirrorsQueues }) => mirrorsQueues,
    isMissing: ({ mirrorsQueues }) => !mirrorsQueues,
  },
  {
    name: 'transient queues',
    applies: ({ hasTransientQueues }) => hasTransientQueues,
    isMissing: ({ defaults }) => defaults.deniedFeatures?.includes('transient_nonexcl_queues') === true,
  },
];

export function findLiabilities(choices: ConfigurationChoices): readonly Liability[] {
  return [
    ...(choices.lowersNetTicktime ? [{ name: SHORT_TICK, removedIn: null }] : []),
    ...removableFeatures
      .filter(({ applies, isMissing }) => applies(choices) && isMissing(versions.at(-1)!))
      .map(({ name, isMissing }) => ({ name, removedIn: versions.find(isMissing)!.name })),
  ];
}
