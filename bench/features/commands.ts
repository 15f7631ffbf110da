/**
 * A command takes about a second, but up to 20 s on a busy machine, mostly before it acts. So a real run notes when
 * each one ended, and its seeds run the commands just as late.
 */
import { parse } from 'yaml';
import type { TimelineEvent } from '../../sim/analysis/result/result.ts';
import { loadText } from '../../sim/scenario/load.ts';
import type { Scenario } from '../../sim/scenario/model.ts';
import { LaboratoryError } from '../../sim/tools/conform/laboratory-error.ts';

const USUAL_COMMAND_MS = 1_000;

interface DrawnStep {
  at: string;
  readonly start?: string;
  readonly on?: string;
  readonly rabbitmqctl?: string;
}

function parseCommands({ source }: Scenario) {
  const data = parse(source.text) as { readonly chaos: readonly DrawnStep[] };
  return { data, commands: data.chaos.filter(({ rabbitmqctl }) => rabbitmqctl !== undefined) };
}

/** In the order of the file. Throws LaboratoryError if a command outlasted the run. */
export function listCommandEndsMs(scenario: Scenario, timeline: readonly TimelineEvent[]): number[] {
  return parseCommands(scenario).commands.map(({ on, rabbitmqctl }) => {
    const end = timeline.find((event) => event['command'] === rabbitmqctl && event['on'] === on);
    if (end === undefined) throw new LaboratoryError(`"${rabbitmqctl}" did not end on ${on}`);
    return Math.round(end.time * 1_000);
  });
}

export function delayCommands(scenario: Scenario, endsMs: readonly number[]): Scenario {
  const { data, commands } = parseCommands(scenario);
  for (const [index, step] of commands.entries())
    step.at = `${Math.max(readSeconds(step), (endsMs[index]! - USUAL_COMMAND_MS) / 1_000)}s`;
  // A start that came before the delayed stop found its node running.
  const isTooEarly = (step: DrawnStep): boolean =>
    commands.some((stop) => stop.on === step.start && readSeconds(stop) >= readSeconds(step));
  const chaos = data.chaos.filter((step) => !isTooEarly(step));
  return loadText(`${scenario.name}.yaml`, JSON.stringify({ ...data, chaos }))[0]!;
}

function readSeconds({ at }: DrawnStep): number {
  return Number.parseFloat(at);
}
