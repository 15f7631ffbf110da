/** `crash_queue`, `stop_member` and `suspend`: one process inside a node crashes, is stopped or is suspended. */
import * as z from 'zod';
import { stepNode } from '../values/roles.ts';
import { name } from '../values/values.ts';
import { defineVerb, type VerbPlace } from './verb.ts';
import { toNoEffect } from '../../world/records/step-report.ts';
import { PLAIN_STEP } from './traits.ts';

const on = stepNode.describe('the node');
const replica = z.strictObject({ queue: name.describe('the queue'), on });

function checkReplica({ queue, on }: z.output<typeof replica>, { at }: VerbPlace) {
  at.in('queue').known(queue, 'queue');
  at.in('on').known(on, 'node');
  return { queue, on };
}

const crashQueue = defineVerb('crash_queue', {
  traits: PLAIN_STEP,
  example: { value: '{ queue: QUEUE, on: NODE }' },
  schema: replica.describe('crashes the process of a queue on one node'),
  notOnRealCluster: 'an individual Erlang process on a real node cannot be crashed from outside',
  check: checkReplica,
  describe: ({ queue, on }) => ({
    began: `crash the process of ${queue} on ${on}`,
    lane: `crash queue ${queue}`,
    past: `The process of queue "${queue}" on ${on} crashed`,
  }),
  begin({ queue, on }, target, step) {
    if (!target.simulatedNode(on).crashQueue(queue))
      step.report(toNoEffect(`no process of queue "${queue}" was running on ${on}`));
  },
});

const suspend = defineVerb('suspend', {
  traits: PLAIN_STEP,
  example: { value: '{ process: rabbit_node_monitor, on: NODE }' },
  schema: z
    .strictObject({ process: name.describe('the registered name of the process: `rabbit_node_monitor`'), on })
    .describe('suspends one Erlang process on a node'),
  takesFor: true,
  notOnRealCluster: 'an individual Erlang process on a real node cannot be suspended from outside',
  check({ process, on }, { at }) {
    at.in('on').known(on, 'node');
    if (process !== 'rabbit_node_monitor')
      at.in('process').unmodelled(
        `suspending "${process.slice(0, 60)}" is not modelled`,
        'only rabbit_node_monitor can be suspended',
      );
    return { process, on };
  },
  describe: ({ process, on }) => ({
    began: `suspend the process ${process} on ${on}`,
    lane: `suspend ${process}`,
    ended: `the process ${process} on ${on} goes on`,
    shown: { ended: `the suspension of ${process} on ${on} ends` },
    past: `The ${process} process on ${on} was suspended`,
    now: `The ${process} process on ${on} is suspended`,
  }),
  begin({ process, on }, target, step) {
    if (!target.simulatedNode(on).suspendProcess(process))
      step.report(toNoEffect(`the process was not running on ${on}`));
    const resume = (node: string): void => target.simulatedNode(node).resumeProcess(process);
    return target.inForce.begin('suspend', [on], resume, step);
  },
});

const stopMember = defineVerb('stop_member', {
  traits: PLAIN_STEP,
  example: { value: '{ queue: QUEUE, on: NODE }', words: 'replica' },
  schema: replica.describe('stops the replica of a quorum queue on one node (`ra:stop_server`)'),
  takesFor: true,
  notOnRealCluster: 'an individual replica of a real queue cannot be stopped from outside',
  check: checkReplica,
  describe: ({ queue, on }) => ({
    began: `stop the member of ${queue} on ${on}`,
    lane: `stop member on ${on}`,
    ended: `the member of ${queue} on ${on} starts again`,
    past: `The replica of "${queue}" on ${on} was stopped`,
  }),
  begin({ queue, on }, target, step) {
    if (!target.simulatedNode(on).stopMember(queue))
      step.report(toNoEffect(`${on} had no running replica of a quorum queue named "${queue}"`));
    const start = (): void => target.simulatedNode(on).startMember(queue);
    return target.inForce.begin(`stop_member ${queue}`, [on], start, step);
  },
});

export const processVerbs = { crash_queue: crashQueue, stop_member: stopMember, suspend };
