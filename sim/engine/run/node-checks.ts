/** The health checks of a simulated node: its commands, HTTP pages and ports, as probes and proxies ask them. */
import type { Internet } from '../../world/network/dial.ts';
import { runTool } from '../../rabbitmq/node/operator/run-tool.ts';
import { type ToolName, getTools } from '../../rabbitmq/node/operator/tools.ts';
import { Priority, type Simulation } from '../../kernel/virtual-clock.ts';
import type { PageFacts } from '../../kubernetes/container.ts';
import { rulesByName, type Rule } from '../../catalog/rules/registry.ts';
import { moveCommandFirst, simulatesCommand } from '../../scenario/commands.ts';
import { findToolEffect } from '../../scenario/kubernetes/tool-effect.ts';
import type { CliTool } from '../../catalog/versions/cli-commands.ts';
import {
  findPageEffect,
  type ProbedCondition,
  type ProbeEffect,
} from '../../catalog/versions/probe-effects.ts';
import { EXIT_USAGE } from '../../rabbitmq/node/operator/results.ts';
import { hasClusterSizePage } from '../../catalog/versions/in-kubernetes.ts';
import { AMQP_PORTS, PLUGIN_PORTS, VM_PORTS } from '../../catalog/versions/ports.ts';
import { getVersion, parseMinorVersion } from '../../catalog/versions/versions.ts';
import type { TimingDraws } from './timings.ts';
import type { WorldNode } from './world.ts';

const { KB_44 } = rulesByName;

/** Time in which the management plugin answers. */
const PAGE_US = 10_000;

/** The listeners of plugins, which the simulated tools do not list. */
const PLUGIN_PROTOCOL = /^(?:https?|management|prometheus|stream|mqtt|stomp|amqps|amqp\/ssl)/;

/** `await_startup` gives up after this time. */
const BOOT_PATIENCE_US = 300_000_000;
const BOOT_LOOK_US = 1_000_000;

interface ToolCall {
  readonly tool: ToolName;
  readonly words: readonly string[];
}

/**
 * Returns the command that runs in place of a command or page that is not simulated: `check_running` if that needs the
 * application, and `ping` otherwise.
 */
function standIn({ needs }: ProbeEffect): ToolCall {
  return { tool: 'rabbitmq-diagnostics', words: [needs === 'application' ? 'check_running' : 'ping'] };
}

function asksForPlugin([name, ...rest]: readonly string[]): boolean {
  if (name === 'check_protocol_listener') return rest.some((word) => PLUGIN_PROTOCOL.test(word));
  return (
    name === 'check_port_listener' && rest.some((word) => [...PLUGIN_PORTS, 5671].includes(Number(word)))
  );
}

/**
 * Returns the command that makes the same check as an HTTP page. A stand-in is used if there is none, if it asks for a
 * plugin, or if an imported path has lost its argument.
 */
function findPageCall(effect: ReturnType<typeof findPageEffect>): ToolCall {
  const { command = '', argument = '' } = effect;
  const words = command.endsWith('_listener') ? [command, argument] : [command];
  return words.includes('') || asksForPlugin(words)
    ? standIn(effect)
    : { tool: 'rabbitmq-diagnostics', words };
}

export class NodeChecks {
  constructor(
    private readonly simulation: Simulation,
    private readonly internet: Internet,
    protected readonly node: WorldNode,
    private readonly timings: TimingDraws,
    private readonly markRule: (rule: Rule) => void,
    /** The release with which the node starts. */
    private readonly firstRelease: string,
  ) {}

  private get isServing(): boolean {
    return this.node.commands().isAppRunning();
  }

  run(tool: CliTool, given: readonly string[], facts: PageFacts, done: (exit: number) => void): void {
    const { node, timings } = this;
    const words = moveCommandFirst(tool, given);
    const effect = findToolEffect(tool, given, this.findRelease(facts));
    const startUpUs = timings.of(node.version).drawForNode(node.name).cliUs();
    if (effect === undefined) return done(0);
    if (effect.countsMembers && (effect.needs === 'vm' || this.isServing))
      return this.countMembers(facts, startUpUs, done);
    const isSimulated = effect.unmodelled === undefined && simulatesCommand(node.version, tool, words[0]!);
    const call = isSimulated && !asksForPlugin(words) ? { tool, words } : standIn(effect);
    this.check(effect, call, startUpUs, done);
  }

