/** Guesses what each queue of a definitions file is for. A queue that holds messages risks more than an empty one. */
import { type DataMap, toMap } from '../../../scenario/text/document.ts';
import { compilePattern, PatternError } from '../../../rabbitmq/broker/amqp/pattern.ts';
import { createQueueResolver } from '../../../scenario/predictions/effective-settings.ts';
import { formatDisplayName } from '../../../world/records/resource-name.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import { DefinitionRoutes, type PublishAddress } from './definition-routes.ts';
import { type DefinitionFields, type DefinitionLists, readTextField, readVhost } from './definitions.ts';

/** A work queue with a TTL is declared just like a delay queue. Only names tell the two apart. */
const DELAY_NAME = /\b(?:retry|retrie[sd]|delay|wait|back ?off|deferr?)(?:s|ed|ing)?(?:queue)?\b/i;
const DEAD_LETTER_NAME =
  /\b(?:dead(?:letter)?|dl[qx]|error|fail(?:ure)?|park(?:inglot)?|poison|expired|reject)(?:s|ed|ing)?(?:queue)?\b/i;
/** Words end at punctuation, at digits, and where camel case starts another. */
const WORD = /[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g;

export const DEAD_LETTER_BACKLOG = 10;
/** No first scenario runs this long. */
const BEYOND_RUN_MS = 3_600_000;
/** A run waits for a delay up to this long. */
const AWAITED_DELAY_MS = 300_000;

export interface QueueUse {
  /** As answers show it, with its virtual host. */
  readonly name: string;
  readonly role: 'work' | 'delay' | 'dead_letters';
  /** Null if the queue gets no publisher. */
  readonly address: PublishAddress | null;
  /** The messages with which it starts. */
  readonly backlog: number;
  /** A `late` consumer starts when the publishers stop, and shows whether the waiting messages have survived. */
  readonly consumer: 'steady' | 'late' | 'none';
}

interface QueueOutlet {
  readonly settings: DataMap;
  /** Where to publish, if possible so that dead letters reach `targets`. */
  readonly address: PublishAddress;
  /** The other queues that get its dead letters. */
  readonly targets: readonly DefinitionFields[];
}

/** In the order of the queues. */
export function guessQueueUses(definitions: DefinitionLists, version: Version): readonly QueueUse[] {
  const { queues } = definitions;
  const routes = new DefinitionRoutes(definitions);
  const resolve = createDefinitionResolver(definitions, version);
  const outlets = new Map(queues.map((queue) => [queue, findOutlet(routes, queue, resolve(queue).settings)]));
  const listTargets = (queue: DefinitionFields) => outlets.get(queue)!.targets;
  const measureDelayMs = (queue: DefinitionFields): number => {
    const { settings } = outlets.get(queue)!;
    return 'dead-letter-exchange' in settings ? readLimit(settings, 'message-ttl') : Infinity;
  };
  const isDelay = (queue: DefinitionFields): boolean => {
    const resumed = listTargets(queue).filter(
      (each) => !isNamed(each, DEAD_LETTER_NAME) && !isNamed(each, DELAY_NAME),
    );
    // Without a TTL of the queue, each message brings its own.
    if (isNamed(queue, DELAY_NAME)) return measureDelayMs(queue) < Infinity || resumed.length > 0;
    return resumed.some((target) => measureDelayMs(queue) < measureDelayMs(target));
  };
  const delays = new Set(queues.filter(isDelay));
  const afterDelay = new Set([...delays].flatMap(listTargets));
  const afterFailure = new Set(queues.filter((queue) => !delays.has(queue)).flatMap(listTargets));
  return queues.map((queue): QueueUse => {
    const name = formatDisplayName(readVhost(queue), readTextField(queue, 'name'));
    const { settings, address, targets } = outlets.get(queue)!;
    // An application keeps such a queue alive in ways that definitions do not show.
    const expires = readLimit(settings, 'expires') < BEYOND_RUN_MS;
    if (delays.has(queue)) {
      const isFed = targets.length > 0 && !expires;
      const consumer = isFed && measureDelayMs(queue) > AWAITED_DELAY_MS ? 'late' : 'none';
      return { name, role: 'delay', address: isFed ? address : null, backlog: 0, consumer };
    }
    const isLastStop = isNamed(queue, DEAD_LETTER_NAME) || (targets.length === 0 && !afterDelay.has(queue));
    if (!afterFailure.has(queue) || !isLastStop)
      return { name, role: 'work', address, backlog: 0, consumer: 'steady' };
    const keepsMessages = !expires && readLimit(settings, 'message-ttl') >= BEYOND_RUN_MS;
    const backlog = keepsMessages ? Math.min(DEAD_LETTER_BACKLOG, readLimit(settings, 'max-length')) : 0;
    return { name, role: 'dead_letters', address: null, backlog, consumer: backlog > 0 ? 'late' : 'steady' };
  });
}

export function isUntested({ address, backlog }: QueueUse): boolean {
  return address === null && backlog === 0;
}

function isNamed(queue: DefinitionFields, pattern: RegExp): boolean {
  return pattern.test(readTextField(queue, 'name').match(WORD)?.join(' ') ?? '');
}

function readLimit(settings: DataMap, key: string): number {
  const value = settings[key];
  return typeof value === 'number' ? value : Infinity;
}

function findOutlet(routes: DefinitionRoutes, queue: DefinitionFields, settings: DataMap): QueueOutlet {
  const { 'dead-letter-exchange': exchange, 'dead-letter-routing-key': fixedKey } = settings;
  const vhost = readVhost(queue);
  const addresses = routes.listAddresses(queue);
  const closed = { settings, address: addresses[0]!, targets: [] };
  if (typeof exchange !== 'string') return closed;
  const follow = ({ routing_key: key }: PublishAddress): readonly DefinitionFields[] =>
    routes
      .route(vhost, exchange, typeof fixedKey === 'string' ? fixedKey : key)
      .filter((each) => each !== queue);
  // A dead letter keeps its routing key, and a binding with wildcards does not show which keys are in use.
  const borrowKeys = (address: PublishAddress): readonly PublishAddress[] =>
    (fixedKey !== undefined || routes.findType(vhost, address.exchange) === 'direct'
      ? []
      : routes.listKeys(vhost, exchange)
    )
      .filter((key) => routes.route(vhost, address.exchange, key).includes(queue))
      .map((key) => ({ ...address, routing_key: key }));
  const leadsOn = (address: PublishAddress): boolean => follow(address).length > 0;
  const open = (addresses.some(leadsOn) ? addresses : addresses.flatMap(borrowKeys)).filter(leadsOn);
  return open[0] === undefined ? closed : { settings, address: open[0], targets: open.flatMap(follow) };
}

export function createDefinitionResolver(
  { policies, operatorPolicies, vhosts }: DefinitionLists,
  version: Version,
  nodeType?: string,
) {
  const resolve = createQueueResolver({
    version,
    policies: [...policies, ...operatorPolicies].filter(hasValidPattern).map((policy) => ({
      name: readTextField(policy, 'name'),
      vhost: readVhost(policy),
      pattern: readTextField(policy, 'pattern'),
      applyTo: readTextField(policy, 'apply-to') || 'all',
      priority: Number(policy['priority']) || 0,
      definition: toMap(policy['definition']),
      ...(operatorPolicies.includes(policy) && { operator: true }),
    })),
    vhostTypes: new Map(vhosts.map((vhost) => [readTextField(vhost, 'name'), vhost['default_queue_type']])),
    nodeType,
  });
  return (queue: DefinitionFields) =>
    resolve({
      writtenType: queue['type'],
      vhost: readVhost(queue),
      name: readTextField(queue, 'name'),
      durable: queue['durable'] !== false,
      autoDelete: queue['auto_delete'] === true,
      arguments: toMap(queue['arguments']),
    });
}

export function hasValidPattern(policy: DefinitionFields): boolean {
  try {
    compilePattern(readTextField(policy, 'pattern'));
    return true;
  } catch (error) {
    if (error instanceof PatternError) return false;
    throw error;
  }
}
