/**
 * Runtime parameters of plugins (`rabbit_runtime_parameters`), as `set_parameter` sets them. They are in a metadata
 * table, so every node has them.
 */
import type { FieldValue } from '../../broker/amqp/basic-message.ts';
import { isSameJson } from '../../broker/rows.ts';
import { listRecords, defineTable, type Database } from '../../metadata/database.ts';
import type { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { toResourceName } from '../../../world/records/resource-name.ts';

export type Component = 'shovel' | 'federation-upstream' | 'federation-upstream-set';

export const components: readonly Component[] = ['shovel', 'federation-upstream', 'federation-upstream-set'];

/** True if the model has runtime parameters of this component, such as `shovel`. */
export function isComponent(text: string): text is Component {
  return (components as readonly string[]).includes(text);
}

/** The key that identifies a parameter. */
export interface ParameterKey {
  readonly vhost: string;
  readonly component: Component;
  readonly name: string;
}

export interface ParameterRecord extends ParameterKey {
  readonly value: FieldValue;
}

/** The table of these parameters. RabbitMQ keeps policies in the same table; here policies have their own. */
export const parametersTable = defineTable<ParameterRecord>('rabbit_runtime_parameters_of_plugins', 'disc');

function toParameterKey({ vhost, component, name }: ParameterKey): string {
  return toResourceName(vhost, `${component}/${name}`);
}

/** All parameters of a component, in the order of their first setting. Without `vhost`: of all virtual hosts. */
export function listParameters(database: Database, component: Component, vhost?: string): ParameterRecord[] {
  return listRecords(database, parametersTable).filter(
    (record) => record.component === component && (vhost === undefined || record.vhost === vhost),
  );
}

export function readParameter(database: Database, key: ParameterKey): FieldValue | undefined {
  return database.read(parametersTable, toParameterKey(key))?.value;
}

/** Writes a parameter. `done` is told whether its value has changed. */
export function writeParameter(
  database: Database,
  caller: ErlangProcess,
  record: ParameterRecord,
  done: (hasChanged: boolean) => void,
): void {
  const key = toParameterKey(record);
  database.transaction(
    caller,
    { locks: [`${parametersTable.name}/${key}`] },
    (transaction) => {
      const former = transaction.read(parametersTable, key);
      transaction.write(parametersTable, key, record);
      return !isSameJson(former?.value, record.value);
    },
    done,
  );
}

/** Deletes a parameter. `done` is told whether the parameter existed. */
export function deleteParameter(
  database: Database,
  caller: ErlangProcess,
  parameter: ParameterKey,
  done: (found: boolean) => void,
): void {
  const key = toParameterKey(parameter);
  database.transaction(
    caller,
    { locks: [`${parametersTable.name}/${key}`] },
    (transaction) => {
      const found = transaction.read(parametersTable, key) !== undefined;
      transaction.delete(parametersTable, key);
      return found;
    },
    done,
  );
}
