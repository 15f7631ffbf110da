// Promise: after the single faults, the search only varies experiments that have reached something new.
import { expect, test } from 'vitest';
import { selectSearchFaults } from '../../../sim/faults/selections/search.ts';
import { Frontier } from '../../../sim/commands/find/frontier.ts';
import type { FaultPlan } from '../../../sim/commands/find/space.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { clusterWith, quorumQueue } from './find-in.ts';

const [scenario] = parse(clusterWith({ queues: quorumQueue }));
const faults = selectSearchFaults(scenario!);
const [first, second, third] = faults.map((fault): FaultPlan => [{ fault, atUs: 5_000_000 }]);
const everything = { cutBy: () => ['orders'], cutsMore: () => true };

function exhaustFrontier(frontier: Frontier): readonly FaultPlan[] {
  const all: FaultPlan[] = [];
  for (let next = frontier.next(); next !== null; next = frontier.next()) all.push(next);
  return all;
}

test('the search combines every other fault with the fault that reached something new, and with no other fault', () => {
  const frontier = new Frontier(faults, everything, []);
  frontier.learn(first!, ['PAR-1']);
  frontier.learn(second!, ['PAR-1']);
  const all = exhaustFrontier(frontier);
  expect(all).toHaveLength(faults.length - 1);
  expect(new Set(all.map(([placed]) => placed?.fault))).toEqual(new Set([first![0]!.fault]));
});

test('the search repeats a pair of faults that reached something new, at other moments', () => {
  const frontier = new Frontier(faults, { ...everything, cutBy: () => [] }, []);
  const both = [...first!, { fault: second![0]!.fault, atUs: 10_000_000 }];
  frontier.learn(both, ['PAR-1']);
  const lastsUs = first![0]!.fault.lastsUs;
  expect(exhaustFrontier(frontier).map((placed) => placed[1]!.atUs)).toEqual([
    6_000_000,
    4_000_000 + lastsUs,
    6_000_000 + lastsUs,
  ]);
});

test('the search takes every second experiment from the likeliest pairs of faults, and repeats no experiment', () => {
  const variation: FaultPlan = [...first!, { fault: second![0]!.fault, atUs: 10_000_000 }];
  const other: FaultPlan = [...second!, { fault: third![0]!.fault, atUs: 10_000_000 }];
  const frontier = new Frontier(faults, everything, [variation, other]);
  frontier.learn(first!, ['PAR-1']);
  const all = exhaustFrontier(frontier);
  expect(all[0]).toEqual(variation);
  expect(all[2]).toEqual(other);
  expect(all).toHaveLength(faults.length);
});

test('the search first tries the faults that cut more of the path of messages', () => {
  const last = faults.at(-1)!;
  const frontier = new Frontier(faults, { ...everything, cutsMore: (_, fault) => fault === last }, []);
  frontier.learn(first!, ['PAR-1']);
  expect(frontier.next()?.[1]?.fault).toBe(last);
});
