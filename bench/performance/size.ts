/** Measures whole commands on large scenarios: how their cost grows, and what production sizes cost. */
import { measure, program, programIn } from '../shared/measure-command.ts';
import type { BenchmarkRow } from './row.ts';
import { agents, busy, day, definitions, dimensions } from './size-scenarios.ts';

/** Linear growth gives 10, and quadratic growth up to 100. */
const GROWTH_MAX = 13;
const MEMORY_GOAL_MIB = 500;

/** The smaller size of each dimension. It takes long enough to stand out from the start of the program. */
const sizes: { readonly [name in keyof typeof dimensions]: number } = {
  queues: 100,
  clients: 50,
  bindings: 1_000,
  faults: 50,
  minutes: 5,
};

/** For each dimension, what ten times the size costs in `run`, with causes, fixes and the report. */
export const growthRows = Object.entries(dimensions).map(([name, scenarioOf]) => (): BenchmarkRow[] => {
  const size = sizes[name as keyof typeof dimensions];
  const [small = Infinity, large = Infinity] = [size, 10 * size].map(
    (count) => measure(program, scenarioOf(count), withReport)?.cpuSeconds,
  );
  const growth = small === Infinity ? Infinity : large / small;
  return [
    {
      name: `${size} to ${10 * size} ${name}: ${small.toFixed(1)} to ${large.toFixed(1)} s, factor`,
      measured: growth.toFixed(1),
      required: `<= ${GROWTH_MAX}`,
      held: growth <= GROWTH_MAX,
    },
  ];
});

interface Command {
  readonly input: string;
  readonly words: readonly string[];
}

interface Case extends Command {
  readonly name: string;
  readonly goalSeconds: number;
  /** The same as a user runs it, with fixes and the report; absent if `words` leaves nothing out. */
  readonly wholeWords?: readonly string[];
  /** Earlier releases need up to hours, so they only do a sample: this share of the work, and a multiple of it. */
  readonly share: number;
  readonly sample: (multiple: number) => Command;
}

const withReport = ['run', 'input', '--report', 'report.html'];
const run = ['run', 'input', '--no-remedies'];
const find = ['find', '--definitions', 'input', '--nodes', 'mq1,mq2,mq3'];
const cases: readonly Case[] = [
  {
    name: '500/s for 24 h',
    goalSeconds: 10,
    input: day(86_400),
    words: [...run, '--fast-forward'],
    wholeWords: [...withReport, '--fast-forward'],
    share: 120 / 86_400,
    sample: (multiple) => ({ input: day(120 * multiple), words: run }),
  },
  {
    name: '20,000/s for 10 min',
    goalSeconds: 30,
    input: busy(600),
    words: [...run, '--fast-forward'],
    wholeWords: [...withReport, '--fast-forward'],
    share: 3 / 600,
    sample: (multiple) => ({ input: busy(3 * multiple, { failsOver: false }), words: run }),
  },
  {
    name: '3,000 queues, 2,000 clients',
    goalSeconds: 45,
    input: agents(1_000, 600),
    words: run,
    wholeWords: withReport,
    share: 30 / 1_000,
    sample: (multiple) => ({ input: agents(30 * multiple, 600), words: run }),
  },
  {
    name: 'find on 2,000 queues',
    goalSeconds: 120,
    input: definitions(2_000),
    words: find,
    // Four of 1,000 experiments on 40 of 2,000 queues. A shard neither minimises findings nor tests fixes.
    share: (4 / 1_000) * (40 / 2_000),
    sample: (multiple) => ({
      input: definitions(40),
      words: [...find, '--budget', String(4 * multiple), '--shard', '1/1', '--keep', 'kept.ndjson'],
    }),
  },
];

/** `previous` is the checkout or the `main.cjs` of an earlier release, whose cost is then extrapolated. */
export function productionRows(
  command: 'run' | 'find',
  previous: string | undefined,
): readonly (() => BenchmarkRow[])[] {
  const earlier = previous === undefined ? null : programIn(previous);
  const selected = cases.filter(({ words }) => words[0] === command);
  return selected.map((each) => () => {
    const { name, input, words, wholeWords, goalSeconds } = each;
    const row = (what: string, value: number | undefined, goal = Infinity, mark = ''): BenchmarkRow => ({
      name: `${name}: ${what}`,
      measured: value === undefined ? 'stopped' : `${mark}${value.toFixed(value < 100 ? 1 : 0)}`,
      required: goal === Infinity ? '' : `<= ${goal}`,
      held: value !== undefined && value <= goal,
    });
    const now = measure(program, input, words);
    const rows = [
      row('CPU time, s', now?.cpuSeconds, goalSeconds),
      row('memory, MiB', now?.peakMiB, MEMORY_GOAL_MIB),
    ];
    if (wholeWords !== undefined) {
      const whole = measure(program, input, wholeWords);
      rows.push(row('with fixes and report, s', whole?.cpuSeconds), row('the same, MiB', whole?.peakMiB));
    }
    if (earlier === null) return rows;
    const seconds = extrapolatedSeconds(earlier, each);
    return [
      ...rows,
      row('previous, extrapolated, s', seconds, Infinity, '~'),
      row('speedup, extrapolated', seconds && now ? seconds / now.cpuSeconds : undefined, Infinity, '~'),
    ];
  });
}

/** The larger sample, as a multiple of the smaller. */
const SAMPLE_MULTIPLE = 4;

/** Continues the line through two samples, which leaves out the start. It is too low for work that grows faster. */
function extrapolatedSeconds(main: string, { share, sample }: Case): number | undefined {
  const [small, large] = [1, SAMPLE_MULTIPLE].map((multiple) => {
    const { input, words } = sample(multiple);
    return measure(main, input, words)?.cpuSeconds;
  });
  if (small === undefined || large === undefined) return undefined;
  return small + ((large - small) / (SAMPLE_MULTIPLE - 1)) * (1 / share - 1);
}
