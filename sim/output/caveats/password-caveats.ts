/** The caveat for steps that would lock real clients out, whereas simulated ones always know their password. */
import type { Scenario } from '../../scenario/model.ts';

export function listPasswordCaveats({ chaos }: Pick<Scenario, 'chaos'>): readonly string[] {
  const commands = new Set(
    chaos.map(({ action }) => (action.verb === 'rabbitmqctl' ? action.words[0] : undefined)),
  );
  const mayRecreateUser = commands.has('delete_user') && commands.has('add_user');
  if (!commands.has('change_password') && !mayRecreateUser) return [];
  return [
    'Passwords are not modelled: clients keep logging in after a password changes, whereas real ones with the old password are refused. To test refused logins, run "rabbitmqctl delete_user USER" alone.',
  ];
}
