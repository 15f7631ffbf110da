// An operator who knows nothing but the printed lines of a migration, and follows them under traffic.
import { getVersion } from '../../../sim/catalog/versions/versions.ts';
import type { DataMap } from '../../../sim/scenario/text/document.ts';
import { operator } from '../../../sim/world/records/cluster.ts';
import { type AdminCall, readAdminLine } from '../../admin-lines.ts';
import { loadText, simulate } from '../../simulation.ts';

export interface MigratedClient {
  readonly name: string;
  readonly kind: 'publish' | 'consume';
  readonly options: DataMap;
}

export interface MigratedSetup {
  readonly rabbitmq: string;
  /** The scenario without its workloads. */
  readonly cluster: DataMap;
  readonly clients: readonly MigratedClient[];
}

const COMMAND_SECONDS = 2;
const DRAIN_SECONDS = 20;

/** The scenario of a setup that nobody changes. */
export function loadSetup({ rabbitmq, cluster, clients }: MigratedSetup, chaos: readonly DataMap[] = []) {
  const workloads = clients.map(({ name, kind, options }) => ({ name, [kind]: options }));
  const scenario = { name: 'migration', rabbitmq, nodes: ['a', 'b', 'c'], ...cluster, workloads, chaos };
  return loadText('migration.yaml', JSON.stringify(scenario))[0]!;
}

function toAmqpCall({ command, fields }: AdminCall): DataMap {
  const { name = '', type = '', queue_type: queueType, source = '', destination = '' } = fields;
  const table = JSON.parse(fields['arguments'] ?? '{}') as DataMap;
  if (command === 'delete exchange') return { 'exchange.delete': { exchange: name } };
  if (command === 'declare exchange')
    return { 'exchange.declare': { exchange: name, type, durable: true, arguments: table } };
  if (command === 'declare queue') {
    const typed = { ...table, 'x-queue-type': queueType ?? 'classic' };
    return { 'queue.declare': { queue: name, durable: true, arguments: typed } };
  }
  const method = command === 'declare binding' ? 'bind' : 'unbind';
  const routing = { routing_key: fields['routing_key'] ?? fields['properties_key'] ?? '', arguments: table };
  return fields['destination_type'] === 'exchange'
    ? { [`exchange.${method}`]: { destination, source, ...routing } }
    : { [`queue.${method}`]: { queue: destination, exchange: source, ...routing } };
}

/** The step of a scenario for a command; null for one that changes nothing in the model. */
function toStep(line: string, rabbitmq: string): DataMap | null {
  if (/^rabbitmq-plugins enable |^rabbitmqctl list_/.test(line)) return null;
  if (!line.startsWith('rabbitmqadmin ')) return { rabbitmqctl: line.replace(/^rabbitmqctl | {2}#.*/g, '') };
  const call = readAdminLine(line, getVersion(rabbitmq).rabbitmqadmin);
  return { amqp: toAmqpCall(call), vhost: call.vhost };
}

/** Turns the lines into steps, and each client into one workload for each period in which it runs unchanged. */
export function stageOrder(setup: MigratedSetup, lines: readonly string[]) {
  const chaos: DataMap[] = [];
  const periods: MigratedClient[] = [];
  const running = new Map<MigratedClient, DataMap>(
    setup.clients.map((client) => [client, { start: '1s', ...client.options }]),
  );
  const stopped = new Set<MigratedClient>();
  let nowSeconds = 5;
  const stop = (client: MigratedClient): void => {
    if (stopped.has(client)) return;
    const options = { ...running.get(client), stop: `${nowSeconds}s` };
    periods.push({ ...client, name: `${client.name}-${periods.length}`, options });
    stopped.add(client);
  };
  const restart = (client: MigratedClient, changes: DataMap = {}): void => {
    stop(client);
    running.set(client, { ...running.get(client), ...changes, start: `${nowSeconds}s` });
    stopped.delete(client);
  };
  const select = (group: string): readonly MigratedClient[] =>
    setup.clients.filter(({ name, kind }) =>
      ['clients', name, kind === 'publish' ? 'publishers' : 'consumers'].includes(group),
    );
  const wait = (seconds: number): void => void (nowSeconds += seconds);
  const comments: readonly (readonly [RegExp, (first: string, second: string) => void])[] = [
    [/^# stop the (\w+)/, (group) => select(group).forEach(stop)],
    [/^# restart the (\w+)/, (group) => select(group).forEach((each) => restart(each))],
    [
      /^# move the (\w+) to the virtual host "(.+)"/,
      (group, vhost) => select(group).forEach((each) => restart(each, { vhost })),
    ],
    [
      /^# make client "(.+)" publish to exchange "(.+)"/,
      (name, exchange) => restart(select(name)[0]!, { exchange }),
    ],
    [
      /^# make client "(.+)" bind its queue to "(.+?)"/,
      (name, exchange) => {
        const client = select(name)[0]!;
        const bind = client.options['bind'] as readonly DataMap[];
        restart(client, { bind: [...bind, ...bind.map((each) => ({ ...each, exchange }))] });
      },
    ],
    [/^# wait until .* 0 messages/, () => wait(DRAIN_SECONDS)],
    [/^# wait (\d+) s/, (seconds) => wait(Number(seconds))],
  ];
  for (const line of lines) {
    if (line.startsWith('#')) {
      const [pattern, follow] = comments.find(([each]) => each.test(line)) ?? [];
      if (follow === undefined) throw new Error(`the operator cannot follow: ${line}`);
      const [, first = '', second = ''] = pattern!.exec(line)!;
      follow(first, second);
    } else {
      const step = toStep(line, setup.rabbitmq);
      if (step !== null) chaos.push({ at: `${nowSeconds}s`, ...step });
    }
    wait(COMMAND_SECONDS);
  }
  // The consumers outlast the publishers, and finish their backlog.
  wait(COMMAND_SECONDS);
  select('publishers').forEach(stop);
  wait(3 * DRAIN_SECONDS);
  select('consumers').forEach(stop);
  return loadSetup({ ...setup, clients: periods }, chaos);
}

/** Returns the commands that failed, and the number of confirms or acknowledgements of each client. */
export function followOrder(setup: MigratedSetup, lines: readonly string[]) {
  const failed: string[] = [];
  const { result } = simulate(stageOrder(setup, lines), {
    onJournal: (journal) =>
      journal.onAny((kind, { slots: [command = 0, , exit = 0] }) => {
        if (kind === operator && exit !== 0) failed.push(journal.text(command));
      }),
  });
  const counts = setup.clients.map(({ name, kind }) => {
    const own = Object.entries(result.by_workload).filter(([each]) => each.startsWith(`${name}-`));
    return [
      name,
      own.reduce((sum, [, each]) => sum + (kind === 'publish' ? each.confirmed! : each.acked!), 0),
    ] as const;
  });
  return { failed, counts: Object.fromEntries(counts), result };
}
