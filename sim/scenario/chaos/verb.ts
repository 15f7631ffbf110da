/** A verb of `chaos`: its form, checks, description and effect. It acts on a `ChaosTarget`, without the engine. */
import type { OutageKind } from '../../world/records/cluster.ts';
import * as z from 'zod';
import type { Checker } from '../checks/checker.ts';
import type { Data } from '../text/document.ts';
import type { NodePair } from '../model-parts.ts';
import { stepNode } from '../values/roles.ts';
import { name, positiveTime, rabbitmqVersion, time } from '../values/values.ts';
import type { ChaosAction, ChaosVerb } from './actions.ts';
import type { VerbTraits } from './traits.ts';
import type { ChaosTarget, Lasting, RunningStep } from './target.ts';
import type { StepPurpose } from '../../catalog/versions/cli-commands.ts';

/** Extra keys that some verbs accept in the same step. */
export const companions = {
  on: stepNode
    .optional()
    .describe('with a CLI command: the node to run it on; by default, that of `-n`, or the first node'),
  via: stepNode.optional().describe('with `amqp`: the node that the client connects to'),
  vhost: name.optional().describe('with `amqp`: the virtual host'),
  downtime: positiveTime.optional().meta({
    description: 'with `rolling_restart` and `restart_client`: how long each node or client stays down',
    default: '5s',
  }),
  grace: time.optional().meta({
    description: 'with `restart_client`: how long the process may take to end before it is killed',
    default: '30s',
  }),
  pause: time
    .optional()
    .meta({ description: 'with `rolling_restart` and `upgrade`: the pause between nodes', default: '30s' }),
  to: rabbitmqVersion.optional().describe('with `upgrade` and `start`: the version to start the node with'),
  drain: z
    .boolean()
    .optional()
    .describe(
      'with `upgrade`: before stopping each node, waits until it is not quorum-critical and puts it into maintenance mode',
    ),
  // `then` is a key of the scenario language. The object is never awaited.
  // oxlint-disable-next-line unicorn/no-thenable
  then: name
    .max(5000)
    .optional()
    .describe('with `upgrade`: a `rabbitmqctl` command to run on the first node once all nodes are upgraded'),
  in: time.optional().meta({
    description: 'with `upgrade`: the delay between upgrading the last node and running `then`',
    default: '0s',
  }),
  give_up: positiveTime.optional().meta({
    description: 'with `rolling_restart` and `upgrade`: how long to wait for a node to start',
    default: '2m',
  }),
  staging: z
    .boolean()
    .optional()
    .describe(
      'with `freeze_client`, `at` and `for`: the freeze only lets messages pile up for another fault, so it counts as neither an outage nor a fault',
    ),
  tool: z.string().optional().describe('with `rabbitmqctl`: runs the command with another CLI tool instead'),
};

export type Companions = z.output<z.ZodObject<typeof companions>>;

/** The place of a verb's value in the file, with its sibling keys. */
export interface VerbPlace {
  readonly row: Checker;
  readonly at: Checker;
  readonly beside: Companions;
  /** Node for command lines and clients that name no node. */
  readonly firstNode: string;
  /** Time of the row; null if the row waits for an event. */
  readonly atUs: number | null;
}

/**
 * `began` and `ended` are written to the journal, where they count towards the trace hash and can be matched by
 * `expect`. Their wording is therefore fixed. `past` and `now` are only displayed.
 */
export interface StepText {
  /** Description of the step: `freeze rabbit1`. */
  readonly began: string;
  /** Description of the end of a lasting step: `rabbit1 wakes up`. */
  readonly ended?: string;
  /** What timelines show in place of `began` and `ended`, where their fixed wording reads badly or says too much. */
  readonly shown?: { readonly began?: string; readonly ended: string };
  /** The name of the step's lane, where `began` is too long for that: `stop_app rabbit1`. */
  readonly lane?: string;
  /** The step as a sentence in the past tense, without its duration: `rabbit1 was frozen`. */
  readonly past: string;
  /** What `past` becomes if the step did not succeed: `An operator ran kubectl drain a`. Absent if `past` fits. */
  readonly attempt?: string;
  /** The state that the step begins, at that moment: `rabbit1 is out of disk space`. Absent if `past` fits, too. */
  readonly now?: string;
  /** The nodes that are the subject of `past`, if any. */
  readonly subjects?: readonly string[];
  /** The outage that `past` describes, so that a cause need not repeat it. */
  readonly outage?: { readonly nodes: readonly string[]; readonly how: OutageKind | 'cut_off' } | null;
}

/** A temporary fault for `find` to try, for 5 s and for longer than it takes to detect an unreachable node. */
export interface Tried<Subject> {
  /** Relative likelihood of the short and the long fault: 10 for a killed node, 2 for a lost host. */
  readonly likelihoods: readonly [short: number, long: number];
  value(subject: Subject): Data;
  /** Identifies the fault in kept searches and shards, so its wording is fixed. */
  words(subject: Subject): string;
  /** The text that users see before the duration: `rabbit1 freezes`. */
  label(subject: Subject): string;
}

/** A valid step, for the hints of errors. Capitals are names, as in `hints/examples.ts`. */
export interface StepExample {
  readonly value: string;
  /** The other keys of the step, apart from `at` and `for`. */
  readonly beside?: string;
  /** What people call it, beyond the words of its name. */
  readonly words?: string;
  readonly needsKubernetes?: true;
}

