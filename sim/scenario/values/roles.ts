/**
 * A step can name a node by its role, such as `{ leader_of: orders }`. An action holds the role as the text
 * `leader of orders` until the step runs. No node can have such a name, and a file may also write the text.
 */
import * as z from 'zod';
import {
  describeInvalidNodeName,
  name,
  NODE_NAME,
  oneOrMore,
  toPair,
  toShortNodeName,
  zoneReference,
} from './values.ts';

const roleKinds = ['leader', 'follower', 'node'] as const;

export interface NodeRole {
  readonly kind: (typeof roleKinds)[number];
  /** A queue or `METADATA_STORE`; for the kind `node`, a workload. */
  readonly of: string;
}

/** Stands for Khepri in place of a queue. */
export const METADATA_STORE = 'metadata_store';

const ROLE_TEXT = /^(leader|follower|node) of (.{1,255})$/;

/** Null for the name of a host. */
export function parseRole(text: string): NodeRole | null {
  const [, kind, of] = ROLE_TEXT.exec(text) ?? [];
  return of === undefined ? null : { kind: kind as NodeRole['kind'], of };
}

const roleMap = z
  .strictObject({
    leader_of: name.optional().describe('a queue or stream, or `metadata_store`: the node of its leader'),
    follower_of: name
      .optional()
      .describe('a queue or stream, or `metadata_store`: the node of a follower, or of the oldest mirror'),
    node_of: name.optional().describe('a workload: the node that it last connected to, also through a proxy'),
  })
  .refine((given) => Object.keys(given).length === 1, {
    error: 'expected one role: { leader_of: QUEUE }, { follower_of: QUEUE } or { node_of: CLIENT }',
    when: ({ issues }) => issues.length === 0,
  })
  .transform((given) => {
    const kind = roleKinds.find((each) => given[`${each}_of`] !== undefined)!;
    return `${kind} of ${given[`${kind}_of`]}`;
  });

const nameOrRoleText = z
  .string()
  .regex(new RegExp(`${NODE_NAME.source}|${ROLE_TEXT.source}`), { error: describeInvalidNodeName })
  .transform(toShortNodeName);

/** A node of a step: its name or its role. */
export const stepNode = z.union([nameOrRoleText, roleMap]).meta({ title: 'node' });
export const stepNodes = oneOrMore(stepNode);
export const stepNodePair = toPair(stepNode);
/** As in `links`: each group is a node, a list of nodes or a zone. */
export const stepGroups = z
  .array(z.union([stepNodes, zoneReference]))
  .min(1, { error: 'the list must not be empty' });
