/** The commands of `rabbitmq-diagnostics` about a metadata store that is a Raft group. */
import type { ToolCommand } from './command.ts';
import { listMemberColumns } from './queue-texts.ts';
import { formatMemberTable } from './queues-commands.ts';
import { failed, passed } from './results.ts';

/** The table lists only members that answer. 3 is the version of the store's state machine. */
const MEMBERS = { columns: listMemberColumns(3) };

/** A check whether the store has caught up. It passes as soon as the application runs, because boots wait for that. */
function defineStoreCheck(usage: string): ToolCommand {
  return {
    usage,
    needs: 'vm',
    banner: ({ node }) => `Checking if metadata store on node ${node} has finished initializing ...`,
    run: (call, finish) => {
      const store = `Metadata store on node ${call.node}`;
      const message = `${store} reports to not yet have finished initialization`;
      if (call.control.isAppRunning()) finish(passed(call, `${store} has completed its initialization`));
      else finish(failed(call, ['Error:', message], { message }));
    },
  };
}

export const storeCommands: readonly ToolCommand[] = [
  {
    usage: 'metadata_store_status',
    banner: ({ node }) => `Status of metadata store on node ${node} ...`,
    run: ({ control }, finish) =>
      control.maintenance.storeStatus((refusal, members) =>
        finish(refusal ?? formatMemberTable(MEMBERS, members)),
      ),
  },
  defineStoreCheck('check_if_metadata_store_is_initialized'),
  defineStoreCheck('check_if_metadata_store_is_initialized_with_data'),
];
