/** Promise: if nodes are still partitioned at the end, the timeline says so. */
import { describe, expect, test } from 'vitest';
import { describeOpenPartitions } from '../../../sim/output/report-data/key-events/timeline-builder.ts';
import { parse } from '../../../sim/inputs/load.ts';
import { simulate } from '../../simulation.ts';

const sentences = (partitions: Record<string, string[]>): string[] =>
  describeOpenPartitions(0, partitions).map(({ sentence }) => sentence);

describe('a partition that outlasts the run', () => {
  test('a partition that outlasts the run is told from the side of the node that is alone', () => {
    const told = ['a is still partitioned from b and c at the end of the run'];
    expect(sentences({ a: ['b', 'c'], b: ['a'], c: ['a'] })).toEqual(told);
    expect(sentences({ a: [], b: ['a'], c: ['a'] })).toEqual(told);
    expect(sentences({ a: ['b'], c: ['d'] })).toMatchInlineSnapshot(`
      [
        "a is still partitioned from b; c is still partitioned from d at the end of the run",
      ]
    `);
    expect(sentences({ a: [], b: [] })).toEqual([]);
  });

  test('a partition that outlasts the run is the last line of the story; pause_minority leaves none', () => {
    const last = (handling: string) => {
      const [scenario] = parse(`
name: parted
nodes: [a, b, c]
net_ticktime: 8s
cluster_partition_handling: ${handling}
queues: [{ name: q }]
chaos: [{ at: 5s, partition: [[a], [b, c]], for: 30s }]
settle: 20s
`);
      return simulate(scenario!).story.at(-1)?.sentence;
    };
    expect(last('ignore')).toMatchInlineSnapshot(
      `"a is still partitioned from b and c at the end of the run"`,
    );
    expect(last('pause_minority')).toBe('a resumes');
  });
});
