/** Timeline events about nodes: lost peers, partitions, pauses, autoheal, stops and starts. */
import type { History } from '../../../analysis/facts/cluster/history.ts';
import * as records from '../../../world/records/cluster.ts';
import type { TimelineBoard, KeyEvent } from './timeline-board.ts';
import { listFew, chooseVerb } from '../../../text/phrases.ts';

/** Peers that a node loses within this time share one line. */
const TOGETHER_US = 3_000_000;

export function watchNodes(history: History, board: TimelineBoard): void {
  watchPartitions(board);
  watchLives(history, board);
  watchAutoheal(board);
  watchBoots(history, board);
}

function watchPartitions(board: TimelineBoard): void {
  const { text } = board;
  board.on(records.busyDistPort, 'busy', 2, ({ node, peer }) => ({
    about: `${node} ${peer}`,
    name: text(node),
    sentence: () =>
      `The distribution buffer from ${text(node)} to ${text(peer)} is full (busy_dist_port), which suspends its senders`,
  }));
  board.on(records.partitionDetected, 'partitioned', 2, ({ node }) => ({
    name: text(node),
    sentence: (who) =>
      `${listFew(who.toSorted(), 'nodes')} ${chooseVerb(who, 'detects', 'detect')} a network partition`,
  }));
  board.on(records.partialPartitionDetected, 'partial', 2, ({ node, peer, proxy }) => ({
    about: `${node} ${peer}`,
    name: text(node),
    sentence: () => `${text(node)} detects a partial partition: ${text(proxy)} can still reach ${text(peer)}`,
  }));
}

function watchLives(history: History, board: TimelineBoard): void {
  const { text } = board;
  const event = (node: number, one: string, many: string): Pick<KeyEvent, 'name' | 'sentence'> => ({
    name: text(node),
    sentence: (who) => `${listFew(who, 'nodes')} ${chooseVerb(who, one, many)}`,
  });
  board.on(records.nodePaused, 'node_paused', 0, ({ node }) => event(node, 'pauses', 'pause'));
  board.on(records.nodeResumed, 'node_resumed', 1, ({ node }) => event(node, 'resumes', 'resume'));
  board.on(records.nodeKilled, 'node_killed', 1, ({ timeUs, node }) => {
    // The line about the step already says that the node was killed.
    return timeUs === history.steps.latest?.fromUs ? null : event(node, 'dies', 'die');
  });
  board.on(records.nodeStopped, 'node_stopped', 3, ({ node }) => {
    // A stop by a partition handling strategy is shown as the pause, or as autoheal's decision.
    const present = history.node(text(node)).outage;
    if (present?.how === 'paused' || present?.how === 'autoheal') return null;
    // A shared line would date the later stop before its own step.
    const about = history.behind(present?.number, 'step')?.fromUs ?? '';
    return { ...event(node, 'stops', 'stop'), about };
  });
  board.on(records.nodeStarted, 'node_started', 1, ({ node }) =>
    history.node(text(node)).outages.all.length === 0
      ? { ...event(node, 'is up', 'are up'), about: 'first boot' }
      : event(node, 'is back up', 'are back up'),
  );
}

function watchAutoheal(board: TimelineBoard): void {
  const { text } = board;
  board.on(records.autohealWinner, 'autoheal', 0, ({ winner, losers }) => {
    const names = text(losers).split(' ').filter(Boolean);
    return {
      about: `${text(winner)} ${text(losers)}`,
      name: '',
      sentence: () => `Autoheal picks ${text(winner)} as the winner and restarts ${listFew(names, 'nodes')}`,
    };
  });
  board.on(records.autohealAborted, 'autoheal', 1, ({ node }) => ({
    about: 'aborted',
    name: text(node),
    sentence: (who) => `Autoheal is aborted on ${listFew(who, 'nodes')}`,
  }));
}

function watchBoots(history: History, board: TimelineBoard): void {
  const { text } = board;
  board.on(records.bootFailed, 'boot', 1, ({ node, reason }) => ({
    about: `failed ${reason}`,
    name: text(node),
    sentence: (who) =>
      `${listFew(who, 'nodes')} ${chooseVerb(who, 'fails', 'fail')} to boot: ${text(reason)}`,
  }));
  board.on(records.waitingForTables, 'tables', 2, ({ node }) => ({
    name: text(node),
    sentence: (who) =>
      `${listFew(who, 'nodes')} ${chooseVerb(who, 'waits', 'wait')} for metadata tables from unreachable nodes`,
  }));
  board.on(records.waitingForGlobal, 'global', 2, ({ node, peer }) => {
    const name = text(node);
    if (history.node(name).states.latest?.state === 'running')
      return {
        about: 'stop',
        name,
        sentence: (who) => `${listFew(who, 'nodes')} cannot stop while another node is unresponsive`,
      };
    return {
      name,
      sentence: (who) =>
        `${listFew(who, 'nodes')} ${chooseVerb(who, 'hangs', 'hang')} in global:sync with ${text(peer)} after a reconnect`,
    };
  });
}

/** Peers that a node lost at about the same time. */
interface LostTogether {
  readonly timeUs: number;
  readonly node: string;
  readonly peers: Set<string>;
}

/** Adds the lines about lost peers, after the run. Nodes that lost the same peers share a line. */
export function addLostPeers(history: History, board: TimelineBoard): void {
  for (const { timeUs, node, peers } of groupSimultaneousLosses(history)) {
    const lost = [...peers].toSorted();
    board.add(timeUs, {
      kind: 'loses',
      about: lost.join(' '),
      weight: 2,
      first: true,
      name: node,
      sentence: (who) =>
        `${listFew(who.toSorted(), 'nodes')} ${chooseVerb(who, 'loses', 'lose')} contact with ${listFew(lost, 'nodes')}`,
      inShort: {
        about: '',
        sentence: (who) =>
          `${listFew(who.toSorted(), 'nodes')} ${chooseVerb(who, 'loses', 'lose')} contact with peers`,
      },
    });
  }
}

function groupSimultaneousLosses(history: History): readonly LostTogether[] {
  const all: LostTogether[] = [];
  const latest = new Map<string, LostTogether>();
  for (const { noticedUs: timeUs, node, peer } of history.peers.all) {
    let together = latest.get(node);
    if (together === undefined || timeUs - together.timeUs > TOGETHER_US) {
      together = { timeUs, node, peers: new Set() };
      all.push(together);
      latest.set(node, together);
    }
    together.peers.add(peer);
  }
  return all;
}
