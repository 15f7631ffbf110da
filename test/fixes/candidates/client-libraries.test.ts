// Every value of `client` gets changes that its users can make, and that work.
import { describe, expect, test } from 'vitest';
import { listEdits } from '../../../sim/fixes/candidates/setting-edits.ts';
import { toRereadOptions } from '../../../sim/fixes/edits/change.ts';
import { type Edits, listChanges } from '../../../sim/fixes/edits/edit.ts';
import { listSites } from '../../../sim/fixes/edits/sites.ts';
import { frameworkNames, isFrameworkName } from '../../../sim/scenario/frameworks/frameworks.ts';
import type { Scenario } from '../../../sim/scenario/model.ts';
import { client as clientKeys } from '../../../sim/scenario/schema/workloads/client.ts';
import { loadText, simulate } from '../../simulation.ts';
import { selectEvents } from '../../language/one-run.ts';
import { listLines } from '../../../sim/output/fix-text/edit-lines.ts';

const libraries = clientKeys.client.unwrap().options.filter((name) => !isFrameworkName(name));
const SPRING = ['spring-boot', 'spring-cloud-stream'];
const FAILOVER_KEYS = ['via', 'republish_unconfirmed', 'watchdog'];

/** The alarm withholds every confirm, while each node still accepts connections. */
function load(keys: string): Scenario {
  const text = `name: libraries
rabbitmq: "3.13"
nodes: [oak, elm, ash]
queues: [{ name: scans }]
workloads: [{ name: camera, publish: { routing_key: scans, rate: 0.5/s, stop: 55s, ${keys} } }]
chaos: [{ at: 1s, fill_disk: oak, for: 54s }]`;
  return loadText('libraries.yaml', text)[0]!;
}

function offer(scenario: Scenario, keys = FAILOVER_KEYS): Edits {
  return listSites(scenario, [])
    .filter(({ context }) => keys.includes(context.key))
    .flatMap((site) => listEdits(site).edits.slice(0, 1));
}

/** The first four nodes that the publisher connects to with these edits. */
function listVisits(scenario: Scenario, edits: Edits): string {
  const { overrides } = toRereadOptions(scenario, listChanges(edits));
  const { result } = simulate(loadText('libraries.yaml', scenario.source.text, { overrides })[0]!);
  const nodes = selectEvents(result, 'connection_opened', { workload: 'camera' }).map(
    (event) => event['node'],
  );
  return nodes.slice(0, 4).join(' ');
}

describe('the advised watchdog', () => {
  test.each([...libraries, ...SPRING])('is code, and takes %s to the next node each time', (client) => {
    const scenario = load(`client: ${client}`);
    const edits = offer(scenario);
    expect(edits.filter(({ isCode }) => isCode).map(({ key }) => key)).toEqual([
      'republish_unconfirmed',
      'watchdog',
    ]);
    expect(['oak elm ash oak', 'elm ash oak elm', 'ash oak elm ash']).toContain(listVisits(scenario, edits));
  });

  test.each(SPRING)('comes with the properties of %s', (client) => {
    const lines = listLines(offer(load(`client: ${client}`))).filter(({ file }) => file !== undefined);
    expect(lines.map(({ text }) => text)).toEqual([
      'spring.rabbitmq.addresses=oak,elm,ash',
      'spring.rabbitmq.publisher-confirm-type=correlated',
      'spring.rabbitmq.address-shuffle-mode=inorder',
    ]);
  });

  test('keeps the properties that suffice, and the spelling of the others', () => {
    const scenario = load(
      'client: spring-boot, settings: { publisher-confirm-type: simple, addressShuffleMode: none }',
    );
    expect(listChanges(offer(scenario, ['watchdog']))).toEqual([
      { path: 'workloads.camera.publish.watchdog', value: '10s' },
      { path: 'workloads.camera.publish.settings.addressShuffleMode', value: 'inorder' },
    ]);
  });
});

test('CLI-1: a watchdog leads Spring Boot back to its first address, until they rotate', () => {
  const scenario = load('client: spring-boot, via: [oak, elm, ash], confirms: true, watchdog: 10s');
  expect(listVisits(scenario, [])).toBe('oak oak oak oak');
  expect(listVisits(scenario, offer(scenario, ['address-shuffle-mode']))).toBe('oak elm ash oak');
});

test.each(frameworkNames)(
  'each change of a publisher on %s is code, or has a line for its files',
  (client) => {
    const edits = listSites(load(`client: ${client}`), [])
      .filter(
        ({ path, setting }) => path.startsWith('workloads.camera.publish.') && setting.owner === 'developer',
      )
      .flatMap((site) => listEdits(site).edits);
    const unplaced = edits.filter(
      (edit) => !edit.isCode && listLines([edit]).some(({ file }) => file === undefined),
    );
    expect(edits.map(({ key }) => key)).toContain('via');
    expect(unplaced.map(({ key }) => key)).toEqual([]);
  },
);
