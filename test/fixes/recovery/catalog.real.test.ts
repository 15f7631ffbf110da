// Promise: the commands and the check of every move work as printed, on each release to which the move applies.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import type { EndState } from '../../../sim/fixes/recovery/end-state.ts';
import type { MoveKind } from '../../../sim/fixes/recovery/move-kinds.ts';
import { listPlanSteps, type RecoveryMove, type RecoveryOffer } from '../../../sim/fixes/recovery/move.ts';
import * as faults from '../../../sim/fixes/recovery/moves/faults.ts';
import { forceBoot, forceStandalone, rejoinNode } from '../../../sim/fixes/recovery/moves/membership.ts';
import {
  killHungNodes,
  restartSide,
  restartSideInTurn,
  startHosts,
} from '../../../sim/fixes/recovery/moves/nodes.ts';
import { declareAgain, replaceQueues, restartClients } from '../../../sim/fixes/recovery/moves/queues.ts';
import {
  restoreReplicas,
  shrinkToSurvivor,
  synchronise,
} from '../../../sim/fixes/recovery/moves/replicas.ts';
import { listRescues } from '../../../sim/fixes/recovery/moves/rescues.ts';
import { readSite, toPlannedMove } from '../../../sim/fixes/recovery/recover.ts';
import { describeRecoveryStep } from '../../../sim/output/recovery/describe-step.ts';
import { MOVE_WORDS } from '../../../sim/output/recovery/moves.ts';
import { noteMissing } from '../../real-pair.ts';
import { NODES, prepareOperator, shareShells, showsDone, VHOST } from './real-operator.ts';
import { openRehearsals, performTrials } from '../../../bench/recovery/rehearse.ts';
import { loadText } from '../../simulation.ts';

const MOVE_KINDS = Object.keys(MOVE_WORDS) as MoveKind[];
/** By release, the moves that do not apply to it. */
const RELEASES: Readonly<Record<string, readonly MoveKind[]>> = {
  '3.8.19': ['force_standalone', 'force_shrink', 'add_replica'],
  '3.13.7': ['force_standalone'],
  '4.2.5': ['force_boot', 'sync_queue'],
};
/** These need Kubernetes, so only simulated runs take them. */
const OF_KUBERNETES: readonly MoveKind[] = ['recreate_stateful_set', 'uncordon'];
/** What a move only prints in some states, and a move that applies to the same releases. */
const VARIANTS = [
  ['force_reset', 'force_boot'],
  ['delete_member', 'add_member'],
  ['delete_replica', 'add_replica'],
  ['watermark absolute', 'set_vm_memory_high_watermark'],
  ['mem_relative', 'set_disk_free_limit'],
] as const;
/** Enough for a loop. */
const CLASSIC = ['mail', "today's mail", '$mail', 'old mail'];
const TIMEOUT_MS = 1_800_000;

const IN_VHOST = `-p '${VHOST}'`;
const ADD_VHOST = `rabbitmqctl add_vhost '${VHOST}' && rabbitmqctl set_permissions ${IN_VHOST} guest '.*' '.*' '.*'`;
const evaluate = (expression: string): string => `rabbitmqctl eval '${expression}.'`;
const takeFirst = (offers: readonly RecoveryOffer[]) => offers[0]!.moves;

