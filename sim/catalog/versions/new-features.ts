/** Features of recent releases that are not modelled, and the names by which a scenario shows their use. */
import type { BrokerVersion } from './names.ts';
import { NATIVE_DELAY } from './plugins.ts';

interface NewFeature {
  readonly kind: 'queue argument' | 'header' | 'protocol';
  readonly name: string;
  readonly since: BrokerVersion;
  readonly title: string;
  /** What a run does instead, as a clause. */
  readonly lack: string;
}

const NEW_FEATURES: readonly NewFeature[] = [
  {
    kind: 'protocol',
    name: 'stomp',
    since: '4.4',
    title: 'the rewritten STOMP plugin',
    lack: 'the plugin of 4.3 stood in for it. Consumer timeouts and refused messages may end differently',
  },
  {
    kind: 'header',
    name: NATIVE_DELAY.header,
    since: NATIVE_DELAY.since,
    title: 'delayed messages in quorum queues',
    lack: 'they are delivered at once',
  },
  {
    kind: 'header',
    name: 'x-opt-deferral-token',
    since: '4.4',
    title: 'deferred messages',
    lack: 'the token has no effect',
  },
  {
    kind: 'queue argument',
    name: 'x-stream-initial-offset',
    since: '4.4',
    title: 'the initial offset of a stream',
    lack: 'offsets begin at 0',
  },
  {
    kind: 'queue argument',
    name: 'x-name-prefix',
    since: '4.4',
    title: 'prefixes for server-named queues',
    lack: 'their names have none',
  },
];

export function findNewFeature(kind: string, name: string): NewFeature | undefined {
  return NEW_FEATURES.find((feature) => feature.kind === kind && feature.name === name);
}
