/** What a capacity answer has guessed, left out or could not check. */
import { assessMemoryLimit } from '../../scenario/predictions/container-limit.ts';
import { computeNodeSizes } from '../../scenario/predictions/node-sizes.ts';
import { getVersion } from '../../catalog/versions/versions.ts';
import { isOldRelease } from '../../catalog/versions/old-releases/releases.ts';
import { listSeries } from '../../scenario/series.ts';
import {
  capitalise,
  chooseVerb,
  formatCounted,
  formatNounWithNames,
  list,
  quote,
  quoteFew,
  formatNumber,
} from '../../text/phrases.ts';
import { formatBytes, formatConfiguredBytes } from '../../output/words/bytes.ts';
import type { Assessment, ConsumerOutage } from './assess.ts';
import { findGreedyConsumers } from './classic-backlog.ts';
import { isCertain, NEARLY } from './fixes.ts';
import type { CapacityGuess, Setup } from './setup.ts';
import { findSafeguard } from './sizes.ts';
import { sumRates } from './traffic.ts';
import { formatForecast, formatRate } from './words.ts';

const GUESSED: Readonly<Record<CapacityGuess, string>> = {
  rate: 'publish rate',
  body: 'message size',
  memory: 'memory size',
  disk: 'disk size',
  host: "host's memory size",
};

/** `The publish rate and disk size are not known.` */
export function guessSentence(guesses: readonly CapacityGuess[]): string {
  return `The ${list(guesses.map((guess) => GUESSED[guess]))} ${chooseVerb(guesses, 'is', 'are')} not known.`;
}

/** The flags that replace these guesses. The host's size has none, because a setting makes it irrelevant. */
export function suggestFlags(guesses: readonly CapacityGuess[]): readonly string[] {
  return guesses.filter((guess) => guess !== 'host').map((guess) => `--${guess}`);
}

function listWatermarkCaveats({ scenario, guesses }: Setup): readonly string[] {
  const node = scenario.nodes.find((each) => findSafeguard(scenario, each) !== null);
  if (node === undefined) return [];
  const sizes = computeNodeSizes(scenario, node);
  const limit = formatConfiguredBytes(sizes.memory_bytes);
  const watermark = formatConfiguredBytes(sizes.memory_watermark_bytes);
  if (!assessMemoryLimit(scenario, node).isUnawareOfLimit)
    return [
      `The watermark (${watermark}) is not below the memory limit (${limit}), so no alarm prevents an OOM kill.`,
    ];
  const host = `${formatConfiguredBytes(sizes.total_memory_bytes)}${guesses.includes('host') ? ' assumed' : ''}`;
  return [
    `RabbitMQ is unaware of the memory limit of ${limit}, so its watermark follows the host's memory (${host}), and no alarm prevents an OOM kill.`,
  ];
}

function listGuessedValues({ scenario, publishers, guesses: all }: Setup): readonly string[] {
  const guesses = all.filter((guess) => guess !== 'host');
  if (guesses.length === 0) return all.length === 0 ? [] : [guessSentence(all)];
  const perSecond = publishers.reduce((sum, { count, ratePerSecond }) => sum + count * ratePerSecond!, 0);
  const memoryBytes = scenario.nodes
    .map((node) => computeNodeSizes(scenario, node))
    .find(({ assumed }) => assumed.includes('memory'));
  const values: Readonly<Record<Exclude<CapacityGuess, 'host'>, string>> = {
    rate: `${formatNumber(Number(perSecond.toPrecision(3)))} messages per second`,
    body: `bodies of ${formatBytes(Math.min(...publishers.map(({ bodyBytes }) => bodyBytes)))}`,
    memory: `${formatConfiguredBytes(memoryBytes?.memory_bytes ?? 0)} of memory`,
    disk: 'a disk that never fills',
  };
  const flags = list(suggestFlags(guesses));
  return [
    `${guessSentence(all)} This assumes ${list(guesses.map((guess) => values[guess]))}. Pass yours with ${flags}.`,
  ];
}

export function listCaveats(assessment: Assessment): readonly string[] {
  const { setup, outage } = assessment;
  if (outage === null) return setup.caveats;
  return [
    ...listWatermarkCaveats(setup),
    ...listGuessedValues(setup),
    ...setup.caveats,
    ...listVersionCaveats(setup),
    ...listQueueCaveats(assessment),
    ...mergeCaveats(outage),
    ...runCaveats(outage),
    ...listConsumerCaveats(assessment, outage),
    ...listServiceCaveats(outage),
  ];
}

