import { formatNounWithNames, formatSubject } from '../../../text/phrases.ts';
import { chainFailures, createFailure, killed, nodeLost, createTarget } from '../trials/failures.ts';
import {
  type TrialFlow,
  createFlow,
  createFlowWithBacklog,
  setClientKeys,
  changeQueue,
} from '../trials/flow.ts';
import { isMirrored } from '../trials/queue-rows.ts';
import type { ClusterQueue } from '../cluster/cluster.ts';
import {
  concernQueues,
  groupAlike,
  type RuleCheck,
  estimateExposure,
  listNames,
  formatSubjectAndVerb,
  createTrial,
} from '../rule.ts';
import { COMMANDS_MAX, toVhostOption, buildSettingLines, toShellLine } from './fix-lines.ts';
import { addGuesses } from './guesses.ts';

const AUTOMATIC = { 'ha-sync-mode': 'automatic' };

function isManual({ settings }: ClusterQueue): boolean {
  return settings['ha-sync-mode'] !== 'automatic';
}

function setSyncMode(flow: TrialFlow, mode: string): TrialFlow {
  return changeQueue(flow, { settings: { ...flow.queue.settings, 'ha-sync-mode': mode } });
}

export const checkUnsynchronisedMirrors: RuleCheck = (cluster) =>
  groupAlike(
    cluster.queues.filter(({ isSynchronised }) => !isSynchronised),
    estimateExposure,
    ({ policy }) => policy?.name,
  ).map((queues) => {
    const [queue] = queues;
    const leader = createTarget(cluster, queue.replicas[0]!, 'its leader');
    const messages = queue.persistentBacklog + queue.transientBacklog;
    const held = createFlowWithBacklog({ ...queue, persistentBacklog: messages, transientBacklog: 0 });
    // A consumer would let the mirrors catch up, and automatic synchronisation may not have got this far yet.
    const flow = setSyncMode({ ...held, publishers: [], consumers: [] }, 'manual');
    const commands = queues
      .slice(0, COMMANDS_MAX)
      .map((each) => toShellLine('rabbitmqctl', 'sync_queue', ...toVhostOption(each), each.name));
    return {
      kind: 'unsynchronised_mirrors',
      title: `${formatSubjectAndVerb('queue', queues, 'has', 'have')} no synchronised mirror`,
      message:
        'The mirrors lack the messages that the queue held when they joined, so those exist only on the leader. Promoting a mirror discards them.',
      hazard: 'HAZ-3',
      ...concernQueues(cluster, queues),
      fix: {
        summary: `Synchronise the mirrors${isManual(queue) ? ', and let the policy do so automatically' : ''}. A queue is blocked while it synchronises.`,
        lines: [
          ...commands,
          ...(isManual(queue) ? buildSettingLines(cluster, queues, AUTOMATIC, 'mirrored') : []),
        ],
      },
      trials: [killed(leader), nodeLost(leader)].map((each) =>
        createTrial(
          'confirmed_lost',
          { cluster, flows: [flow], failure: each },
          { flows: [setSyncMode(changeQueue(flow, { isSynchronised: true }), 'automatic')] },
        ),
      ),
      explains: () => true,
    };
  });

/** The time that a restarted mirror gets to boot and synchronise. */
const REJOIN_S = 40;

/** Policies whose mirrors are already out of sync are covered by the check above. */
export const checkManualSynchronisation: RuleCheck = (cluster) =>
  groupAlike(
    cluster.queues.filter((queue) => isMirrored(queue) && isManual(queue)),
    estimateExposure,
    ({ policy }) => policy?.name,
  )
    .filter((queues) => queues.some(({ isSynchronised }) => isSynchronised))
    .map((queues) => {
      const [queue] = queues;
      const [leader = '', ...mirrors] = queue.replicas;
      const others = cluster.nodes.filter((node) => node !== leader);
      const restarts = createFailure('', '', 0, [
        [0, { kill: queue.settings['ha-mode'] === 'exactly' ? others : mirrors }],
        [1, { start: queue.settings['ha-mode'] === 'exactly' ? others : mirrors }],
      ]);
      const steady = createFlow(queue);
      const flow = { ...steady, consumers: setClientKeys(steady.consumers, { start: `${2 * REJOIN_S}s` }) };
      const failures = [killed, nodeLost].map((fail) => {
        const last = fail(createTarget(cluster, leader, 'the leader'));
        return chainFailures(
          restarts,
          REJOIN_S,
          last,
          `the mirrors restart while messages are waiting, and then ${last.words}`,
        );
      });
      const names = listNames(queues);
      const policy =
        queue.policy === null ? 'An operator policy' : formatSubject('policy', [queue.policy.name]);
      return addGuesses(cluster, queues, {
        kind: 'manual_synchronisation',
        title: `${policy} does not synchronise the mirrors of ${names.length === 0 ? 'its queues' : formatNounWithNames('queue', names)} automatically`,
        message:
          'A mirror that restarts comes back empty, and stays unsynchronised until the older messages are consumed. After a rolling restart with a backlog, those messages exist only on the leader.',
        hazard: 'HAZ-3',
        ...concernQueues(cluster, queues),
        location: queue.policy?.location ?? queue.location,
        fix: { lines: buildSettingLines(cluster, queues, AUTOMATIC, 'mirrored') },
        trials: failures.map((each) =>
          createTrial(
            'confirmed_lost',
            { cluster, flows: [flow], failure: each, publishingS: 0 },
            { flows: [setSyncMode(flow, 'automatic')] },
          ),
        ),
        explains: () => true,
      });
    });
