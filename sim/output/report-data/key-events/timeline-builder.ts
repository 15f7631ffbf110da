/**
 * The timeline of a run: at most fifteen lines about what was done to the cluster and what followed. It starts once the
 * cluster has formed. It dates each loss; the answer explains the cause.
 */
import type { History } from '../../../analysis/facts/cluster/history.ts';
import type { Journal } from '../../../kernel/journal.ts';
import type { PerformedChaos } from '../../../scenario/run-ending.ts';
import * as records from '../../../world/records/cluster.ts';
import { LONG_WAIT_US } from '../../../analysis/facts/messages/accounts.ts';
import type { ClientWait } from '../../../analysis/result/wait.ts';
import type { FateEvent } from '../format/fate-events.ts';
import type { TimelineStep } from '../format/run-report.ts';
import { TimelineBoard, type WeighedLine } from './timeline-board.ts';
import { addLostPeers, watchNodes } from './node-events.ts';
import { addQueuePeriods, watchQueues } from './queue-events.ts';
import { listPartitionedPairs } from '../../clauses/wait-texts.ts';
import {
  quoteFew,
  list,
  formatNounWithNames,
  quote,
  formatSeconds,
  formatSubject,
  chooseVerb,
} from '../../../text/phrases.ts';
import { clientRefused, clientStopped } from '../../../world/records/applications.ts';
import { linkRunning, linkTerminated } from '../../../world/records/links.ts';
import { proxyRefused, proxyServerDown, proxyServerUp } from '../../../world/records/proxies.ts';
import { findClientWords } from '../../clauses/client-words.ts';
import type { GapSpan } from '../../../analysis/facts/messages/gap-meter.ts';
import { findWorkloadName } from '../../../analysis/result/client-names.ts';
import { createStepWording } from '../../clauses/step-clauses.ts';

/** Shorter waits of consumers are part of any failover, and would crowd out other events. */
const QUEUE_WAIT_MIN_SECONDS = 3;

const REPLY_SUCCESS = 200;
const CONNECTION_FORCED = 320;
const OUTPUT_CHARACTERS_MAX = 150;

export class TimelineBuilder {
  private readonly board: TimelineBoard;
  private readonly multiClientWorkloads = new Set<string>();
  private wordStep = (recorded: string): string => recorded;

  /** Subscribes to the journal, after the history and before the first record. */
  constructor(
    journal: Journal,
    private readonly history: History,
  ) {
    const board = new TimelineBoard(journal, history);
    this.board = board;
    watchSteps(history, board, (recorded) => this.wordStep(recorded));
    watchNodes(history, board);
    watchQueues(history, board);
    watchProxies(board);
    watchLinks(board);
    watchApplications(board);
    watchClients(history, board);
  }

  /** Adds the lines about what lasted for a while. Call once, after the run. */
  close(endUs: number, performed?: PerformedChaos): void {
    if (performed !== undefined) this.wordStep = createStepWording(performed);
    addLostPeers(this.history, this.board);
    addQueuePeriods(this.history, this.board, endUs);
  }

  /**
   * At most fifteen lines in order of time, from events, what happened to messages and `more`. Call once, at the end.
   */
  lines(fates: readonly FateEvent[], more: readonly WeighedLine[] = []): TimelineStep[] {
    return this.board.lines([...fates.map((fate): WeighedLine => ({ ...fate, weight: -2 })), ...more]);
  }

  /** Adds a line about a publisher that got no confirm for a while. */
  addConfirmWait({
    clients: [client = ''],
    fromUs,
    untilUs,
    end,
    isAfterStop,
    isPause,
    isIdle,
  }: ClientWait): void {
    if (isPause || (isIdle && untilUs - fromUs < LONG_WAIT_US)) return;
    const isLast = end === 'cut_short';
    const workload = findWorkloadName(client);
    if (workload !== client) this.multiClientWorkloads.add(workload);
    this.board.add(fromUs, {
      kind: 'stall',
      about: `${isLast} ${isAfterStop}`,
      weight: 1,
      isWait: true,
      name: workload,
      untilUs,
      lastedUs: untilUs - fromUs,
      sentence: (who, _from, _until, lastedUs) => {
        // For a workload with several clients, the line says "some": the others may still get confirms.
        const isPartial = who.some((name) => this.multiClientWorkloads.has(name));
        const subject = isPartial
          ? `Some clients of ${formatNounWithNames('publisher', who)} receive`
          : `${formatSubject('publisher', who)} ${chooseVerb(who, 'receives', 'receive')}`;
        const { successes, confirms } = findClientWords(this.history, ...who);
        if (isLast && isAfterStop) return `${subject} none of the outstanding ${confirms}`;
        if (isLast) return `${subject} no further ${successes}`;
        const limit = isPartial || who.length > 1 ? 'up to ' : '';
        return `${subject} no ${successes} for ${limit}${formatSeconds(lastedUs / 1_000_000)}`;
      },
    });
  }

