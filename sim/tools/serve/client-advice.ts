/** Advice to change a real client, in the words of its library. */
import type { Answer } from '../../analysis/result/answer.ts';
import { NOT_TESTED } from '../../output/words/create-answer.ts';
import { quote } from '../../text/phrases.ts';
import type { ClientIdentity } from './gateway/clients.ts';
import type { ScenarioRun } from '../../output/scenario-run.ts';
import type { SearchOutcome } from '../../output/describe-run.ts';

interface AdviceWording {
  readonly persistent: string;
  readonly confirms: string;
  readonly acks: string;
}

/** The code for each change, by library. */
const words: Readonly<Record<string, AdviceWording>> = {
  pika: {
    persistent: 'BasicProperties(delivery_mode=2)',
    confirms: 'channel.confirm_delivery()',
    acks: 'basic_consume without auto_ack, and basic_ack',
  },
  amqplib: {
    persistent: '{ persistent: true }',
    confirms: 'createConfirmChannel() and waitForConfirms()',
    acks: 'consume without noAck, and ack',
  },
  bunny: {
    persistent: 'persistent: true',
    confirms: 'confirm_select and wait_for_confirms',
    acks: 'manual_ack: true, and ack',
  },
  'amqp091-go': {
    persistent: 'DeliveryMode: amqp.Persistent',
    confirms: 'Confirm(false) and NotifyPublish',
    acks: 'Consume with autoAck false, and Ack',
  },
  'php-amqplib': {
    persistent: "'delivery_mode' => 2",
    confirms: 'confirm_select() and wait_for_pending_acks()',
    acks: 'basic_consume without no_ack, and ack()',
  },
  'RabbitMQ Java client': {
    persistent: 'MessageProperties.PERSISTENT_BASIC',
    confirms: 'confirmSelect() and waitForConfirms()',
    acks: 'basicConsume with autoAck false, and basicAck',
  },
};

/** Hazards that end transient messages with their node. */
const OF_TRANSIENT: ReadonlySet<string> = new Set(['HAZ-2', 'HAZ-13']);

/** Null unless the way a client uses its library explains the run's impact. */
export function adviseClients(
  clients: Iterable<ClientIdentity>,
  { result: { answer, messages }, causes }: Pick<ScenarioRun, 'result' | 'causes'>,
): SearchOutcome | null {
  const all = [...clients];
  const [worst] = causes;
  const { gravity: rating } = answer;
  const publisher = all.find(({ name }) => worst?.publishers.includes(name) === true);
  if (rating !== 'good' && worst !== undefined && publisher !== undefined) {
    const { library, speaksMqtt, publishesTransient, usesConfirms } = publisher.habits;
    // In MQTT one setting brings both persistence and confirms.
    if (speaksMqtt)
      return publishesTransient &&
        (OF_TRANSIENT.has(worst.hazard) || (!usesConfirms && messages.unconfirmed_lost > 0))
        ? { do_this: toAdvice(`Change client ${quote(publisher.name)} to publish with QoS 1.`) }
        : null;
    const code = words[library];
    const changes = [
      ...(publishesTransient && OF_TRANSIENT.has(worst.hazard)
        ? [`publish persistent messages${formatCode(code?.persistent)}`]
        : []),
      ...(!usesConfirms && messages.unconfirmed_lost > 0
        ? [`wait for confirms${formatCode(code?.confirms)} and republish unconfirmed messages`]
        : []),
    ];
    return changes.length === 0
      ? null
      : { do_this: toAdvice(`Change client ${quote(publisher.name)} to ${changes.join(', ')}.`) };
  }
  const consumer = all.find(({ habits }) => habits.leftUnfinished);
  if (rating !== 'good' || consumer === undefined) return null;
  const { name, habits } = consumer;
  const unknown = `Consumer ${quote(name)} uses automatic acknowledgements, so the broker forgets each message as soon as it is sent. Any messages still being processed when the connection closed may be lost.`;
  return {
    why: `${answer.why} ${unknown}`.trimStart(),
    do_this: toAdvice(
      `Change consumer ${quote(name)} to acknowledge each message after processing it${formatCode(words[habits.library]?.acks)}.`,
    ),
  };
}

function formatCode(code: string | undefined): string {
  return code === undefined ? '' : ` (${code})`;
}

function toAdvice(sentence: string): Answer['do_this'] {
  return { sentence, gain: '', price: '', coverage: NOT_TESTED, lines: [], command: '' };
}
