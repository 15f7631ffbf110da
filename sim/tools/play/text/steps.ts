/** The steps of `chaos` as the page shows them: outages, their times, and the faults that can be added. */
import { formatTime } from '../../../scenario/units.ts';
import type { FieldTable } from '../../../scenario/model.ts';
import type { ChaosStep } from '../../adapters/playground/chaos-steps.ts';
import { setValues } from '../../adapters/playground/rewrite.ts';

/** A step with the steps that end it. An outage may have several rows in the file. */
export interface OutageSteps {
  readonly step: ChaosStep;
  /** The steps that end this step and no other, in the order of time. They move with it. */
  readonly endings: readonly ChaosStep[];
  /** The step that finally ends the outage. Null if its own `for` ends it, an event, or nothing. */
  readonly endedBy: ChaosStep | null;
}

/** The outage that begins with the step at this index. Undefined if there is no such step. */
export function findOutage(steps: readonly ChaosStep[], index: number): OutageSteps | undefined {
  const step = steps[index];
  if (step === undefined) return undefined;
  const endings = step.endings.map((each) => steps[each]!);
  const isShared = (ending: ChaosStep): boolean =>
    steps.some((other) => other !== step && other.endings.includes(ending.index));
  const endedBy = endings.findLast(({ atUs }) => atUs !== null) ?? null;
  return { step, endings: endings.filter((ending) => !isShared(ending)), endedBy };
}

/** The moment at which an outage ends. A fault that nothing ends lasts until `runEndUs`. */
export function findOutageEndUs({ step, endedBy }: OutageSteps, runEndUs: number): number {
  const atUs = step.atUs ?? 0;
  if (step.forUs !== null) return atUs + step.forUs;
  return endedBy?.atUs ?? (step.takesFor ? runEndUs : atUs);
}

/**
 * The index in `latest` of a step that was drawn from an earlier text. Null if the step is gone. Outcomes arrive late,
 * so steps may have been moved, added or removed since.
 */
export function locateStep(
  drawn: readonly ChaosStep[],
  index: number,
  latest: readonly ChaosStep[],
): number | null {
  const { action, atUs } = drawn[index]!;
  if (drawn.length === latest.length && latest[index]!.action === action) return index;
  return latest.find((step) => step.action === action && step.atUs === atUs)?.index ?? null;
}

/** `20s: partition rabbit1`, for a menu. */
export function formatStepTitle({ atUs, words }: ChaosStep): string {
  const title = `${atUs === null ? 'after an event' : formatScenarioTime(atUs)}: ${words}`;
  return title.length > 60 ? `${title.slice(0, 59)}…` : title;
}

/** The grid for times that are set by dragging: round figures, a few hundred of them on the axis. */
export function chooseGrid(endUs: number): number {
  return GRIDS_US.find((grid) => grid >= endUs / 400) ?? GRIDS_US.at(-1)!;
}

const GRIDS_US = [1_000, 10_000, 50_000, 100_000, 500_000, 1_000_000, 5_000_000, 10_000_000, 60_000_000];

export function roundToGrid(us: number, gridUs: number): number {
  return Math.max(0, Math.round(us / gridUs) * gridUs);
}

/** The last time of the grid that is not after `us`. */
export function floorToGrid(us: number, gridUs: number): number {
  return Math.floor(us / gridUs) * gridUs;
}

/** A time for the scenario's text: in seconds up to ten minutes, as on the axis. */
export function formatScenarioTime(us: number): string {
  return us % 1_000 === 0 && us < 600_000_000 ? `${us / 1_000_000}s` : formatTime(us);
}

/** A fault of a node or a link, in the words of a menu. */
export interface MenuFault {
  readonly label: string;
  readonly words: string;
  readonly begin: FieldTable;
  /** The step that ends the fault. Absent if the fault ends by itself after a while. */
  readonly end?: FieldTable;
  /** True if `begin` is the whole fault: it has no length of its own. */
  readonly isWhole?: boolean;
}

/** `others`: the other nodes of its cluster. `next`: the version to which it can be upgraded; null if there is none. */
export function listNodeFaults(
  node: string,
  others: readonly string[],
  next: string | null,
): readonly MenuFault[] {
  const cutOff: MenuFault = {
    label: 'Partition',
    words: 'keeps running, isolated from the other nodes',
    begin: { partition: [[node], [...others]] },
  };
  return [
    {
      label: 'Kill',
      words: 'the process dies, and restarts later',
      begin: { kill: node },
      end: { start: node },
    },
    ...(others.length > 0 ? [cutOff] : []),
    {
      label: 'Stop',
      words: 'shuts down gracefully, and restarts later',
      begin: { rabbitmqctl: 'stop_app', on: node },
      end: { rabbitmqctl: 'start_app', on: node },
    },
    {
      label: 'Freeze',
      words: 'stops responding, with its connections still open',
      begin: { freeze: node },
    },
    {
      label: 'Power off',
      words: 'the host disappears without closing connections, and restarts later',
      begin: { power_off: node },
      end: { start: node },
    },
    ...(next === null
      ? []
      : [
          {
            label: 'Upgrade',
            words: `shuts down gracefully, and restarts on ${next} with the same data`,
            begin: { upgrade: node, to: next },
            isWhole: true,
          },
        ]),
  ];
}

export function listLinkFaults(a: string, b: string): readonly MenuFault[] {
  return [
    { label: 'Cut', words: 'drops all traffic in both directions', begin: { cut: [a, b] } },
    { label: `Cut ${a} → ${b}`, words: 'the other direction still works', begin: { cut_one_way: [a, b] } },
    { label: `Cut ${b} → ${a}`, words: 'the other direction still works', begin: { cut_one_way: [b, a] } },
    {
      label: 'Add latency',
      words: '500 ms in each direction',
      begin: { delay: { between: [a, b], latency: '500ms' } },
    },
  ];
}

/** Adds a fault at the end of `chaos`. The order of the existing rows stays as its author wrote it. */
export function addFault(
  text: string,
  { begin, end, isWhole = false }: MenuFault,
  atUs: number,
  forUs: number,
): string | null {
  const at = formatScenarioTime(atUs);
  const rows: readonly FieldTable[] =
    end === undefined
      ? [{ at, ...begin, ...(!isWhole && { for: formatScenarioTime(forUs) }) }]
      : [
          { at, ...begin },
          { at: formatScenarioTime(atUs + forUs), ...end },
        ];
  return setValues(
    text,
    rows.map((row) => ['chaos.+', row] as const),
  );
}
