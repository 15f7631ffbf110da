// The table of behaviours by release: each basis belongs to its release, and assumptions stay few and visible.
import { expect, test } from 'vitest';
import { readCorpus } from '../../../bench/differential/corpus.ts';
import { getRule } from '../../../sim/catalog/rules/registry.ts';
import { allRows } from '../../../sim/catalog/versions/behaviours.ts';
import { INHERITED, names, type BrokerVersion } from '../../../sim/catalog/versions/names.ts';
import { findPatchBehaviours } from '../../../sim/catalog/versions/patches.ts';
import { simulateResult } from '../../language/one-run.ts';

/** From `rabbitmq-components.mk` of each release that was read. */
const RA: Readonly<Partial<Record<BrokerVersion, string>>> = {
  '3.10': '2.2.0',
  '3.11': '2.6.3',
  '3.12': '2.6.3',
  '3.13': '2.13.5',
  '4.0': '2.14.0',
  '4.1': '2.16.13',
  '4.2': '2.17.3',
  '4.3': '3.1.10',
};

const cells = Object.entries(allRows).flatMap(([key, row]) =>
  names.map((series) => ({ name: `${key} in ${series}`, row, series, ...row.in[series] })),
);

test('each cell has evidence of its own series, or assumes the value of a series that has', () => {
  const corpus = new Map(
    readCorpus().map(({ name, traces }) => [name, Object.keys(traces).flatMap((key) => key.split(' '))]),
  );
  const unfounded = cells.filter(({ row, series, value, basis }) => {
    if ('recording' in basis) return corpus.get(basis.recording)?.includes(series) !== true;
    if ('tag' in basis)
      return (
        row.source === undefined ||
        !(basis.tag.startsWith(`v${series}.`) || basis.tag === `ra v${RA[series]}`)
      );
    if ('inheritedFrom' in basis) return series !== INHERITED.series;
    const origin = row.in[basis.assumedFrom];
    return 'assumedFrom' in origin.basis || origin.value !== value;
  });
  expect(unfounded.map(({ name }) => name)).toEqual([]);
});

test('no cell on the way through a failover is assumed, and the other assumptions only become fewer', () => {
  const assumed = cells.filter(({ basis }) => 'assumedFrom' in basis);
  expect(assumed.filter(({ row }) => row.step !== undefined).map(({ name }) => name)).toEqual([]);
  expect(assumed.length).toBeLessThanOrEqual(59);
});

test('rows cite rules that exist', () => {
  expect(() => Object.values(allRows).flatMap(({ rules }) => rules.map(getRule))).not.toThrow();
});

test('a patch release differs from its series only beyond a boundary', () => {
  expect(findPatchBehaviours('4.0', '4.0.4')).toEqual({ classicQueuesGrantCredit: false });
  expect(findPatchBehaviours('4.0', '4.0.5')).toEqual({});
  expect(findPatchBehaviours('4.0', '4.0.6')).toEqual({ resendsOnNewLeadersAnswer: true });
  expect(findPatchBehaviours('4.1', '4.0.4')).toEqual({});
});

test('an answer says so if its cause rests on an assumed cell', () => {
  const listCaveats = (version: string): readonly string[] =>
    simulateResult(`rabbitmq: "${version}"
nodes: [rabbit1]
queues:
  - { name: log, type: stream }
  - { name: orders, arguments: { x-max-length: 1, x-dead-letter-exchange: "", x-dead-letter-routing-key: log } }
workloads: [{ name: shop, publish: { routing_key: orders, messages: 5, confirms: true } }]
`).answer.caveats.filter((caveat) => caveat.includes(getRule('S4-25').title));
  expect(listCaveats('3.11')).toEqual([expect.stringContaining('3.10')]);
  expect(listCaveats('3.10')).toEqual([]);
});
