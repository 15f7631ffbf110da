/** Checks that the names in a sentence exist, and that the named nodes did what the sentence says. */
import type { JournalEvent, RunRecording } from './recording.ts';
import { namesOf, namesWithin, type Sentence } from './sentences.ts';
import type { Violation } from './violation.ts';

/** One or more names in a row. */
const NAMES = String.raw`((?:[a-z]*§.(?:, | and )?)+)`;

interface NodeEvent {
  readonly name: string;
  /** `@` stands for the nodes. */
  readonly words: string;
  readonly types: readonly string[];
  readonly fits?: (fields: JournalEvent['fields']) => boolean;
}

const outage = (name: string, words: string, ...kinds: readonly string[]): NodeEvent => ({
  name,
  words,
  types: ['outage_began'],
  fits: (fields) => kinds.includes(String(fields['kind'])),
});

/** A node may not notice a short lack of space, so the step is evidence enough. */
const shortage = (resource: string): NodeEvent => ({
  name: `a lack of ${resource}`,
  words: `@ (?:was|were) (?:out of|low on) ${resource}`,
  types: ['alarm_set', 'fault_began'],
  fits: (fields) => fields['resource'] === resource || String(fields['label']).includes(resource),
});

const alarm = (resource: string): NodeEvent => ({
  name: `a ${resource} alarm`,
  words: `@ (?:raised|has) a ${resource}|${resource} alarm (?:on|of) @`,
  types: ['alarm_set'],
  fits: (fields) => fields['resource'] === resource,
});

const exhaustion = (resource: string, words: string): NodeEvent => ({
  name: `running out of ${resource}`,
  words: `@ (?:ran out of ${resource}|${words})`,
  types: ['resource_exhausted'],
  fits: (fields) => fields['resource'] === resource,
});

const NODE_EVENTS: readonly NodeEvent[] = [
  outage('a kill', '@ (?:was|were) killed', 'killed'),
  outage('a power loss', '@ lost (?:its |their )?power', 'powered_off'),
  outage('a freeze', '@ (?:was|were) frozen', 'frozen'),
  outage('a restart by autoheal', 'autoheal (?:then )?(?:restarted|stopped) @', 'autoheal'),
  outage('a pause', '@ (?:has |have )?paused', 'paused'),
  shortage('disk'),
  shortage('memory'),
  alarm('disk'),
  alarm('memory'),
  exhaustion('memory', 'exceeded its memory limit'),
  exhaustion('disk', 'filled its'),
  { name: 'a restart', words: '@ restarted and', types: ['node_started'] },
  { name: 'a connection', words: '(?:was|were|stayed) connected to @', types: ['connection_opened'] },
  {
    name: 'a new leader',
    words: '@ became (?:the )?leader',
    types: ['queue_promoted'],
  },
];

export function checkNames(sentence: Sentence, recording: RunRecording): readonly Violation[] {
  const { text: claim, masked, names, unknownNames } = sentence;
  const { nodes } = namesOf(recording);
  const unknown = unknownNames.map((name) => ({
    kind: 'unknown name',
    claim,
    problem: `neither the scenario nor the journal has "${name}"`,
  }));
  const undone = NODE_EVENTS.flatMap(({ name, words, types, fits = () => true }) =>
    [...masked.matchAll(new RegExp(words.replaceAll('@', NAMES), 'g'))]
      .flatMap(([phrase]) => namesWithin(phrase, names))
      .filter((node) => nodes.has(node))
      .filter(
        (node) => !recording.events(...types).some(({ fields }) => isAbout(fields, node) && fits(fields)),
      )
      // A connection through a proxy is recorded with the name of the proxy.
      .filter(() => types[0] !== 'connection_opened' || recording.scenario.proxies.length === 0)
      .map((node) => ({ kind: `no record of ${name}`, claim, problem: `the journal has none for ${node}` })),
  );
  return [...unknown, ...undone];
}

/** A step names its nodes only in its label. */
function isAbout(fields: JournalEvent['fields'], node: string): boolean {
  return fields['node'] === node || String(fields['label']).split(' ').includes(node);
}
