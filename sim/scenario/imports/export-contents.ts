/** Reads a definitions export on its own, as plain data, in the same way as `definitions:` in a scenario. */
import { idleParameters, mergeDefinitions, remarksOfDefinitions } from './definitions.ts';
import { redactDefinitions } from './definitions-text.ts';
import { type Data, type DataMap, readDocument, readField, toData, toList, toMap } from '../text/document.ts';
import { type Problem, ScenarioError } from '../problem.ts';

export interface ExportContents {
  /** The lists as a scenario has them, such as `queues`. The fields of their rows are not checked yet. */
  readonly lists: DataMap;
  readonly clusterName: string | null;
  /** The rows of parts that have no place in a scenario. */
  readonly otherRows: readonly OtherRow[];
  /** The fields that were dropped from `lists`, once for each row that had one. */
  readonly unknownFields: readonly UnknownField[];
}

interface OtherRow {
  readonly part: string;
  readonly row: Data;
}

interface UnknownField {
  readonly list: string;
  readonly field: string;
  readonly reason: string;
}

/**
 * The result has no secrets. Rows may name users and virtual hosts that the export lacks. `rabbitmq` is the version
 * that the scenario will ask for. Throws ScenarioError.
 */
export function readExport(file: string, text: string, rabbitmq: string): ExportContents {
  const redacted = redactDefinitions(file, text);
  const problems: Problem[] = [];
  const unknownFields: UnknownField[] = [];
  const merged = mergeDefinitions(readDocument(file, `rabbitmq: "${rabbitmq}"`), redacted, problems, {
    reasons: new Map(),
    // `listOtherRows` finds these parts, with their contents.
    note: () => {},
    noteField: (list, field, reason) => void unknownFields.push({ list, field, reason }),
  });
  const lists = toMap(toData(merged));
  // Definitions inside a ConfigMap keep the byte order mark of the file that it was made from.
  const whole = toMap(JSON.parse(redacted.text.replace(/^\uFEFF/, '')) as Data);
  const wrong = problems.filter(({ fault }) => fault?.kind !== 'unknown_name');
  if (wrong.length > 0) throw new ScenarioError(wrong);
  return {
    lists,
    clusterName: findClusterName(whole),
    otherRows: listOtherRows(whole, lists),
    unknownFields,
  };
}

function findClusterName(whole: DataMap): string | null {
  const row = toList(whole['global_parameters']).find((each) => readField(each, 'name') === 'cluster_name');
  const name = readField(row, 'value');
  return typeof name === 'string' && name !== '' ? name : null;
}

function listOtherRows(whole: DataMap, lists: DataMap): readonly OtherRow[] {
  const isIdle = (row: Data): boolean => idleParameters.some((name) => name === readField(row, 'name'));
  return Object.entries(whole)
    .filter(([part]) => !(part in lists) && !remarksOfDefinitions.includes(part))
    .flatMap(([part, value]) =>
      (Array.isArray(value) ? toList(value) : [value])
        .filter((row) => !(part === 'global_parameters' && isIdle(row)))
        .map((row) => ({ part, row })),
    );
}
