/**
 * Adds faults to a scenario. Publishers work until a little after the end of the last fault, so that its effects show,
 * and then stop, so that no useless time is simulated. The loader itself reads the rows of all faults, once.
 */
import type { Data } from '../../scenario/text/document.ts';
import { fixSettle } from '../../scenario/queries/planned-size.ts';
import type { ChaosRow, Scenario, Workload } from '../../scenario/model.ts';
import { findRetiredClients } from '../../scenario/queries/retired-clients.ts';
import { UNSET } from '../../scenario/settings/setting.ts';
import { formatTime } from '../../scenario/units.ts';
import { isMap, readRows, formatSeconds, formatDraft, setKeys, type Draft } from '../../fixes/edits/draft.ts';
import type { Change } from '../../fixes/edits/change.ts';
import { reread, toScenarioData } from '../../fixes/edits/reread.ts';
import type { Fault, FaultStep } from '../../faults/fault.ts';
import { describeRole } from '../../scenario/workload-roles.ts';
import { SECOND_US } from '../../time.ts';

export interface TimedFault {
  readonly fault: Fault;
  readonly atUs: number;
}

/** Time after the start of the clients until they work steadily. */
const SETTLED_US = 5 * SECOND_US;
/** Time after the last fault for which publishers go on. */
const AFTERMATH_US = 10 * SECOND_US;
/**
 * Time in which everything recovers that can recover by itself: heartbeats, boots that wait for other nodes. Time
 * without events costs nothing.
 */
const RECOVERY_US = 300 * SECOND_US;
/** Distance between two faults while their rows are read together. The effects of a fault end long before the next. */
const APART_US = 10_000 * SECOND_US;

/** Time at which all clients of the scenario work steadily. */
export function computeSettledUs({ workloads }: Scenario): number {
  const startsUs = workloads.map((each) => each.startUs).filter((us) => us < 30 * SECOND_US);
  return Math.max(0, ...startsUs) + SETTLED_US;
}

export class Stage {
  private readonly rows = new Map<Fault, readonly ChaosRow[]>();
  private readonly retired: ReadonlySet<string>;
  private readonly certainUs: number;

  /** Reads the rows of these faults together. Rows of other faults are read when they are needed. */
  constructor(
    readonly scenario: Scenario,
    faults: readonly Fault[],
  ) {
    this.retired = findRetiredClients(scenario);
    this.certainUs = Math.max(
      0,
      ...scenario.chaos.map(({ when, forUs }) => (when.kind === 'at' ? when.atUs : 0) + (forUs ?? 0)),
    );
    this.read(faults);
  }

  /** The scenario with these faults, each at its time. Its traffic lasts at least until `untilUs`. */
  with(placed: readonly TimedFault[], untilUs = 0): Scenario {
    const { scenario } = this;
    this.read(placed.map(({ fault }) => fault).filter((fault) => !this.rows.has(fault)));
    const overUs = Math.max(
      untilUs,
      this.certainUs,
      ...placed.map(({ fault, atUs }) => atUs + fault.lastsUs),
    );
    const stopUs = overUs + AFTERMATH_US;
    const rows = placed.flatMap(({ fault, atUs }) =>
      (this.rows.get(fault) ?? []).map((row) => ({ ...row, when: delayTime(row.when, atUs) })),
    );
    return {
      ...fixSettle(scenario, Math.max(scenario.settleUs, RECOVERY_US)),
      chaos: [...scenario.chaos, ...rows].map((row, index) => ({ ...row, index })),
      workloads: scenario.workloads.map((workload) => this.stopped(workload, stopUs)),
    };
  }