  /** Adds a line about a time in which the consumers of a queue got no new message. */
  addDeliveryWait({ queue = '', reader, fromUs, untilUs, end }: ClientWait): void {
    if (untilUs - fromUs < QUEUE_WAIT_MIN_SECONDS * 1_000_000) return;
    const ongoing = end === 'never';
    this.board.add(fromUs, {
      kind: 'silence',
      about: reader === undefined ? `${ongoing}` : `${ongoing} ${queue}`,
      weight: 1,
      isWait: true,
      name: reader ?? queue,
      lastedUs: untilUs - fromUs,
      sentence: (names, _from, _until, lastedUs) => {
        const source =
          reader === undefined
            ? formatNounWithNames('queue', names)
            : `${formatNounWithNames('queue', [queue])} at ${formatNounWithNames('consumer', names)}`;
        if (ongoing) return `No further messages arrive from ${source}`;
        return `No new messages arrive from ${source} for ${names.length > 1 ? 'up to ' : ''}${formatSeconds(lastedUs / 1_000_000)}`;
      },
    });
  }

  addUnattended({ fromUs, untilUs }: GapSpan): void {
    const sentence = () => `No consumer is subscribed for ${formatSeconds((untilUs - fromUs) / 1_000_000)}`;
    this.board.add(fromUs, { kind: 'silence', weight: 1, isWait: true, name: '', sentence });
  }
}

/**
 * The line about partitions that outlast the run, if any. With `ignore`, a partition lasts until somebody restarts one
 * side. An aborted autoheal may take another minute.
 * `partitions` has the peers that each node reports.
 */
export function describeOpenPartitions(
  timeUs: number,
  partitions: Readonly<Record<string, readonly string[]>>,
): readonly WeighedLine[] {
  const pairs = listPartitionedPairs(new Map(Object.entries(partitions)));
  if (pairs.length === 0) return [];
  const parts = pairs.map(([node, peers]) => `${node} is still partitioned from ${list(peers)}`);
  return [{ timeUs, weight: -2, sentence: `${parts.join('; ')} at the end of the run` }];
}

/** Adds the scenario's steps, and the operator commands and AMQP requests that failed. */
function watchSteps(history: History, board: TimelineBoard, wordStep: (recorded: string) => string): void {
  const { text } = board;
  history.onStep((timeUs, event, name) => {
    const weight = event === 'start' ? -1 : 1;
    // Steps of the same moment share a line. If a fault ends when another step is done, it ends because of that step.
    const sentence = (steps: readonly string[]): string => steps.map(wordStep).join('; ');
    board.add(timeUs, { kind: 'step', about: timeUs, weight, first: true, name, sentence });
  });
  board.on(records.operator, 'operator', -1, ({ command, on, exit, output }) =>
    exit === 0
      ? null
      : {
          about: `${command} ${on}`,
          name: '',
          sentence: () =>
            `Command ${quote(
              text(command)
                .replaceAll(/\s*\\?\n\s*/g, ' ')
                .trim(),
            )} on ${text(on)} fails with exit code ${exit}: ${extractError(text(output))}`,
        },
  );
  board.on(records.amqpReply, 'reply', 1, ({ method, node, code, text: reply }) =>
    code === REPLY_SUCCESS
      ? null
      : {
          about: `${method} ${node} ${code}`,
          name: '',
          sentence: () => `${text(node)} refuses ${text(method)}: ${onOneLine(text(reply))}`,
        },
  );
}

function watchClients(history: History, board: TimelineBoard): void {
  const { text } = board;
  board.on(records.connectionLost, 'connection', 3, ({ workload, node, code, text: said }) => {
    // CONNECTION_FORCED means that the node was stopped, which has its own line.
    const reason = code > CONNECTION_FORCED ? `: ${onOneLine(text(said))}` : '';
    return {
      about: `${node} ${reason === '' ? '' : code}`,
      weight: reason === '' ? 3 : 1,
      name: findWorkloadName(text(workload)),
      sentence: (who) =>
        `${formatSubject('client', who)} ${chooseVerb(who, 'is', 'are')} disconnected from ${text(node)}${reason}`,
    };
  });
  board.on(records.channelClosed, 'connection', 2, ({ workload, node, code, text: said }) => ({
    about: `channel ${node} ${code}`,
    name: findWorkloadName(text(workload)),
    sentence: (who) => {
      const { channel } = findClientWords(history, ...who);
      return `${text(node)} closes the ${chooseVerb(who, channel, `${channel}s`)} of ${quoteFew(who, 'clients')}: ${onOneLine(text(said))}`;
    },
  }));
  board.on(records.consumerCancelled, 'cancelled', 2, ({ workload, queue }) => ({
    about: queue,
    name: findWorkloadName(text(workload)),
    sentence: (who) =>
      `The broker cancels ${formatNounWithNames('consumer', who)} on queue ${quote(text(queue))}`,
  }));
  board.on(records.connectionBlocked, 'blocked', 2, ({ workload }) => ({
    name: findWorkloadName(text(workload)),
    sentence: (who) => `${formatSubject('client', who)} ${chooseVerb(who, 'is', 'are')} blocked by an alarm`,
  }));
  board.on(records.alarmSet, 'alarm', 1, ({ node, resource }) => ({
    about: resource,
    name: text(node),
    sentence: (who) => `${list(who)} ${chooseVerb(who, 'raises', 'raise')} a ${text(resource)} alarm`,
  }));
}

