/** Reads probes and hooks without a run: whether a check needs a booted node, and how long a hook waits. */
import { findPageEffect, type ProbeEffect } from '../../catalog/versions/probe-effects.ts';
import { getVersion, parseMinorVersion } from '../../catalog/versions/versions.ts';
import { readAction, type ScriptAction } from '../../kubernetes/script-command.ts';
import type { PodProbe, PodTemplate, ProbeCheck } from '../../kubernetes/stateful-set.ts';
import { moveCommandFirst, onlyLooks, simulatesCommand } from '../commands.ts';
import { findToolEffect } from '../kubernetes/tool-effect.ts';
import { findPodRelease } from '../series.ts';

export interface ProbeBehaviour {
  /** Whether it passes on a node that is still booting, or has paused. Null: its command is not known. */
  readonly passesEarly: boolean | null;
  /** True if it starts one of RabbitMQ's CLI tools. */
  readonly runsTool: boolean;
  /** True if it fails on a healthy node that has a memory or disk alarm. */
  readonly failsWithAlarm: boolean;
  /** True if it can fail on a healthy node because another node is down. */
  readonly dependsOnPeers: boolean;
  /** The ports that it needs to be open, as far as it names them. */
  readonly ports: readonly number[];
  readonly timeoutSeconds: number;
  /** The earliest time at which it counts as failed if it never passes. */
  readonly failsAfterSeconds: number;
}

/** Predicts when a probe passes and fails, without a run. `release` is the RabbitMQ release of the pods. */
export function predictProbe(probe: PodProbe, release: string): ProbeBehaviour {
  const { check, timeoutSeconds, initialDelaySeconds, failureThreshold, periodSeconds } = probe;
  const actions = listActions(check);
  const effects = actions.flatMap((action) => findEffect(action, release) ?? []);
  return {
    passesEarly: passesEarly(check, release),
    runsTool: actions.some(({ kind }) => kind === 'tool'),
    failsWithAlarm: effects.some(
      ({ failsOn }) => failsOn?.includes('alarm') || failsOn?.includes('local_alarm'),
    ),
    dependsOnPeers: effects.some(({ dependsOnPeers }) => dependsOnPeers),
    ports: actions.flatMap(listPorts),
    timeoutSeconds,
    failsAfterSeconds: initialDelaySeconds + (failureThreshold - 1) * periodSeconds,
  };
}

/** Ports that are open before RabbitMQ has booted: those of epmd and of the Erlang distribution. */
const earlyPorts = [4_369, 25_672];

function listActions(check: ProbeCheck): readonly ScriptAction[] {
  return check.kind === 'exec' ? check.script.map(({ words }) => readAction(words)) : [check];
}

/** Undefined if the action is not known. */
function findEffect(action: ScriptAction, release: string): ProbeEffect | undefined {
  switch (action.kind) {
    case 'tool':
      return findToolEffect(action.tool, action.words, release);
    case 'httpGet':
      return findPageEffect(action.path, release);
    case 'tcpSocket':
      return { needs: earlyPorts.includes(action.port) ? 'vm' : 'application' };
    case 'health_script':
      return { needs: 'application' };
    case 'shell':
      return { needs: 'nothing' };
    case 'unknown':
      return undefined;
  }
}

/**
 * Whether a check passes on a node that boots and waits for the others, and on a node that has paused. Null: the
 * command is not known.
 */
export function passesEarly(check: ProbeCheck, release: string): boolean | null {
  const passes = (action: ScriptAction): boolean | null => {
    if (action.kind === 'shell') return action.exit === 0;
    const effect = findEffect(action, release);
    return effect === undefined ? null : effect.needs !== 'application';
  };
  if (check.kind !== 'exec') return passes(check);
  let result: boolean | null = true;
  for (const { words, when, repeatsAfterSeconds } of check.script) {
    if (when === 'passed' && result === false) continue;
    if (when === 'failed' && result === true) continue;
    if (words[0] === 'exit') return words[1] === undefined || result === null ? result : words[1] === '0';
    result = passes(readAction(words));
    // A loop that waits for the node ends with the boot.
    if (repeatsAfterSeconds !== undefined && result !== true) return result;
  }
  return result;
}

function listPorts(action: ScriptAction): readonly number[] {
  const findAsked = (text: string): readonly number[] =>
    [...text.matchAll(/port.listener[ /](\d+)/g)].map(([, port]) => Number(port));
  if (action.kind === 'tool') return findAsked(action.words.join(' '));
  if (action.kind === 'httpGet') return [action.port, ...findAsked(action.path)];
  return action.kind === 'tcpSocket' ? [action.port] : [];
}

