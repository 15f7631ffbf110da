/**
 * A separate disk for a node, for scenarios that set a disk's free space or fill a disk. The disk is a file system in
 * memory, mounted at the node's database folder, which RabbitMQ's disk monitor watches. A full disk still has a little
 * free space, as in the simulator: less than any sensible `disk_free_limit`, but enough for the broker to keep writing.
 */
import { readFileSync, statfsSync } from 'node:fs';
import type { Scenario } from '../../scenario/model.ts';
import { locateDatabaseFolder, type NodeAddress } from './addresses.ts';
import { run, runOrThrow } from './command.ts';

/** Default size, the same as in the simulator. Only written data uses memory. */
const roomyBytes = 50_000_000_000;
const leftWhenFullBytes = 20_000_000;

export class NodeDisk {
  private readonly folder: string;
  private readonly bytes: number;

  /** `bytes` is the free space without a fault; null means the default size. */
  constructor(node: NodeAddress, bytes: number | null) {
    this.folder = locateDatabaseFolder(node);
    this.bytes = bytes ?? roomyBytes;
  }

  /** Mounts the empty disk over the folder. The node's VM must not have started. */
  async mount(): Promise<void> {
    await runOrThrow('mount', ['-t', 'tmpfs', '-o', `size=${this.bytes},mode=700`, 'tmpfs', this.folder]);
  }

  /**
   * Fills the disk, or gives it its first size again. Written data stays; on a full disk only `leftWhenFullBytes`
   * remain free.
   */
  async fill(full: boolean): Promise<void> {
    if (!full) return this.resize(this.bytes);
    const { blocks, bfree, bsize } = statfsSync(this.folder);
    await this.resize((blocks - bfree) * bsize + leftWhenFullBytes);
  }

  private async resize(bytes: number): Promise<void> {
    await runOrThrow('mount', ['-o', `remount,size=${bytes}`, this.folder]);
  }
}

/** Disks of the nodes whose disks the scenario describes or fills. The other nodes share this machine's disk. */
export function planDisks(
  { nodes, chaos }: Pick<Scenario, 'nodes' | 'chaos'>,
  addresses: ReadonlyMap<string, NodeAddress>,
): ReadonlyMap<string, NodeDisk> {
  const filled = new Set(chaos.flatMap(({ action }) => (action.verb === 'fill_disk' ? action.nodes : [])));
  return new Map(
    nodes
      .filter(({ name, disk }) => disk.freeBytes !== null || filled.has(name))
      .map(({ name, disk }) => [name, new NodeDisk(addresses.get(name)!, disk.freeBytes)]),
  );
}

/** Unmounts every disk below a folder, also those of a laboratory that was killed. Never throws. */
export async function removeDisks(below: string): Promise<void> {
  for (const line of readFileSync('/proc/mounts', 'utf8').split('\n')) {
    const [, folder = ''] = line.split(' ');
    // The unmount is lazy, because a process that was just killed may still use the disk.
    if (folder.startsWith(`${below}/`)) await run('umount', ['--lazy', folder]);
  }
}
