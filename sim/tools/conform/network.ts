/**
 * The network of a laboratory: one namespace for each node, and one for the switch that connects the nodes. A port of
 * the switch leads to the machine's own namespace, where the clients run. This file builds the network, applies faults
 * and bandwidths, and removes the network, also after a laboratory that was killed.
 */
import { mkdirSync, readdirSync, rmdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {
  clientAddress,
  clientInterface,
  clientPort,
  formatHostsFile,
  namespacePrefix,
  switchNamespace,
  toCidr,
  type NodeAddress,
} from './addresses.ts';
import { run, runOrThrow } from './command.ts';
import { LaboratoryError } from './laboratory-error.ts';
import type { PacketFilter } from './packet-filter.ts';
import { buildShapingCommands, type Width } from './shaping.ts';
import { readOr, thisComputer } from './this-computer.ts';

const bridge = 'bridge';
const namespaceFiles = '/etc/netns';

const runIp = (...words: string[]): Promise<string> => runOrThrow('ip', words);
const runIpOnSwitch = (...words: string[]): Promise<string> => runIp('-n', switchNamespace, ...words);

/** Builds the network, after removing the remains of an earlier one. */
export async function buildNetwork(addresses: ReadonlyMap<string, NodeAddress>): Promise<void> {
  await removeNetwork();
  const hosts = formatHostsFile(addresses, os.hostname());
  await runIp('netns', 'add', switchNamespace);
  await runIpOnSwitch('link', 'add', bridge, 'type', 'bridge');
  await runIpOnSwitch('link', 'set', bridge, 'up');
  for (const { namespace, port, ip: address } of addresses.values()) {
    const folder = path.join(namespaceFiles, namespace);
    mkdirSync(folder, { recursive: true });
    writeFileSync(path.join(folder, 'hosts'), hosts);
    await runIp('netns', 'add', namespace);
    await runIpOnSwitch(...['link', 'add', port, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', namespace]);
    await runIpOnSwitch('link', 'set', port, 'master', bridge, 'up');
    await runIp('-n', namespace, 'link', 'set', 'lo', 'up');
    await runIp('-n', namespace, 'addr', 'add', toCidr(address), 'dev', 'eth0');
    await runIp('-n', namespace, 'link', 'set', 'eth0', 'up');
  }
  await runIp(
    ...['link', 'add', clientInterface, 'type', 'veth'],
    ...['peer', 'name', clientPort, 'netns', switchNamespace],
  );
  await runIpOnSwitch('link', 'set', clientPort, 'master', bridge, 'up');
  await runIp('addr', 'add', toCidr(clientAddress), 'dev', clientInterface);
  await runIp('link', 'set', clientInterface, 'up');
}

/**
 * Removes every namespace of the laboratory with all its processes. Never throws, because it also runs after failures.
 */
export async function removeNetwork(): Promise<void> {
  for (const namespace of await listOwnNamespaces()) {
    await killAllIn(namespace);
    await run('ip', ['netns', 'del', namespace]);
    rmSync(path.join(namespaceFiles, namespace), { recursive: true, force: true });
  }
  await run('ip', ['link', 'del', clientInterface]);
  for (const name of thisComputer.list(namespaceFiles))
    if (name.startsWith(namespacePrefix))
      rmSync(path.join(namespaceFiles, name), { recursive: true, force: true });
  try {
    rmdirSync(namespaceFiles);
  } catch {
    // The folder is gone already, or other namespaces use it.
  }
}

async function listOwnNamespaces(): Promise<readonly string[]> {
  const { stdout } = await run('ip', ['netns', 'list']);
  return stdout
    .split('\n')
    .map((line) => line.split(' ')[0] ?? '')
    .filter((name) => name.startsWith(namespacePrefix));
}

/** Finds a process of a namespace by its command line. It starts no program, so that a signal can follow at once. */
export function findProcess(
  namespace: string,
  matches: (words: readonly string[]) => boolean,
): number | null {
  const wanted = readInode(`/var/run/netns/${namespace}`);
  if (wanted === null) return null;
  const ids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return ids.find((id) => readInode(`/proc/${id}/ns/net`) === wanted && matches(readCommandLine(id))) ?? null;
}

/** Null if the namespace or process has ended. */
function readInode(file: string): number | null {
  try {
    return statSync(file).ino;
  } catch {
    return null;
  }
}

async function listProcesses(namespace: string): Promise<readonly number[]> {
  const { stdout } = await run('ip', ['netns', 'pids', namespace]);
  return stdout
    .split('\n')
    .filter((line) => /^\d+$/.test(line))
    .map(Number);
}

/** Number of attempts to kill all processes. A process that is just starting can appear after the first attempt. */
const killRounds = 5;

async function killAllIn(namespace: string): Promise<void> {
  for (let round = 0; round < killRounds; round += 1) {
    const ids = await listProcesses(namespace);
    if (ids.length === 0) return;
    for (const id of ids) signal(id, 'SIGKILL');
  }
}

/** Sends a signal to a process that may have ended. */
export function signal(id: number, name: NodeJS.Signals): void {
  try {
    process.kill(id, name);
  } catch {
    // The process has ended already.
  }
}

/** Command line of a process; empty if the process has ended. */
function readCommandLine(id: number): readonly string[] {
  return readOr(`/proc/${id}/cmdline`, '').split('\0');
}

/** Applies all faults at the same instant. */
export async function applyFaults(filter: PacketFilter): Promise<void> {
  await loadFilterRules(filter.rules());
}

/** Drops the packets of the clients' connection with this port, for the rest of the run. */
export async function blockClientPort(port: number): Promise<void> {
  await loadFilterRules(`table bridge half_open {
  chain passing {
    type filter hook forward priority 0; policy accept;
    iifname "${clientPort}" tcp sport ${port} drop
    oifname "${clientPort}" tcp dport ${port} drop
  }
}
`);
}

export async function loadFilterRules(input: string): Promise<void> {
  await runOrThrow('ip', ['netns', 'exec', switchNamespace, 'nft', '-f', '-'], { input });
}

/**
 * Ends every connection between two nodes with a reset, at both ends at once. The link keeps working. Throws
 * LaboratoryError.
 */
export async function resetConnections({ namespace }: NodeAddress, peer: NodeAddress): Promise<void> {
  const words = ['netns', 'exec', namespace, 'ss', '--no-header', '--kill', '--tcp', 'dst', peer.ip];
  const { stdout, stderr } = await run('ip', words);
  // `ss` ends with 0 even if the kernel does not support `--kill`.
  if (stdout.trim() === '' && stderr.trim() !== '')
    throw new LaboratoryError(`this kernel cannot reset connections: ${stderr.trim().slice(0, 200)}`);
}

/** Sets the bandwidths of the links towards a node. Links without a width are unlimited. */
export async function applyWidths(to: NodeAddress, widths: readonly Width[]): Promise<void> {
  for (const words of buildShapingCommands(to.port, widths))
    await runOrThrow('tc', ['-n', switchNamespace, ...words]);
}
