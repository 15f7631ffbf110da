/** Obstacles in the delayed message plugin: it needs a build for each series, Mnesia, and a series that has one. */
import { brings } from '../../../catalog/versions/changes.ts';
import { DELAY_PLUGIN, hasDelayPlugin, NATIVE_DELAY } from '../../../catalog/versions/plugins.ts';
import { compareVersions } from '../../../catalog/versions/versions.ts';
import { planDelayQueues } from '../../../fixes/candidates/delay-queues.ts';
import { tryIfValid } from '../../../fixes/edits/change.ts';
import { listChanges } from '../../../fixes/edits/edit.ts';
import { reread } from '../../../fixes/edits/reread.ts';
import { listLines } from '../../../output/fix-text/edit-lines.ts';
import { formatNounWithNames } from '../../../text/phrases.ts';
import { listExchangeUsers } from '../../../scenario/delayed-exchanges.ts';
import { chooseMetadataStore } from '../../../scenario/predictions/metadata-store.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { findDelayedExchanges } from '../cluster/delayed-exchanges.ts';
import type { Hop } from '../cluster/hop.ts';
import type { CheckOutcome } from './obstacle.ts';

/** This is a comment, because disabling the plugin also deletes the messages of its other exchanges (DM-7). */
const DISABLE_PLUGIN = {
  place: 'shell',
  text: `# once no delayed exchange is left, on each node: rabbitmq-plugins disable ${DELAY_PLUGIN}`,
} as const;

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
    const edits = planDelayQueues(scenario, name);
    const changes = listChanges(edits);
    // Only a scenario states the delays. Those of other sources are guessed for the rehearsal.
    const hasCommands = cluster.scenario !== null && tryIfValid(() => reread(scenario, changes)) !== null;
    const lines = hasCommands ? listLines(edits).filter(({ place }) => place === 'shell') : [];
    return {
      place: location,
      subject: `exchange "${name}"`,
      kind: 'delayed_exchange',
      weight: losesMessages ? 'lost' : 'refused',
      effect: effect + successor,
      remedy:
        'copy its bindings to a new plain exchange, and move its publishers to delay queues that dead-letter there. Once its messages are delivered, recreate it as a plain exchange. Disable the plugin last',
      procedure: [...lines, DISABLE_PLUGIN],
      hazard: 'U-HAZ-10',
      ...(changes.length > 0 && { changes }),
    };
  });
}
