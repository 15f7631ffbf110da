/**
 * Reads the numbers and names out of sentences, each number with the words around it. There are no templates, so a
 * reworded sentence is still checked.
 */
import { perRecording, type RunRecording } from './recording.ts';

export interface Sentence {
  readonly text: string;
  /** The text in lower case. Each name is replaced by `§` and its index in `names`, as a letter. */
  readonly masked: string;
  /** The known names in the sentence, in order. */
  readonly names: readonly string[];
  /** Names that the run does not have: quoted ones, and ones that are formed like the names of its nodes. */
  readonly unknownNames: readonly string[];
  readonly quantities: readonly StatedQuantity[];
}

export interface StatedQuantity {
  /** `time` is a duration or a moment, in seconds. */
  readonly unit: 'count' | 'time';
  readonly text: string;
  readonly value: number;
  /** The largest error that rounding to the printed digits can have made. */
  readonly rounding: number;
  /** The second number in `12 of 100 messages`. */
  readonly total: number | null;
  /** The words of the clause before and after the number. */
  readonly before: string;
  readonly after: string;
  /** The names in these words. */
  readonly names: readonly string[];
}

export interface KnownNames {
  readonly nodes: ReadonlySet<string>;
  readonly queues: ReadonlySet<string>;
  readonly clients: ReadonlySet<string>;
  /** Replies of brokers, commands and their output, which sentences quote. The longest come first. */
  readonly quotations: readonly string[];
  /** Every name in the journal and in the scenario. */
  readonly all: ReadonlySet<string>;
}

export const namesOf = perRecording((recording): KnownNames => {
  const { scenario } = recording;
  const events = recording.events();
  const field = (...fields: readonly string[]): string[] => [
    ...new Set(events.flatMap((event) => fields.flatMap((each) => event.fields[each] ?? [])).map(String)),
  ];
  const nodes = new Set(scenario.nodes.map(({ name }) => name));
  const queues = new Set([...field('queue'), ...recording.copies.map(({ queue }) => queue)]);
  const clients = new Set([...recording.clients].flatMap(([client, { name }]) => [client, name]));
  const { exchanges, policies, operatorPolicies = [], queues: declared } = scenario.topology;
  const others = [...exchanges, ...policies, ...operatorPolicies, ...declared, ...scenario.proxies];
  const quotations = field('text', 'command', 'output', 'reason')
    .flatMap((text) => [text, text.replace(/^[A-Z_]+ - /, '')].map((each) => each.replaceAll(/\s+/g, ' ')))
    .filter((text) => text.includes(' '))
    .toSorted((a, b) => b.length - a.length);
  const all = [
    ...nodes,
    ...queues,
    ...clients,
    ...others.map(({ name }) => name),
    ...recording
      .events('dead_letter_unrouted', 'dead_letter_held')
      .map(({ fields }) => String(fields['key'])),
    // The routing key of a topic is not written anywhere.
    ...scenario.workloads.flatMap((each) =>
      each.kind === 'publish' ? [each.exchange, ...each.routingKeys] : [],
    ),
    ...recording.messages.map(({ client }) => client),
    ...field('link', 'machine', 'exchange', 'workload'),
  ];
  return { nodes, queues, clients, quotations, all: new Set(all) };
});

/** A word that can be a name: it may contain dots, dashes and the like, but does not end with one. */
const WORD = /["`]([^"`]+)["`]|\w(?:[\w.@/-]*\w)?/g;
/** An unquoted name may also be an ordinary word, such as a queue called `lost`. Then it is both. */
const ORDINARY = /^[a-z]+$/;

export function splitSentences(text: string, recording: RunRecording): readonly Sentence[] {
  const unquoted = namesOf(recording).quotations.reduce((rest, each) => rest.replaceAll(each, '…'), text);
  return unquoted
    .split(/(?<=[.?!])\s+/)
    .filter((each) => each !== '')
    .map((each) => parseSentence(each, recording));
}

