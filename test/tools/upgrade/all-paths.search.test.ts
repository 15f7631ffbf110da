// Promise: from each version to each later one, the steps that `watership upgrade` recommends work when they are tried.
import { describe, expect, test } from 'vitest';
import { knownVersions } from '../../../sim/catalog/versions/versions.ts';
import { type Kind, kinds, setups, upgraded } from './every-kind.ts';
import { share } from '../../share.ts';

/**
 * Settings that are common in files of RabbitMQ 3. Some of them keep newer nodes from starting, so the steps have to
 * change them.
 */
const settings = `cluster_partition_handling: pause_minority
config:
  heartbeat: 60
  consumer_timeout: 900000
  raft.segment_max_entries: 65536
  mqtt.default_user: guest
  amqp1_0.default_user: guest
`;

const versions = ['3.10', '3.11', '3.12', '3.13', '4.0', '4.1', '4.2', '4.3'].filter((name) =>
  knownVersions.includes(name),
);
const steps = versions.flatMap((from, nth) => versions.slice(nth + 1).map((to) => [from, to] as const));

describe.each(share(steps, 6))('an upgrade from %s to %s', (from, to) => {
  const isOld = from.startsWith('3.');
  const names = Object.keys(kinds) as Kind[];
  test.each(names.filter((kind) => kind !== 'mirrored' || isOld))(
    'the recommended upgrade works for %s queues',
    (kind) => {
      const { trial } = upgraded(setups[kind] + (isOld ? settings : ''), from, to);
      expect(trial).toMatchObject({ works: true, refused: {} });
    },
  );
  test.each(['new nodes in, old ones out', 'a second cluster with shovels'])(
    'the recommended upgrade works without loss for a stream, with %s',
    (name) => {
      const { trials } = upgraded(setups.stream, from, to, name);
      expect(trials[0]).toMatchObject({ name, works: true, lost: 0 });
    },
  );
});
