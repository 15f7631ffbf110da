/** Explains technical words where a part of the page first uses them, without a script, and in a list at the end. */
import { cited } from './cited.ts';
import { type Content, type Html, html } from './markup.ts';

const WORDS: readonly (readonly [word: string, means: string])[] = [
  [
    'autoheal',
    'A strategy for partitions: once the links work again, the cluster picks a winning side, and the nodes of the other sides restart. Data that only these nodes had is lost.',
  ],
  [
    'pause_minority',
    'A strategy for partitions: nodes that see no majority of the cluster stop serving clients until they see one again.',
  ],
  [
    'pause_if_all_down',
    'A strategy for partitions: nodes that see none of the listed nodes stop serving clients until they see one again.',
  ],
  ['partition', 'The cluster is cut in two or more parts that run but cannot reach each other.'],
  [
    'confirmed',
    'The broker told the publisher that it has the message safely. The publisher forgets it then.',
  ],
  ['duplicated', 'Delivered more than once: a consumer may have done the same work twice.'],
  ['leads', 'This copy of the queue takes in the messages and hands them out; the others follow it.'],
  ['mirror', 'A copy of a queue on another node, which can take over when the leader is gone.'],
  ['follower', 'A copy of a quorum queue on another node, which can take over when the leader is gone.'],
  [
    'synchronised',
    'This copy has every message that the leader has. A copy that is not synchronised lacks some messages. They are lost if this copy takes over.',
  ],
  ['promoted', 'A mirror became the leader of its queue because the old leader was gone.'],
  ['unacked', 'Handed to a consumer that has not yet said that it is done with them.'],
  [
    'settle',
    'All steps of the scenario are over. The cluster gets time to recover, and its consumers get time to handle the waiting messages.',
  ],
  [
    'drain',
    'The end of the run: the remaining messages are taken out of the queues, so that each message is accounted for.',
  ],
  ['virtual time', 'The clock of the simulation, not of your watch: minutes of it take seconds to compute.'],
];

const MEANINGS = new Map(WORDS);
/** Matches whole words only, not parts of a queue's or node's name. */
const WORD = new RegExp(`(?<=^|[\\s(])(${WORDS.map(([word]) => word).join('|')})(?![\\w/-]|[.:]\\w)`, 'i');

/** Explains words in the texts of one part of a page, each word at its first use. */
export class Explainer {
  private readonly told = new Set<string>();

  /** Marks up `text`: explains words that were not explained yet, and marks rules that the text cites. */
  in(text: string): Html {
    return html`${text.split(WORD).map((part, index) => (index % 2 === 1 ? this.word(part) : cited(part)))}`;
  }

  private word(text: string): Content {
    const word = text.toLowerCase();
    if (this.told.has(word)) return text;
    this.told.add(word);
    return html`<span
      class="term"
      tabindex="0"
      aria-describedby="${idOf(word)}"
      data-means="${MEANINGS.get(word)}"
      >${text}</span
    >`;
  }
}

export function glossarySection(): Html {
  return html`<section id="words" data-views="rules">
    <h2>Words</h2>
    <dl class="words">
      ${WORDS.map(
        ([word, means]) =>
          html`<div>
            <dt>${word}</dt>
            <dd id="${idOf(word)}">${means}</dd>
          </div>`,
      )}
    </dl>
  </section>`;
}

function idOf(word: string): string {
  return `word-${word.replaceAll(' ', '-')}`;
}
