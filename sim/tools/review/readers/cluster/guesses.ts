/** What a scenario assumes because a cluster's files do not say it. Commands show these before their results. */
import { chooseVerb, formatShortList, quote } from '../../../../core/public/wording.ts';
import { DEAD_LETTER_BACKLOG, isUntested, type QueueUse } from './queue-uses.ts';
import { parseVersion, formatVersion, type VersionNumber } from './broker-version.ts';
import { chooseModelledVersion } from './write-scenario.ts';

const NAMES_MAX = 3;

export interface Guess {
  readonly kind: 'version' | 'nodes' | 'queues' | 'clients';
  readonly sentence: string;
}

interface KnownClusterFacts {
  /** Null if no file names a version and no chart or operator has a default image. */
  readonly version: VersionNumber | null;
  readonly isDefaultImage: boolean;
  /** True if the image tag does not fix the release series. */
  readonly isFloating: boolean;
  readonly hasDefinitions: boolean;
  readonly hasNodes: boolean;
  readonly queueUses: readonly QueueUse[];
}

export function listGuesses({
  version,
  isDefaultImage,
  isFloating,
  hasDefinitions,
  hasNodes,
  queueUses,
}: KnownClusterFacts): readonly Guess[] {
  const sentences: readonly (readonly [Guess['kind'], string | null])[] = [
    ['version', describeVersionGuess(version, isDefaultImage, isFloating)],
    ['nodes', hasNodes ? null : 'One node is assumed: no list of nodes was found.'],
    ['queues', hasDefinitions ? null : 'One quorum queue is assumed: no queue definitions were found.'],
    [
      'clients',
      'Client behaviour is assumed: publishers use confirms, consumers acknowledge manually, and all clients reconnect.',
    ],
    ...describeUses(queueUses).map((sentence) => ['clients', sentence] as const),
  ];
  return sentences.flatMap(([kind, sentence]) => (sentence === null ? [] : [{ kind, sentence }]));
}

function describeUses(uses: readonly QueueUse[]): readonly string[] {
  const describe = (
    applies: (use: QueueUse) => boolean,
    ofOne: string,
    ofMany: string,
  ): readonly string[] => {
    const names = uses.filter(applies).map(({ name }) => name);
    return names.length === 0
      ? []
      : [`${chooseVerb(names, ofOne, ofMany)}: ${formatShortList(names.map(quote), NAMES_MAX)}.`];
  };
  return [
    ...describe(
      (use) => use.role === 'delay' && !isUntested(use),
      'Assumed to be a delay queue, in which messages wait',
      'Assumed to be delay queues, in which messages wait',
    ),
    ...describe(
      ({ backlog }) => backlog > 0,
      `Assumed to hold up to ${DEAD_LETTER_BACKLOG} dead letters`,
      `Assumed to hold up to ${DEAD_LETTER_BACKLOG} dead letters each`,
    ),
    ...describe(
      isUntested,
      'Not tested, because it gets no messages',
      'Not tested, because they get no messages',
    ),
  ];
}

function describeVersionGuess(
  version: VersionNumber | null,
  isDefaultImage: boolean,
  isFloating: boolean,
): string | null {
  const simulated = chooseModelledVersion(version);
  if (version === null)
    return `RabbitMQ ${simulated} is assumed: the version could not be determined from the files.`;
  if (isFloating) return `RabbitMQ ${simulated} is assumed: the image tag stands for the newest release.`;
  if (isDefaultImage)
    return `RabbitMQ ${simulated} is assumed, which is a guess: no image tag was found, and the default image depends on the version of the chart or operator.`;
  if (parseVersion(simulated) === version) return null;
  return `RabbitMQ ${formatVersion(version)} is not modelled, so it is treated as ${simulated}.`;
}
