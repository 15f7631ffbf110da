/** Makes the clients of a workload: `shop.1` and so on. `{n}` in names stands for the number of each client. */
import { type HandlingClient, MESSAGE_HANDLING } from '../catalog/clients/message-handling.ts';
import { connectsLazily, getLibrary, LIBRARIES } from '../clients/library.ts';
import { PROTOCOL_LIBRARIES } from '../clients/protocols/libraries.ts';
import { getOrInsert } from '../kernel/get-or-insert.ts';
import type { QueueDeclaration } from '../clients/workload-options.ts';
import type { Workload } from './workload-model.ts';
import { describeRole, isPublisher } from './workload-roles.ts';

export const CLIENT_NUMBER = '{n}';

export interface WorkloadClient {
  readonly name: string;
  readonly spec: Workload;
}

// A workload can have thousands of clients, and analysis asks for them once for each queue.
const knownClients = new WeakMap<Workload, readonly WorkloadClient[]>();
const knownQueues = new WeakMap<Workload, readonly string[]>();

export function getWorkloadClients(workload: Workload): readonly WorkloadClient[] {
  return getOrInsert(knownClients, workload, () => listClients(workload));
}

function listClients(workload: Workload): readonly WorkloadClient[] {
  const { name, count, numbered } = workload;
  const buildSpec = (number: number): Workload =>
    numbered === true ? { ...numberClient(workload, number), name } : workload;
  if (count === 1) return [{ name, spec: buildSpec(1) }];
  return Array.from({ length: count }, (_, index) => ({
    name: `${name}.${index + 1}`,
    spec: buildSpec(index + 1),
  }));
}

/** Different forms of the workload among its clients. If all clients are alike, there is one form. */
export function listClientSpecs(workload: Workload): readonly Workload[] {
  return workload.numbered === true ? getWorkloadClients(workload).map(({ spec }) => spec) : [workload];
}

export function getWorkloadQueues(workload: Workload): readonly string[] {
  return getOrInsert(knownQueues, workload, () => listQueues(workload));
}

function listQueues(workload: Workload): readonly string[] {
  const queues = listClientSpecs(workload).flatMap((spec) => [
    ...('queue' in spec ? [spec.queue] : []),
    ...('otherQueues' in spec ? (spec.otherQueues ?? []) : []),
  ]);
  return [...new Set(queues)];
}

/** Replaces the placeholder by a client's number in all texts of the data. */
export function numberClient<Value>(value: Value, number: number): Value {
  return substituteNumber(value, String(number)) as Value;
}

function substituteNumber(value: unknown, number: string): unknown {
  if (typeof value === 'string') return value.replaceAll(CLIENT_NUMBER, number);
  if (Array.isArray(value)) return value.map((each) => substituteNumber(each, number));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [key, substituteNumber(each, number)]),
  );
}

export function listNumberedTexts(value: unknown): readonly string[] {
  if (typeof value === 'string') return value.includes(CLIENT_NUMBER) ? [value] : [];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listNumberedTexts) : [];
}

/** Names of queues that each client declares for itself, with the placeholder, and the number of clients. */
export type NumberedNames = ReadonlyMap<string, number>;

/** Whether a name is one of these names with a number in place of the placeholder. */
export function isNumberedName(names: NumberedNames, name: string): boolean {
  for (const [text, count] of names) {
    const before = text.indexOf(CLIENT_NUMBER);
    const digits = /^[1-9]\d{0,5}/.exec(name.slice(before))?.[0] ?? '';
    // The text after the placeholder may begin with digits too, so shorter numbers are also tried.
    for (let length = digits.length; length > 0; length -= 1) {
      const number = digits.slice(0, length);
      if (Number(number) <= count && text.replaceAll(CLIENT_NUMBER, number) === name) return true;
    }
  }
  return false;
}

/** The queues that a client declares before it publishes to them, each with its declaration. */
export function listDeclaredTargets(
  workload: Workload,
): readonly { readonly name: string; readonly declaration: QueueDeclaration }[] {
  const { queueDeclaration: declaration, routingKeys = [] } = describeRole(workload).publishes ?? {};
  return declaration === undefined ? [] : [...new Set(routingKeys)].map((name) => ({ name, declaration }));
}

/** The exclusive and auto-delete queues that clients declare. */
export function findTemporaryQueues(workloads: readonly Workload[]): ReadonlySet<string> {
  return new Set(
    workloads.flatMap(listClientSpecs).flatMap((spec) => {
      const declared = 'declare' in spec ? spec.declare : null;
      const isTemporary = declared?.exclusive === true || declared?.autoDelete === true;
      return isTemporary && 'queue' in spec ? [spec.queue] : [];
    }),
  );
}

/** True if the workload's library leaves reconnecting and subscribing again to the application. */
export function needsRecoveryCode({ library }: Workload): boolean {
  return LIBRARIES[library ?? 'amqplib'].needsRecoveryCode === true;
}

/** True if the workload's library picks one of several addresses at random. */
export function shufflesAddresses(workload: Workload): boolean {
  return workload.via.length > 1 && getLibrary(workload).addresses.includes('shuffled');
}

export function isLazyPublisher(workload: Workload): boolean {
  return isPublisher(workload) && connectsLazily(MESSAGE_HANDLING[findHandlingClient(workload)], workload);
}

/** The row of `MESSAGE_HANDLING` that describes the workload. */
export function findHandlingClient({ protocol, framework, library }: Workload): HandlingClient {
  if (protocol !== undefined) return PROTOCOL_LIBRARIES[protocol.name];
  // The cast is safe: py-amqp and php-amqp have no row, but they are only used through their frameworks.
  return framework?.name ?? (library as HandlingClient | undefined) ?? 'default';
}
