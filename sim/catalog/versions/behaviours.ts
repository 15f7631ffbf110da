/**
 * The table of behaviours by release. Its rows are in `behaviours/`, by topic. A row needs a cell for each release
 * but the inherited one (`names.ts`). 4.3 was read at 4.3.5, and recorded on 4.3.6.
 */
import type { BehaviourRow } from './behaviours/cell.ts';
import { channels } from './behaviours/channels.ts';
import { classicQueues } from './behaviours/classic-queues.ts';
import { cluster } from './behaviours/cluster.ts';
import { fixedRules } from './behaviours/fixed-rules.ts';
import { links } from './behaviours/links.ts';
import { protocols } from './behaviours/protocols.ts';
import { quorumClients } from './behaviours/quorum-clients.ts';
import { quorumMachine } from './behaviours/quorum-machine.ts';
import { raft } from './behaviours/raft.ts';
import { settings } from './behaviours/settings.ts';
import { streams } from './behaviours/streams.ts';
import type { BrokerVersion } from './names.ts';

const rows = {
  ...channels,
  ...classicQueues,
  ...cluster,
  ...links,
  ...protocols,
  ...quorumClients,
  ...quorumMachine,
  ...raft,
  ...streams,
};

/** One column of the table: what a release does, whatever its configuration says. */
export type Behaviours = {
  readonly [Key in keyof typeof rows]: (typeof rows)[Key] extends BehaviourRow<infer Value> ? Value : never;
};

export const behaviourRows = Object.entries(rows) as readonly [keyof Behaviours, BehaviourRow<unknown>][];

/** The whole table, with the rows that a node does not read as behaviours. */
export const allRows: Readonly<Record<string, BehaviourRow<unknown>>> = {
  ...rows,
  ...settings,
  ...fixedRules,
};

/** The version from which this series takes a behaviour of the rule unchecked. Undefined: it takes none. */
export function findAssumedOrigin(series: BrokerVersion, rule: string): BrokerVersion | undefined {
  return Object.values(allRows)
    .filter(({ rules }) => rules.includes(rule))
    .map((row) => row.in[series]?.basis)
    .find((basis) => basis !== undefined && 'assumedFrom' in basis)?.assumedFrom;
}

/** The behaviours of a series as its modelled release, on its default metadata store or else on Mnesia. */
export function readBehaviours(series: BrokerVersion, isOnMnesia = false): Behaviours {
  return Object.fromEntries(
    behaviourRows.map(([key, row]) => {
      const { value, onMnesia = value } = row.in[series];
      return [key, isOnMnesia ? onMnesia : value];
    }),
  ) as Behaviours;
}

/** The behaviours of a version, without its other properties. */
export function pickBehaviours(version: Behaviours): Behaviours {
  return Object.fromEntries(behaviourRows.map(([key]) => [key, version[key]])) as Behaviours;
}
