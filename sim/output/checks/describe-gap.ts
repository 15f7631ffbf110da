/** Words what a run fails to prove or to test. */
import { describeUnsettled } from '../caveats/unsettled-caveat.ts';
import { DEFAULT_VERSION } from '../../catalog/versions/versions.ts';
import { createDescriber } from '../words/statement-texts.ts';
import type { GapSubjects, FoundGap } from '../../analysis/notes/found-gap.ts';
import { noteSentence } from '../notes/note-texts.ts';
import { formatNounWithNames, quote, capitalise } from '../../text/phrases.ts';
import { formatDisplayName } from '../../world/records/resource-name.ts';
import { didYouMean } from '../../scenario/text/suggest.ts';
import { describeKnownGap } from '../caveats/known-gaps.ts';

const describeGapStatement = createDescriber<GapSubjects>({
  noted: noteSentence,
  knownGap: describeKnownGap,
  nothingPublished: () => 'No message was published.',
  silentPublisher: (publisher) => `Publisher ${quote(publisher)} sent no message.`,
  idleExpectation: ({ message, hint }) =>
    `${capitalise(message)}.${hint === undefined ? '' : ` ${capitalise(hint)}.`}`,
  nothingExpected: () =>
    'The scenario expects nothing, so it cannot fail. Remove "other_damage: any", or add an expectation.',
  nothingAccepted: () => 'This expectation cannot fail: the cluster accepted no message.',
  noVersion: (assumed = DEFAULT_VERSION) =>
    `The scenario ran on RabbitMQ ${assumed}, and other releases behave differently. Name yours with "rabbitmq".`,
  nothingConsumed: () => 'No consumer processed a message.',
  unproductiveConsumer: (consumer) => `Consumer ${quote(consumer)} processed none of its messages.`,
  faultWithoutMessages: () =>
    'The fault meets no traffic: no message was published. Add a publisher, or say under "expect" what the cluster should do.',
  emptyQueue: (queue) => `This expectation cannot fail: queue ${quote(queue)} got no message.`,
  unsettled: (end, durationUs) => describeUnsettled(end, durationUs)[0]!,
  idleConsumer: (consumer, queues) =>
    `Consumer "${consumer}" had nothing to consume from ${queues.includes('') ? 'its queue' : formatNounWithNames('queue', queues)}.`,
  refusedDefinition: ({ file, line, message }) => `${message} (${file}:${line}).`,
  idleBinding: ({ vhost, source, destination, destinationType, routingKey }, keys) => {
    const name = routingKey === '' ? 'The binding' : `The binding ${quote(routingKey)}`;
    const target = quote(formatDisplayName(vhost, destination));
    const hint = routingKey === '' ? undefined : didYouMean(routingKey, keys);
    return `${name} from exchange ${quote(source)} to ${destinationType} ${target} carried no message${hint === undefined ? '.' : `: ${hint}`}`;
  },
});

export function describeGap<Found extends Pick<FoundGap, 'statement'>>({
  statement,
  ...gap
}: Found): Omit<Found, 'statement'> & { readonly sentence: string } {
  return { ...gap, sentence: describeGapStatement(statement) };
}
