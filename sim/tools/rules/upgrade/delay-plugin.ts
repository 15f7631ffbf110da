/** Obstacles in the delayed message plugin: it needs a build for each series, Mnesia, and a series that has one. */
import { brings } from '../../../catalog/versions/changes.ts';
import { DELAY_PLUGIN, hasDelayPlugin, NATIVE_DELAY } from '../../../catalog/versions/plugins.ts';
import { compareVersions } from '../../../catalog/versions/versions.ts';
import { planDelayQueues } from '../../../fixes/candidates/delay-queues.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import { listExchangeUsers } from '../../../scenario/delayed-exchanges.ts';
import { chooseMetadataStore } from '../../../scenario/predictions/metadata-store.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { findDelayedExchanges } from '../cluster/delayed-exchanges.ts';
import type { Hop } from '../cluster/hop.ts';
import type { CheckOutcome } from './obstacle.ts';

export function checkDelayPlugin(hop: Hop, cluster: Cluster): CheckOutcome {
  if (!hop.isFirst) return [];
  const path = { from: hop.from, to: hop.target.name };
  const losesMessages =
    chooseMetadataStore(hop.scenario) === 'mnesia' &&
    (brings(path, 'khepriIsStable') || brings(path, 'mnesiaIsGone'));
  return losesMessages || !hasDelayPlugin(hop.target)
    ? requireReplacement(hop, cluster, losesMessages)
    : requireBuilds(hop, cluster);
}

function requireBuilds({ to, target }: Hop, cluster: Cluster): CheckOutcome {
  const [exchange] = findDelayedExchanges(cluster);
  if (exchange === undefined) return [];
  const builds =
    to === target.name ? `its ${to} build` : `its ${to} build, and then that of each later series,`;
  return [
    {
      kind: 'delay_plugin_build',
      weight: 'refused',
      place: exchange.location,
      subject: `plugin ${DELAY_PLUGIN}`,
      effect: `needs a build for each release series. A ${to} node skips the old build, so publishes to exchange "${exchange.name}" fail there`,
      remedy: `install ${builds} on each node before you start that node on the new series`,
    },
  ];
}

function requireReplacement(hop: Hop, cluster: Cluster, losesMessages: boolean): CheckOutcome {
  const { scenario, target } = hop;
  const successor =
    compareVersions(target.name, NATIVE_DELAY.since) < 0
      ? ''
      : `. From ${NATIVE_DELAY.since} on, quorum queues can delay messages themselves, by the header ${NATIVE_DELAY.header}`;
  return findDelayedExchanges(cluster).map(({ name, location }) => {
    const users = cluster.scenario === null ? [] : listExchangeUsers(scenario, name).map((each) => each.name);
    const whose = users.length === 0 ? '' : ` of ${formatNounWithNames('client', users)}`;
    const noRelease = `has no release for RabbitMQ ${target.name}, where every publish${whose} to it closes its channel`;
    const afterwards = hasDelayPlugin(target)
      ? 'Without the plugin, every publish to it fails'
      : `The plugin ${noRelease}`;
    const effect = losesMessages
      ? `stores delayed messages in Mnesia tables, which the migration to Khepri deletes. ${afterwards}`
      : `needs the delayed message plugin, which ${noRelease}`;
    const changes = planDelayQueues(scenario, name);
    return {
      place: location,
      subject: `exchange "${name}"`,
      kind: 'delayed_exchange',
      weight: losesMessages ? 'lost' : 'refused',
      effect: effect + successor,
      remedy:
        'move its publishers to delay queues (a TTL and a dead-letter exchange), wait until its messages are delivered, delete it, then disable the plugin',
      copy: { place: 'shell', text: `rabbitmq-plugins disable ${DELAY_PLUGIN}` },
      hazard: 'U-HAZ-10',
      ...(changes.length > 0 && { changes }),
    };
  });
}
