/** Measures the exact engine on each queue type at an everyday rate, and a short run, through the whole command. */
import { readFileSync } from 'node:fs';
import { inCalibrationEvents, median } from './calibration.ts';
import { measure, program, programIn } from '../shared/measure-command.ts';
import type { BenchmarkRow } from './row.ts';

const ROUNDS = 3;
const SHORT_ROUNDS = 9;
const PER_SECOND = 500;
const SECONDS = 300;
const MESSAGES = PER_SECOND * SECONDS;
/** Leaves room for noise between two runs. */
const SPEEDUP_MIN = 0.95;

interface QueueType {
  readonly name: string;
  readonly settings: string;
  /** The most that a message may cost, in calibration events: about a third above the measured cost. */
  readonly costMax: number;
}

const onVersion4 = (type: string): string => `rabbitmq: "4.2"
queues: [{ name: orders, declare_on: rabbit1, arguments: { x-queue-type: ${type} } }]`;

const types: readonly QueueType[] = [
  { name: 'quorum', settings: onVersion4('quorum'), costMax: 200 },
  { name: 'classic', settings: onVersion4('classic'), costMax: 105 },
  { name: 'stream', settings: onVersion4('stream'), costMax: 190 },
  {
    name: 'mirrored',
    settings: `rabbitmq: "3.10"
policies: [{ name: ha-all, pattern: orders, definition: { ha-mode: all } }]
queues: [{ name: orders, declare_on: rabbit1 }]`,
    costMax: 190,
  },
];

/** The queue, its publisher and its consumer are on different nodes. */
const buildScenario = ({ name, settings }: QueueType): string => `name: ${name}
nodes: [rabbit1, rabbit2, rabbit3]
${settings}
workloads:
  - name: shop
    publish: { routing_key: orders, via: rabbit2, rate: ${PER_SECOND}/s, messages: ${MESSAGES}, confirms: true, start: 1s, stop: ${SECONDS + 2}s }
  - name: warehouse
    consume: { queue: orders, via: rabbit3, prefetch: 50 }
expect:
  messages: { confirmed: ${MESSAGES}, acked: ${MESSAGES} }
`;

/** `previous` is an earlier release, which then takes turns with this one. */
export function queueTypeRows(previous: string | undefined): readonly (() => BenchmarkRow[])[] {
  const earlier = previous === undefined ? null : programIn(previous);
  const typeRows = types.map((type) => (): BenchmarkRow[] => {
    const rounds = Array.from({ length: ROUNDS }, () => {
      const round = runBoth(buildScenario(type), earlier);
      return { cost: inCalibrationEvents(round.seconds / MESSAGES), ...round };
    });
    const cost = median(rounds.map((round) => round.cost));
    return [
      compareRounds(`${type.name}: messages per CPU second`, rounds, (seconds) =>
        (MESSAGES / seconds).toFixed(0),
      ),
      {
        name: `${type.name}: calibration events per message`,
        measured: cost.toFixed(0),
        required: `<= ${type.costMax}`,
        held: cost <= type.costMax,
      },
    ];
  });
  return [...typeRows, () => shortRunRows(earlier)];
}

function shortRunRows(earlier: string | null): BenchmarkRow[] {
  const scenario = readFileSync('scenarios/partitions/autoheal-staggered-heal.yaml', 'utf8');
  const rounds = Array.from({ length: SHORT_ROUNDS }, () => runBoth(scenario, earlier));
  return [compareRounds('a short run: CPU time, s', rounds, (seconds) => seconds.toFixed(2))];
}

interface Round {
  readonly seconds: number;
  /** Null without an earlier release. */
  readonly earlierSeconds: number | null;
}

function runBoth(scenario: string, earlier: string | null): Round {
  const seconds = cpuSeconds(program, scenario);
  return { seconds, earlierSeconds: earlier === null ? null : cpuSeconds(earlier, scenario) };
}

function cpuSeconds(main: string, scenario: string): number {
  const usage = measure(main, scenario, ['run', 'input', '--no-remedies']);
  // A run that handles fewer messages must not count as faster.
  if (usage?.status !== 0) throw new Error(`${main} did not meet the expectations of:\n${scenario}`);
  return usage.cpuSeconds;
}

/** The ratio is the median over pairs of runs, so that a busy machine slows both. */
function compareRounds(
  name: string,
  rounds: readonly Round[],
  format: (seconds: number) => string,
): BenchmarkRow {
  const measured = format(median(rounds.map(({ seconds }) => seconds)));
  const earlier = rounds.flatMap(({ earlierSeconds }) => earlierSeconds ?? []);
  if (earlier.length === 0) return { name, measured, required: '', held: true };
  const speedup = median(earlier.map((seconds, nth) => seconds / rounds[nth]!.seconds));
  return {
    name,
    measured,
    previous: format(median(earlier)),
    ratio: speedup.toFixed(2),
    required: `>= ${SPEEDUP_MIN}`,
    held: speedup >= SPEEDUP_MIN,
  };
}
