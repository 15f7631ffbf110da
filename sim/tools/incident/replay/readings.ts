/** Other explanations of an incident: faults that would have left the same lines in its logs. */
import { list } from '../../../text/phrases.ts';
import type { Logs } from '../logs/log-book.ts';
import { listPartitionLinks } from './chaos-rows.ts';
import type { InferredFault, BrokenLink } from '../faults/fault.ts';
import type { Incident } from '../faults/incidents.ts';
import { createProseNamer } from '../node-names.ts';

export interface Interpretation {
  /** The other explanation, as a clause: `mq2 lost its power`. */
  readonly text: string;
  /** The evidence that would show which explanation is right: `the log of mq2`. */
  readonly decides: string;
  readonly incident: Incident;
}

/** Each reading explains all doubtful faults of one kind in another way. */
export function listOtherReadings(incident: Incident, logs: Logs): readonly Interpretation[] {
  const short = createProseNamer(logs);
  const doubtful = incident.faults.filter(({ instead }) => instead !== null);
  const instead = (change: (fault: InferredFault) => InferredFault): Incident => ({
    ...incident,
    faults: incident.faults.map((fault) => (fault.instead === null ? fault : change(fault))),
  });
  const withoutLog = logs.members.filter((node) => !logs.nodes.has(node));
  const readings: Interpretation[] = [];
  const killed = doubtful.filter((fault) => fault.instead === 'power_off');
  if (killed.length > 0) {
    const names = list([...new Set(killed.map(({ node }) => short(node)))]);
    readings.push({
      text: `the host of ${names} lost power`,
      decides:
        withoutLog.length > 0
          ? `the log of ${list(withoutLog.map(short))}`
          : `"journalctl --list-boots" on the hosts`,
      incident: instead((fault) =>
        fault.instead === 'power_off' ? { ...fault, kind: 'power_off', instead: null } : fault,
      ),
    });
  }
  const alone = doubtful.flatMap((fault) =>
    fault.instead === 'freeze' ? [findLonelyNode(fault, logs)] : [],
  );
  if (alone.length > 0)
    readings.push({
      text: `${list([...new Set(alone)].map(short))} was frozen rather than partitioned`,
      decides: `the log of ${list([...new Set(alone)].map(short))}`,
      incident: instead((fault) =>
        fault.instead === 'freeze'
          ? { ...fault, kind: 'freeze', node: findLonelyNode(fault, logs), instead: null }
          : fault,
      ),
    });
  const cuts = doubtful.filter((fault) => fault.instead === 'cut_one_way');
  // A cut between whole sides ends alike in both directions.
  const directions = cuts.some(({ kind }) => kind === 'cut') ? [false, true] : [false];
  if (cuts.length > 0)
    for (const turned of directions) {
      const listLinks = ({ kind, groups, links }: InferredFault): readonly BrokenLink[] => {
        const all = kind === 'partition' ? listPartitionLinks(groups, links) : links;
        return turned ? all.map((link) => ({ ...link, pair: [link.pair[1], link.pair[0]] })) : all;
      };
      readings.push({
        text: `packets were lost only ${list([...new Set(cuts.flatMap((cut) => describeDirections(listLinks(cut), short)))])}`,
        decides: 'the packet counters of these nodes and of the switches between them',
        incident: instead((fault) =>
          fault.instead === 'cut_one_way'
            ? { ...fault, kind: 'cut_one_way', links: listLinks(fault), instead: null }
            : fault,
        ),
      });
    }
  return readings;
}

/** The node without a log that a partition left alone. */
const findLonelyNode = ({ groups }: InferredFault, { nodes }: Logs): string =>
  groups.find(([node, ...others]) => others.length === 0 && !nodes.has(node!))![0]!;

/** `from mq1 to mq2 and mq3`, for each sender. */
function describeDirections(
  links: readonly BrokenLink[],
  short: (name: string) => string,
): readonly string[] {
  const senders = [...new Set(links.map(({ pair: [from] }) => from))];
  return senders.map((sender) => {
    const receivers = links.flatMap(({ pair: [from, to] }) => (from === sender ? [short(to)] : []));
    return `from ${short(sender)} to ${list(receivers)}`;
  });
}
