/**
 * Splits one step of a fix into the changes that a person makes, and words an instruction for each.
 *
 * A step consists of edits, each for one queue or client. Edits with the same wording become one instruction, such as
 * `let "shop" and "billing" use publisher confirms`. A framework key is a setting of a client framework, such as Spring
 * or Celery, that stands for one of the scenario's general keys.
 */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { list, quote } from '../../text/phrases.ts';
import { SETTINGS_PREFIX } from '../../scenario/frameworks/frameworks.ts';
import type { Edit, Edits } from '../../fixes/edits/edit.ts';
import { type WordedEdit, joinInstructions, wordEdit } from './instructions.ts';
import { isGenericFrameworkEdit, isReplacedBy } from '../../fixes/edits/same-change.ts';

/** What fits into three lines of the table, beside a remark such as "(optional)". */
const INSTRUCTION_CHARACTERS_MAX = 150;

/** Instructions for framework keys that switch something on, by general key. `{name}` stands for the clients. */
const SWITCHES: Readonly<Record<string, string>> = {
  ack: 'let {name} acknowledge each message after processing it',
  confirms: 'let {name} use publisher confirms',
  mandatory: 'let {name} publish with the mandatory flag',
  retry: 'let {name} retry failed messages',
};

/** What the other framework keys control, as in "raise the prefetch". No value is given, because units differ. */
const TOPICS: Readonly<Record<string, string>> = {
  'batch.size': 'batch size',
  'retry.attempts': 'retry limit',
  'retry.delay': 'retry delay',
  concurrency: 'concurrency',
  confirms: 'confirm timeout',
  declare: 'queue declaration',
  exit_on_channel_error: 'recovery from channel errors',
  heartbeat: 'heartbeat timeout',
  lost_handler: 'handling of interrupted tasks',
  max_reconnects: 'reconnect attempts',
  persistent: 'durability settings',
  poll: 'polling interval',
  prefetch: 'prefetch',
  reconnect: 'reconnect delay',
  refuse_with: 'handling of failed messages',
  republish_nacked: 'publish retries',
  republish_unconfirmed: 'publish retries',
  requeue: 'handling of failed messages',
  resubscribe: 'handling of cancellations',
  shutdown: 'shutdown behaviour',
  shutdown_timeout: 'shutdown timeout',
  time_limit: 'time limit',
};

/** Returns a text that is equal for the same change of several queues or clients, whichever framework they use. */
function identifyChange(edit: Edit): string {
  return omitFrameworkKeys(edit).instruction;
}

/** Groups the edits by the change that they make, in the order of the patch. */
export function divideStep(edits: Edits): readonly Edits[] {
  const identify = (edit: Edit): string =>
    identifyChange(edits.find((each) => isReplacedBy(edit, each)) ?? edit);
  return [...groupBy(edits, identify).values()];
}

/** Rewords an edit so that its instruction names no framework keys. Its configuration lines still show them. */
export function omitFrameworkKeys(edit: Edit): WordedEdit {
  const { changes } = edit;
  const othersAreFrameworkKeys = changes.slice(1).every(({ path }) => path.includes(`.${SETTINGS_PREFIX}`));
  return {
    ...wordEdit(edit),
    ...(changes.length > 1 && othersAreFrameworkKeys && { companions: [] }),
    ...(isGenericFrameworkEdit(edit) && { instruction: describeFrameworkEdit(edit) }),
  };
}

function describeFrameworkEdit({ standsFor, direction, replacesZero }: Edit): string {
  const key = standsFor?.[0] ?? '';
  const isScaled = direction !== undefined && !replacesZero;
  if (!isScaled && key in SWITCHES) return SWITCHES[key]!;
  if (key === 'prefetch' && replacesZero) return 'limit the prefetch of {name}';
  if (!(key in TOPICS)) return 'change the settings of {name}';
  const verb = isScaled ? { higher: 'raise', lower: 'lower' }[direction] : 'change';
  return `${verb} the ${TOPICS[key]} of {name}`;
}

/**
 * Words the instruction for one change. It names all queues or clients if they fit. Otherwise it gives their number,
 * and `unnamed` has their names. `complete` adds remarks, which count towards the length.
 */
export function instructPart(
  edits: readonly WordedEdit[],
  complete: (instruction: string) => string = (text) => text,
): { readonly instruction: string; readonly unnamed?: readonly string[] } {
  const unnamed = [...new Set(edits.map(({ entryName }) => entryName))];
  const instruction = complete(joinInstructions(edits, (names) => list(names.map(quote))));
  const counted = complete(joinInstructions(edits));
  return instruction.length <= INSTRUCTION_CHARACTERS_MAX || instruction === counted
    ? { instruction }
    : { instruction: counted, unnamed };
}
