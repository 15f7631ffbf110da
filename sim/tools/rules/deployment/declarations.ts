/** Checks of the queues, exchanges, bindings and policies that the files declare. */
import { type DataMap, toMap } from '../../../scenario/text/document.ts';
import {
  capitalise,
  chooseVerb,
  formatNounWithNames,
  formatSubject,
  quoteFew,
} from '../../../text/phrases.ts';
import { readTextField } from '../../readers/cluster/definitions.ts';
import type { DeclaredEntry, ProjectCluster } from '../../readers/project/project.ts';
import { findLiterals } from '../cluster/file-origins.ts';
import { findFeaturesInUse } from '../cluster/version-in-use.ts';
import { createProblem, type StaticCheck, describeVersion } from './problem.ts';

const readDefinition = ({ fields }: DeclaredEntry): DataMap => toMap(fields['definition']);
const toId = (vhost: string, name: string): string => `${vhost}\n${name}`;

const isMirroring = (policy: DeclaredEntry): boolean => 'ha-mode' in readDefinition(policy);

export const checkClassicMirroring: StaticCheck = (cluster) => {
  const scripted = findLiterals(cluster, 'mirroring');
  // If it blocks the very next upgrade, it is reported as that, which is more severe.
  if (scripted.length === 0 && cluster.doesMirroringBlockUpgrade) return [];
  const policies = [...cluster.declared.policies.filter(isMirroring), ...scripted];
  const [first] = policies;
  if (first === undefined) return [];
  const isRefused = findFeaturesInUse(cluster)?.mirrorsQueues === false;
  const names = [...new Set(policies.flatMap(({ name }) => name ?? []))];
  const subject = `${names.length === 0 ? 'A policy uses' : `${formatSubject('policy', names, 'policies')} ${chooseVerb(names, 'uses', 'use')}`} classic queue mirroring`;
  // A script does not show which queues its policy matches, so the rule for mirrors cannot report this.
  const isManual = !isRefused && scripted.some((policy) => policy.isManual);
  const milder = scripted.length > 0 ? 'warning' : 'info';
  const manual =
    ' Without "ha-sync-mode": "automatic", a restarted mirror lacks the older messages until someone synchronises it.';
  return [
    createProblem({
      kind: 'mirroring_policy',
      severity: isRefused ? 'critical' : milder,
      title: `${subject}, which ${isRefused ? `${describeVersion(cluster)} does not have` : 'RabbitMQ 4.0 removed'}`,
      message: isRefused
        ? `${capitalise(describeVersion(cluster))} rejects ha-mode, so nothing is mirrored. An import of definitions stops at such a policy, and a node that imports them on boot does not start.`
        : `RabbitMQ 4.0 and later reject ha-mode, so this blocks an upgrade.${isManual ? manual : ''}`,
      location: first.location,
      locations: policies.map(({ location }) => location),
      hazard: 'U-HAZ-15',
    }),
  ];
};

function createExchangeFinder({ declared }: ProjectCluster): (vhost: string, name: string) => boolean {
  const known = new Set(declared.exchanges.map(({ vhost, name }) => toId(vhost, name)));
  return (vhost, name) => name === '' || name.startsWith('amq.') || known.has(toId(vhost, name));
}

export const checkDanglingBindings: StaticCheck = (cluster) => {
  const { queues, exchanges, bindings } = cluster.declared;
  const isExchange = createExchangeFinder(cluster);
  const known = new Set(queues.map(({ vhost, name }) => toId(vhost, name)));
  const dangling = bindings.flatMap(({ vhost, fields, locateKey }) => {
    const [source, destination] = [readTextField(fields, 'source'), readTextField(fields, 'destination')];
    const hasDestination =
      readTextField(fields, 'destination_type') === 'exchange'
        ? isExchange(vhost, destination)
        : known.has(toId(vhost, destination));
    return [
      ...(isExchange(vhost, source) ? [] : [{ vhost, name: source, location: locateKey('source') }]),
      ...(hasDestination ? [] : [{ vhost, name: destination, location: locateKey('destination') }]),
    ];
  });
  const names = [...new Set(dangling.map(({ name }) => name))];
  if (dangling[0] === undefined) return [];
  // A binding without a `vhost` is in the default one, where its names may mean nothing.
  const declared = new Set([...queues, ...exchanges].map(({ name }) => name));
  const vhosts = [...new Set(dangling.map(({ vhost }) => vhost))];
  const where = names.some((name) => declared.has(name))
    ? ` in ${formatNounWithNames('virtual host', vhosts)}`
    : '';
  return [
    createProblem({
      kind: 'dangling_binding',
      key: names.toSorted().join(', '),
      title: `${dangling.length === 1 ? 'A binding refers' : 'Bindings refer'} to ${quoteFew(names, 'queues or exchanges')}, which the definitions do not declare${where}`,
      message:
        'A binding only takes effect if both its source and its destination exist. Messages that depend on it are unroutable until then.',
      location: dangling[0].location,
      locations: dangling.map(({ location }) => location),
      hazard: 'HAZ-1',
    }),
  ];
};
