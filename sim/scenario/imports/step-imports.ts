/** Reads files that steps of `chaos` import. They keep rows that RabbitMQ refuses, to test the refusal. */
import * as z from 'zod';
import { isComponent } from '../../rabbitmq/node/links/parameters.ts';
import type { Definitions } from '../../rabbitmq/node/operator/definitions.ts';
import { parseTags } from '../build/topology.ts';
import { toCamelCase } from '../text/camel-case.ts';
import { findImportedFile } from '../commands.ts';
import { mergeDefinitions } from './definitions.ts';
import type { DefinitionsFile, ReadDefinitions } from './definitions-text.ts';
import {
  readField,
  toList,
  locatePath,
  readDocument,
  toData,
  type Data,
  type SourceDocument,
} from '../text/document.ts';
import type { LeftOut } from './left-out.ts';
import { ScenarioError, type Problem } from '../problem.ts';
import { DEFAULT_VERSION, parseMinorVersion } from '../../catalog/versions/versions.ts';
import type { StepImport } from '../step-import.ts';
import { topologyKeys } from '../schema/topology.ts';
import { toShapeProblems } from '../checks/shape.ts';

/** Reads the imports of all steps, by their names there. `files` keeps what was read. Throws ScenarioError. */
export function readStepImports(
  document: SourceDocument,
  data: Data,
  read: ReadDefinitions,
  files: Map<string, DefinitionsFile>,
  leftOut: LeftOut,
): ReadonlyMap<string, StepImport> {
  const imports = new Map<string, StepImport>();
  const asked = readField(data, 'rabbitmq');
  const isSaid = typeof asked === 'string' || typeof asked === 'number';
  const rabbitmq = (isSaid && parseMinorVersion(asked)) || DEFAULT_VERSION;
  toList(readField(data, 'chaos')).forEach((step, index) => {
    const command = readField(step, 'rabbitmqctl');
    const name = typeof command === 'string' ? findImportedFile(command) : null;
    if (name === null || imports.has(name)) return;
    const place = locatePath(document, ['chaos', index, 'rabbitmqctl'], 'value');
    const file = files.get(name) ?? read(document.file, name, place);
    files.set(name, file);
    const definitions = readStepImport(file, rabbitmq, leftOut);
    imports.set(name, { name, definitions, text: file.text, shown: file.origin.text });
  });
  return imports;
}

const schema = z.object(topologyKeys);

/** Reads a file as a broker of version `rabbitmq` would. Throws a ScenarioError with positions in the file. */
export function readStepImport(file: DefinitionsFile, rabbitmq: string, leftOut: LeftOut): Definitions {
  const problems: Problem[] = [];
  const alone = readDocument(file.origin.file, `rabbitmq: "${rabbitmq}"`);
  const document = mergeDefinitions(alone, file, problems, leftOut, false);
  leftOut.apply(document);
  const refuse = (path: readonly (string | number)[], message: string): void =>
    void problems.push({ kind: 'invalid', ...locatePath(document, path, 'value'), message });
  const data = toData(document);
  // Rows without a virtual host come from the export of a single one, which only the management plugin can import.
  for (const list of ['exchanges', 'queues', 'bindings'])
    toList(readField(data, list)).forEach((row, index) => {
      if (readField(row, 'vhost') === undefined)
        refuse([list, index], `RabbitMQ cannot import ${list} without a vhost`);
    });
  const parsed = schema.safeParse(data, { jitless: true });
  if (!parsed.success)
    for (const { path, message } of toShapeProblems(schema, data, parsed.error.issues)) refuse(path, message);
  if (problems.length > 0 || !parsed.success) throw new ScenarioError(problems);
  return buildDefinitions(parsed.data, leftOut);
}

function buildDefinitions(written: z.output<typeof schema>, leftOut: LeftOut): Definitions {
  const toPolicy = ({ 'apply-to': applyTo, ...policy }: (typeof written.policies)[number]) => ({
    ...policy,
    applyTo,
  });
  return {
    users: written.users.map(({ name, tags, limits }) => ({
      name,
      tags: parseTags(tags),
      ...(limits !== undefined && { limits }),
    })),
    vhosts: written.vhosts.map(toCamelCase),
    permissions: written.permissions,
    topicPermissions: written.topic_permissions,
    exchanges: written.exchanges.map(({ auto_delete: autoDelete, ...row }) => ({ ...row, autoDelete })),
    queues: written.queues.map(({ auto_delete: autoDelete, ...row }) => ({ ...row, autoDelete })),
    bindings: written.bindings.map(
      ({ destination_type: destinationType, routing_key: routingKey, ...row }) => ({
        ...row,
        destinationType,
        routingKey,
      }),
    ),
    policies: [
      ...written.policies.map(toPolicy),
      ...written.operator_policies.map((policy) => ({ ...toPolicy(policy), operator: true })),
    ],
    parameters: written.parameters.flatMap(({ component, ...row }) => {
      if (isComponent(component)) return [{ ...row, component }];
      leftOut.note(`${component} ${row.name}`, 'parameters of this component are not modelled');
      return [];
    }),
  };
}
