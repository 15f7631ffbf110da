import { chooseVocabulary } from '../../../output/words/vocabulary.ts';
import { predictBufferedSeconds } from '../../../scenario/predictions/clients.ts';
import { type Cut, FAILURE_AT_S, computeRate, computeStopS } from '../trials/cut.ts';
import { powerLoss, createTarget } from '../trials/failures.ts';
import { setClientKeys } from '../trials/flow.ts';
import {
  concernClients,
  advise,
  groupAlike,
  type RuleCheck,
  describeGuessedTargets,
  toClientsLine,
  formatSubjectAndVerb,
  createTrial,
} from '../rule.ts';
import { listPublishedQueues, listPublishingFlows } from '../trials/common-trials.ts';
import { rewordNoConfirms } from './protocol-wording.ts';

/** From then on the publisher loses nothing more. It only stalls, which would hide the loss in the run's answer. */
function endWhenBufferIsFull(cut: Cut): Cut {
  const flow = cut.flows[0]!;
  const rate = computeRate(cut, flow);
  const fillS = Math.ceil(predictBufferedSeconds(rate, flow.queue.bodyBytes ?? 0));
  return FAILURE_AT_S + fillS < computeStopS(cut) ? { ...cut, publishingS: fillS, rateMax: rate } : cut;
}

/** A killed node resets its connections at once. After a power loss, a publisher keeps writing into the void. */
export const checkNoConfirms: RuleCheck = (cluster) =>
  groupAlike(
    cluster.clients.filter(({ publishing }) => publishing?.confirms === false),
    ({ publishing }) => publishing!.rate,
  ).map((clients) => {
    const failure = powerLoss(createTarget(cluster, clients[0].node, 'its node'));
    return {
      kind: 'no_confirms',
      title: `${formatSubjectAndVerb('publisher', clients, 'does', 'do')} not use publisher confirms`,
      message: `Without ${chooseVocabulary([clients[0].protocol]).confirms}, a publisher cannot tell which messages reached the broker. Whatever it sends while its node or connection is failing is lost without an error.${describeGuessedTargets(clients)}`,
      hazard: 'HAZ-21',
      ...concernClients(clients, listPublishedQueues, 'confirms'),
      fix: {
        lines: advise(
          clients.map(({ stated }) => stated?.confirms),
          [toClientsLine('call confirm.select on the channel, and keep each message until it is confirmed')],
        ),
      },
      ...rewordNoConfirms(clients),
      trials: listPublishingFlows(cluster, clients[0], { confirms: false }).map((flow) =>
        createTrial('lost', endWhenBufferIsFull({ cluster, flows: [flow], failure }), {
          flows: [{ ...flow, publishers: setClientKeys(flow.publishers, { confirms: true }) }],
        }),
      ),
      explains: ({ kind, confirmed }) => kind === 'lost' && !confirmed,
    };
  });
