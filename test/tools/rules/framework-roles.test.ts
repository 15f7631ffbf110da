// Promise: the risks of a client follow from the settings that its run uses.
import { describe, expect, test } from 'vitest';
import { parseScenario } from '../../../sim/inputs/load.ts';
import { type FrameworkName, frameworkNames } from '../../../sim/scenario/frameworks/frameworks.ts';
import { acked, confirmed } from '../../../sim/world/records/messages.ts';
import { findSetupRisks } from '../../../sim/tools/rules/setup-risks.ts';
import { simulate } from '../../simulation.ts';

/** Settings that reverse a default for confirms or acknowledgements. */
const REVERSED: Readonly<Record<FrameworkName, object>> = {
  'spring-boot': { 'publisher-confirm-type': 'correlated', 'listener.simple.acknowledge-mode': 'none' },
  'spring-cloud-stream': { 'spring.rabbitmq.publisher-confirm-type': 'correlated' },
  celery: { 'broker_transport_options.confirm_publish': true },
  masstransit: { PublisherConfirmation: false },
  nestjs: { noAck: false },
  golevelup: {},
  symfony: { 'options.confirm_timeout': 5 },
};
const ROLES = {
  publish: { routing_key: 'tickets', messages: 2 },
  consume: { queue: 'cards' },
  service: { queue: 'cards', publish: { routing_key: 'tickets' } },
};

describe.each(frameworkNames)('%s', (client) => {
  test.each(Object.entries(ROLES))('as "%s" has the risks that its run shows', (role, keys) => {
    for (const settings of [{}, REVERSED[client]]) {
      const scenario = parseScenario(`name: fair
rabbitmq: "4.2"
nodes: [mq]
queues: [{ name: cards }, { name: tickets }]
workloads:
  - { name: booth, publish: { routing_key: cards, messages: 2, confirms: true } }
  - { name: gate, ${role}: ${JSON.stringify({ ...keys, client, settings })} }`);
      const seen = new Set<unknown>();
      simulate(scenario, {
        onJournal: (journal) =>
          journal.onAny((kind, { slots: [workload = 0] }) => {
            if ((kind === confirmed || kind === acked) && journal.text(workload) === 'gate') seen.add(kind);
          }),
      });
      const risks = new Set(findSetupRisks(scenario).risks.map(({ kind }) => kind));
      expect([risks.has('no_confirms'), risks.has('auto_ack')]).toEqual([
        role !== 'consume' && !seen.has(confirmed),
        role !== 'publish' && !seen.has(acked),
      ]);
    }
  });
});
