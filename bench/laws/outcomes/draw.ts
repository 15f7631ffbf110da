/** Draws variants of the bundled scenarios in which a message has several subscribers, or passes several queues. */
import { readFileSync } from 'node:fs';
import { getOrInsert } from '../../../sim/kernel/get-or-insert.ts';
import { bundledPaths } from '../../shared/bundled-file.ts';
import { addSubscriber } from '../incidents/add-subscriber.ts';
import type { DrawnIncident } from '../incidents/draw.ts';
import { formatIncident } from '../incidents/incident.ts';
import { drawVariant, loadIfSmall } from '../incidents/variant.ts';
import { WINDOWED_LIMITS } from './windowed.ts';

/** They take turns. Few files have a second subscriber, so some variants get one. */
const TOPOLOGIES = [
  { name: 'fan-out', pattern: /type: (?:fanout|topic)/, addsSubscriber: true },
  { name: 'stream', pattern: /type: stream/, addsSubscriber: true },
  { name: 'dead letters', pattern: /dead-letter-exchange/ },
  { name: 'RPC', pattern: /\brpc:/ },
  { name: 'shovel', pattern: /src-queue/ },
  { name: 'any', pattern: /^/ },
];
const CONSUMES = /\b(?:consume|service|rpc):/;

const pathsByTopology = new Map<string, readonly string[]>();

export function drawTopologyVariant(seed: number, index: number): DrawnIncident {
  const { name, pattern, addsSubscriber } = TOPOLOGIES[index % TOPOLOGIES.length]!;
  const paths = getOrInsert(pathsByTopology, name, () =>
    bundledPaths.filter((path) => [pattern, CONSUMES].every((each) => each.test(readFileSync(path, 'utf8')))),
  );
  const variant = drawVariant(seed, index, paths);
  const larger =
    addsSubscriber && addSubscriber(variant.data, loadIfSmall(variant.data)!, 'second-subscriber');
  const data = { ...(larger && loadIfSmall(larger) ? larger : variant.data), expect: WINDOWED_LIMITS };
  return { name: variant.name, data, text: formatIncident(data), traits: [...variant.traits, name] };
}
