/** All verbs of `chaos`, in the order of the scenario language. */
import type { ChaosAction, ChaosVerb } from './actions.ts';
import { amqp } from './amqp.ts';
import { clientVerbs } from './clients.ts';
import { toolVerbs } from './command-line.ts';
import { hostVerbs } from './hosts.ts';
import { kubernetesVerbs } from './kubectl.ts';
import { linkVerbs } from './links.ts';
import { nemesis } from './nemesis.ts';
import { cutOff, partition } from './partition.ts';
import { processVerbs } from './processes.ts';
import { resourceVerbs } from './resources.ts';
import { rollingRestart } from './rolling-restart.ts';
import { upgrade } from './upgrade.ts';
import type { Verb } from './verb.ts';

export const verbs: { readonly [Name in ChaosVerb]: Verb<ChaosAction<Name>> } = {
  partition,
  ...linkVerbs,
  ...hostVerbs,
  ...processVerbs,
  amqp,
  ...toolVerbs,
  ...clientVerbs,
  ...resourceVerbs,
  rolling_restart: rollingRestart,
  upgrade,
  nemesis,
  ...kubernetesVerbs,
  cut_off: cutOff,
};

/** Verb of an action. Call its methods only with actions of this verb. */
export function getVerb({ verb }: { readonly verb: ChaosVerb }): Verb<ChaosAction> {
  return verbs[verb];
}

/** True if all that the step does is to end a fault, as `heal` and `start` do. */
export function isRepairStep(step: { readonly verb: ChaosVerb }): boolean {
  const { kind, actsOn } = getVerb(step);
  return kind === 'harmless' && actsOn !== 'other';
}
