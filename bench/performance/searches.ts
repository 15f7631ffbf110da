/** Measures searches as whole commands, including start-up. */
import { median } from './calibration.ts';
import { measure, program, programIn } from '../shared/measure-command.ts';
import type { BenchmarkRow } from './row.ts';

const ROUNDS = 3;
const EXPERIMENTS = 40;
/** Leaves room for noise between two runs. */
const SPEEDUP_MIN = 0.9;

const writeScenario = (consume: string, chaos: string): string => `name: search
rabbitmq: "4.2"
nodes: [rabbit1, rabbit2, rabbit3]
queues: [{ name: orders, arguments: { x-queue-type: quorum } }]
workloads:
  - name: shop
    publish: { routing_key: orders, via: [rabbit1, rabbit2, rabbit3], rate: 10/s, stop: 2m, confirms: true, republish_unconfirmed: true }
  - name: warehouse
    consume: { queue: orders, via: [rabbit2, rabbit3, rabbit1], ${consume} }
${chaos}`;

interface SearchCase {
  readonly name: string;
  readonly scenario: string;
  readonly words: readonly string[];
  /** The limit for a search whose work differs between releases, so that their ratio cannot be one. */
  readonly secondsMax?: number;
}

const searches: readonly SearchCase[] = [
  {
    // Nothing is found in a sound cluster, so every release makes the same experiments and nothing else.
    name: `find, ${EXPERIMENTS} experiments`,
    scenario: writeScenario('prefetch: 10', ''),
    words: ['find', 'input', '--budget', String(EXPERIMENTS)],
  },
  {
    // Releases choose their own trials, so this compares the time until the answer.
    name: 'a fix for 2 min at 10 messages/s',
    scenario: writeScenario(
      'prefetch: 10, ack: auto, processing_time: 150ms',
      'chaos: [{ at: 60s, kill_client: warehouse }]\n',
    ),
    words: ['run', 'input'],
    secondsMax: 5,
  },
];

/** `previous` is an earlier release, which then takes turns with this one. */
export function listSearchRows(previous: string | undefined): readonly (() => BenchmarkRow[])[] {
  const earlier = previous === undefined ? null : programIn(previous);
  return searches.map((search) => (): BenchmarkRow[] => {
    const rounds = Array.from({ length: ROUNDS }, () => ({
      own: measureSeconds(program, search),
      other: earlier === null ? Number.NaN : measureSeconds(earlier, search),
    }));
    const { name, secondsMax } = search;
    const seconds = median(rounds.map(({ own }) => own));
    const row: BenchmarkRow = {
      name: `${name}: CPU time, s`,
      measured: seconds.toFixed(1),
      required: secondsMax === undefined ? '' : `<= ${secondsMax}`,
      held: seconds <= (secondsMax ?? Infinity),
    };
    if (earlier === null) return [row];
    const speedup = median(rounds.map(({ own, other }) => other / own));
    return [
      {
        ...row,
        previous: median(rounds.map(({ other }) => other)).toFixed(1),
        ratio: speedup.toFixed(2),
        ...(secondsMax === undefined && { required: `>= ${SPEEDUP_MIN}`, held: speedup >= SPEEDUP_MIN }),
      },
    ];
  });
}

function measureSeconds(main: string, { name, scenario, words }: SearchCase): number {
  const usage = measure(main, scenario, words);
  if (usage === null) throw new Error(`${main} did not finish: ${name}`);
  return usage.cpuSeconds;
}
