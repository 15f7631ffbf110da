/** The timetable of each publisher and RPC caller that has a rate, as the client itself follows it. */
import { createTimetable, type Timetable } from '../../../kernel/timetable.ts';
import type { RandomStreams } from '../../../kernel/random.ts';
import type { Workload } from '../../../scenario/model.ts';
import { getWorkloadClients } from '../../../scenario/workload-clients.ts';
import { isOriginator } from '../../../scenario/workload-roles.ts';

/** By client. */
export type Timetables = ReadonlyMap<string, Timetable>;

export function createTimetables(workloads: readonly Workload[], random: RandomStreams): Timetables {
  const timetables = new Map<string, Timetable>();
  for (const workload of workloads.filter(isOriginator)) {
    const { ratePerSecond } = workload;
    if (ratePerSecond === null) continue;
    const plan = { ...workload, ratePerSecond };
    for (const { name } of getWorkloadClients(workload))
      timetables.set(name, createTimetable(plan, name, random));
  }
  return timetables;
}
