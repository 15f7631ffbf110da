/** `slow_disk`, `fill_disk` and `fill_memory`: a node's host is short of disk speed, disk space or memory. */
import * as z from 'zod';
import { stepNode, stepNodes } from '../values/roles.ts';
import { duration } from '../values/values.ts';
import { chooseVerb } from '../../text/phrases.ts';
import { joinNames, joinWithCommas, spreadText, were } from './phrases.ts';
import { checkNodes, defineVerb } from './verb.ts';
import { PLAIN_STEP } from './traits.ts';

const slowDisk = defineVerb('slow_disk', {
  traits: PLAIN_STEP,
  example: { value: '{ node: NODE, fsync: 200ms }', words: 'io fsync latency delay stall storage' },
  schema: z
    .strictObject({
      node: stepNode.describe('the node'),
      fsync: duration.describe('the fsync latency'),
    })
    .describe("increases the fsync latency of one node's disk; several nodes need a step each"),
  takesFor: true,
  kind: 'planned',
  notOnRealCluster: 'real nodes share the disk of this machine',
  check({ node, fsync }, { at }) {
    at.in('node').known(node, 'node');
    return { node, fsync };
  },
  describe: ({ node, fsync }) => ({
    began: `slow disk on ${node}, ${spreadText(fsync)} for an fsync`,
    lane: `slow disk ${node}`,
    ended: `the disk of ${node} is as fast as before`,
    past: `The disk on ${node} was slow`,
    now: `The disk on ${node} is slow`,
  }),
  begin({ node, fsync }, target, step) {
    target.simulatedNode(node).setFsync(fsync);
    const restore = (name: string): void => target.simulatedNode(name).setFsync(null);
    return target.inForce.begin('slow_disk', [node], restore, step);
  },
});

const fillDisk = defineVerb('fill_disk', {
  traits: { ...PLAIN_STEP, noun: 'alarm' },
  example: { value: 'NODE', words: 'alarm full' },
  schema: stepNodes.describe(
    'fills the disks of these nodes, which raises a disk alarm and blocks publishers',
  ),
  takesFor: true,
  notOnRealCluster: null,
  check: (nodes, place) => ({ nodes: checkNodes(nodes, place) }),
  describe: ({ nodes }) => ({
    began: `fill the disk of ${joinWithCommas(nodes)}`,
    ended: `the disk of ${joinWithCommas(nodes)} has room again`,
    past: `${were(nodes)} out of disk space`,
    subjects: nodes,
    now: `${joinNames(nodes)} ${chooseVerb(nodes, 'is', 'are')} out of disk space`,
  }),
  begin({ nodes }, target, step) {
    for (const node of nodes) target.node(node).fillDisk(true);
    return target.inForce.begin('fill_disk', nodes, (node) => target.node(node).fillDisk(false), step);
  },
});

const fillMemory = defineVerb('fill_memory', {
  traits: { ...PLAIN_STEP, noun: 'alarm' },
  example: { value: 'NODE', words: 'alarm watermark' },
  schema: stepNodes.describe(
    'pushes these nodes over the memory high watermark, which raises a memory alarm and blocks publishers',
  ),
  takesFor: true,
  notOnRealCluster: 'real nodes share the memory of this machine',
  check: (nodes, place) => ({ nodes: checkNodes(nodes, place) }),
  describe: ({ nodes }) => ({
    began: `fill the memory of ${joinWithCommas(nodes)}`,
    ended: `the memory of ${joinWithCommas(nodes)} has room again`,
    past: `${were(nodes)} above the memory high watermark`,
    subjects: nodes,
    now: `${joinNames(nodes)} ${chooseVerb(nodes, 'is', 'are')} above the memory high watermark`,
  }),
  begin({ nodes }, target, step) {
    for (const node of nodes) target.simulatedNode(node).fillMemory(true);
    return target.inForce.begin(
      'fill_memory',
      nodes,
      (node) => target.simulatedNode(node).fillMemory(false),
      step,
    );
  },
});

export const resourceVerbs = { slow_disk: slowDisk, fill_disk: fillDisk, fill_memory: fillMemory };
