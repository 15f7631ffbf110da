/** What a scenario assumes because a cluster's files do not say it. Commands show these before their results. */
import { DELAY_HEADER } from '../../../rabbitmq/broker/routing/delayed-exchange.ts';
import { chooseVerb, formatShortList, quote, formatNounWithNames } from '../../../text/phrases.ts';
import { ASSUMED_DELAY_S } from './definition-routes.ts';
import { DEAD_LETTER_BACKLOG, isUntested, type QueueUse } from './queue-uses.ts';
import { parseVersion, formatVersion, type VersionNumber } from './broker-version.ts';
import { citeLine, type Guess } from './guess.ts';
import type { ClientOrigin } from './traffic.ts';
import type { ConfSetting } from './conf-file.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { findBootRefusals } from '../../../catalog/versions/boot-refusals.ts';
import type { ClientFailover } from '../failover-keys.ts';
import { isNodeSetting } from './yaml-settings.ts';

const NAMES_MAX = 3;

interface KnownClusterFacts {
  /** Null if no file names a version and no chart or operator has a default image. */
  readonly version: VersionNumber | null;
  /** The version that the scenario asks for. */
  readonly simulated: string;
  readonly isDefaultImage: boolean;
  /** True if the image tag does not fix the release series. */
  readonly isFloating: boolean;
  /** The type of the queue that stands in for those that were not found; null if there are some. */
  readonly standIn: 'quorum' | 'default' | null;
  readonly hasNodes: boolean;
  readonly queueUses: readonly QueueUse[];
  readonly refusedParts: readonly string[];
  readonly origins: readonly ClientOrigin[];
  readonly failover: ClientFailover | undefined;
  readonly settings: readonly ConfSetting[];
}

export function listGuesses(facts: KnownClusterFacts): readonly Guess[] {
  const { simulated, standIn, hasNodes, refusedParts } = facts;
  const ofVersion = describeVersionGuess(facts);
  const standInType = standIn === 'quorum' ? 'quorum queue' : 'queue of the default type';
  const guesses: readonly (Guess | false)[] = [
    ofVersion !== null && { kind: 'version', sentence: ofVersion, entry: `RabbitMQ ${simulated}` },
    !hasNodes && {
      kind: 'nodes',
      sentence: 'One node is assumed: no list of nodes was found.',
      entry: 'a single node',
    },
    standIn !== null && {
      kind: 'queues',
      sentence: `One ${standInType} is assumed: no queue definitions were found.`,
      entry: `an invented ${standInType}`,
    },
    refusedParts.length > 0 && describeOmission('refused', formatShortList(refusedParts, NAMES_MAX)),
  ];
  return [
    ...describeBootRefusals(simulated, facts.settings),
    ...guesses.filter((guess) => guess !== false),
    ...describeClients(facts.origins),
    ...describeFailover(facts),
    ...describeUses(facts.queueUses),
  ];
}

function describeOmission(kind: Guess['kind'], what: string): Guess {
  return {
    kind,
    sentence: `The scenario leaves out ${what}, which this version of RabbitMQ or the simulator refuses.`,
    entry: `a system without ${what}`,
  };
}

function describeBootRefusals(series: string, settings: readonly ConfSetting[]): readonly Guess[] {
  return findBootRefusals(series, settings).map(({ setting: { key, place }, reason }) => ({
    kind: 'boot',
    sentence: `RabbitMQ ${series} will not start with ${key}${place ? ` (${citeLine(place)})` : ''}, because ${reason}.`,
    entry: `a fix for ${key}, with which no node starts`,
  }));
}

const INVENTED_CLIENTS: Guess = {
  kind: 'clients',
  sentence:
    'Client behaviour is assumed: publishers use confirms and republish, and consumers acknowledge manually.',
  entry: 'invented clients that use confirms, republish and acknowledge manually',
};