type ProbedPods = Parameters<typeof findPodRelease>[0];

interface ProbeCaveat {
  /** `partial`: the probe is simulated, but can also fail for a reason that no scenario can express. */
  readonly kind: 'unsimulated' | 'failing' | 'partial';
  readonly text: string;
}

/** What a check of these pods leaves out about their probes, and the probes that can never pass. */
export function listProbeCaveats(scenario: ProbedPods): readonly string[] {
  return selectCaveats(scenario, ['unsimulated', 'failing', 'partial']);
}

/** A sentence for each probe that may do something else on a real pod than in a run. */
export function listUnsimulatedProbes(scenario: ProbedPods): readonly string[] {
  return selectCaveats(scenario, ['unsimulated']);
}

export function listFailingProbes(scenario: ProbedPods): readonly string[] {
  return selectCaveats(scenario, ['failing']);
}

function selectCaveats(scenario: ProbedPods, kinds: readonly ProbeCaveat['kind'][]): readonly string[] {
  const { statefulSet: set } = scenario;
  if (set === undefined) return [];
  const release = findPodRelease(scenario);
  const caveats = (['startupProbe', 'readinessProbe', 'livenessProbe'] as const).flatMap((key) => {
    const probe = set.template[key];
    const subject = `the ${key} of "${set.name}"`;
    const actions = probe === null ? [] : listActions(probe.check);
    const isPiped = /rabbitmq(?:ctl|-\w+) [^|;&]*\|(?!\|)/.test(
      [set.written[key]?.exec?.command].flat().join(' '),
    );
    return [
      ...actions.flatMap((action) => describeGap(action, subject, release) ?? []),
      ...(isPiped
        ? [
            toUnsimulated(
              `Not modelled: the pipe in ${subject}. Only the exit code of its first command counts.`,
            ),
          ]
        : []),
    ];
  });
  return [...new Set(caveats.filter(({ kind }) => kinds.includes(kind)).map(({ text }) => text))];
}

function toUnsimulated(text: string): ProbeCaveat {
  return { kind: 'unsimulated', text };
}

/**
 * The caveat for an action of a probe that is unknown, missing or not fully modelled. It names commands and pages
 * without their arguments, which may hold passwords.
 */
function describeGap(action: ScriptAction, subject: string, release: string): ProbeCaveat | undefined {
  const effect = findEffect(action, release);
  if (effect === undefined)
    return toUnsimulated(`Not checked: ${subject} runs a command that Watership does not recognise.`);
  if (action.kind === 'health_script')
    return toUnsimulated(
      `Not checked: ${subject} runs a script, which counts as "rabbitmq-diagnostics check_running".`,
    );
  if (action.kind !== 'tool' && action.kind !== 'httpGet') return undefined;
  const [name = ''] = action.kind === 'tool' ? moveCommandFirst(action.tool, action.words) : [];
  const asked = action.kind === 'tool' ? `${action.tool} ${name}` : action.path.replace(/\?.*/, '');
  if (effect.isMissing)
    return {
      kind: 'failing',
      text: `RabbitMQ ${release} has no "${asked}", so that part of ${subject} always fails.`,
    };
  if (effect.unmodelled !== undefined)
    return {
      kind: 'partial',
      text: `Not modelled: "${asked}" in ${subject} can also fail because of ${effect.unmodelled}.`,
    };
  if (action.kind !== 'tool' || effect.countsMembers || onlyLooks(action.tool, name)) return undefined;
  return simulatesCommand(getVersion(parseMinorVersion(release)), action.tool, name)
    ? undefined
    : toUnsimulated(`Not modelled: what "${asked}" in ${subject} changes.`);
}

/** Seconds for which the preStop hook keeps a node that others cannot spare; 0 if the hook does not ask. */
export function computeHookWaitSeconds({
  preStop,
  terminationGracePeriodSeconds: grace,
}: PodTemplate): number {
  const waits = (preStop ?? []).flatMap(({ words }): number[] => {
    const text = words.join(' ');
    if (/check_if_node_is_quorum_critical/.test(text)) return [grace];
    if (!text.includes('await_online_quorum_plus_one')) return [];
    return [Number(/(?:-t|--timeout)[ =](\d+)/.exec(text)?.[1] ?? defaultTimeoutSeconds)];
  });
  return Math.min(grace, Math.max(0, ...waits));
}

/** The time that `await_online_quorum_plus_one` waits if no option says otherwise. */
const defaultTimeoutSeconds = 120;
