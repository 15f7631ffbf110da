/** Offers the recovery moves that end a fault which a step of the scenario has left in force. */
import type { ChaosAction } from '../../../scenario/chaos/actions.ts';
import { isLink, toProcessKeys } from '../../../scenario/chaos/verb.ts';
import { formatTime } from '../../../scenario/units.ts';
import { SECOND_US } from '../../../time.ts';
import type { Limit } from '../../../catalog/versions/defaults.ts';
import type { NodeSpec } from '../../../scenario/model.ts';
import { chooseMetadataStore } from '../../../scenario/predictions/metadata-store.ts';
import type { DoneWhen } from '../../../scenario/rehearsal.ts';
import { type EndState, listBrokenParts, listNodes, listOtherSides } from '../end-state.ts';
import type { MoveStatement } from '../move-kinds.ts';
import {
  addStep,
  type MoveProcedure,
  offerMove,
  printOnly,
  type RecoveryMove,
  type RecoveryOffer,
  SUCCEEDED,
  buildCommandAct,
} from '../move.ts';
import { exportDefinitions } from './precautions.ts';

/** Builds the "Done when" of a step after which the cluster may heal, or may stay partitioned. */
export function expectSteadyCluster({ result }: EndState): DoneWhen {
  return { kind: 'steady', nodes: Object.keys(result.nodes), forSeconds: 60 };
}

/** Exports the definitions on all nodes, if the partition handling may restart any of them once the sides meet. */
function exportAllSides(state: EndState): readonly RecoveryMove[] {
  const { kind } = state.scenario.partitionHandling;
  const mayRestart = kind !== 'ignore' && (kind !== 'pause_minority' || listOtherSides(state).length > 0);
  return mayRestart && chooseMetadataStore(state.scenario) === 'mnesia'
    ? exportDefinitions(state, listNodes(state, 'running'))
    : [];
}

/** True if a fixed `settle` has ended the run while nodes were apart. `unsettled` need not show that. */
export function mayRejoinAlone(state: EndState): boolean {
  const isApart =
    state.result.scorecard.ends.includes('partitioned') || listNodes(state, 'booting', 'paused').length > 0;
  return isApart && state.scenario.settlesUntilQuiet !== true;
}

/** Offers to wait, if a fixed `settle` has ended the run while it was recovering. */
export function wait(state: EndState): readonly RecoveryOffer[] {
  if (state.result.unsettled?.ended_by !== 'settle' && !mayRejoinAlone(state)) return [];
  return offerMove({
    kind: 'wait',
    subjects: { until: 'recovered' },
    acts: [printOnly()],
    doneWhen: expectSteadyCluster(state),
  });
}

export function healLinks(state: EndState): readonly RecoveryOffer[] {
  if (!listBrokenParts(state.scenario).some(isLink)) return [];
  return offerMove(
    {
      kind: 'heal',
      subjects: null,
      acts: [addStep({ heal: 'all' })],
      precautions: exportAllSides(state),
      doneWhen: expectSteadyCluster(state),
    },
    { endangers: listNodes(state, 'running'), onlyEndsFault: true },
  );
}

export function resumeHosts(state: EndState): readonly RecoveryOffer[] {
  const broken = listBrokenParts(state.scenario);
  const proxies = state.scenario.proxies.filter(({ name }) => broken.includes(toProcessKeys([name])[0]!));
  const frozen = [...listNodes(state, 'frozen'), ...proxies.map(({ name }) => name)];
  if (frozen.length === 0) return [];
  return offerMove(
    {
      kind: 'resume',
      subjects: { hosts: frozen },
      acts: [addStep({ unfreeze: frozen })],
      precautions: exportAllSides(state),
      doneWhen: expectSteadyCluster(state),
    },
    { endangers: listNodes(state, 'running'), onlyEndsFault: true },
  );
}

