// Promise: a finding that is new to a command fails it like any other, and says so if the baseline predates it.
import path from 'node:path';
import { expect, test } from 'vitest';
import { audit as auditSources } from '../../../sim/tools/audit/audit.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import { loadText } from '../../simulation.ts';
import { kindsIn, repository } from '../readers/project/repository.ts';

const HEAD = 'name: mill\nrabbitmq: "4.3"\nnodes: [oak]\n';
const HASTY = `${HEAD}queues: [{ name: jobs }]\nconfig: { consumer_timeout: 60000 }\n`;
const write = (content: string | object): string =>
  path.join(repository({ 'mill.yaml': content }), 'mill.yaml');
const audit = (sources: string, options = {}) =>
  auditSources({ sources, budget: { experiments: 0 }, ...options }, { jobs: 1 });

test('a finding fails audit even if its baseline could not record it, and is marked as newer', async () => {
  const file = write(`${HEAD}queues: [{ name: jobs, arguments: { x-dead-letter-exchange: gone } }]\n`);
  const older = write({ watership_audit_baseline: 2, findings: [] });
  const newer = write((await audit(write(HASTY))).baseline);
  const listFailing = async (baseline: string) =>
    (await audit(file, { baseline })).findings.flatMap((each) =>
      each.fails ? [each.newer_than_baseline] : [],
    );
  expect([await listFailing(older), await listFailing(newer)]).toEqual([[true], [undefined]]);
});

test.each([
  ['direct', 'dead.jobs', 'dead', false],
  ['direct', 'dead', 'dead', true],
  ['topic', 'dead.*', 'dead', false],
  ['topic', '*', 'dead', true],
  ['fanout', 'other', 'dead', false],
  ['headers', 'other', 'dead', false],
  ['fanout', '', 'amq.fanout', true],
])(
  'a %s exchange that binds "%s" to %s loses dead letters, in a scenario as in files: %s',
  (type, key, destination, isLost) => {
    const inVhost = (...rows: readonly object[]) => rows.map((row) => ({ vhost: '/', ...row }));
    const rows = {
      queues: inVhost(
        {
          name: 'jobs',
          arguments: { 'x-dead-letter-exchange': 'grave', 'x-dead-letter-routing-key': 'dead.jobs' },
        },
        { name: 'dead' },
      ),
      exchanges: inVhost({ name: 'grave', type }),
      bindings: inVhost({
        source: 'grave',
        destination,
        destination_type: destination === 'dead' ? 'queue' : 'exchange',
        routing_key: key,
        arguments: { sort: 'job' },
      }),
    };
    const { risks } = findSetupRisks(
      loadText('mill.yaml', JSON.stringify({ name: 'mill', nodes: ['oak'], ...rows }))[0]!,
    );
    for (const kinds of [risks.map(({ kind }) => kind), kindsIn({ 'definitions.json': rows })])
      expect(kinds.includes('unbound_dead_letter_exchange')).toBe(isLost);
  },
);

test('a risk of the first rule set has no mark, by which a baseline would store it as a new one', () => {
  const { risks } = findSetupRisks(
    loadText('mill.yaml', 'name: mill\nrabbitmq: "3.13"\nnodes: [a, b, c]')[0]!,
  );
  expect(risks).toMatchObject([{ kind: 'partition_handling', since: undefined }]);
});

test('a liveness probe that kills a booting pod stays critical in a scenario', async () => {
  const pods = '{ kind: StatefulSet, replicas: 3, livenessProbe: { tcpSocket: { port: 5672 } } }';
  const { findings } = await audit(write(HEAD.replace('[oak]', pods)), { failOn: 'critical' });
  expect(findings.find(({ kind }) => kind === 'startup_probe')).toMatchObject({ fails: true });
});
