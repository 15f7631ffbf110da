/** Decides whether the simulator agrees with a real broker on programs, and shrinks those on which it does not. */
import pMap from 'p-map';
import { type Divergence, findDivergence } from './compare.ts';
import { STAYS_BUSY } from './execute.ts';
import {
  isTable,
  type Program,
  type ProgramStep,
  type ProgramTrace,
  usesConsumerTimeout,
} from './program.ts';
import type { TraceRecorder } from './recorder.ts';
import { simulateProgram } from './simulated-broker.ts';

/** The number of programs that share the real broker. With 125, each one cost half as much again. */
export const CONCURRENCY = 24;
const SCHEDULES = 60;
/** Random schedules rarely slow down one process alone, so the first ones of a step each get a turn. */
const STALLS = 16;
/** Fields without which a step would mean something else. */
const ESSENTIAL_FIELD =
  /^(?:do|on|body|name|pattern|queue|exchange\w*|source|destination|position|\w+Tag|\w+-(?:uri|queue|delay))$/;

export interface ProgramComparison {
  readonly program: Program;
  readonly real: ProgramTrace;
  readonly simulated: ProgramTrace;
  readonly divergence: Divergence | undefined;
  /** True if two real runs differ, or its messages circle for ever. Such a program proves nothing. */
  readonly isDiscarded: boolean;
}

export class ProgramJudge {
  constructor(
    private readonly version: string,
    private readonly recorder: Pick<TraceRecorder, 'record'>,
  ) {}

  /** Returns the comparisons in the order of the programs. Only a program that diverges gets a second real run. */
  async compareAll(programs: readonly Program[]): Promise<readonly ProgramComparison[]> {
    const recorded = await this.recordAll(programs, 1);
    const first = await pMap(programs, (program) => this.compare(program, recorded.get(program)!), {
      concurrency: 1,
    });
    const diverging = first
      .filter(({ divergence }) => divergence !== undefined)
      .map(({ program }) => program);
    const again = await this.recordAll(diverging, 2);
    return first.map((one) => {
      const isUnstable = !isRepeatedBy(one, again.get(one.program) ?? one.real);
      return { ...one, isDiscarded: one.isDiscarded || isUnstable };
    });
  }

  /** True if the simulator repeats the whole real trace when its processes are scheduled in another order. */
  async isRace({ program, real, divergence }: ProgramComparison): Promise<boolean> {
    const divergingStep = divergence?.stepIndex ?? 0;
    const listStalls = (stepIndex: number) =>
      Array.from({ length: STALLS }, (_, nth) => ({ stall: { stepIndex, nth } }));
    const orders = [
      ...listStalls(divergingStep),
      ...Array.from({ length: SCHEDULES }, (_, nth) => ({ schedule: nth + 1 })),
      // The order in which messages reached a queue only shows when they leave it.
      ...Array.from({ length: divergingStep }, (_, stepIndex) => listStalls(stepIndex)).flat(),
    ];
    for (const order of orders) {
      const simulated = await simulateProgram(program, this.version, { stepLimit: real.length, ...order });
      if (findDivergence(real, simulated) === undefined) return true;
    }
    return false;
  }

  /** Removes steps, and then fields, for as long as the same divergence remains. */
  async shrink(found: ProgramComparison): Promise<ProgramComparison> {
    let best = found;
    const keepIfDiverging = async (program: Program): Promise<void> => {
      const tried = await this.compare(program, await this.recorder.record(program, 1));
      if (!tried.isDiscarded && tried.divergence?.signature === found.divergence?.signature) best = tried;
    };
    await keepIfDiverging(best.program.slice(0, found.divergence!.stepIndex + 1));
    for (const size of [6, 2, 1])
      for (let start = best.program.length - size; start >= 0; start -= size)
        await keepIfDiverging(best.program.toSpliced(start, size));
    for (const [index, step] of best.program.entries())
      for (const path of listOptionalFields(step))
        await keepIfDiverging(best.program.with(index, omitField(best.program[index], path) as ProgramStep));
    const again = await this.recorder.record(best.program, 2);
    return isRepeatedBy(best, again) ? best : found;
  }

  private async recordAll(
    programs: readonly Program[],
    attempt: number,
  ): Promise<Map<Program, ProgramTrace>> {
    // Programs that need the same slow barrier run together, so that many share it.
    const rank = (program: Program): number =>
      Number(usesConsumerTimeout(program)) + 2 * Number(program.some((step) => step.do === 'restart'));
    const quick = programs.filter((program) => rank(program) === 0);
    const slow = programs.filter((program) => rank(program) > 0).toSorted((a, b) => rank(a) - rank(b));
    const record = async (program: Program) =>
      [program, await this.recorder.record(program, attempt)] as const;
    return new Map([
      ...(await pMap(quick, record, { concurrency: CONCURRENCY })),
      ...(await pMap(slow, record, { concurrency: 3 * CONCURRENCY })),
    ]);
  }

  /** A program whose messages circle for ever is compared up to that step. It can diverge, but it cannot agree. */
  private async compare(program: Program, recorded: ProgramTrace): Promise<ProgramComparison> {
    const circles = recorded.at(-1)?.['stuck']?.includes(STAYS_BUSY) === true;
    const real = circles ? recorded.slice(0, -1) : recorded;
    const simulated = await simulateProgram(program, this.version, {
      stepLimit: circles ? real.length : undefined,
    });
    const divergence = findDivergence(real, simulated);
    return { program, real, simulated, divergence, isDiscarded: circles && divergence === undefined };
  }
}

/** What two real runs do after the divergence cannot excuse it. */
function isRepeatedBy({ real, divergence }: ProgramComparison, again: ProgramTrace): boolean {
  const stepCount = divergence === undefined ? real.length : divergence.stepIndex + 1;
  return findDivergence(real.slice(0, stepCount), again.slice(0, stepCount)) === undefined;
}

function listOptionalFields(table: object): readonly (readonly string[])[] {
  return Object.entries(table).flatMap(([key, value]) => {
    if (isTable(value)) return listOptionalFields(value).map((path) => [key, ...path]);
    return ESSENTIAL_FIELD.test(key) ? [] : [[key]];
  });
}

function omitField(table: unknown, [key = '', ...rest]: readonly string[]): unknown {
  const { [key]: value, ...others } = table as Record<string, unknown>;
  return rest.length === 0 ? others : { ...others, [key]: omitField(value, rest) };
}
