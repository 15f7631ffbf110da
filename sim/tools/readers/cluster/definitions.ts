/** Reads a definitions file into plain rows, in the same way as `definitions:` in a scenario. */
import { formatFlowValue } from '../../../scenario/text/flow-text.ts';
import { readExport } from '../../../scenario/imports/export-contents.ts';
import { type DataMap, toList, toMap } from '../../../scenario/text/document.ts';
import { DEFAULT_VERSION } from '../../../catalog/versions/versions.ts';
import { toPrintable } from '../../../text/printable.ts';
import { DraftRow } from './row.ts';

export type DefinitionFields = DataMap;

/** Lists of definitions, in the order in which a scenario is read. The fields of rows are not checked yet. */
export interface DefinitionLists {
  readonly vhosts: readonly DefinitionFields[];
  readonly users: readonly DefinitionFields[];
  readonly permissions: readonly DefinitionFields[];
  readonly topicPermissions: readonly DefinitionFields[];
  readonly exchanges: readonly DefinitionFields[];
  readonly queues: readonly DefinitionFields[];
  readonly bindings: readonly DefinitionFields[];
  readonly policies: readonly DefinitionFields[];
  readonly operatorPolicies: readonly DefinitionFields[];
  readonly parameters: readonly DefinitionFields[];
  readonly clusterName: string | null;
  /** Parts that have no place in a scenario, as comments. */
  readonly others: readonly DraftRow[];
}

/** Reads the definitions. `rabbitmq` is the version that the scenario will ask for. Throws ScenarioError. */
export function readDefinitions(
  file: string,
  content: string,
  rabbitmq: string = DEFAULT_VERSION,
): DefinitionLists {
  const { lists, clusterName, otherRows, unknownFields } = readExport(file, content, rabbitmq);
  const readRows = (list: string): readonly DefinitionFields[] =>
    toList(lists[list]).map((row) => toMap(row));
  const comments = [
    ...otherRows.map(({ part, row }) => `${formatFlowValue(part)}: ${formatFlowValue(row)}`),
    ...new Set(
      unknownFields.map(
        ({ list, field, reason }) => `"${toPrintable(field)}" of ${list}: ${toPrintable(reason)}`,
      ),
    ),
  ];
  return {
    clusterName,
    vhosts: readRows('vhosts'),
    users: readRows('users'),
    permissions: readRows('permissions'),
    topicPermissions: readRows('topic_permissions'),
    exchanges: readRows('exchanges'),
    queues: readRows('queues'),
    bindings: readRows('bindings'),
    policies: readRows('policies'),
    operatorPolicies: readRows('operator_policies'),
    parameters: readRows('parameters'),
    others: comments.map((comment) => DraftRow.comment(comment, '')),
  };
}

export function toRowKey(row: DefinitionFields, field: string): string {
  return JSON.stringify([readVhost(row), readTextField(row, field)]);
}

export function readVhost(row: DefinitionFields): string {
  return readTextField(row, 'vhost') || '/';
}

export function readTextField(row: DefinitionFields, field: string): string {
  const value = row[field];
  return typeof value === 'string' ? value : '';
}

/** Keeps only queues whose names match, with their bindings. A comment counts the others. */
export function choose(
  definitions: DefinitionLists,
  matches: (name: string) => boolean,
  pattern: string,
): DefinitionLists {
  const queues = definitions.queues.filter((queue) => matches(readTextField(queue, 'name')));
  const bindings = definitions.bindings.filter(
    (binding) =>
      readTextField(binding, 'destination_type') === 'exchange' ||
      matches(readTextField(binding, 'destination')),
  );
  const without = `${definitions.queues.length - queues.length} queues and ${definitions.bindings.length - bindings.length} bindings`;
  const note = DraftRow.comment(`${without} do not match --queues ${formatFlowValue(pattern)}`, '');
  return { ...definitions, queues, bindings, others: [...definitions.others, note] };
}
