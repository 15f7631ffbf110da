/** Checks of what scripts, templates and Terraform code state literally. */
import { findLiterals } from '../cluster/file-origins.ts';
import { createProblem, type StaticCheck } from './problem.ts';

const checkGuest: StaticCheck = (cluster) => {
  const { mentions, brokers } = cluster;
  if (mentions.guest !== null || brokers.some(({ guestPort }) => guestPort !== null)) return [];
  return [
    ...findLiterals(cluster, 'default_login').map(({ location }) =>
      createProblem({
        kind: 'default_user',
        title: 'The administrator is "guest" with the default password',
        message:
          'Unless the deployment overrides these credentials or loopback_users restricts them, anything that can reach the broker can log in as its administrator.',
        location,
        fix: 'Take the user name and the password from a Secret. On an existing broker, delete "guest".',
      }),
    ),
    ...(mentions.defaultUser === null ? findLiterals(cluster, 'remote_guest') : []).map(({ location }) =>
      createProblem({
        kind: 'default_user',
        title: 'The default user "guest" may log in remotely',
        message:
          'This line lifts the restriction of the administrator "guest" to localhost, and Watership found nothing that deletes that user or changes its password.',
        location,
        fix: 'Remove the loopback_users setting, create a user of your own, and delete "guest".',
      }),
    ),
  ].slice(0, 1);
};

const checkPersistence: StaticCheck = (cluster) =>
  findLiterals(cluster, 'no_persistence').map(({ location }) =>
    createProblem({
      kind: 'volumes',
      title: 'The pods of the Helm release have no persistent volume for their data',
      message: "With persistence.enabled set to false, a node's data is deleted with its pod.",
      location,
      hazard: 'KB-HAZ-17',
      fix: 'Set persistence.enabled to true.',
    }),
  );

const checkDiscovery: StaticCheck = (cluster) => [
  ...findLiterals(cluster, 'misspelt_plugin').map(({ name, location }) =>
    createProblem({
      kind: 'unknown_plugin',
      key: name,
      title: `There is no plugin called ${name}`,
      message:
        'The file enabled_plugins names the module of a peer discovery backend instead of its plugin, so it does not enable that plugin.',
      location,
      fix: `In enabled_plugins, write ${name.replace('rabbit_', 'rabbitmq_')}.`,
    }),
  ),
  ...findLiterals(cluster, 'missing_plugin').map(({ name, location }) =>
    createProblem({
      kind: 'missing_plugin',
      title: `Peer discovery needs the plugin ${name}, so the cluster may never form`,
      message: 'The official image does not enable this plugin, and Watership found nothing else that does.',
      location,
      fix: `Mount a file at /etc/rabbitmq/enabled_plugins that lists ${name} and the other plugins that you use.`,
    }),
  ),
  ...findLiterals(cluster, 'node_cleanup').map(({ location }) =>
    createProblem({
      kind: 'node_cleanup',
      title: 'Automatic node cleanup is set to remove nodes',
      message:
        'A node that is unreachable and that peer discovery no longer lists is removed from the cluster along with its queues, even if it would have come back.',
      location,
    }),
  ),
];

export const literalChecks: readonly StaticCheck[] = [checkDiscovery, checkPersistence, checkGuest];
