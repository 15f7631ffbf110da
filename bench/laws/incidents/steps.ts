/** Draws the steps of an incident: one or two faults, and then what an operator does, rightly or wrongly. */
import type { SetupDice } from '../../../bench/planted/dice.ts';
import { tryIfValid } from '../../../sim/fixes/edits/change.ts';
import { loadText } from '../../../sim/scenario/load.ts';
import type { IncidentKeys } from './incident.ts';
import { listSchemaKeys, listSchemaValues } from './schema-keys.ts';
import { ENTRY_EXCHANGE, type IncidentSetup, REMOTE_NODE } from './setup.ts';

/** What a step can name. */
interface StepTargets {
  readonly node: string;
  readonly peer: string;
  readonly client: string;
  readonly queue: string;
}

/** Most incidents begin with one of these. The other faults come from the schema. */
const USUAL_VERBS = ['partition', 'partition', 'partition', 'kill', 'kill', 'power_off', 'freeze', 'cut'];
const RESTART_SECONDS = 8;

/** The arguments that a verb might take. Those of a map that name nothing get a value of their type. */
function listArguments(verb: string, { node, peer, client, queue }: StepTargets): readonly unknown[] {
  const named: IncidentKeys = { between: [node, peer], node, on: node, queue };
  const map = listSchemaKeys(`chaos.${verb}`).map((key) => [
    key,
    named[key] ?? listSchemaValues(`chaos.${verb}.${key}`)[0],
  ]);
  return [[node], [node, peer], client, Object.fromEntries(map)];
}

interface FaultForm {
  readonly verb: string;
  /** Its index in `listArguments`. */
  readonly argument: number;
  readonly hasLength: boolean;
}

/** The first form in which the language accepts this key as an action on its own; undefined if there is none. */
function findFaultForm(verb: string): FaultForm | undefined {
  const values = listArguments(verb, { node: 'a', peer: 'b', client: 'c', queue: 'q' });
  const setup =
    'name: n\nnodes: [a, b]\nqueues: [{ name: q, type: quorum }]\nworkloads: [{ name: c, consume: { queue: q } }]';
  return values
    .flatMap((_, argument) => [true, false].map((hasLength) => ({ verb, argument, hasLength })))
    .find(({ argument, hasLength }) => {
      const step = { at: '1s', [verb]: values[argument], ...(hasLength && { for: '1s' }) };
      return tryIfValid(() => loadText('form.yaml', `${setup}\nchaos: [${JSON.stringify(step)}]`)) !== null;
    });
}

let faultForms: readonly FaultForm[] | undefined;

export type FaultCount = 1 | 2;

export class IncidentSteps {
  readonly steps: IncidentKeys[] = [];
  /** The time at which the last step ends. */
  untilSeconds = 0;
  private readonly victim: string;
  private readonly others: readonly string[];

  constructor(
    private readonly setup: IncidentSetup,
    private readonly dice: SetupDice,
    faults?: FaultCount,
  ) {
    this.victim = dice.chance(0.5) ? 'mq1' : dice.pick(setup.nodes);
    this.others = dice.shuffle(setup.nodes.filter((node) => node !== this.victim));
    if (dice.chance(0.1)) this.addChange(4);
    this.addFault(dice.between(8, 11), this.victim);
    if (faults === undefined ? dice.chance(0.35) : faults === 2)
      this.addFault(dice.between(12, this.untilSeconds + 12), dice.pick(setup.nodes));
    // An impatient operator does not wait for the fault to end.
    const actsAt = Math.max(14, this.untilSeconds + dice.pick([-5, 6, 12, 12]));
    if (dice.chance(0.5)) this.addRestart(actsAt);
    else if (dice.chance(0.6)) this.addChange(actsAt);
  }

  private add(atSeconds: number, step: IncidentKeys, lengthSeconds = 0): void {
    this.steps.push({ at: `${atSeconds}s`, ...step });
    this.untilSeconds = Math.max(this.untilSeconds, atSeconds + lengthSeconds);
  }

