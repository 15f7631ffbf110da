/** Declarations of the keys of dynamic shovels and federation upstreams. `world/rabbitmq/node/links` reads them. */
import type { Scenario } from '../model.ts';
import type { Data } from '../text/document.ts';
import {
  FACT,
  IN_PARAMETER,
  type Setting,
  type SettingContext,
  type SettingsByKey,
  UNSET,
} from './setting.ts';

/** What comes before the host, the host, and the rest. */
const URI_PARTS = /^(\w+:\/\/(?:[^@/]*@)?)([^:/?]+)(.*)$/;

/** The node to which the first of these URIs leads. */
export function findUriNode(
  { nodes }: Scenario,
  uris: Data | undefined,
): Scenario['nodes'][number] | undefined {
  const [first] = [uris].flat();
  const host = typeof first === 'string' ? URI_PARTS.exec(first)?.[2] : undefined;
  return nodes.find(({ name }) => name === host);
}

/** The same URI for each node of the cluster that the written URIs lead to. */
function listUrisOfCluster({ scenario: { nodes }, value }: SettingContext): readonly (readonly string[])[] {
  const uris = [value].flat().filter((uri) => typeof uri === 'string');
  const [, before = '', host, after = ''] = URI_PARTS.exec(uris[0] ?? '') ?? [];
  const target = nodes.find(({ name }) => name === host);
  // A password must not reach the advice.
  if (target === undefined || before.includes('@')) return [];
  const peers = nodes.filter(({ cluster, clustered }) => clustered && cluster === target.cluster);
  return peers.length > uris.length ? [peers.map(({ name }) => before + name + after)] : [];
}

const uris: Setting = {
  ...IN_PARAMETER,
  values: listUrisOfCluster,
  advice: 'list every node in {key} of {name}',
};
const prefetch: Setting = { ...IN_PARAMETER, values: [UNSET], scale: 'both' };
const removable: Setting = { ...IN_PARAMETER, values: [UNSET] };

const commonKeys: SettingsByKey = {
  'ack-mode': { ...IN_PARAMETER, values: ['on-confirm'], default: 'on-confirm' },
  'reconnect-delay': { ...IN_PARAMETER, values: [5, 1], default: 5 },
  'prefetch-count': prefetch,
};

function declareFacts(keys: readonly string[]): SettingsByKey {
  return Object.fromEntries(keys.map((key) => [key, FACT]));
}

const shovelSettings: SettingsByKey = {
  ...commonKeys,
  'src-uri': uris,
  'dest-uri': uris,
  'src-prefetch-count': prefetch,
  'src-delete-after': removable,
  'delete-after': removable,
  'dest-publish-properties': removable,
  'publish-properties': removable,
  'src-queue-args': removable,
  'dest-queue-args': removable,
  ...declareFacts(['src-protocol', 'src-queue', 'src-exchange', 'src-exchange-key', 'src-consumer-args']),
  ...declareFacts(['dest-protocol', 'dest-queue', 'dest-exchange', 'dest-exchange-key']),
  ...declareFacts(['add-forward-headers', 'dest-add-forward-headers']),
  ...declareFacts(['add-timestamp-header', 'dest-add-timestamp-header']),
};

const upstreamSettings: SettingsByKey = {
  ...commonKeys,
  uri: uris,
  expires: { ...removable, unit: 'ms', scale: 'up' },
  'message-ttl': { ...removable, unit: 'ms', scale: 'up' },
  'max-hops': { ...IN_PARAMETER, values: [1, 2], applies: ({ value }) => value !== undefined },
  'queue-type': { ...IN_PARAMETER, values: ['quorum'], applies: ({ value }) => value !== undefined },
  'resource-cleanup-mode': { ...IN_PARAMETER, values: ['never'], default: 'default' },
  ...declareFacts(['exchange', 'queue', 'consumer-tag', 'trust-user-id', 'bind-nowait', 'channel-use-mode']),
};

export function findParameterSettings({ entry }: SettingContext): SettingsByKey {
  if (entry['component'] === 'shovel') return shovelSettings;
  return entry['component'] === 'federation-upstream' ? upstreamSettings : {};
}
