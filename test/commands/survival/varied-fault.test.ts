// The grid pauses the consumers to put messages at stake. Variations of a cell must change its fault instead.
import { expect, test } from 'vitest';
import { findMainFault } from '../../../sim/runs/fault-lengths.ts';
import { SurvivalGrid } from '../../../sim/commands/survival/grid.ts';
import { loadText } from '../../simulation.ts';

test.each(['[a, b, c]', '{ kind: StatefulSet, replicas: 3 }'])(
  'no cell varies the pause, with nodes %s',
  (nodes) => {
    const text = `name: grid
nodes: ${nodes}
queues: [{ name: q, type: quorum }]
workloads:
  - { name: shop, publish: { routing_key: q, rate: 5/s, stop: 20s, confirms: true } }
  - { name: till, consume: { queue: q } }
expect: { survives: any_node }`;
    const grid = new SurvivalGrid(loadText('grid.yaml', text)[0]!);
    const cells = grid.faults.map((fault) => grid.stageFault(fault));
    expect(cells.flatMap(({ chaos }) => chaos.map(({ action }) => action.verb))).toContain('freeze_client');
    expect(cells.map((cell) => findMainFault(cell)?.row.action.verb)).not.toContain('freeze_client');
  },
);
