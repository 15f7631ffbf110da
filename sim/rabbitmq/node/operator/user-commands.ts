/** The commands of `rabbitmqctl` for users. */
import type { UserSpec } from '../../broker/access/users.ts';
import { defineListing, type ToolCommand } from './command.ts';
import { badArguments, EXIT_DATA, EXIT_SOFTWARE, failure, success, table } from './results.ts';

const GRANT =
  "Done. Don't forget to grant the user permissions to some virtual hosts! See 'rabbitmqctl help set_permissions' to learn more.";

/** The message for a missing password. The real tool would ask for it, but no user is there to type it. */
const NO_PASSWORD = 'Password is not provided via argument or stdin';

const deleteUser: ToolCommand = {
  usage: 'delete_user <username>',
  banner: ({ arguments: [user] }) => `Deleting user "${user}" ...`,
  run: ({ control, arguments: [user = ''] }, finish) => control.users.delete(user, finish),
};

/** The command `delete_user` with Khepri. It also succeeds if the user does not exist. */
export const deleteAnyUser: ToolCommand = {
  ...deleteUser,
  run: ({ control, arguments: [user = ''] }, finish) =>
    control.users.delete(user, (refusal) => finish(refusal?.reason === 'no_such_user' ? null : refusal)),
};

export const userCommands: readonly ToolCommand[] = [
  {
    usage: 'add_user <username> <password>',
    arguments: [1, 2],
    flags: ['pre-hashed-password'],
    banner: ({ arguments: [user] }) => `Adding user "${user}" ...`,
    check: ({ arguments: [user] }) =>
      user === '' ? badArguments('Bad argument: user cannot be an empty string', EXIT_DATA) : null,
    run: ({ control, arguments: [user = '', password], flags }, finish) => {
      const output = flags.has('quiet') || flags.has('silent') ? '' : GRANT;
      if (password === undefined) finish(failure(NO_PASSWORD, EXIT_DATA));
      else
        control.users.add(
          user,
          (refusal) => finish(refusal ?? success(output)),
          flags.has('pre-hashed-password') ? undefined : password,
        );
    },
  },
  deleteUser,
  {
    usage: 'change_password <username> <password>',
    arguments: [1, 2],
    banner: ({ arguments: [user] }) => `Changing password for user "${user}" ...`,
    run: ({ control, arguments: [user = '', password] }, finish) => {
      if (password === undefined) finish(failure(NO_PASSWORD, EXIT_SOFTWARE));
      else control.users.changePassword(user, password, finish);
    },
  },
  {
    usage: 'set_user_tags <username> <tag> [...]',
    arguments: [1, Infinity],
    banner: ({ arguments: [user, ...tags] }) => `Setting tags for user "${user}" to [${tags.join(', ')}] ...`,
    run: ({ control, arguments: [user = '', ...tags] }, finish) => control.users.setTags(user, tags, finish),
  },
  defineListing<UserSpec>({
    usage: 'list_users [--no-table-headers]',
    banner: () => 'Listing users ...',
    columns: { user: ({ name }) => name, tags: ({ tags }) => `[${tags.join(', ')}]` },
    ask: ({ control }, done) => control.users.list(done),
  }),
  {
    usage: 'list_user_permissions [--no-table-headers] <username>',
    banner: ({ arguments: [user] }) => `Listing permissions for user "${user}" ...`,
    run: (call, finish) => {
      const [user = ''] = call.arguments;
      call.control.users.listPermissions(user, (refusal, permissions) => {
        const rows = permissions.map(({ vhost, configure, write, read }) => [vhost, configure, write, read]);
        if (refusal?.reason === 'no_such_user') finish(failure(`{:no_such_user, "${user}"}`));
        else finish(refusal ?? table(call, ['vhost', 'configure', 'write', 'read'], rows));
      });
    },
  },
];
