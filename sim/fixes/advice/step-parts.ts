/** Divides a step into the changes that a person makes, each worded once for everyone who needs it. */
import { groupBy } from '../../kernel/get-or-insert.ts';
import { list, quote } from '../../output/words/phrases.ts';
import { FRAMEWORKS, SETTINGS_PREFIX } from '../../scenario/frameworks/frameworks.ts';
import { type Edit, type Edits, formatInstruction } from '../edits/edit.ts';

/** What fits into three lines of the table, beside a remark such as "(optional)". */
const INSTRUCTION_CHARACTERS_MAX = 150;

/** Instructions for framework keys that are only ever switched on, by the general key that they stand for. */
const SWITCHES: Readonly<Record<string, string>> = {
  ack: 'let {name} acknowledge each message after processing it',
  confirms: 'let {name} use publisher confirms',
  mandatory: 'let {name} publish with the mandatory flag',
  retry: 'let {name} retry failed messages',
};

/** The subjects of the other keys. The instruction has no value, because each framework has its own units. */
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

/** Equal for the same change of several queues or clients, whichever framework they use. */
function identifyChange(edit: Edit): string {
  return omitFrameworkKeys(edit).instruction;
}

/** True if `outbox` replaces the edit that turns on republishing, because an outbox republishes by itself. */
function isReplacedBy({ key, entryName }: Edit, outbox: Edit): boolean {
  return key === 'republish_unconfirmed' && outbox.key === 'buffer' && outbox.entryName === entryName;
}

/** True if the later edit repeats or replaces the earlier one, so that both are shown as one change. */
export function isSameChange(earlier: Edit, later: Edit): boolean {
  return identifyChange(earlier) === identifyChange(later) || isReplacedBy(earlier, later);
}

/** The edits of each change, in the order of the patch. */
export function divideStep(edits: Edits): readonly Edits[] {
  const identify = (edit: Edit): string =>
    identifyChange(edits.find((each) => isReplacedBy(edit, each)) ?? edit);
  return [...groupBy(edits, identify).values()];
}

/** Words the edit without a framework's keys. Its configuration lines still have them. */
export function omitFrameworkKeys(edit: Edit): Edit {
  const { frameworkKey, changes } = edit;
  const needsOnlyKeys = changes.slice(1).every(({ path }) => path.includes(`.${SETTINGS_PREFIX}`));
  const isWorded = Object.values(FRAMEWORKS).some(
    ({ keys }) => frameworkKey === undefined || keys[frameworkKey]?.fix?.advice !== undefined,
  );
  return {
    ...edit,
    ...(changes.length > 1 && needsOnlyKeys && { companions: [] }),
    ...(!isWorded && { instruction: describeFrameworkEdit(edit) }),
  };
}

function describeFrameworkEdit({ standsFor: [key = ''] = [], direction, replacesZero }: Edit): string {
  const isScaled = direction !== undefined && !replacesZero;
  if (!isScaled && key in SWITCHES) return SWITCHES[key]!;
  if (key === 'prefetch' && replacesZero) return 'limit the prefetch of {name}';
  if (!(key in TOPICS)) return 'change the settings of {name}';
  return `${isScaled ? { higher: 'raise', lower: 'lower' }[direction] : 'change'} the ${TOPICS[key]} of {name}`;
}

/** Names everyone if there is room. Otherwise it counts them, and `unnamed` has their names. */
export function instructPart(
  edits: Edits,
  complete: (instruction: string) => string = (text) => text,
): { readonly instruction: string; readonly unnamed?: readonly string[] } {
  const unnamed = [...new Set(edits.map(({ entryName }) => entryName))];
  const instruction = complete(formatInstruction(edits, (names) => list(names.map(quote))));
  const counted = complete(formatInstruction(edits));
  return instruction.length <= INSTRUCTION_CHARACTERS_MAX || instruction === counted
    ? { instruction }
    : { instruction: counted, unnamed };
}
