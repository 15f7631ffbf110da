/** Obstacles in shovels and federation upstreams. */
import { toMap } from '../../../scenario/text/document.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import { findPatchBehaviours } from '../../../catalog/versions/patches.ts';
import { brings } from '../../../catalog/versions/changes.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { toText } from '../cluster/scenario-data.ts';
import { groupQueueObstacles, type HopObstacle, listKnownQueues, type UpgradeCheck } from './obstacle.ts';

function findLinks(
  { definitions }: Cluster,
  isMeant: (uri: string) => boolean,
): readonly Pick<HopObstacle, 'place' | 'subject'>[] {
  return definitions.parameters.flatMap((row) => {
    const key = Object.entries(toMap(row.fields['value'])).find(
      ([name, value]) =>
        /^(?:src-|dest-)?uri$/.test(name) && [value].flat().some((uri) => isMeant(toText(uri))),
    )?.[0];
    if (key === undefined) return [];
    const kind = row.fields['component'] === 'shovel' ? 'shovel' : 'federation upstream';
    return {
      place: row.locate('value', key),
      subject: `${kind} "${formatDisplayName(row.vhost, row.name)}"`,
    };
  });
}

/** Links to servers with TLS. Without a certificate authority, Erlang refuses the server's certificate. */
export const checkUnverifiedLinks: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'linksVerifyPeers')) return [];
  const lacksAuthority = (uri: string): boolean =>
    uri.startsWith('amqps:') && !/[?&](?:verify|cacertfile)=/.test(uri);
  return findLinks(cluster, lacksAuthority).map((link) => ({
    kind: 'unverified_link',
    weight: 'refused',
    ...link,
    effect: "uses TLS without a CA certificate, so Erlang 26 rejects the server's certificate",
    remedy: 'add cacertfile=/path/ca.pem to the URI',
  }));
};

/** A mechanism can also be written as `module:function`, which only the broker can judge. */
const UNKNOWN_URI_OPTION =
  /[?&](?:verify=(?!verify_(?:peer|none)\b)|auth_mechanism=(?!(?:plain|amqplain|external|crdemo)\b))\w+(?:&|$)/i;

export const checkLinkOptions: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'linkUrisAreStrict')) return [];
  return findLinks(cluster, (uri) => UNKNOWN_URI_OPTION.test(uri)).map((link) => ({
    kind: 'unknown_uri_option',
    weight: 'refused',
    ...link,
    effect: `has an unknown verify or auth_mechanism in its URI, which ${hop.to} refuses`,
    remedy: 'use verify_peer or verify_none, and plain, amqplain or external',
  }));
};

/** Only a cluster whose shovels could retry for ever has something to lose: before 4.3, every requeue counted. */
export const checkShovelledQueues: UpgradeCheck = (hop, cluster) => {
  if (!brings(hop, 'shovelRefusalsCount') || brings(hop, 'onlyFailuresCount')) return [];
  if (findPatchBehaviours(hop.before.name, cluster.scenario?.statedRelease).shovelsFailRefusedMessages)
    return [];
  const sources = cluster.definitions.parameters
    .filter(({ fields }) => fields['component'] === 'shovel')
    .map(({ fields }) => toMap(fields['value']))
    .filter((shovel) => (shovel['ack-mode'] ?? 'on-confirm') === 'on-confirm')
    .map((shovel) => shovel['src-queue']);
  // A URI can lead to any virtual host or cluster, so every queue of that name counts.
  const exposed = listKnownQueues(cluster)
    .filter(({ type, name }) => type === 'quorum' && sources.includes(name))
    .filter(
      ({ settings }) => !('dead-letter-exchange' in settings) && Number(settings['delivery-limit'] ?? 0) >= 0,
    );
  return groupQueueObstacles(exposed, {
    kind: 'shovel_refusals',
    weight: 'lost',
    effect:
      "will drop messages at the delivery limit if {its|their} shovel's destination keeps refusing them",
    remedy: 'set dead-letter-exchange, or delivery-limit: -1, in a policy before the upgrade',
  });
};