  /** The same as data, from which a small file is made. `events` are groups of `chaos` rows that belong together. */
  buildDraft(placed: readonly TimedFault[]): {
    readonly draft: Draft;
    readonly events: readonly (readonly Data[])[];
  } {
    const own = toScenarioData(this.scenario);
    const events = [
      ...readRows(own, 'chaos').map((row) => [row]),
      ...placed.map(({ fault, atUs }) => fault.steps.map((step) => writeStep(step, atUs))),
    ];
    const { workloads, settleUs } = this.with(placed);
    const stops = new Map(workloads.map(({ name, stopUs }) => [name, stopUs]));
    const draft = setKeys(own, {
      ...Object.fromEntries(leftBehind.map((key) => [key, undefined])),
      workloads: readRows(own, 'workloads').map((row) => applyStops(row, stops)),
      chaos: events.length === 0 ? undefined : events.flat(),
      settle: formatSeconds(settleUs),
    });
    return { draft, events };
  }

  /** The same as overrides of the user's scenario. */
  changesFor(placed: readonly TimedFault[], untilUs = 0): readonly Change[] {
    const { workloads, settleUs } = this.with(placed, untilUs);
    return [
      ...placed.flatMap(({ fault, atUs }) =>
        fault.steps.map((step) => ({ path: 'chaos.+', value: writeStep(step, atUs) })),
      ),
      ...workloads.flatMap(({ name, kind, stopUs }, nth) =>
        (stopUs ?? this.scenario.workloads[nth]!.stopUs) === null
          ? []
          : {
              path: `workloads.${name}.${kind}.stop`,
              value: stopUs === null ? UNSET : formatSeconds(stopUs),
            },
      ),
      { path: 'settle', value: formatSeconds(settleUs) },
    ];
  }

  /** The scenario with these faults as the text of a file. */
  getText(placed: readonly TimedFault[]): string {
    return formatDraft({ name: 'broken', seed: this.scenario.seed, ...this.buildDraft(placed).draft });
  }

  /** Lets a publisher work until `stopUs`, and a consumer until the run ends. Retired clients keep their stops. */
  private stopped(workload: Workload, stopUs: number): Workload {
    const { originates, intake } = describeRole(workload);
    if (this.retired.has(workload.name) || (workload.stopUs === null && !originates)) return workload;
    return { ...workload, stopUs: intake === null ? stopUs : null };
  }

  private read(all: readonly Fault[]): void {
    for (const fault of all) {
      const { loaded } = fault;
      if (loaded !== undefined)
        this.rows.set(
          fault,
          loaded.rows.map((row) => ({ ...row, when: delayTime(row.when, -loaded.atUs) })),
        );
    }
    const faults = all.filter(({ loaded }) => loaded === undefined);
    if (faults.length === 0) return;
    const written = faults.flatMap(({ steps }, nth) =>
      steps.map(({ afterUs, row }) => ({ at: formatTime(nth * APART_US + afterUs), ...row })),
    );
    const { chaos } = reread(this.scenario, [{ path: 'chaos', value: written }]);
    let next = 0;
    faults.forEach((fault, nth) => {
      const own = chaos.slice(next, next + fault.steps.length);
      next += fault.steps.length;
      this.rows.set(
        fault,
        own.map((row) => ({ ...row, when: delayTime(row.when, -nth * APART_US) })),
      );
    });
  }
}

/** A step that waits for an event has no time. */
function writeStep({ afterUs, row }: FaultStep, atUs: number): Data {
  return 'after' in row ? row : { at: formatSeconds(atUs + afterUs), ...row };
}

/** Keys that describe the file and its runs. They are left out. */
const leftBehind = ['name', 'description', 'seed', 'seeds', 'matrix', 'definitions', 'limits'];

function applyStops(row: Data, stops: ReadonlyMap<string, number | null>): Data {
  if (!isMap(row)) return row;
  const { name } = row;
  const stopUs = typeof name === 'string' ? stops.get(name) : undefined;
  if (stopUs === undefined) return row;
  const stop = stopUs === null ? undefined : formatSeconds(stopUs);
  return Object.fromEntries(
    Object.entries(row).map(([key, value]) => [key, isMap(value) ? setKeys(value, { stop }) : value]),
  );
}

function delayTime(when: ChaosRow['when'], byUs: number): ChaosRow['when'] {
  return when.kind === 'at' ? { ...when, atUs: when.atUs + byUs } : when;
}