/** The reason that a failed command gives: the first sentence behind `Error`, or of the line after its heading. */
function extractError(output: string): string {
  const lines = output
    .split('\n')
    .map((line) => line.trim())
    // The line after `Validation failed` says what is wrong.
    .filter((line) => line !== '' && line !== 'Validation failed');
  const heading = 'Error:';
  const said = lines.find((text) => text.startsWith('Error') && text !== heading);
  const first = said ?? lines[Math.max(0, lines.indexOf(heading)) + 1] ?? lines[0] ?? 'no output';
  const line = first.endsWith(':') ? `${first} ${lines[lines.indexOf(first) + 1] ?? ''}`.trim() : first;
  return truncateOutput(line.replace(/^Error:\s*/, '').replace(/\. .*$/, ''));
}

/** An error text of a broker, whole: its end often says what to do. AMQP limits such texts to 255 bytes. */
function onOneLine(text: string): string {
  return text.replaceAll(/\s+/g, ' ');
}

function truncateOutput(text: string): string {
  const characters = [...onOneLine(text)];
  if (characters.length <= OUTPUT_CHARACTERS_MAX) return characters.join('');
  return `${characters.slice(0, OUTPUT_CHARACTERS_MAX - 1).join('')}…`;
}

/** Adds clients that are refused, or that give up. */
function watchApplications(board: TimelineBoard): void {
  const { text } = board;
  board.on(clientRefused, 'client', 1, ({ client, node, text: reason }) => ({
    about: `refused ${node} ${reason}`,
    name: text(client),
    sentence: (names) => `${text(node)} refuses ${formatNounWithNames('client', names)}: ${text(reason)}`,
  }));
  board.on(clientStopped, 'client', 1, ({ client, reason }) => ({
    about: `stopped ${reason}`,
    name: text(client),
    sentence: (names) =>
      `${formatSubject('client', names)} ${chooseVerb(names, 'gives', 'give')} up: ${text(reason)}`,
  }));
}

const PLANNED_ENDS = ['end_of_experiment', 'autodelete'];

function nameLinkType(type: string): string {
  return type === 'shovel' ? type : 'federation link';
}

/** Adds shovels and federation links that stop or start. */
function watchLinks(board: TimelineBoard): void {
  const { text } = board;
  const down = new Set<number>();
  board.on(linkTerminated, 'link', 2, ({ link, type, node, reason }) => {
    // Attempts that fail one after the other count as one outage.
    if (PLANNED_ENDS.includes(text(reason)) || down.has(link)) return null;
    down.add(link);
    return {
      about: `down ${node} ${reason}`,
      name: text(link),
      sentence: (names) =>
        `${formatSubject(nameLinkType(text(type)), names)} on ${text(node)} ${chooseVerb(names, 'terminates', 'terminate')}: ${text(reason)}`,
    };
  });
  board.on(linkRunning, 'link', 3, ({ link, type, node }) => {
    down.delete(link);
    return {
      about: `up ${node}`,
      name: text(link),
      sentence: (names) =>
        `${formatSubject(nameLinkType(text(type)), names)} ${chooseVerb(names, 'starts', 'start')} on ${text(node)}`,
    };
  });
}

/** Adds a proxy's health check results, and the clients that it refuses. */
function watchProxies(board: TimelineBoard): void {
  const { text } = board;
  board.on(proxyServerDown, 'proxy', 2, ({ proxy, server, reason }) => ({
    about: `down ${proxy}`,
    name: text(server),
    sentence: (names) => `Proxy ${text(proxy)} marks ${list(names.toSorted())} down: ${text(reason)}`,
  }));
  board.on(proxyServerUp, 'proxy', 3, ({ proxy, server }) => ({
    about: `up ${proxy}`,
    name: text(server),
    sentence: (names) => `Proxy ${text(proxy)} marks ${list(names.toSorted())} up again`,
  }));
  board.on(proxyRefused, 'proxy', 3, ({ proxy, client, reason }) => ({
    about: `refused ${proxy} ${reason}`,
    name: text(client),
    sentence: (names) =>
      `Proxy ${text(proxy)} refuses ${formatNounWithNames('client', names.toSorted())}: ${text(reason)}`,
  }));
}