/** Simulates each breakage, and returns the moves that the catalog offers for it. */
function listDrills(release: string, applies: (name: MoveKind) => boolean) {
  const queues = [
    ...CLASSIC.map((name) => ({ name })),
    { name: 'jobs', type: 'quorum' },
    ...(applies('add_replica') ? [{ name: 'log', type: 'stream' }] : []),
  ];
  const open = (steps: readonly object[], more: object = {}, otherQueues: readonly object[] = []) => {
    const scenario = {
      name: 'drill',
      rabbitmq: release,
      nodes: NODES,
      net_ticktime: '8s',
      config: { 'vm_memory_high_watermark.relative': 0.7 },
      vhosts: [{ name: VHOST }],
      exchanges: [{ name: 'events', vhost: VHOST, type: 'fanout' }],
      queues: [...queues, ...otherQueues].map((queue) => ({ ...queue, vhost: VHOST, declare_on: 'a' })),
      bindings: [{ source: 'events', destination: 'mail', vhost: VHOST }],
      chaos: steps.map((step, nth) => ({ at: `${10 * (nth + 1)}s`, ...step })),
      ...more,
    };
    return openRehearsals(loadText('a.yaml', JSON.stringify(scenario, null, 1))[0]!);
  };
  const offer = (row: (state: EndState) => readonly RecoveryOffer[], ...steps: object[]) =>
    row(open(steps).start).at(-1)!.moves;
  const rejoin = (rehearsals: ReturnType<typeof open>) => {
    const moves = takeFirst(rejoinNode(rehearsals.start));
    return [
      ...moves,
      ...restoreReplicas(performTrials(rehearsals.run(moves, 0))!).flatMap((each) => each.moves),
    ];
  };
  const workloads = [
    { name: 'shop', publish: { vhost: VHOST, routing_key: 'mail', via: 'a', messages: 1 } },
    { name: 'post', consume: { vhost: VHOST, queue: 'mail', via: 'a' } },
  ];
  const split = open([{ partition: ['c'] }], { settle: '40s' }).start;
  const short = open([{ fill_disk: 'a' }, { dependency_down: 'post' }, { freeze_client: 'post' }], {
    workloads,
  }).start;
  const emptied = open(
    [
      { wipe_disk: 'c' },
      { rabbitmqctl: 'forget_cluster_node rabbit@c' },
      { start: 'c' },
      { rabbitmqctl: `add_vhost '${VHOST}'`, on: 'c' },
      { rabbitmqctl: `set_permissions ${IN_VHOST} guest .* .* .*`, on: 'c' },
      ...CLASSIC.map((queue) => ({
        amqp: { 'queue.declare': { queue, durable: true } },
        via: 'c',
        vhost: VHOST,
      })),
    ],
    { workloads },
  );
  const [byShovel, byConsumer] = listRescues(emptied.start, { endangers: ['c'] }, () => true, 'traffic');
  const stopMembers = ['b', 'c'].map((on) => ({ stop_member: { queue: `${VHOST}/jobs`, on } }));
  const limits = ['set_vm_memory_high_watermark 0', 'set_disk_free_limit 900000GB', 'suspend_listeners'];
  return {
    state: split,
    limits,
    declare: offer(
      declareAgain,
      ...queues.map(({ name }) => ({ amqp: { 'queue.delete': { queue: name } }, vhost: VHOST })),
    ),
    replace: offer(replaceQueues, ...stopMembers),
    endFaults: [
      ...takeFirst(faults.healLinks(split)),
      ...takeFirst(
        faults.wait({
          ...split,
          result: { ...split.result, unsettled: { ended_by: 'settle', pending: [] } },
        }),
      ),
      ...offer(faults.resumeHosts, { freeze: 'c' }),
      ...takeFirst(faults.endShortages(short)),
      ...takeFirst(restartClients({ ...short, waitingClients: ['post'] })),
    ],
    reverse: offer(faults.reverseCommands, ...limits.map((rabbitmqctl) => ({ rabbitmqctl, on: 'b' })), {
      'rabbitmq-upgrade': 'drain',
      on: 'b',
    }),
    reverseOtherUnits: faults
      .reverseCommands(
        open(
          limits.slice(0, 2).map((rabbitmqctl) => ({ rabbitmqctl, on: 'b' })),
          {
            config: { 'vm_memory_high_watermark.absolute': '2GB', 'disk_free_limit.relative': 0.01 },
          },
        ).start,
      )
      .at(-1)!.moves,
    replaceReplicas: restoreReplicas({
      ...split,
      replicaGaps: split.inventory.queues
        .filter(({ seen }) => seen.type !== 'classic')
        .map((queue) => ({ queue, nodes: ['b'], replicas: 2, wanted: 3 })),
    }).flatMap(({ moves }) => moves),
    rejoinForgotten: applies('force_boot')
      ? offer(
          rejoinNode,
          { partition: ['c'], for: '26s' },
          { at: '50s', rabbitmqctl: 'forget_cluster_node rabbit@c' },
        )
      : [],
    restart: takeFirst(restartSide(split)),
    restartInTurn: takeFirst(restartSideInTurn(split)),
    synchronise: [
      synchronise(
        'a',
        split.inventory.queues.filter(({ name }) => CLASSIC.includes(name)),
      ),
    ],
    start: offer(startHosts, { rabbitmqctl: 'stop_app', on: 'c' }),
    kill: offer(killHungNodes, { freeze: 'c' }),
    rescue: [...byShovel!, ...byConsumer!.filter(({ kind }) => kind === 'consume')],
    rejoinEmptied: rejoin(emptied),
    rejoinDead: rejoin(open([{ kill: 'c' }], {}, [{ name: 'single', type: 'quorum', members: ['a'] }])),
    force: applies('force_boot')
      ? takeFirst(forceBoot(open(NODES.map((kill) => ({ kill }))).start))
      : offer(forceStandalone, { kill: 'a' }, { wipe_disk: ['b', 'c'] }).slice(0, 2),
    shrink: applies('force_shrink')
      ? offer(shrinkToSurvivor, { wipe_disk: ['b', 'c'] }, { start: ['b', 'c'] })
      : [],
  };
}