function findEnding(action: ChaosAction): (MoveStatement & Pick<MoveProcedure, 'doneWhen'>) | null {
  if (action.verb === 'dependency_down')
    return {
      kind: 'restore_dependency',
      subjects: { clients: action.workloads },
      doneWhen: { kind: 'external', awaits: 'response' },
    };
  if (action.verb === 'freeze_client')
    return {
      kind: 'resume_client',
      subjects: { clients: action.workloads },
      doneWhen: { kind: 'external', awaits: 'response' },
    };
  if (action.verb !== 'fill_disk' && action.verb !== 'fill_memory') return null;
  const resource = action.verb === 'fill_disk' ? 'disk' : 'memory';
  return {
    kind: 'free',
    subjects: { resource, nodes: action.nodes },
    doneWhen: { kind: 'no_alarm', nodes: action.nodes, resource },
  };
}

/** Ends outages of dependencies, client freezes and shortages by giving their steps a `for`. No step ends them. */
export function endShortages({ scenario, result }: EndState): readonly RecoveryOffer[] {
  const moves = scenario.chaos.flatMap(({ action, forUs, index, line, when }) => {
    const ending = forUs === null ? findEnding(action) : null;
    const step = result.steps?.find((each) => each.line === line);
    if (ending === null || step === undefined) return [];
    const beganUs = when.kind === 'at' ? when.atUs : Math.round(step.time * SECOND_US);
    const toChanges = (atUs: number) => [
      { path: `chaos.${index}.for`, value: formatTime(Math.max(0, atUs - beganUs)) },
    ];
    return { ...ending, acts: [{ toChanges, commands: [] }] };
  });
  return moves.length === 0 ? [] : [{ moves }];
}

interface Reversal {
  /** The move that undoes the operator's command. It is named after the command that it types. */
  readonly kind: 'set_vm_memory_high_watermark' | 'set_disk_free_limit' | 'revive' | 'resume_listeners';
  readonly listArguments?: (config: NodeSpec['config']) => readonly string[];
  readonly resource?: 'memory' | 'disk';
}

function formatLimit(
  limit: Limit,
  prefixes: Partial<Record<Limit['kind'], readonly string[]>>,
): readonly string[] {
  if (limit.kind === 'absolute') return [...(prefixes.absolute ?? []), String(limit.bytes)];
  // Old releases only read a share with a decimal point.
  return [
    ...(prefixes.relative ?? []),
    Number.isInteger(limit.share) ? limit.share.toFixed(1) : String(limit.share),
  ];
}

const REVERSALS: Readonly<Record<string, Reversal>> = {
  set_vm_memory_high_watermark: {
    kind: 'set_vm_memory_high_watermark',
    listArguments: (config) => formatLimit(config.vmMemoryHighWatermark, { absolute: ['absolute'] }),
    resource: 'memory',
  },
  set_disk_free_limit: {
    kind: 'set_disk_free_limit',
    listArguments: (config) => formatLimit(config.diskFreeLimit, { relative: ['mem_relative'] }),
    resource: 'disk',
  },
  drain: { kind: 'revive' },
  suspend_listeners: { kind: 'resume_listeners' },
};

export function reverseCommands(state: EndState): readonly RecoveryOffer[] {
  const typed = state.scenario.chaos.flatMap(({ action }) => ('words' in action ? action : []));
  const running = state.scenario.nodes.filter(({ name }) => listNodes(state, 'running').includes(name));
  const moves = Object.entries(REVERSALS).flatMap(
    ([command, { kind, listArguments, resource }]): RecoveryMove[] => {
      const acts = running.flatMap(({ name: node, config }) => {
        const last = typed.findLast((each) => each.on === node && [command, kind].includes(each.words[0]!));
        const words = [kind, ...(listArguments?.(config) ?? [])];
        return last === undefined || last.words.join() === words.join()
          ? []
          : buildCommandAct(node, [last.verb, ...words]);
      });
      const nodes = acts.map(({ commands }) => commands[0]!.node);
      const doneWhen: DoneWhen = resource === undefined ? SUCCEEDED : { kind: 'no_alarm', nodes, resource };
      return acts.length === 0 ? [] : [{ kind, subjects: { nodes }, acts, doneWhen }];
    },
  );
  // Each reversal is also offered alone, because a limit that the operator set may not be behind the outage.
  return [...moves.flatMap((move) => offerMove(move)), ...(moves.length > 1 ? [{ moves }] : [])];
}
