/** The headline of the live page: the most severe thing that is true now. */
import type { Tone } from '../../../output/document/document.ts';
import {
  chooseVerb,
  formatCounted,
  formatNounWithNames,
  formatSubject,
  list,
} from '../../../text/phrases.ts';
import type { LiveState } from '../live/live-state.ts';
import { listBrokenLinks, findSides } from './live-picture.ts';

export interface LiveAnswer {
  readonly label: string;
  readonly tone: Tone;
  readonly headline: string;
  readonly detail: string;
}

export function buildLiveAnswer(state: LiveState): LiveAnswer {
  const { nodes, queues, clients, alarms, story: keyEvents, messages } = state;
  if (messages.lost > 0) {
    const cause = keyEvents.find(({ deletes }) => deletes);
    const headline = `${formatCounted(messages.lost, 'confirmed message')} ${messages.lost === 1 ? 'was' : 'were'} lost.`;
    return { label: 'Lost', tone: 'lost', headline, detail: cause === undefined ? '' : `${cause.text}.` };
  }
  const [minority = [], ...otherSides] = findSides(state).toSorted((a, b) => a.length - b.length);
  const [link] = listBrokenLinks(state);
  if (link !== undefined) {
    const split = queues.filter(({ sides }) => sides !== undefined).map(({ name }) => name);
    const apart =
      otherSides.length > 0
        ? `${list(minority)} cannot reach the other nodes.`
        : `${list(link)} cannot reach each other.`;
    const leaders =
      split.length === 0 ? '' : ` Each side has its own leader for ${formatNounWithNames('queue', split)}.`;
    const label = split.length === 0 ? 'Partitioned' : 'Split-brain';
    return { label, tone: 'bad', headline: 'The cluster is partitioned.', detail: apart + leaders };
  }
  const away = nodes.filter(({ state: how }) => how !== 'running');
  const running = `${nodes.length - away.length} of ${formatCounted(nodes.length, 'node')} running.`;
  const unavailable = queues
    .filter(({ state: how }) => !['running', 'syncing'].includes(how))
    .map(({ name }) => name);
  if (unavailable.length > 0) {
    const headline = `${formatSubject('queue', unavailable)} ${chooseVerb(unavailable, 'is', 'are')} unavailable.`;
    return { label: 'Unavailable', tone: 'stalled', headline, detail: running };
  }
  const [alarm] = alarms;
  if (alarm !== undefined) {
    const headline = `${alarm.node} has a ${alarm.resource} alarm.`;
    return { label: 'Blocked', tone: 'stalled', headline, detail: 'It blocks publishers on every node.' };
  }
  const [first] = away;
  if (first !== undefined) {
    const headline =
      away.length === 1 ? `${first.name} is ${first.state}.` : `${away.length} nodes are not running.`;
    return { label: 'Degraded', tone: 'fault', headline, detail: running };
  }
  if (messages.dropped > 0) {
    const headline = `${formatCounted(messages.dropped, 'message was', 'messages were')} dropped.`;
    const detail =
      'All nodes are running, but a limit, a TTL, a rejection or a purge has discarded messages.';
    return { label: 'Dropped', tone: 'unsure', headline, detail };
  }
  const unused = clients.length === 0 ? ' No client is connected.' : '';
  const detail = `No confirmed messages have been lost so far.${unused}`;
  return { label: 'Healthy', tone: 'good', headline: 'All nodes are running.', detail };
}
