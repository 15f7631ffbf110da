/**
 * The commands of `rabbitmq-upgrade` switch maintenance mode on and off, and wait until a node can be stopped safely.
 */
import { perform, wait, type Task } from '../../../kernel/task.ts';
import type { Version } from '../../../catalog/versions/versions.ts';
import type { Critical } from '../node-commands.ts';
import { askNode, readTimeoutSeconds, type Call, type ToolCommand } from './command.ts';
import type { QueueTexts } from './queue-texts.ts';
import { formatBalanceTable, isNeeded } from './queues-commands.ts';
import type { CommandEnding } from './refusals.ts';
import { failure, success } from './results.ts';

const LOOK_INTERVAL_US = 200_000;
const WAIT_S = 120;

const ALONE = 'Target node seems to be the only one in a single node cluster, the command does not apply';

type CriticalCheck = 'mirrorSyncCritical' | 'quorumCritical';

/** A command that waits until no queue needs this node any more. */
function defineAwaitCommand(
  usage: string,
  what: string,
  timeIsUp: string,
  check: CriticalCheck,
): ToolCommand {
  return {
    usage,
    hasOwnTimeout: true,
    banner: (call) => `Will wait for ${what} for ${readTimeoutSeconds(call, WAIT_S)} seconds...`,
    run: (call, finish) => perform(awaitNotNeeded(call, check, timeIsUp), finish),
  };
}

function* awaitNotNeeded(call: Call, check: CriticalCheck, timeIsUp: string): Task<CommandEnding | null> {
  const looks = Math.ceil((readTimeoutSeconds(call, WAIT_S) * 1_000_000) / LOOK_INTERVAL_US);
  for (let looksLeft = looks; ; looksLeft--) {
    const { refusal, answer: critical } = yield* askNode<Critical>((done) =>
      call.control.maintenance[check](done),
    );
    if (refusal !== null) return refusal;
    if (!critical.applies) return success(critical.why === 'single_node' ? ALONE : '');
    if (!isNeeded(critical)) return null;
    if (looksLeft === 0) return failure(`time is up, ${timeIsUp}`);
    yield* wait((over) => call.after(LOOK_INTERVAL_US, over));
  }
}

/**
 * The commands for maintenance mode. With Mnesia the commands need a running application. If the application does not
 * run, the message for `drain` is Erlang's own error; for `revive` the real tool prints another internal error, and
 * here the message says that the application must run. With Khepri the commands do nothing if the application is
 * stopped.
 */
function defineMaintenanceMode(isKhepri: boolean): readonly ToolCommand[] {
  const isIdle = ({ control }: Call): boolean => isKhepri && !control.isAppRunning();
  return [
    {
      usage: 'drain',
      needs: 'vm',
      banner: ({ node }) =>
        `Will put node ${node} into maintenance mode. The node will no longer serve any client traffic!`,
      run: (call, finish) => {
        const { control, node } = call;
        if (isIdle(call)) finish(null);
        else if (control.isAppRunning()) control.maintenance.drain(finish);
        else finish(failure(`{:aborted, {:no_exists, [:rabbit_listener, :"${node}"]}}`));
      },
    },
    {
      usage: 'revive',
      needs: isKhepri ? 'vm' : 'app-running',
      banner: ({ node }) =>
        `Will put node ${node} back into regular operating mode. ` +
        'The node will again serve client traffic and host primary queue replicas.',
      run: (call, finish) => {
        if (isIdle(call)) finish(null);
        else call.control.maintenance.revive(finish);
      },
    },
  ];
}

export function defineRabbitmqUpgrade(version: Version, texts: QueueTexts): readonly ToolCommand[] {
  const [all, some] = texts.awaited;
  return [
    defineAwaitCommand(
      'await_online_quorum_plus_one',
      `a quorum + 1 of nodes to be online for all ${all}`,
      `no quorum + 1 online replicas came online for at least some ${some}`,
      'quorumCritical',
    ),
    {
      usage: 'post_upgrade',
      banner: () => 'Executing post upgrade tasks...\nRebalancing queue masters...',
      run: ({ control }, finish) =>
        control.maintenance.rebalance(
          { type: 'all', vhostPattern: '.*', queuePattern: '.*' },
          (refusal, rows) => finish(refusal ?? formatBalanceTable(texts, rows)),
        ),
    },
    ...defineMaintenanceMode(version.toolWords === 4 && version.metadataStore === 'khepri'),
    ...(version.toolWords === 3
      ? [
          defineAwaitCommand(
            'await_online_synchronized_mirror',
            'a synchronised mirror be online for all classic mirrored queues',
            'no synchronised mirror came online for at least some classic mirrored queues',
            'mirrorSyncCritical',
          ),
        ]
      : []),
  ];
}
