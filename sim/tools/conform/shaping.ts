/**
 * Limits the bandwidth of links between nodes with traffic control: token buckets at the switch's port towards each
 * node, one for each sending node. Links of clients are not limited. Packets above the limit wait in a queue like that
 * of a small router. If the queue is full, packets are dropped, and TCP repeats them and slows down. Latency and jitter
 * are not possible here, because they need a queueing discipline (netem) that small kernels lack.
 */
import type { LinkParameters } from '../../world/network/network.ts';
import type { NodeAddress } from './addresses.ts';
import type { Throttle } from './packet-filter.ts';

/** A link with a limited bandwidth. */
export interface Width {
  readonly from: NodeAddress;
  readonly bitsPerSecond: number;
}

/** Limited links that lead to a node: as in the scenario (`healthy`), or lower while a throttle lasts. */
export function listLimitedLinks(
  to: NodeAddress,
  addresses: ReadonlyMap<string, NodeAddress>,
  healthy: (from: string, to: string) => Pick<LinkParameters, 'bandwidthBps'>,
  throttles: readonly Throttle[],
): readonly Width[] {
  return [...addresses.values()].flatMap((from) => {
    const here = throttles.filter((throttle) => throttle.from === from.port && throttle.to === to.port);
    const bitsPerSecond = Math.min(
      healthy(from.name, to.name).bandwidthBps || Infinity,
      ...here.map((throttle) => throttle.bitsPerSecond),
    );
    return from === to || bitsPerSecond === Infinity ? [] : [{ from, bitsPerSecond }];
  });
}

const queueBytes = 65_536;
/**
 * Size of a token bucket: the bytes that arrive between two interrupts. The smallest bucket is less than one large
 * segment, so that a slow link does not pass a whole segment at once.
 */
const burstBytesLeast = 4_096;
const interruptsPerSecond = 100;
const unlimited = '10gbit';

/**
 * Arguments for `tc`, one list for each command. The commands run in order in the switch's namespace and replace
 * earlier settings.
 */
export function buildShapingCommands(port: string, widths: readonly Width[]): readonly (readonly string[])[] {
  const clear = ['qdisc', 'replace', 'dev', port, 'root', 'pfifo'];
  if (widths.length === 0) return [clear];
  const commands: string[][] = [clear, ['qdisc', 'replace', 'dev', port, 'root', 'handle', '1:', 'htb']];
  for (const { from, bitsPerSecond } of widths) {
    const { index, ip } = from;
    const id = `1:${index}`;
    const burst = Math.max(burstBytesLeast, Math.ceil(bitsPerSecond / 8 / interruptsPerSecond));
    commands.push(
      ['class', 'add', 'dev', port, 'parent', '1:', 'classid', id, 'htb', 'rate', unlimited],
      [
        ...['qdisc', 'add', 'dev', port, 'parent', id, 'handle', `${index}0:`, 'tbf'],
        ...['rate', `${bitsPerSecond}bit`, 'burst', `${burst}b`, 'limit', `${queueBytes}b`],
      ],
      [
        ...['filter', 'add', 'dev', port, 'parent', '1:', 'protocol', 'ip', 'prio', '1'],
        ...['u32', 'match', 'ip', 'src', `${ip}/32`, 'flowid', id],
      ],
    );
  }
  return commands;
}
