/** The request to explain an incident, and the files that it names besides the logs. */
import { readText } from '../../../inputs/text-file.ts';
import { readExportPart } from '../../../inputs/manifests/export-part.ts';
import { type DataMap, isDataMap, readYaml, toList } from '../../../scenario/text/document.ts';
import { UsageError } from '../../../inputs/usage-error.ts';
import { parseMoment, parseZone } from './moments.ts';
import { findLogFiles } from '../logs/log-files.ts';

const DEFAULT_SEEDS = 40;
const DEFAULT_RATE = 200;
export const SEEDS_MAX = 10_000;

export interface IncidentInputs {
  /** Log files, folders with logs, or `-` for standard input. */
  readonly logs: readonly string[];
  /** Files with the settings of the cluster. */
  readonly conf?: readonly string[];
  /** The file that `rabbitmqctl export_definitions` wrote. */
  readonly definitions?: string | undefined;
  /** A YAML file with the workloads of the applications. */
  readonly clients?: string | undefined;
  /** Messages that the applications publish in a second, all together. */
  readonly ratePerSecond?: number | undefined;
  /** The part of the logs to read, by their own clock: `15:00`, or `2026-12-22 15:00`. */
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  /** The offset from UTC of logs that name no time zone, such as `+02:00`. */
  readonly zone?: string | undefined;
  /** The most runs that look for the events of the logs. */
  readonly seeds?: number | undefined;
  /** Replaces the names of nodes and queues, so that the result can be shared. */
  readonly rename?: boolean;
  /** If false, the logs are only read, and nothing is simulated. */
  readonly simulate?: boolean;
  /** The name under which the caller saves the scenario, for error messages. */
  readonly scenarioFile?: string | undefined;
}

export type ReadInputs = ReturnType<typeof readInputs>;

/** Throws UsageError and ScenarioError. */
export function readInputs(inputs: IncidentInputs) {
  const { clients, seeds = DEFAULT_SEEDS } = inputs;
  if (!(Number.isInteger(seeds) && seeds >= 1 && seeds <= SEEDS_MAX))
    throw new UsageError(`seeds must be a whole number from 1 to ${SEEDS_MAX}, not ${seeds}`);
  return {
    files: findLogFiles(inputs.logs),
    conf: inputs.conf ?? [],
    definitions: readDefinitionsFile(inputs.definitions ?? null),
    part: { from: parseMoment(inputs.from, 'from'), to: parseMoment(inputs.to, 'to') },
    offsetMinutes: parseZone(inputs.zone),
    rate: inputs.ratePerSecond ?? DEFAULT_RATE,
    clients: clients === undefined ? null : readClients(clients, readText(clients)),
    seeds,
    scenarioFile: inputs.scenarioFile ?? 'incident.yaml',
  };
}

/** Reads a definitions file, without the values that the model does not read. Throws ScenarioError if it is no JSON. */
function readDefinitionsFile(file: string | null): { readonly file: string; readonly text: string } | null {
  return file === null ? null : { file, text: readExportPart(file, readText(file)).origin.text };
}

/**
 * The workloads of a file: a list, or a scenario with `workloads`. Throws UsageError, and ScenarioError for wrong YAML.
 */
function readClients(file: string, text: string): readonly DataMap[] {
  const data = readYaml(file, text);
  const list = toList(isDataMap(data) ? (data['workloads'] ?? []) : data).filter(isDataMap);
  if (list.length > 0) return list;
  throw new UsageError(
    `${file} has no workloads`,
    'it needs this section of a scenario: workloads: [{ name: shop, publish: { routing_key: orders, rate: 50/s } }]',
  );
}
