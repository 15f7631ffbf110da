// Mnesia's log of lost nodes. A loss is known at once, announced to other nodes after it was written to disk, and
// deleted when the node returns (CLU-10, CLU-12).
import { describe, expect, test } from 'vitest';
import { DownLog } from '../../../../sim/rabbitmq/metadata/mnesia/down-log.ts';
import { MnesiaDirectory } from '../../../../sim/rabbitmq/metadata/mnesia/directory.ts';
import { TestWorld } from '../../../world/erlang/world.ts';

function log() {
  const world = new TestWorld();
  const vm = world.vm('a');
  const directory = new MnesiaDirectory();
  return { world, vm, directory, downs: new DownLog(vm, directory) };
}

describe('the log of lost nodes', () => {
  test('a lost node is known at once, and in the log after the write to disk', () => {
    const { world, directory, downs } = log();
    downs.add('b');
    expect([downs.knows('b'), downs.has('b')]).toEqual([true, false]);
    world.runUntil(1);
    expect([downs.knows('b'), downs.has('b')]).toEqual([true, true]);
    expect([...directory.downs]).toEqual(['b']);
  });

  test('a node that is back is forgotten, even before its loss is on disk', () => {
    const { world, downs } = log();
    downs.add('b');
    downs.delete('b');
    world.runUntil(1);
    expect([downs.knows('b'), downs.has('b')]).toEqual([false, false]);
  });

  test('a killed VM loses the entries that were not flushed', () => {
    const { world, vm, directory, downs } = log();
    downs.add('b');
    vm.kill();
    world.runUntil(1);
    expect(directory.downs.size).toBe(0);
  });
});
