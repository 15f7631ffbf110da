import { formatNumber, formatSeconds, quote } from '../../../text/phrases.ts';
import { type Cut, computeRate } from '../trials/cut.ts';
import { consumerCrashes, createFailure, LAG_S } from '../trials/failures.ts';
import { setClientKeys } from '../trials/flow.ts';
import type { TrialMeasure } from '../trials/measures.ts';
import type { Cluster, ClusterClient } from '../cluster/cluster.ts';
import {
  concernClients,
  advise,
  groupAlike,
  type RuleCheck,
  toClientsLine,
  formatSubjectAndVerb,
  type RuleTrial,
  createTrial,
} from '../rule.ts';
import {
  listConsumedQueues,
  listConsumingFlows,
  cutDuringFailure,
  sumTraffic,
} from '../trials/common-trials.ts';
import { rewordAutoAck, rewordFix } from './protocol-wording.ts';

const SAFE_PREFETCH = 10;
/** A prefetch from this value up limits nothing in practice. Quorum queues apply it in place of "unlimited". */
const HUGE_PREFETCH = 2_000;
/** A consumer that falls behind takes this many times too long for each message. */
const SLOWDOWN = 3;
/** Long enough for the slowest queue to exceed the safe prefetch. */
const BEHIND_S = 40;

function trySafeConsumer(measure: TrialMeasure, cut: Cut): RuleTrial {
  const flow = cut.flows[0]!;
  const consumers = setClientKeys(flow.consumers, { ack: 'manual', prefetch: SAFE_PREFETCH });
  return createTrial(measure, cut, { flows: [{ ...flow, consumers }] });
}

function buildStallTrials(cluster: Cluster, client: ClusterClient): RuleTrial[] {
  const crash = consumerCrashes(client.name, `consumer ${quote(client.name)}`, LAG_S);
  return listConsumingFlows(cluster, client, { ack: 'auto', prefetch: 0 }).map((flow) =>
    trySafeConsumer('confirmed_lost', cutDuringFailure(cluster, flow, crash)),
  );
}

/** The consumer is slow rather than frozen, so that the impact of the run is the redeliveries and not a stall. */
function buildLagTrials(cluster: Cluster, client: ClusterClient): RuleTrial[] {
  const words = `consumer ${quote(client.name)} falls behind for ${formatSeconds(BEHIND_S)} and then crashes`;
  const crash = createFailure('a consumer crashes', words, BEHIND_S, [
    [BEHIND_S, { kill_client: client.name }],
  ]);
  return listConsumingFlows(cluster, client, { prefetch: client.consuming!.prefetch ?? 0 }).map((flow) => {
    const cut = { ...cutDuringFailure(cluster, flow, crash), settleS: SLOWDOWN * BEHIND_S };
    const processingMs = Math.round((SLOWDOWN * 1_000) / computeRate(cut, flow));
    const consumers = setClientKeys(flow.consumers, { processing_time: `${processingMs}ms` });
    return trySafeConsumer('redelivered', { ...cut, flows: [{ ...flow, consumers }] });
  });
}

/** Consumers of temporary queues are left out: their messages end with them in any case. */
export const checkAutoAck: RuleCheck = (cluster) =>
  groupAlike(
    cluster.clients.filter(
      ({ consuming, stated }) =>
        consuming?.isAutoAck === true && (consuming.queues.length > 0 || stated !== undefined),
    ),
    sumTraffic,
    ({ consuming }) => consuming!.polls,
  ).map((clients) => {
    const { polls } = clients[0].consuming!;
    return {
      kind: 'auto_ack',
      severity: polls ? 'warning' : 'critical',
      title: `${formatSubjectAndVerb('consumer', clients, 'acknowledges', 'acknowledge')} automatically`,
      message: polls
        ? 'The broker deletes a message as soon as basic.get returns it, so a crash loses the message in progress.'
        : 'The broker deletes each message as soon as it is sent, and prefetch does not apply. A consumer that falls behind buffers the backlog in its own memory, and a crash loses all of it.',
      hazard: 'HAZ-20',
      ...concernClients(clients, listConsumedQueues, 'autoAck'),
      fix: {
        summary: `Acknowledge each message after processing it${polls ? '' : ', and set a prefetch limit'}.`,
        lines: advise(
          clients.map(({ stated }) => stated?.autoAck),
          [
            toClientsLine(
              polls
                ? 'call basic.get with no_ack = false, then basic.ack'
                : `call basic.qos with prefetch_count = ${SAFE_PREFETCH}, basic.consume with no_ack = false, then basic.ack for each message`,
            ),
          ],
        ),
      },
      ...rewordAutoAck(clients),
      trials: polls ? [] : buildStallTrials(cluster, clients[0]),
      explains: ({ hazard }) => hazard === 'HAZ-20',
    };
  });

export const checkUnlimitedPrefetch: RuleCheck = (cluster) =>
  groupAlike(
    cluster.clients.filter(({ consuming, stated }) => {
      if (consuming?.isAutoAck !== false || consuming.prefetch === null || consuming.polls) return false;
      const isLimited = consuming.prefetch > 0 && consuming.prefetch < HUGE_PREFETCH;
      const isQueueUnknown = stated !== undefined && consuming.queues.length === 0;
      return !isLimited && (isQueueUnknown || consuming.queues.some(({ type }) => type !== 'stream'));
    }),
    sumTraffic,
    ({ consuming }) => consuming!.prefetch,
  ).map((clients) => {
    const prefetch = clients[0].consuming!.prefetch!;
    const none =
      clients[0].protocol === 'amqp10'
        ? 'link credit that does not limit unsettled messages'
        : 'no prefetch limit';
    const limit = prefetch === 0 ? none : `a prefetch of ${formatNumber(prefetch)}`;
    return {
      kind: 'unlimited_prefetch',
      title: `${formatSubjectAndVerb('consumer', clients, 'has', 'have')} ${limit}`,
      message:
        'The broker keeps sending to a consumer that has fallen behind. Those messages fill its memory, are withheld from other consumers, and are all redelivered when it disconnects.',
      hazard: 'HAZ-31',
      ...concernClients(clients, listConsumedQueues, 'prefetch'),
      fix: {
        lines: advise(
          clients.map(({ stated }) => stated?.prefetch),
          [toClientsLine(`call basic.qos with prefetch_count = ${SAFE_PREFETCH} before basic.consume`)],
        ),
      },
      ...rewordFix(clients, 'prefetch'),
      trials: buildLagTrials(cluster, clients[0]),
    };
  });
