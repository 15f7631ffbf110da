/** Faults in words. */
import { list, quote } from '../../../text/phrases.ts';
import type { InferredFault } from './fault.ts';
import { formatSides } from '../node-names.ts';

export type NameShortener = (name: string) => string;

/** A fault as a row of the timeline, without its time: `mq2 was killed`. */
export function describeFault(fault: InferredFault, short: NameShortener): string {
  const detail = describeDetail(fault, short);
  return nameFault(fault, short) + (detail && `: ${detail}`);
}

function describeDetail({ kind, groups, links }: InferredFault, short: NameShortener): string {
  if (kind === 'partition') return formatSides(groups.map((group) => group.map(short)));
  if (kind === 'cut_one_way') return `packets are lost from ${listPairs(links, 'to', short)}`;
  return kind === 'fill_memory' || kind === 'fill_disk' ? 'publishers are blocked' : '';
}

function listPairs(links: InferredFault['links'], word: string, short: NameShortener): string {
  return list(links.map(({ pair: [a, b] }) => `${short(a)} ${word} ${short(b)}`));
}

/** The same without its detail, as a label. */
export function nameFault({ kind, node, what, links, death }: InferredFault, short: NameShortener): string {
  const name = short(node);
  switch (kind) {
    case 'stop':
      return `${name} shuts down gracefully`;
    case 'stop_app':
      return `RabbitMQ on ${name} is stopped; its Erlang VM keeps running`;
    case 'kill':
      if (death === 'oom') return `${name} is OOM-killed`;
      return death === 'peers' || death === 'gap' ? `${name} goes down` : `${name} dies`;
    case 'power_off':
      return `${name} stops responding`;
    case 'start':
      return what === '' ? `${name} starts` : `${name} starts as RabbitMQ ${what}`;
    case 'start_app':
      return `RabbitMQ on ${name} is started`;
    case 'freeze':
      return `${name} freezes`;
    case 'partition':
      return 'network partition';
    case 'cut':
      return `partial partition between ${listPairs(links, 'and', short)}`;
    case 'cut_one_way':
      return 'asymmetric partition';
    case 'reset':
      return `the connection between ${listPairs(links, 'and', short)} is reset`;
    case 'fill_memory':
      return `${name} raises a memory alarm`;
    case 'fill_disk':
      return `${name} raises a disk alarm`;
    case 'forget':
      return `${name} removes ${short(what)} from the cluster`;
    case 'crash_queue':
      return `the process of queue ${quote(what)} crashes on ${name}`;
  }
}

/** The end of a fault that lasts, as a row of the timeline; null if another row covers it. */
export function endWords({ kind, node }: InferredFault, short: NameShortener): string | null {
  switch (kind) {
    case 'freeze':
      return `${short(node)} resumes`;
    case 'partition':
    case 'cut':
    case 'cut_one_way':
      return 'the partition heals';
    case 'fill_memory':
    case 'fill_disk':
      return `the alarm on ${short(node)} ends`;
    default:
      return null;
  }
}
