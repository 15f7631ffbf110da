// Transactions on the schema add and remove members, and all running nodes see the same members. A stopped node can
// remove others on its own.
import { describe, expect, test } from 'vitest';
import {
  MEMBERSHIP,
  MembershipService,
  type AddMember,
  type RemoveMember,
} from '../../../../sim/rabbitmq/metadata/mnesia/membership.ts';
import {
  changeOffline,
  schemaTable,
  SCHEMA_KEY,
  type SchemaNode,
} from '../../../../sim/rabbitmq/metadata/mnesia/directory.ts';
import { ErlangProcess } from '../../../../sim/world/erlang/erlang-process.ts';
import { cluster, facts, invariants, MnesiaNode } from './world.ts';

class Operator extends ErlangProcess {
  readonly answers: unknown[] = [];

  protected handleMessage(): void {}

  request(node: string, change: AddMember | RemoveMember): void {
    this.call({ node, name: MEMBERSHIP }, change, {
      reply: (schema) => this.answers.push(schema),
      failed: (reason) => this.answers.push(reason),
    });
  }
}

describe('membership', () => {
  test('CLU-2, PAR-20: a joining node is a member on all nodes, named first, and runs once it has loaded', () => {
    const { world, nodes } = cluster();
    const [a] = nodes as [MnesiaNode];
    const operator = new Operator(a.vm, 'rabbitmqctl');
    operator.request('b', { type: 'add_member', member: { name: 'd', type: 'disc' } });
    world.runUntil(3);
    const schema = operator.answers[0] as SchemaNode[];
    expect(schema.map((member) => member.name)).toEqual(['d', 'a', 'b', 'c']);
    for (const node of nodes) expect(node.mnesia.members()).toEqual(['d', 'a', 'b', 'c']);
    a.write(invariants, 'speed', '50');
    const d = new MnesiaNode(world, 'd', ['d', 'a', 'b', 'c']);
    d.start();
    world.runUntil(5);
    expect(d.mnesia.read(invariants, 'speed')).toBe('50');
    for (const node of [...nodes, d]) expect(node.mnesia.runningNodes()).toEqual(['d', 'a', 'b', 'c']);
  });

  test('CLU-19: a forgotten node is no longer a member, and the other nodes do not wait for it', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    c.stop();
    world.runUntil(3);
    const operator = new Operator(a.vm, 'rabbitmqctl');
    operator.request('a', { type: 'remove_member', node: 'c' });
    world.runUntil(4);
    for (const node of [a, b]) expect(node.mnesia.members()).toEqual(['a', 'b']);
    expect(c.directory.discTables.get(schemaTable.name)!.get(SCHEMA_KEY)).toHaveLength(3);
    for (const node of [a, b]) node.vm.kill();
    world.runUntil(5);
    for (const node of [a, b]) node.start();
    world.runUntil(6);
    for (const node of [a, b]) expect(node.mnesia.runningNodes()).toEqual(['a', 'b']);
  });

  test('CLU-4: a running node shows its members and the running nodes, a waiting node shows nothing', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    c.stop();
    world.runUntil(3);
    expect(MembershipService.view(a.vm)).toMatchObject({ members: ['a', 'b', 'c'], running: ['a', 'b'] });
    expect(MembershipService.view(c.vm)).toBeNull();
    for (const node of [a, b]) node.vm.kill();
    c.start();
    world.runUntil(20);
    expect(MembershipService.view(c.vm)).toBeNull();
    expect(MembershipService.view(world.vm('elsewhere'))).toBeNull();
    expect(b.vm.isAlive).toBe(false);
  });
});

describe('an offline database', () => {
  test('CLU-20: an offline change of the tables is there when the stopped node starts', () => {
    const { world, nodes } = cluster();
    const [a, b, c] = nodes as [MnesiaNode, MnesiaNode, MnesiaNode];
    a.write(invariants, 'speed', '50');
    a.write(facts, 'sky', 'blue');
    world.runUntil(3);
    for (const node of [a, b, c]) node.vm.kill();
    changeOffline(a.directory, (transaction) => {
      expect(transaction.read(invariants, 'speed')).toBe('50');
      expect(transaction.read(facts, 'sky')).toBeUndefined();
      const schema = transaction.read(schemaTable, SCHEMA_KEY)!;
      transaction.write(
        schemaTable,
        SCHEMA_KEY,
        schema.filter((member) => member.name === 'a'),
      );
      transaction.delete(invariants, 'speed');
    });
    a.start();
    world.runUntil(5);
    expect(a.mnesia.runningNodes()).toEqual(['a']);
    expect(a.mnesia.read(invariants, 'speed')).toBeUndefined();
  });
});