for (const [release, exempt] of Object.entries(RELEASES))
  test.skipIf(noteMissing(release))(
    `every move on ${release}${noteMissing(release)}`,
    { timeout: TIMEOUT_MS },
    async () => {
      const applies = (name: MoveKind): boolean => !exempt.includes(name);
      const drills = listDrills(release, applies);
      const { type, watch, useChannel, ...hosts } = await prepareOperator(release);
      const typed = new Set<string>();
      const lines: string[] = [];
      const follow = async (moves: readonly RecoveryMove[]): Promise<void> => {
        for (const move of listPlanSteps(moves)) {
          // It changes nothing, and its lines are always the same.
          if (move.kind === 'export_definitions' && typed.has(move.kind)) continue;
          const step = describeRecoveryStep(toPlannedMove(move, drills.state), readSite(drills.state));
          let output = '';
          for (const { node, text } of shareShells(step.commands)) output += await type(node, text);
          // The same check on further nodes would show nothing new.
          const checks = step.check_commands.filter(({ node }) => node === step.check_commands[0]!.node);
          // Each look starts an Erlang VM, which slows down the boot that it waits for.
          if (move.doneWhen.kind === 'running') await hosts.awaitBoot(checks[0]!.node);
          if (checks.length > 0) await watch(checks, (shown) => showsDone(move.doneWhen, shown));
          if (move.kind === 'export_definitions') expect.soft(output).toMatch(/^old mail\tclassic\t1$/m);
          typed.add(move.kind);
          lines.push(...step.commands.map(({ text }) => text));
        }
      };
      const publish = (node: string, queues: readonly string[]) =>
        useChannel(node, async (channel) => {
          for (const queue of queues) {
            if (CLASSIC.includes(queue)) await channel.assertQueue(queue);
            channel.sendToQueue(queue, Buffer.from('1'), { persistent: true });
          }
          await channel.waitForConfirms();
        });
      const countMessages = (queue: string) =>
        useChannel('a', async (channel) => (await channel.checkQueue(queue)).messageCount);
      const callForPeers = (calls: string) =>
        type('c', evaluate(`[{${calls}} || N <- [rabbit@a, rabbit@b]]`));
      // A wrong cookie keeps the nodes apart until Mnesia has noticed.
      const isolateC = () => callForPeers('erlang:set_cookie(N, apart), erlang:disconnect_node(N)');
      const reconnectC = () => callForPeers('erlang:set_cookie(N, erlang:get_cookie()), net_adm:ping(N)');

      await hosts.start('a');
      for (const node of ['b', 'c']) await hosts.start(node, 'a');
      await type('a', ADD_VHOST);
      await follow(drills.declare);
      await publish('a', CLASSIC);
      await follow(drills.replace);
      await publish('a', ['jobs']);
      const exported = readdirSync(hosts.folder).find((name) => name.startsWith('definitions-'))!;
      expect.soft(JSON.parse(readFileSync(path.join(hosts.folder, exported), 'utf8'))).toMatchObject({
        bindings: [{ vhost: VHOST, source: 'events', destination: 'mail' }],
      });

      await hosts.erase('c');
      await type('a', 'rabbitmqctl forget_cluster_node rabbit@c');
      await hosts.start('c');
      await type('c', ADD_VHOST);
      await publish('c', CLASSIC);
      await follow([...drills.rescue, ...drills.rejoinEmptied]);
      for (const queue of CLASSIC) expect.soft(await countMessages(queue)).toBe(2);

      await hosts.kill('c');
      await follow(drills.rejoinDead);
      expect
        .soft(readdirSync(hosts.folder).filter((name) => /^c@localhost\.\d+$/.test(name)))
        .toHaveLength(2);

      await useChannel('a', () => follow(drills.endFaults));
      await type(
        'b',
        ['rabbitmq-upgrade drain', ...drills.limits.map((line) => `rabbitmqctl ${line}`)].join(' && '),
      );
      await follow(drills.reverse);
      expect
        .soft(await type('b', evaluate('vm_memory_monitor:get_vm_memory_high_watermark()')))
        .toContain('0.7');
      await follow([...drills.reverseOtherUnits, ...drills.replaceReplicas]);

      await type('c', 'rabbitmqctl stop_app');
      await follow([...drills.start, ...drills.kill, ...drills.restartInTurn]);
      if (applies('sync_queue')) {
        await isolateC();
        await reconnectC();
        await watch([{ node: 'c', text: 'rabbitmqctl cluster_status' }], (shown) =>
          shown.includes('cannot communicate'),
        );
      }
      await follow(drills.restart);
      if (applies('sync_queue')) {
        await isolateC();
        await type('a', 'rabbitmqctl forget_cluster_node rabbit@c');
        await reconnectC();
        await follow(drills.rejoinForgotten);
        await type('a', `rabbitmqctl set_policy ${IN_VHOST} ha mail '{"ha-mode":"all"}'`);
        await follow(drills.synchronise);
      }

      for (const node of NODES) await hosts.kill(node);
      await follow([...drills.force, ...drills.shrink]);
      if (applies('force_shrink'))
        expect.soft(await useChannel('a', (channel) => channel.get('jobs'))).toBeTruthy();

      for (const [variant, move] of VARIANTS) if (applies(move)) expect.soft(lines.join()).toContain(variant);
      expect
        .soft(typed)
        .toEqual(new Set(MOVE_KINDS.filter((name) => applies(name) && !OF_KUBERNETES.includes(name))));
    },
  );
