/**
 * When the turns of an application with a rate are due. The first is due at its start. The times depend on nothing that
 * happens in a run, so the analysis can work them out again to tell a wait from the idle time between two turns.
 */
import type { RandomStream, RandomStreams } from './random.ts';
import { SECOND_US } from '../time.ts';

export interface Timetable {
  /** Turns are numbered from 0. */
  findDueUs(turn: number): number;
  /** The number of turns that are due before this time. */
  countBefore(timeUs: number): number;
  /** The time that lies so many turns after `timeUs`, or before it if `turns` is negative. */
  shiftUs(timeUs: number, turns: number): number;
}

/** `client` names the random stream, so that each client of a workload has arrivals of its own. */
export function createTimetable(
  plan: {
    readonly startUs: number;
    readonly ratePerSecond: number;
    readonly arrivals?: 'random' | undefined;
  },
  client: string,
  random: RandomStreams,
): Timetable {
  const { startUs, ratePerSecond, arrivals } = plan;
  return arrivals === 'random'
    ? new RandomTimetable(startUs, ratePerSecond, random.replay(`client/${client}/arrivals`))
    : new EvenTimetable(startUs, ratePerSecond);
}

/** Turn n is due at start + n/rate, rounded to the microsecond. */
class EvenTimetable implements Timetable {
  constructor(
    private readonly startUs: number,
    private readonly perSecond: number,
  ) {}

  findDueUs(turn: number): number {
    return this.startUs + Math.round((turn * SECOND_US) / this.perSecond);
  }

  countBefore(timeUs: number): number {
    let turns = Math.max(0, Math.floor(((timeUs - this.startUs) * this.perSecond) / SECOND_US) - 1);
    while (this.findDueUs(turns) < timeUs) turns += 1;
    return turns;
  }

  shiftUs(timeUs: number, turns: number): number {
    return timeUs + turns * (SECOND_US / this.perSecond);
  }
}

/** A Poisson process: the gaps between turns are independent, and exponentially distributed around 1/rate. */
class RandomTimetable implements Timetable {
  /** The turns that have been drawn so far. */
  private readonly duesUs: number[];

  constructor(
    startUs: number,
    private readonly perSecond: number,
    private readonly random: RandomStream,
  ) {
    this.duesUs = [startUs];
  }

  findDueUs(turn: number): number {
    while (this.duesUs.length <= turn) this.draw();
    return this.duesUs[Math.max(0, turn)]!;
  }

  countBefore(timeUs: number): number {
    const { duesUs } = this;
    while (duesUs.at(-1)! < timeUs) this.draw();
    let [low, high] = [0, duesUs.length - 1];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (duesUs[middle]! < timeUs) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  shiftUs(timeUs: number, turns: number): number {
    if (turns === 0) return timeUs;
    return this.findDueUs(turns + (turns > 0 ? this.countBefore(timeUs + 1) - 1 : this.countBefore(timeUs)));
  }

  /** No two turns share a microsecond, so a time identifies its turn. */
  private draw(): void {
    this.duesUs.push(
      this.duesUs.at(-1)! + Math.max(1, this.random.exponentialUs(SECOND_US / this.perSecond)),
    );
  }
}
