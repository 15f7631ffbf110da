/**
 * Promise: Watership warns of likely mistakes in a scenario before it runs, with their places. It does not warn of
 * intended settings.
 */
import { describe, expect, test } from 'vitest';
import { listFileNotes } from '../../../sim/analysis/setup-notes/of-file.ts';
import { collectWarnings } from '../../../sim/output/notes/file-warnings.ts';
import { loadText } from '../../simulation.ts';

const head = 'name: x\nnodes: [rabbit1, rabbit2]\n';

/** The warnings for a text, each as `line:column sentence`. */
function warnings(text: string): string[] {
  return collectWarnings(loadText('x.yaml', head + text)).map(
    ({ line, column, message }) => `${line}:${column} ${message}`,
  );
}

describe('policies', () => {
  const queues = 'queues: [{ name: ha.orders }, { name: events }]\n';

  test('a policy that matches nothing gets a warning at its pattern', () => {
    const [warning, ...others] = warnings(
      `${queues}policies:\n  - { name: ha-all, pattern: "^HA-", definition: { ha-mode: all } }\n`,
    );
    expect(warning).toMatch(/^5:30 Policy "ha-all" has no effect.*ha\.orders/);
    expect(others).toEqual([]);
  });

  test('a policy that another policy displaces gets a warning with the line of the other policy and the missing key', () => {
    const [warning, ...others] = warnings(
      `${queues}policies:
  - { name: all, pattern: ".*", priority: 0, definition: { ha-mode: all, message-ttl: 1000 } }
  - { name: short, pattern: "^events", priority: 1, definition: { message-ttl: 10 } }\n`,
    );
    expect(warning).toMatch(
      /^5:.* Policy "all" does not apply to queue "events": .*"short" \(line 6\).*does not set ha-mode$/,
    );
    expect(others).toEqual([]);
  });

  test('a policy that a more specific policy replaces completely gets no warning', () => {
    expect(
      warnings(
        `${queues}policies:
  - { name: all, pattern: ".*", priority: 0, definition: { ha-mode: all } }
  - { name: two, pattern: "^events", priority: 1, definition: { ha-mode: exactly, ha-params: 2 } }\n`,
      ),
    ).toEqual([]);
  });

  test('a policy with a key that the queue type does not support gets a warning, except for mirrors of quorum queues', () => {
    const quorum = 'queues: [{ name: q, arguments: { x-queue-type: quorum } }]\n';
    const policy = (definition: string): string =>
      `policies: [{ name: p, pattern: "^q$", definition: { ${definition} } }]\n`;
    expect(warnings(quorum + policy('ha-mode: all'))).toEqual([]);
    expect(warnings(quorum + policy('ha-mode: all, max-length: 5'))).toEqual([
      expect.stringContaining(
        'Policy "p" does not apply to queue "q": quorum queues ignore a policy that contains ha-mode',
      ),
    ]);
    expect(warnings('queues: [{ name: q }]\n' + policy('delivery-limit: 5'))).toEqual([
      expect.stringContaining('classic queues ignore a policy that contains delivery-limit'),
    ]);
  });

  test('a policy whose pattern varies in a matrix gets no warning', () => {
    expect(
      warnings(
        `${queues}policies: [{ name: p, pattern: "^none$", definition: { max-length: 5 } }]
matrix: { policies.p.pattern: ["^none$", "^events$"] }\n`,
      ),
    ).toEqual([]);
  });

  test('a policy for exchanges or for queues that clients declare gets no warning', () => {
    expect(
      warnings(`policies:
  - { name: own, pattern: "^reply-", definition: { expires: 1000 } }
  - { name: alternate, pattern: "^news$", apply-to: exchanges, definition: { alternate-exchange: news } }
exchanges: [{ name: news, type: fanout }]
workloads: [{ name: w, count: 3, consume: { queue: "reply-{n}", declare: {} } }]\n`),
    ).toEqual([]);
  });
});

describe('routing keys', () => {
  const publisher = (publish: string): string =>
    `workloads:\n  - { name: shop, publish: { ${publish}, rate: 5/s, stop: 5s } }\n`;

  test('a routing key that names no queue gets a warning with the name of a similar queue', () => {
    const queues = 'queues: [{ name: ha.orders }]\n';
    expect(warnings(queues + publisher('routing_key: ha.order'))).toEqual([
      '5:43 Client "shop" publishes to "ha.order", but no queue has that name; did you mean "ha.orders"?',
    ]);
    expect(warnings(queues + publisher('routing_key: ha.orders'))).toEqual([]);
  });

  test('a routing key without a matching binding of its exchange gets a warning', () => {
    const bound = `exchanges: [{ name: e, type: topic }]
queues: [{ name: q }]
bindings: [{ source: e, destination: q, routing_key: "order.*" }]\n`;
    expect(warnings(bound + publisher('exchange: e, routing_key: order.new'))).toEqual([]);
    expect(warnings(bound + publisher('exchange: e, routing_key: invoice.new'))).toEqual([
      expect.stringContaining(
        'publishes to exchange "e" with routing key "invoice.new", which matches no binding',
      ),
    ]);
  });

  test('a routing key of a queue that is declared later gets no warning', () => {
    const late = 'chaos: [{ at: 1s, amqp: { queue.declare: { queue: late } } }]\n';
    expect(warnings(publisher('routing_key: late') + late)).toEqual([]);
  });
});

describe('the load before the first fault', () => {
  const load = (consume: string, at: string): string => `queues: [{ name: q }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 10/s, stop: 8s } }
  - { name: worker, consume: { queue: q, ${consume} } }
chaos: [{ at: ${at}, kill: rabbit1 }]\n`;

  test('a load that is consumed before the first fault gets a warning', () => {
    expect(warnings(load('processing_time: 5ms', '10m'))).toEqual([
      '7:15 The fault at 10:00 meets no traffic: nothing is published after 0:08, and no message is waiting',
    ]);
  });

  test('a load that lasts until the first fault, or still waits for its consumer, gets no warning', () => {
    expect(warnings(load('processing_time: 5ms', '7s'))).toEqual([]);
    expect(warnings(load('processing_time: 60s', '10m'))).toEqual([]);
    expect(warnings(load('ack: never', '10m'))).toEqual([]);
  });
});

test.each([
  ['[{ component: federation-upstream, name: edge, value: { uri: "amqp://edge" } }]', 0],
  ['[]', 1],
])('a policy for upstream queues with the parameters %s gets %i warnings', (parameters, count) => {
  const [scenario] = loadText(
    'upstream.yaml',
    `name: upstream
nodes: { core: { cluster: core }, edge: { cluster: edge } }
parameters: ${parameters}
policies: [{ name: bounded, pattern: "^federation:", apply-to: queues, cluster: edge, definition: { max-length: 9 } }]`,
  );
  expect(listFileNotes(scenario!).filter(({ kind }) => kind === 'policy_matches_nothing')).toHaveLength(
    count,
  );
});