function describeClients(origins: readonly ClientOrigin[]): readonly Guess[] {
  const needed = origins.filter(({ row }) => row.serves?.some(({ isActive }) => isActive));
  const recognised = needed.flatMap(({ code }) => code ?? []);
  if (recognised.length === 0) return [INVENTED_CLIENTS];
  const nameAll = (noun: string, names: readonly string[]): string =>
    formatNounWithNames(noun, [...new Set(names)]);
  const invented = groupBy(
    needed.filter(({ code }) => code === null),
    ({ role }) => role,
  );
  const traits = groupBy(
    recognised.flatMap(({ name, guessed }) => guessed.map((trait) => ({ name, trait }))),
    ({ trait }) => trait,
  );
  const refused = needed.flatMap(({ code, row }) => (code === null || row.isActive ? [] : code.name));
  const entries = [
    ...[...invented].map(
      ([role, own]) =>
        `an invented ${role} for ${nameAll(
          'queue',
          own.map(({ queue }) => queue),
        )}`,
    ),
    ...[...traits].map(
      ([trait, own]) =>
        `${trait} of ${nameAll(
          'client',
          own.map(({ name }) => name),
        )}`,
    ),
    'rates and routing',
  ];
  return [
    ...(refused.length === 0 ? [] : [describeOmission('clients', nameAll('client', refused))]),
    ...entries.map((entry): Guess => ({
      kind: 'clients',
      entry,
      sentence: `Not read from the code, so assumed: ${entry}.`,
    })),
  ];
}

function describeFailover({ failover, settings }: KnownClusterFacts): readonly Guess[] {
  const isGuessed = (fact: 'addresses' | 'reconnect'): boolean =>
    (failover?.[fact].origin ?? 'guessed') === 'guessed';
  const abilities = [
    isGuessed('reconnect') && 'reconnect',
    isGuessed('addresses') && settings.filter(isNodeSetting).length !== 1 && 'can reach every node',
  ].filter((each) => each !== false);
  return [
    abilities.length > 0 && `that clients ${abilities.join(' and ')}`,
    failover?.hasOtherClients === true && 'that the clients whose address was not read can reach every node',
    failover?.addresses.value === 'load_balancer' && 'that the load balancer reaches every running node',
  ].flatMap((entry) =>
    entry === false ? [] : { kind: 'clients', entry, sentence: `The scenario assumes ${entry}.` },
  );
}

function describeUses(uses: readonly QueueUse[]): readonly Guess[] {
  const describe = (
    applies: (use: QueueUse) => boolean,
    entry: string,
    ofOne: string,
    ofMany: string,
  ): readonly Guess[] => {
    const names = uses.filter(applies).map(({ name }) => name);
    if (names.length === 0) return [];
    const listed = formatShortList(names.map(quote), NAMES_MAX);
    return [
      {
        kind: 'clients',
        sentence: `${chooseVerb(names, ofOne, ofMany)}: ${listed}.`,
        entry: `${entry} ${listed}`,
      },
    ];
  };
  return [
    ...describe(
      (use) => use.role === 'delay' && !isUntested(use),
      'delayed messages in',
      'Assumed to be a delay queue, in which messages wait',
      'Assumed to be delay queues, in which messages wait',
    ),
    ...describe(
      ({ address }) => address?.headers?.[DELAY_HEADER] !== undefined,
      `a delay of ${ASSUMED_DELAY_S} s for`,
      `Assumed to get its messages from a delayed exchange after ${ASSUMED_DELAY_S} s`,
      `Assumed to get their messages from a delayed exchange after ${ASSUMED_DELAY_S} s`,
    ),
    ...describe(
      ({ backlog }) => backlog > 0,
      'dead letters in',
      `Assumed to hold up to ${DEAD_LETTER_BACKLOG} dead letters`,
      `Assumed to hold up to ${DEAD_LETTER_BACKLOG} dead letters each`,
    ),
    ...describe(
      isUntested,
      'no messages in',
      'Not tested, because it gets no messages',
      'Not tested, because they get no messages',
    ),
  ];
}

function describeVersionGuess({
  version,
  simulated,
  isDefaultImage,
  isFloating,
}: KnownClusterFacts): string | null {
  if (version === null)
    return `RabbitMQ ${simulated} is assumed: the version could not be determined from the files.`;
  if (isFloating) return `RabbitMQ ${simulated} is assumed: the image tag stands for the newest release.`;
  if (isDefaultImage)
    return `RabbitMQ ${simulated} is assumed, which is a guess: no image tag was found, and the default image depends on the version of the chart or operator.`;
  if (parseVersion(simulated) === version) return null;
  return `RabbitMQ ${formatVersion(version)} is not modelled, so it is treated as ${simulated}.`;
}