function listServiceCaveats({ moved, unfollowed, delayQueues }: ConsumerOutage): readonly string[] {
  const queues = moved.map(({ queue }) => queue);
  return [
    ...(queues.length > 0
      ? [
          `Memory and disk were not simulated for the backlog that moves on to ${formatNounWithNames('queue', queues)}.`,
        ]
      : []),
    ...(delayQueues.length > 0
      ? [`The time to catch up does not include the delay in ${formatNounWithNames('queue', delayQueues)}.`]
      : []),
    ...(unfollowed.length > 0
      ? [`What services publish to ${formatNounWithNames('queue', unfollowed)} is left out.`]
      : []),
  ];
}

function listVersionCaveats({ scenario }: Setup): readonly string[] {
  const versions = scenario.nodes.map((node) => getVersion(node.rabbitmq ?? scenario.rabbitmq));
  const unmeasured = [
    ...listSeries(scenario).filter(isOldRelease),
    ...new Set(versions.filter(({ footprint }) => !footprint.isMeasured).map(({ name }) => name)),
  ];
  return [
    ...(scenario.isVersionAssumed === true
      ? [`RabbitMQ ${versions[0]!.name} is assumed: the scenario has no "rabbitmq:".`]
      : []),
    ...(unmeasured.length > 0
      ? [
          `Memory and disk were not measured on RabbitMQ ${list(unmeasured)}: the figures are those of its neighbours.`,
        ]
      : []),
  ];
}

function listQueueCaveats({ setup, inflows }: Assessment): readonly string[] {
  const routed = new Set(inflows.flatMap(({ publishers }) => publishers));
  const unrouted = setup.publishers.filter((each) => !routed.has(each)).map(({ name }) => name);
  const streams = inflows.filter(({ type }) => type === 'stream').map(({ queue }) => queue);
  const temporary = inflows
    .filter((each) => each.isTemporary && each.type !== 'stream')
    .map(({ queue }) => queue);
  return [
    ...(unrouted.length > 0
      ? [
          `No message of ${formatNounWithNames('publisher', unrouted)} reaches a queue, so that traffic takes no space.`,
        ]
      : []),
    ...(streams.length > 0
      ? [
          `The disk space of ${formatNounWithNames('stream', streams)} is computed, not simulated, and starts from the backlog in the input.`,
        ]
      : []),
    ...(temporary.length > 0
      ? [
          `${capitalise(formatNounWithNames('queue', temporary))} ${chooseVerb(temporary, 'is deleted with its', 'are deleted with their')} consumers, so those messages are lost instead of queued.`,
        ]
      : []),
  ];
}

function mergeCaveats({ asItIs: { run } }: ConsumerOutage): readonly string[] {
  const { queues = 0, into = 0 } = run.merge ?? {};
  return queues === 0
    ? []
    : [
        `To save time, ${formatCounted(queues, 'queue')} were merged into ${into} with the same total traffic, by type, nodes and limits.`,
      ];
}

function runCaveats({ asItIs, sized, backlogS }: ConsumerOutage): readonly string[] {
  const { run, plan, forecast, troubles: reachedLimits } = asItIs;
  // Without a length in the question, only the first limit is reported.
  const last = sized === null ? forecast.find(isCertain) : reachedLimits.findLast(isCertain);
  const lastS = last?.after_seconds ?? Infinity;
  const deadLetters = plan.limits.find(({ effect, afterS }) => effect === 'dead_letter' && afterS < backlogS);
  return [
    ...(run.obstacle === null || lastS <= run.reachedS * NEARLY
      ? []
      : [
          `Only the first ${formatForecast(run.reachedS)} were simulated, because ${run.obstacle}. Later times are projected.`,
        ]),
    ...(deadLetters === undefined
      ? []
      : [
          `Queue ${quote(deadLetters.inflow.queue)} dead-letters messages after ${formatForecast(deadLetters.afterS)}. They are counted as if they stayed in it.`,
        ]),
  ];
}

/** Above this rate, the broker's CPU or network may be the limit, which the simulator does not model. */
const DEMANDING_PER_SECOND = 10_000;

function listConsumerCaveats(assessment: Assessment, outage: ConsumerOutage): readonly string[] {
  const { inflows } = assessment;
  const { catchUps } = outage;
  const greedy = findGreedyConsumers(assessment, outage);
  const fastest = Math.max(
    sumRates(inflows, 'perSecond'),
    ...catchUps.map(
      ({ consumed_per_second: now, needed, consumers }) =>
        (now * (needed?.consumers ?? consumers)) / consumers,
    ),
  );
  return [
    ...(greedy.length > 0
      ? [
          `Without a prefetch limit, ${quoteFew(greedy, 'consumers')} can pull more of the backlog into the broker's memory than fits. That was not simulated.`,
        ]
      : []),
    ...(fastest > DEMANDING_PER_SECOND
      ? [`Whether the brokers can sustain ${formatRate(fastest)} was not checked: their CPU is not modelled.`]
      : []),
  ];
}
