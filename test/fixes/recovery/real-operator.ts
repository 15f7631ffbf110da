/** Types the steps of a plan on three real nodes, and reads their checks as a person would. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import { type ConfirmChannel, connect } from 'amqplib';
import type { RecoveryCommand } from '../../../sim/analysis/result/recovery.ts';
import type { DoneWhen } from '../../../sim/scenario/rehearsal.ts';
import type { WatchedProcess } from '../../../bench/shared/processes.ts';
import { freePort } from '../../real-broker.ts';
import { preparePair } from '../../real-pair.ts';

export const NODES = ['a', 'b', 'c'];
export const VHOST = 'north shop';
/** The tool has refused the command line, so waiting cannot help. */
const USAGE_ERROR = 'argument validation';

const omitVhost = (name: string): string => name.slice(VHOST.length + 1);

/** Whether the output of a step's checks shows its "Done when". */
export function showsDone(condition: DoneWhen, output: string): boolean {
  const rows = output.split('\n').map((line) => line.split('\t'));
  const holdsForQueues = (holds: (row: readonly string[]) => boolean): boolean =>
    'queues' in condition &&
    condition.queues.every(({ key }) => rows.some((row) => row[0] === omitVhost(key) && holds(row)));
  const countPids = (cell = ''): number => cell.split('@').length - 1;
  switch (condition.kind) {
    case 'succeeded':
    case 'external':
    case 'running':
      return true;
    case 'store_started':
      return output.trim() === 'true';
    case 'steady':
      return output.includes('Running Nodes');
    case 'joined': {
      const [running = ''] = /Running Nodes[^]*?Versions/.exec(output) ?? [];
      return (
        [condition.node, ...condition.peers].every((node) => running.includes(`${node}@`)) &&
        !output.includes('cannot communicate')
      );
    }
    case 'forgotten':
      return output.includes('Disk Nodes') && condition.peers.every((node) => !output.includes(`${node}@`));
    case 'no_alarm':
      return !output.toLowerCase().includes(condition.resource);
    case 'connected':
      return rows.some((row) => row.at(-1) === 'running');
    case 'empty':
      return holdsForQueues((row) => row.at(-1) === '0');
    case 'replicated':
      if (!output.includes('\tonline')) return new RegExp(`${condition.node}@.*follower`).test(output);
      return holdsForQueues(([, online]) => online!.includes(`${condition.node}@`));
    case 'synchronised':
      return holdsForQueues(([, all, inSync]) => countPids(all) > 0 && countPids(all) === countPids(inSync));
    case 'declared':
      return condition.definitions.every(({ name }) =>
        rows.some((row) =>
          omitVhost(name)
            .split(' -> ')
            .every((end) => row.includes(end)),
        ),
      );
  }
}

/** Lines that follow each other on a node are typed in one shell, and share its variables. */
export function shareShells(commands: readonly RecoveryCommand[]): readonly RecoveryCommand[] {
  const shells: RecoveryCommand[] = [];
  for (const { node, text } of commands)
    shells.push({ node, text: shells.at(-1)?.node === node ? `${shells.pop()!.text} && ${text}` : text });
  return shells;
}

export async function prepareOperator(release: string) {
  const host = await preparePair(release);
  const ports = new Map<string, number>();
  for (const node of NODES) ports.set(node, await freePort());
  const brokers = new Map<string, WatchedProcess>();
  const findDataDirectory = (node: string): string => path.join(host.folder, `${node}@localhost`);
  const launch = async (node: string, conf: readonly string[] = []): Promise<void> => {
    brokers.set(node, await host.launch(node, [`listeners.tcp.1 = 127.0.0.1:${ports.get(node)}`, ...conf]));
  };
  const awaitBoot = (node: string): Promise<void> => {
    const broker = brokers.get(node)!;
    return broker.waitUntil(`the start of ${node}`, () => broker.stdout.includes('completed with'));
  };
  const kill = async (node: string): Promise<void> => {
    brokers.get(node)!.kill();
    await brokers.get(node)!.waitForExit();
  };
  /** The test stands in for systemd, for the names of hosts, and for the answer to the prompt. */
  const type = async (node: string, text: string): Promise<string> => {
    const line = text
      .replace(' LOGIN &&', ' LOGIN <<< guest:guest &&')
      .replace(/(?<='@)[abc](?=\/)/, (peer) => `127.0.0.1:${ports.get(peer)}`);
    const setUp = `systemctl() { echo "systemd: $1"; }; DATA_DIR='${findDataDirectory(node)}'`;
    const output = await host.type(node, `${setUp}\n${line}`, 'bash');
    if (output.includes('systemd: kill')) await kill(node);
    if (output.includes('systemd: start')) await launch(node);
    return output;
  };
  return {
    folder: host.folder,
    type,
    kill,
    awaitBoot,
    async start(node: string, seed?: string): Promise<void> {
      const members = seed === undefined ? [] : [seed, node];
      await launch(
        node,
        members.map((each, nth) => `cluster_formation.classic_config.nodes.${nth + 1} = rabbit@${each}`),
      );
      await awaitBoot(node);
    },
    async erase(node: string): Promise<void> {
      await kill(node);
      rmSync(findDataDirectory(node), { recursive: true });
    },
    async watch(
      this: void,
      checks: readonly RecoveryCommand[],
      isDone: (output: string) => boolean,
    ): Promise<void> {
      let output = '';
      const look = async (): Promise<boolean> => {
        output = '';
        try {
          for (const { node, text } of checks) output += await type(node, text);
          return isDone(output);
        } catch (error) {
          output = String(error);
          if (output.includes(USAGE_ERROR)) throw error;
          return false;
        }
      };
      await brokers
        .get(checks[0]!.node)!
        .waitUntil(checks[0]!.text, look)
        .catch((cause: unknown) => {
          throw new Error(output, { cause });
        });
    },
    async useChannel<Result>(
      this: void,
      node: string,
      use: (channel: ConfirmChannel) => Promise<Result>,
    ): Promise<Result> {
      const connection = await connect(`amqp://127.0.0.1:${ports.get(node)}/${encodeURIComponent(VHOST)}`);
      const result = await use(await connection.createConfirmChannel());
      await connection.close();
      return result;
    },
  };
}
