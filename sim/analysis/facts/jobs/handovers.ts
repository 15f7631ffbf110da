/** Decides which of a stopped subscriber's messages its successor is expected to process. */
import { getOrInsert } from '../../../kernel/get-or-insert.ts';
import { DEFAULT_VHOST, toResourceName } from '../../../world/records/resource-name.ts';
import { collectDeclarations } from '../../../scenario/declared.ts';
import type { Scenario, Workload } from '../../../scenario/model.ts';
import { createBindingMatcher } from '../../../scenario/predictions/binding-matcher.ts';
import { BindingGraph, findBuiltInType } from '../../../scenario/queries/binding-graph.ts';
import { listTargetQueues, takesOverFrom } from '../../../scenario/queries/retired-clients.ts';
import { findMisspelling, splitWords } from '../../../scenario/text/suggest.ts';
import { listClientSpecs } from '../../../scenario/workload-clients.ts';
import { describeRole, isForwarder, listOwnObjects } from '../../../scenario/workload-roles.ts';
import type { MessageFlowKey } from '../../result/flows.ts';
import { listPublishedFlows } from './flows.ts';
import type { WorkScenario } from './queue-purposes.ts';

interface KeyBinding {
  readonly exchange: string;
  readonly key: string;
  readonly matches: (key: string) => boolean;
}

export class Handovers {
  private graph: BindingGraph | undefined;
  private exchangeTypes: ReadonlyMap<string, string> | undefined;
  private published: readonly MessageFlowKey[] | undefined;
  private readonly targets = new Map<Workload, readonly string[]>();

  constructor(private readonly scenario: WorkScenario) {}

  /**
   * Returns a test for flows that a successor no longer wants when it declares a temporary queue again. It is true if a
   * predecessor was bound to some of the flows, and no binding of the successor matches those. An empty list stands for
   * all flows. It is always false if a binding key looks like a mistake, so that a typo hides no loss.
   */
  createGivenUpTest(
    successor: Workload,
    predecessors: readonly Workload[],
  ): (flows: readonly MessageFlowKey[]) => boolean {
    const successorBindings = this.listBindings(successor);
    const former = predecessors.flatMap((each) => this.listBindings(each));
    const published = this.listPublished();
    const usedWords = new Set([...published, ...former].flatMap(({ key }) => listKeyWords(key)));
    const isMistake = (binding: KeyBinding): boolean =>
      !published.some((flow) => takes(binding, flow)) &&
      !former.some(({ exchange, key }) => exchange === binding.exchange && key === binding.key) &&
      !isNewTopic(binding.key, usedWords);
    if (successorBindings.length === 0 || successorBindings.some(isMistake)) return () => false;
    return (flows) => {
      const bound = (flows.length > 0 ? flows : published).filter((flow) =>
        former.some((each) => takes(each, flow)),
      );
      // Only the keys are compared, because a message may reach another exchange through a binding between the two.
      return (
        bound.length > 0 && !bound.some(({ key }) => successorBindings.some(({ matches }) => matches(key)))
      );
    };
  }

  /** A published key that the successor has given up, and one that it has added although nobody publishes it. */
  findReplacedKey(
    successor: Workload,
    predecessors: readonly Workload[],
  ): { readonly formerKey: string; readonly key: string } | null {
    const published = this.listPublished();
    const formerKeys = predecessors.flatMap((each) => this.listBindings(each)).map(({ key }) => key);
    const idle = this.listBindings(successor).find(
      (binding) => !formerKeys.includes(binding.key) && !published.some((flow) => takes(binding, flow)),
    );
    if (idle === undefined) return null;
    const isGivenUp = this.createGivenUpTest(successor, predecessors);
    const flow = published.find((each) => isGivenUp([each]));
    return flow === undefined ? null : { formerKey: flow.key, key: idle.key };
  }

  /**
   * True if `next` takes over from `former` as the reader of a stream. Plain consumers are judged by their start and
   * stop times alone. A service must also publish to all queues that the former one did.
   */
  replacesReader(next: Workload, former: Workload): boolean {
    if (!isForwarder(former)) return !isForwarder(next) && takesOverFrom(next, former);
    if (next.startUs <= former.startUs || (next.stopUs ?? Infinity) <= (former.stopUs ?? Infinity))
      return false;
    const [own, others] = [this.listTargets(former), this.listTargets(next)];
    return own.length > 0 && own.every((queue) => others.includes(queue));
  }

  private listPublished(): readonly MessageFlowKey[] {
    return (this.published ??= this.scenario.workloads.flatMap(listClientSpecs).flatMap(listPublishedFlows));
  }

  /** The queues to which a workload publishes. Empty if the scenario does not show them. */
  private listTargets(spec: Workload): readonly string[] {
    return getOrInsert(this.targets, spec, () => {
      if (this.scenario.topology === undefined || listPublishedFlows(spec).length === 0) return [];
      return listTargetQueues(spec, (this.graph ??= new BindingGraph(this.scenario as Scenario)));
    });
  }

  private listBindings(spec: Workload): readonly KeyBinding[] {
    if (this.scenario.topology === undefined || !describeRole(spec).subscribes) return [];
    const types = (this.exchangeTypes ??= new Map(
      collectDeclarations(this.scenario as Scenario).exchanges.map(({ name, type }) => [name, type]),
    ));
    return listOwnObjects(spec).bindings.map(({ exchange: name, routingKey: key }) => {
      const exchange = toResourceName(spec.vhost ?? DEFAULT_VHOST, name);
      const match = createBindingMatcher(types.get(exchange) ?? findBuiltInType(name), [{ key }]);
      return { exchange, key, matches: (each) => match(each).length > 0 };
    });
  }
}

function takes({ exchange, matches }: KeyBinding, flow: MessageFlowKey): boolean {
  return exchange === toResourceName(flow.vhost ?? DEFAULT_VHOST, flow.exchange) && matches(flow.key);
}

/** True if the key has new words, none of which looks like a misspelling of a known one. */
function isNewTopic(key: string, knownWords: ReadonlySet<string>): boolean {
  const added = listKeyWords(key).filter((word) => !knownWords.has(word));
  return added.length > 0 && added.every((word) => findMisspelling(word, knownWords) === undefined);
}

function listKeyWords(key: string): readonly string[] {
  return key.split(/[^\p{L}\p{N}]+/u).flatMap((part) => (part === '' ? [] : splitWords(part)));
}
