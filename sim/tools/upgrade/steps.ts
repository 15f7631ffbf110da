/** The steps of an upgrade: what people do, and the same as rows of `chaos` for the trial. */
import type { FaultStep } from '../../faults/fault.ts';
import type { Procedure } from '../adapters/procedures/stage-procedure.ts';
import type { Scenario } from '../../scenario/model.ts';
import { describeRelease } from '../../catalog/versions/releases.ts';
import { toText } from '../rules/index.ts';
import type { VersionChange } from './service-periods.ts';
import { SECOND_US } from '../../time.ts';

export interface UpgradeStep {
  /** Release series to which this step leads. */
  readonly to: string;
  readonly title: string;
  /** Place where the commands are typed: `any node`, or `rabbit1, then rabbit2, then rabbit3`. */
  readonly on: string;
  readonly commands: readonly string[];
  /** What goes wrong without this step. */
  readonly why: string;
  /** Reason why the cluster cannot go back to the older series after this step; absent if it can. */
  readonly no_way_back?: string;
}

/** A row of `chaos` in the trial, and the time until the next row. Without a row, the trial waits. */
export interface RehearsalRow {
  readonly row: FaultStep['row'] | null;
  readonly lastsUs: number;
  /** The version that a `kubectl` row gives to all pods. */
  readonly image?: string;
  /** The command line of the row and its node, if a person types it. */
  readonly typed?: { readonly line: string; readonly on: string };
}

/** A step with the rows that carry it out in the trial. */
export interface PlannedStep extends UpgradeStep {
  readonly trial: readonly RehearsalRow[];
}

/** Time planned for a command. */
export const COMMAND_US = 5 * SECOND_US;
export const anyNode = 'any node';

/** The step as people read it, without the rows of its trial. */
export function stripRehearsal({ trial: _rows, ...step }: PlannedStep): UpgradeStep {
  return step;
}

export function installComment(to: string): string {
  const { erlang } = describeRelease(to);
  return `# install the latest RabbitMQ ${to} with ${erlang === undefined ? 'a supported Erlang version' : `Erlang ${erlang}`}, then start the node`;
}

export function describeIrreversibleFlags(to: string): string {
  return `The ${to} feature flags cannot be disabled again.`;
}

/** A command in the rehearsal. */
export function toCommandRow(
  command: string,
  on: string,
  tool = 'rabbitmqctl',
  lastsUs = COMMAND_US,
): RehearsalRow {
  return { row: { [tool]: command, on }, lastsUs, typed: { line: `${tool} ${command}`, on } };
}

/**
 * The command lines of these rows, so that people type what was rehearsed. A line names its node, unless that is
 * `usual`, the place of the whole step.
 */
export function formatCommands(rows: readonly RehearsalRow[], usual: string): readonly string[] {
  return rows
    .flatMap(({ typed }) => typed ?? [])
    .map(({ line, on }) => (on === usual ? line : `${line}  # on ${on}`));
}

/** Takes a line of `formatCommands` apart. `on` is undefined if the line names no node. */
export function splitCommand(text: string): { readonly line: string; readonly on: string | undefined } {
  const [, line = text, on] = /^(.*) {2}# on ([^\s']+)$/s.exec(text) ?? [];
  return { line, on };
}

/** The rows of a step and their command lines, after any `remarks`. */
export function planCommands(
  trial: readonly RehearsalRow[],
  usual: string,
  remarks: readonly string[] = [],
): Pick<PlannedStep, 'commands' | 'trial'> {
  return { commands: [...remarks, ...formatCommands(trial, usual)], trial };
}

/** A line that the shell ignores, whatever names it contains. */
export function toRemark(text: string): string {
  return `# ${text}`.replaceAll(/\s+/g, ' ');
}

export function toWaitRow(lastsUs: number): RehearsalRow {
  return { row: null, lastsUs };
}

/** The rows of all steps, each at its time. */
export function toProcedure(steps: readonly PlannedStep[]): Procedure {
  const rows: FaultStep[] = [];
  let nowUs = 0;
  for (const { row, lastsUs } of steps.flatMap(({ trial }) => trial)) {
    if (row !== null) rows.push({ afterUs: nowUs, row });
    nowUs += lastsUs;
  }
  return { steps: rows, lastsUs: nowUs };
}

/** The version changes in a rehearsal that begins at `beginsUs`. */
export function listVersionChanges(
  steps: readonly PlannedStep[],
  nodes: readonly string[],
  beginsUs: number,
): readonly VersionChange[] {
  const changes: VersionChange[] = [];
  let atUs = beginsUs;
  for (const { row, image, lastsUs } of steps.flatMap(({ trial }) => trial)) {
    const { upgrade, to } = row ?? {};
    if (image !== undefined) changes.push({ atUs, nodes, to: image });
    else if (upgrade !== undefined)
      changes.push({ atUs, nodes: [upgrade].flat().map(toText), to: toText(to) });
    atUs += lastsUs;
  }
  return changes;
}

/** The number of the step that runs at a time after the beginning of the trial. The first step has number 1. */
export function findStep(steps: readonly PlannedStep[], afterUs: number): number {
  let beginsUs = 0;
  let number = 1;
  steps.forEach(({ trial }, index) => {
    if (trial.length > 0 && beginsUs <= afterUs) number = index + 1;
    beginsUs += trial.reduce((sum, { lastsUs }) => sum + lastsUs, 0);
  });
  return number;
}

/**
 * Orders the nodes by the number of queues they lead, fewest first. Nodes with equal numbers keep the order of the
 * file.
 */
export function orderNodes({ nodes, topology }: Scenario): readonly string[] {
  const led = new Map(nodes.map(({ name }) => [name, 0]));
  for (const { declareOn } of topology.queues) led.set(declareOn, (led.get(declareOn) ?? 0) + 1);
  return nodes.map(({ name }) => name).toSorted((a, b) => (led.get(a) ?? 0) - (led.get(b) ?? 0));
}
