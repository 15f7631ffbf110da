/** Changes of the cluster's members, as transactions on the schema (CLU-2, CLU-19). Each running node offers them. */
import { ErlangProcess } from '../../../world/erlang/erlang-process.ts';
import { defineName, type CallFrom, type CallRequest } from '../../../world/erlang/message.ts';
import type { Vm } from '../../../world/erlang/vm.ts';
import { wait, type Task } from '../../../kernel/task.ts';
import { MNESIA, type Mnesia } from './mnesia.ts';
import { SCHEMA_KEY, schemaTable, type SchemaNode } from './directory.ts';

export const MEMBERSHIP = defineName<never, AddMember | RemoveMember>('rabbit_mnesia');

/** The cluster as one running node sees it. */
export interface MemberView {
  readonly members: readonly string[];
  readonly running: readonly string[];
  readonly schema: readonly SchemaNode[];
}

export interface AddMember extends CallRequest<'add_member', readonly SchemaNode[]> {
  readonly member: SchemaNode;
}

export interface RemoveMember extends CallRequest<'remove_member', readonly SchemaNode[]> {
  readonly node: string;
}

/** Asks a member to change the schema. Returns the new schema, or null if the member cannot be reached. */
export function changeSchema(
  caller: ErlangProcess,
  member: string,
  change: AddMember | RemoveMember,
): Task<readonly SchemaNode[] | null> {
  return wait<readonly SchemaNode[] | null>((answered) =>
    caller.call({ node: member, name: MEMBERSHIP }, change, {
      reply: answered,
      failed: () => answered(null),
    }),
  );
}

export class MembershipService extends ErlangProcess<never, AddMember | RemoveMember> {
  constructor(
    vm: Vm,
    private readonly mnesia: Mnesia,
  ) {
    super(vm, MEMBERSHIP);
    vm.register(MEMBERSHIP, this);
  }

  /** The cluster as the Mnesia of a VM sees it. Null while its tables are not loaded. For remote calls. */
  static view(this: void, vm: Vm): MemberView | null {
    const mnesia = vm.whereis(MNESIA) as Mnesia | undefined;
    if (mnesia === undefined || !mnesia.isLoaded) return null;
    return { members: mnesia.members(), running: mnesia.runningNodes(), schema: mnesia.schema() };
  }

  protected override handleCall(
    change: AddMember | RemoveMember,
    from: CallFrom<AddMember | RemoveMember>,
  ): void {
    const next = (schema: readonly SchemaNode[]): readonly SchemaNode[] => {
      if (change.type === 'remove_member') return schema.filter((member) => member.name !== change.node);
      // The newest member comes first. This order decides which node speaks for a winning partition (PAR-20).
      return [change.member, ...schema.filter((member) => member.name !== change.member.name)];
    };
    this.mnesia.transaction(
      this,
      { locks: [schemaTable.name] },
      (transaction) => {
        const schema = next(transaction.read(schemaTable, SCHEMA_KEY) ?? []);
        transaction.write(schemaTable, SCHEMA_KEY, schema);
        return schema;
      },
      (schema) => this.reply(from, schema),
    );
  }

  protected handleMessage(_message: never): void {}
}