export interface Verb<
  Action extends { readonly verb: string },
  Schema extends z.ZodType = z.ZodType,
> extends VerbTraits {
  readonly schema: Schema;
  readonly example: StepExample;
  /** True if a row may limit the step with `for`. */
  readonly takesFor: boolean;
  /** The step that ends this one when `for` has elapsed. Absent if `begin` returns what ends it. */
  endWith?(action: Action): ChaosAction;
  readonly takes?: readonly (keyof Companions)[];
  /**
   * `harmless`: the step disturbs neither nodes nor clients. `planned`: it is an action of an operator, or a state of a
   * link or disk that lasts for a while. A search for harmful faults removes only steps of the kind `fault`.
   */
  readonly kind: 'fault' | 'planned' | 'harmless';
  /** What the step is for, which decides whether it can be an idle fault. */
  purpose(action: Action): StepPurpose;
  /**
   * Makes `find` try the fault on each node. `sim/faults/catalog.ts` has the faults that need several rows.
   */
  readonly onNode?: Tried<string>;
  /** Makes `find` try the fault on each link between two nodes. */
  readonly onLink?: Tried<NodePair>;
  /** Why the step is impossible on a real cluster; null if it is possible. */
  readonly notOnRealCluster: string | null;
  /** The action of another verb, if the names in the value mean that one. It takes the place of `check`. */
  redirect?(written: z.output<Schema>, place: VerbPlace): ChaosAction | undefined;
  /** Builds the action. Returns undefined if there is no valid action; the checker then has the problem. */
  check(written: z.output<Schema>, place: VerbPlace): Action | undefined;
  /** Parts that stay broken until another step repairs them, such as `toLinkKey(pair)`. */
  breaks(action: Action): readonly string[];
  /** Parts that the step breaks only for a while, or only perhaps. */
  mayBreak?(action: Action): readonly string[];
  repairs?(action: Action): readonly string[] | typeof EVERY_LINK;
  /** Unmet preconditions: `no earlier step freezes rabbit1`. `broken` has the parts that may be broken. */
  misses?(action: Action, broken: ReadonlySet<string>): readonly string[];
  /** Estimated duration of a step that ends by itself, without `for`. */
  durationUs?(action: Action): number;
  describe(action: Action): StepText;
  /** Performs the action. Returns null if the action is over at once; otherwise `step.ended` is called at its end. */
  begin(action: Action, target: ChaosTarget, step: RunningStep): Lasting | null;
}

const usual = {
  takesFor: false,
  kind: 'fault',
  purpose: (): StepPurpose => 'fault',
  breaks: () => [],
} as const;

type Named<Name, Fields> = { readonly verb: Name } & Fields;

/** Parts of a verb as its file writes them: parts with the usual value are left out. */
type OwnParts<Name extends string, Fields, Schema extends z.ZodType> = Partial<
  Pick<Verb<Named<Name, Fields>, Schema>, keyof typeof usual>
> &
  Omit<Verb<Named<Name, Fields>, Schema>, keyof typeof usual | keyof VerbTraits | 'check' | 'begin'> & {
    readonly traits: VerbTraits;
    /** Checks the value and returns the fields of the action; undefined if there is no valid action. */
    check(written: z.output<Schema>, place: VerbPlace): Fields | undefined;
    /** Performs the action. Returns nothing if the action is over at once. */
    begin(action: Named<Name, Fields>, target: ChaosTarget, step: RunningStep): Lasting | void;
  };

/** `name` must be a key of `ActionFields`. */
export function defineVerb<Name extends ChaosVerb, Fields, Schema extends z.ZodType>(
  name: Name,
  own: OwnParts<Name, Fields, Schema>,
): Verb<Named<Name, Fields>, Schema> {
  return {
    ...usual,
    ...own.traits,
    ...own,
    check(written, place) {
      const fields = own.check(written, place);
      return fields && { verb: name, ...fields };
    },
    begin: (action, target, step) => own.begin(action, target, step) ?? null,
  };
}

// Names of the parts that a step breaks. With these names the step is found that repairs a part: the `start` after a
// `kill`, the `heal` after a `cut`.

/** All links; `heal: all` repairs them. */
export const EVERY_LINK = 'link *';
export const EVERY_HOST = 'host *';
/** Links of all clients together. Only `heal: all` repairs them. */
export const LINKS_OF_CLIENTS = 'link of clients';

export function toLinkKey(pair: NodePair): string {
  return `link ${pair.toSorted().join(' ')}`;
}

export function isLink(part: string): boolean {
  return part.startsWith('link ');
}

export function toHostKeys(nodes: readonly string[]): readonly string[] {
  return nodes.map((node) => `host ${node}`);
}

export function toProcessKeys(nodes: readonly string[]): readonly string[] {
  return nodes.map((node) => `process ${node}`);
}

export function toApplicationKey(node: string): string {
  return `application ${node}`;
}

/** Checks names of nodes or proxies. Each name may occur once. */
export function checkHosts(names: readonly string[], { at }: VerbPlace): readonly string[] {
  at.hosts(...names);
  at.distinct('node', names);
  return names;
}

/** Checks names of nodes. Each name may occur once. */
export function checkNodes(names: readonly string[], { at }: VerbPlace): readonly string[] {
  at.eachKnown(names, 'node');
  at.distinct('node', names);
  return names;
}