  /**
   * The release that runs on the node. Its first release is preferred to the name of the node's model,
   * because one model also stands for older releases.
   */
  findRelease({ release }: PageFacts): string {
    const { name } = this.node.version;
    return (
      release ?? (getVersion(parseMinorVersion(this.firstRelease)).name === name ? this.firstRelease : name)
    );
  }

  /** Runs the call, and then looks for the conditions on which the check fails. */
  private check(effect: ProbeEffect, call: ToolCall, startUpUs: number, done: (exit: number) => void): void {
    const { node, simulation } = this;
    if (effect.isMissing || effect.needs === 'nothing')
      return void simulation.after(startUpUs, Priority.world, () => done(effect.isMissing ? EXIT_USAGE : 0));
    const untilUs = simulation.nowUs + BOOT_PATIENCE_US;
    const ended = (exit: number): void => {
      const isWaiting = effect.awaitsBoot && node.state !== 'down' && simulation.nowUs < untilUs;
      if (exit === 0) this.findCondition(effect.failsOn ?? [], (isFound) => done(isFound ? 1 : 0));
      else if (isWaiting) this.runCall(call, BOOT_LOOK_US, ended);
      else done(exit);
    };
    this.runCall(call, startUpUs, ended);
  }

  private runCall({ tool, words }: ToolCall, startUpUs: number, done: (exit: number) => void): void {
    const { node } = this;
    runTool(this.simulation, {
      tools: getTools(node.version),
      tool,
      command: words.join(' '),
      words,
      node: node.commands(),
      startUpUs,
      isSilent: true,
      done: ({ exit }) => done(exit),
    });
  }

  private findCondition(conditions: readonly ProbedCondition[], done: (isFound: boolean) => void): void {
    if (conditions.length === 0) return done(false);
    const { maintenance, name } = this.node.commands();
    const alarms = maintenance.alarms();
    const present = {
      alarm: alarms.length > 0,
      local_alarm: alarms.some(({ node }) => node === name),
      maintenance: maintenance.isDrained(),
    };
    if (conditions.some((condition) => condition !== 'partition' && present[condition])) done(true);
    else if (conditions.includes('partition'))
      maintenance.partitions((refusal, peers) => done(refusal !== null || peers.length > 0));
    else done(false);
  }

  /** `rabbit_nodes:reached_target_cluster_size/0` counts members, not running nodes (KB-44). */
  private countMembers(facts: PageFacts, afterUs: number, done: (exit: number) => void): void {
    this.markRule(KB_44);
    const wanted = facts.targetClusterSizeHint ?? 1;
    this.simulation.after(afterUs, 0, () =>
      this.node.commands().clusterStatus((refusal, status) => {
        const members = (status?.discNodes.length ?? 0) + (status?.ramNodes.length ?? 0);
        done(refusal === null && members >= wanted ? 0 : 1);
      }),
    );
  }

  get(path: string, port: number, facts: PageFacts, done: (isGood: boolean) => void): void {
    this.simulation.after(PAGE_US, 0, () => {
      if (!this.accepts(port)) return done(false);
      const effect = findPageEffect(path, this.findRelease(facts));
      const answer = (exit: number): void => done(exit === 0);
      if (effect.countsMembers) {
        this.markRule(KB_44);
        const release = facts.release ?? this.node.version.release.rabbitmq;
        return hasClusterSizePage(release) === true ? this.countMembers(facts, 0, answer) : done(false);
      }
      const check = (): void => this.check(effect, findPageCall(effect), 0, answer);
      if (effect.asksPeers && this.node.state !== 'frozen') this.node.commands().maintenance.askPeers(check);
      else check();
    });
  }

  /** A node opens and closes the ports of its plugins together with that of AMQP, also for maintenance (CLI-40). */
  accepts(port: number): boolean {
    if (VM_PORTS.includes(port)) return !this.node.faults.isDown;
    const isListening = this.internet.host(this.node.name).findAcceptor(5672) !== undefined;
    return isListening && [...AMQP_PORTS, ...PLUGIN_PORTS].includes(port);
  }
}