  private addCommand(atSeconds: number, rabbitmqctl: string, on: string): void {
    this.add(atSeconds, { rabbitmqctl, on });
  }

  private addFault(atSeconds: number, node: string): void {
    const { dice, setup } = this;
    faultForms ??= listSchemaKeys('chaos').flatMap((verb) => findFaultForm(verb) ?? []);
    const usual = dice.chance(0.65) ? dice.pick(USUAL_VERBS) : null;
    const { verb, argument, hasLength } =
      faultForms.find((form) => form.verb === usual) ?? dice.pick(faultForms);
    const targets = {
      node: setup.traits.has('two sites') && dice.chance(0.4) ? REMOTE_NODE : node,
      peer: dice.pick(setup.nodes.filter((each) => each !== node)),
      client: dice.pick(setup.data.workloads).name,
      queue: dice.pick(setup.queueNames),
    };
    const action = { [verb]: listArguments(verb, targets)[argument] };
    if (!hasLength || dice.chance(0.05)) return this.add(atSeconds, action);
    if (dice.chance(0.08)) {
      setup.traits.add('repeated fault');
      return this.add(atSeconds, { ...action, for: '12s', every: '20s', repeat: 2 }, 32);
    }
    const lengthSeconds = dice.pick([4, 12, 20, 30, 30]);
    this.add(atSeconds, { ...action, for: `${lengthSeconds}s` }, lengthSeconds);
  }

  private addRestart(at: number): void {
    const { dice, setup, victim, others } = this;
    const nodes = dice.pick([[victim], [victim], [victim], others, [others[0]!], setup.nodes]);
    const kill = () => this.add(at, { kill: nodes, for: `${RESTART_SECONDS}s` }, RESTART_SECONDS);
    const stopAndStart = () => {
      for (const node of nodes.slice(0, 2)) this.addCommand(at, 'stop_app', node);
      for (const node of nodes.slice(0, 2)) this.addCommand(at + RESTART_SECONDS, 'start_app', node);
    };
    const restartInTurn = () =>
      this.add(at, { rolling_restart: nodes, downtime: '2s', pause: '3s' }, nodes.length * RESTART_SECONDS);
    // An operator may forget to join again.
    const reset = () => {
      const join = dice.chance(0.7) ? [`join_cluster rabbit@${others[0]}`] : [];
      for (const [nth, command] of ['stop_app', 'reset', ...join, 'start_app'].entries())
        this.addCommand(at + nth * 4, command, victim);
    };
    const restartClient = () => this.add(at, { restart_client: dice.pick(setup.data.workloads).name }, 5);
    setup.traits.add('restart');
    dice.pick([kill, kill, stopAndStart, stopAndStart, stopAndStart, restartInTurn, reset, restartClient])();
  }

  private addChange(at: number): void {
    const { dice, setup, victim, others } = this;
    const queue = dice.pick(setup.queueNames);
    const on = dice.pick(setup.nodes);
    const hasPolicy = setup.data.policies!.some(({ name }) => name === queue);
    const commands = [
      ...(hasPolicy ? [`clear_policy ${queue}`, `clear_policy ${queue}`, `sync_queue ${queue}`] : []),
      `purge_queue ${queue}`,
      `delete_queue ${queue}`,
      `set_operator_policy short '^${queue}$' '{"max-length":10}'`,
    ];
    const changes = [
      ...commands.map((rabbitmqctl) => ({ rabbitmqctl, on })),
      { rabbitmqctl: `forget_cluster_node rabbit@${victim}`, on: others[0] },
      { amqp: { 'queue.unbind': { queue, exchange: ENTRY_EXCHANGE } }, via: on },
      { 'rabbitmq-upgrade': 'drain', on },
      { restart_client: 'shipper', downtime: '40s' },
    ];
    setup.traits.add('change');
    this.add(at, dice.pick(changes));
  }
}
