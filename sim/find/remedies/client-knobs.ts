/** Knobs of publishers and consumers. */
import { ways } from '../../rules/ways.ts';
import { clientsFailOver } from './clients-fail-over.ts';
import { type Knob, ofConsumers, ofPublishers, setFor } from './situation.ts';

export const persistent = ofPublishers(
  'persistent messages',
  'Publish persistent messages',
  'persistent',
  true,
  (each) => !each.persistent,
);

export const mandatory = ofPublishers(
  'mandatory publishes',
  'Publish with the flag mandatory',
  'mandatory',
  true,
  (each) => !each.mandatory,
);

export const republish: Knob = ({ publishers }) => ({
  words: ways.send_again,
  todo: 'Let publishers send unconfirmed messages again',
  changes: publishers
    .filter((each) => !each.confirms || !each.republishUnconfirmed)
    .flatMap((each) => [
      ...(each.confirms ? [] : setFor([each], 'confirms', true)),
      ...setFor([each], 'republish_unconfirmed', true),
    ]),
});

/** Helps if confirms never come: a publisher without a timeout never sends again. */
export const confirmTimeout: Knob = (situation) => ({
  words: 'publishers that wait ten seconds for a confirm and then send again',
  todo: 'Let publishers wait ten seconds for a confirm, and then send again',
  changes: [
    ...republish(situation).changes,
    ...setFor(
      situation.publishers.filter((each) => each.confirmTimeoutUs === null),
      'confirm_timeout',
      '10s',
    ),
  ],
});

/** Helps if publishers send messages again that were only late. */
export const patience = ofPublishers(
  'publishers that wait a minute for a confirm',
  'Let publishers wait a minute for a confirm',
  'confirm_timeout',
  '60s',
  ({ confirmTimeoutUs }) => confirmTimeoutUs !== null && confirmTimeoutUs < 60_000_000,
);

export const manualAcks = ofConsumers(
  'manual acknowledgements',
  'Let consumers acknowledge by hand',
  'ack',
  'manual',
  ({ ack }) => ack === 'auto',
);

/** A consumer that takes one message at a time holds no waiting messages. */
export const oneAtATime = ofConsumers(
  'consumers that take one message at a time',
  'Let consumers take one message at a time',
  'prefetch',
  1,
  ({ ack, prefetch }) => ack === 'manual' && prefetch !== 1,
);

export const cancelOnFailover = ofConsumers(
  'consumers that are cancelled on a failover',
  'Let the broker cancel consumers on a failover',
  'arguments.x-cancel-on-ha-failover',
  true,
  (each) => each.arguments['x-cancel-on-ha-failover'] !== true,
);

export const dedupeById = ofConsumers(
  'consumers that check ids instead of the redelivered flag',
  'Let consumers check ids instead of the redelivered flag',
  'dedupe',
  true,
  ({ skipsRedelivered }) => skipsRedelivered === true,
);

export const subscribeAnew = ofConsumers(
  'consumers that subscribe anew when the broker cancels them',
  'Let consumers subscribe again when the broker cancels them',
  'resubscribe',
  true,
  (each) => !each.resubscribe,
);

/** Helps clients that stop when their connection is lost. */
export const reconnecting: Knob = ({ clients }) => ({
  words: 'clients that connect again',
  todo: 'Let clients connect again',
  changes: setFor(
    clients.filter(({ reconnectUs }) => reconnectUs === null),
    'reconnect',
    '1s',
  ),
});

/** Helps clients that know only one node and wait for it. */
export const failOver: Knob = ({ scenario }) =>
  clientsFailOver(scenario, null) ?? { words: '', todo: '', changes: [] };

/** Helps clients of a node that still serves them but cannot reach the other nodes. */
export const leaveNode: Knob = (situation) => {
  const waiting = situation.clients.filter(({ kind }) => kind === 'publish' || kind === 'consume');
  const publishers = waiting.filter(({ kind }) => kind === 'publish');
  return {
    words: 'clients that go to another node when nothing has come for ten seconds',
    todo: 'Let clients go to another node when nothing has come for ten seconds',
    changes: [
      ...failOver(situation).changes,
      ...setFor(waiting, 'watchdog', '10s'),
      ...setFor(publishers, 'republish_unconfirmed', true),
    ],
  };
};

/** Helps clients whose server fell silent: only heartbeats tell them. */
const heartbeatsAbove =
  (longestUs: number): Knob =>
  ({ scenario, clients }) => {
    const isSilent = scenario.chaos.some(({ action }) => SILENCING.includes(action.verb));
    const late = clients.filter(({ heartbeatUs }) => heartbeatUs === 0 || heartbeatUs > longestUs);
    const words = 'a heartbeat of 10 s';
    return {
      words,
      todo: 'Let clients use heartbeats of 10 s',
      changes: isSilent ? setFor(late, 'heartbeat', '10s') : [],
    };
  };

export const heartbeats = heartbeatsAbove(10_000_000);

/** Helps only clients that have no heartbeats at all. */
export const someHeartbeats = heartbeatsAbove(Infinity);

/** Steps after which a host does not answer its clients, and does not tell them that it is gone. */
const SILENCING: readonly string[] = ['power_off', 'freeze', 'cut_clients'];