function parseSentence(text: string, recording: RunRecording): Sentence {
  const { all, nodes } = namesOf(recording);
  const stems = new Set([...nodes].map((node) => node.replace(/\d+$/, '#')));
  const names: string[] = [];
  const unknownNames: string[] = [];
  // The number in the name of a protocol or a QoS is no quantity.
  const masked = text
    .replaceAll(/\b(QoS|MQTT|AMQP) \d(?:[.-]\d)*/g, '$1')
    .replaceAll(WORD, (word, quoted: string | undefined) => {
      const name = quoted ?? word;
      if (all.has(name) && (quoted !== undefined || !/^\d+$/.test(name))) {
        const mark = `§${String.fromCodePoint(FIRST_MARK + names.push(name) - 1)}`;
        return quoted === undefined && ORDINARY.test(name) ? `${name}${mark}` : mark;
      }
      const isName = quoted !== undefined || stems.has(name.replace(/\d+$/, '#'));
      if (isName && !recording.scenario.source.text.includes(name)) unknownNames.push(name);
      return isName || /^\D.*\d/.test(name) ? '…' : word.toLowerCase();
    });
  return { text, masked, names, unknownNames, quantities: extractQuantities(masked, names) };
}

/** Marks are letters of a script without case or digits, so that no pattern takes them for words or numbers. */
const FIRST_MARK = 0x4e00;

export function namesWithin(masked: string, names: readonly string[]): readonly string[] {
  return [...masked.matchAll(/§(.)/g)].map(([, mark]) => names[mark!.codePointAt(0)! - FIRST_MARK]!);
}

const NUMBER = String.raw`\d+(?:[,\u202f\u00a0]\d{3})*(?:\.\d+)*`;
const PART = String.raw`(${NUMBER})[ \u00a0-]?(ms|s|seconds?|min|minutes?|h|hours?|d|days?)\b`;
const QUANTITY = new RegExp(
  String.raw`(?<![\w.:-])(?:(?<clock>\d+(?::\d\d)+(?:\.\d+)?)|(?<time>${PART}(?: ${PART})*)|(?<count>${NUMBER})(?: (?:out )?of (?:its |their |the |about )?(?<total>${NUMBER}))?(?!\w))`,
  'g',
);
const CLAUSE_END = /[;:()]|, | (?:and|but|while|because|although|so) /;
const SECONDS: Readonly<Record<string, number>> = { ms: 0.001, s: 1, m: 60, h: 3600, d: 86_400 };

function extractQuantities(masked: string, names: readonly string[]): readonly StatedQuantity[] {
  // `§a, §b and §c` is one subject, and so is `§a and consumer §b`.
  const text = masked.replaceAll(
    /(?<=§.)(?:,| and) (?=(?:(?:publisher|consumer|client)s? )?[a-z]*§)/g,
    ' & ',
  );
  const matches = [...text.matchAll(QUANTITY)];
  return matches.map((match, index) => {
    const previous = matches[index - 1];
    const start = previous === undefined ? 0 : previous.index + previous[0].length;
    // A number in brackets belongs to the clause before them.
    const before = text.slice(start, match.index).replace(/\($/, '').split(CLAUSE_END).at(-1)!;
    const after = text.slice(match.index + match[0].length, matches[index + 1]?.index).split(CLAUSE_END)[0]!;
    return {
      text: match[0],
      before,
      after,
      names: namesWithin(before + after, names),
      ...parseValue(match.groups!),
    };
  });
}

function parseValue(
  groups: Record<string, string | undefined>,
): Pick<StatedQuantity, 'unit' | 'value' | 'rounding' | 'total'> {
  const { clock, time, count = '', total } = groups;
  if (clock !== undefined) {
    const value = clock.split(':').reduce((seconds, part) => seconds * 60 + Number(part), 0);
    return { unit: 'time', value, rounding: lastDigit(clock) / 2, total: null };
  }
  if (time === undefined)
    return {
      unit: 'count',
      value: parseNumber(count),
      rounding: 0,
      total: total === undefined ? null : parseNumber(total),
    };
  const parts = [...time.matchAll(new RegExp(PART, 'g'))].map(([, digits = '', unit = '']) => ({
    digits,
    seconds: SECONDS[unit === 'ms' ? unit : unit[0]!]!,
  }));
  const value = parts.reduce((sum, { digits, seconds }) => sum + parseNumber(digits) * seconds, 0);
  const last = parts.at(-1)!;
  return { unit: 'time', value, rounding: (lastDigit(last.digits) * last.seconds) / 2, total: null };
}

function parseNumber(digits: string): number {
  return Number(digits.replaceAll(/[^\d.]/g, ''));
}

function lastDigit(digits: string): number {
  return 10 ** -(digits.split('.')[1]?.length ?? 0);
}
