/** Checks AMQP 1.0 clients, and translates their addresses into exchanges and queues. */
import type { Checker } from '../checks/checker.ts';
import { CLIENT_NUMBER } from '../workload-clients.ts';
import { parseDestination } from './stomp.ts';
import {
  canReject,
  checkQueueName,
  refuseWithout,
  reportMissingKey,
  type ProtocolTranslator,
  type TranslationPlace,
  type WrittenPublisher,
  type WrittenSubscriber,
} from './translation.ts';

/** The default of rhea's `credit_window`. */
const CREDIT = 1_000;

/** A queue is the default exchange with the queue's name as the key. */
interface LinkAddress {
  readonly exchange: string;
  readonly routingKey: string;
}

const NOWHERE: LinkAddress = { exchange: '', routingKey: '' };

function parseNativeAddress(text: string): LinkAddress | undefined {
  const [, kind, name = '', key] = /^\/(queues|exchanges)\/([^/]+)(?:\/([^/]*))?$/.exec(text) ?? [];
  if (kind === undefined || (kind === 'queues' && key !== undefined)) return undefined;
  try {
    const [first, second] = [decodeURIComponent(name), decodeURIComponent(key ?? '')];
    return kind === 'queues' ? { exchange: '', routingKey: first } : { exchange: first, routingKey: second };
  } catch {
    return undefined;
  }
}

function formatAddress({ exchange, routingKey }: LinkAddress, isNative: boolean): string {
  if (exchange === '') return `${isNative ? '/queues' : '/amq/queue'}/${routingKey}`;
  return `${isNative ? '/exchanges' : '/exchange'}/${exchange}/${routingKey}`;
}

/** Reads an address in the form that the scenario's release accepts (A1-1, A1-10). */
function readAddress(at: Checker, text: string, isV1Permitted: boolean | undefined): LinkAddress | undefined {
  const { name, hasNativeAmqp10, permitsAmqp10PluginAddresses } = at.file.version;
  const [native, old] = [parseNativeAddress(text), parseDestination(text)];
  const refusesV1 = hasNativeAmqp10 && !(isV1Permitted ?? permitsAmqp10PluginAddresses);
  const address = native ?? old;
  const forms = [
    { exchange: '', routingKey: 'NAME' },
    { exchange: 'NAME', routingKey: 'KEY' },
  ];
  const hint = `write ${(address ? [address] : forms).map((each) => formatAddress(each, hasNativeAmqp10)).join(' or ')}`;
  if (address === undefined) at.problem(`"${text}" is not an address of a queue or an exchange`, hint);
  else if (native === undefined ? refusesV1 : !hasNativeAmqp10)
    at.problem(`RabbitMQ ${name} does not accept this form of address`, hint);
  else if (old?.kind === 'queue') at.unmodelled('addresses that declare a queue are not modelled', hint);
  else return address;
  return undefined;
}

function translateLink(
  place: TranslationPlace,
  given: WrittenPublisher | WrittenSubscriber,
  role: 'sender' | 'receiver',
) {
  const { at } = place;
  const { settled: isSettled = false, heartbeat = 0, vhost } = given;
  at.in('protocol').uses('amqp10');
  if (given.address === undefined) reportMissingKey(at, 'address');
  const address =
    given.address === undefined
      ? undefined
      : readAddress(at.in('address'), given.address, place.config.permitsAddressV1);
  const { exchange, routingKey } = address ?? NOWHERE;
  if (exchange !== '' && role === 'receiver')
    at.in('address').problem('a receiver needs the address of a queue', 'bind a queue to the exchange');
  else if (address?.exchange === '') checkQueueName(place, 'address', routingKey, vhost);
  else if (address !== undefined && !exchange.includes(CLIENT_NUMBER))
    at.in('address').knownIn(vhost ?? '/', exchange, 'exchange');
  const hasAddressV1 = parseNativeAddress(given.address ?? '') === undefined;
  const link = { role, exchange, queue: exchange === '' ? routingKey : '', isSettled, hasAddressV1 };
  const ofSettled = { settled: String(isSettled) };
  const citedAs = {
    client: { protocol: 'amqp10' },
    confirms: ofSettled,
    ...(isSettled && { ack: ofSettled }),
  };
  return { link, routingKey, heartbeatUs: heartbeat, citedAs };
}

export const amqp10Translator: ProtocolTranslator = {
  publish(place, given) {
    const { link, routingKey, ...spec } = translateLink(place, given, 'sender');
    if (link.isSettled) refuseWithout(place.at, given, 'settled: false');
    return {
      written: { routing_key: [routingKey], confirms: true },
      spec: {
        ...spec,
        protocol: { name: 'amqp10', link },
        exchange: link.exchange,
        confirms: !link.isSettled,
        mandatory: !link.isSettled,
      },
    };
  },

  consume(place, given) {
    const { at } = place;
    const { link, routingKey: queue, heartbeatUs, citedAs } = translateLink(place, given, 'receiver');
    const { credit = CREDIT, outcome = 'rejected', ack } = given;
    if (ack !== undefined && (link.isSettled || ack === 'auto'))
      at.in('ack').problem(
        link.isSettled ? 'settled deliveries get no outcome' : 'AMQP 1.0 has no automatic acknowledgement',
        link.isSettled ? 'remove ack' : 'use settled: true, or ack: early',
      );
    if (canReject(given) && link.isSettled)
      at.in('settled').problem('a failed message needs an outcome', 'use settled: false');
    if (place.isStream(queue, given.vhost))
      at.in('address').unmodelled(
        'AMQP 1.0 receivers of streams are not modelled',
        'read the stream with AMQP 0-9-1',
      );
    return {
      written: {},
      spec: {
        protocol: { name: 'amqp10', link, receiver: { credit, outcome } },
        queue,
        heartbeatUs,
        ...(link.isSettled && { ack: 'auto' as const }),
        requeue: outcome !== 'rejected',
        ...(outcome === 'released' && at.file.version.hasNativeAmqp10 && { nacks: true as const }),
        citedAs: { ...citedAs, requeue: { outcome }, refuse_with: { outcome } },
      },
    };
  },
};
