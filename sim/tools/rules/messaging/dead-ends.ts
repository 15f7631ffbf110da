/** Dead letters and unroutable messages that reach no queue. `ExchangeGraph` decides that for every source. */
import { findLostDeadLetters } from '../../../analysis/setup-notes/dead-letters.ts';
import { isEvident } from '../../../analysis/setup-notes/no-effect.ts';
import { summariseNote } from '../../../output/notes/note-texts.ts';
import { type DataMap, toMap } from '../../../scenario/text/document.ts';
import { compilePattern } from '../../../rabbitmq/broker/amqp/pattern.ts';
import {
  type ExchangeGraph,
  type MissingRoute,
  BindingGraph,
} from '../../../scenario/queries/binding-graph.ts';
import {
  formatDisplayName,
  getVhost,
  toPlainName,
  toResourceName,
} from '../../../world/records/resource-name.ts';
import type { FindingLocation } from '../../../analysis/result/finding.ts';
import type { Scenario } from '../../../scenario/model.ts';
import { groupBy } from '../../../kernel/get-or-insert.ts';
import { chooseVerb, formatNounWithNames, formatSubject, quote } from '../../../text/phrases.ts';
import { buildExchangeGraph } from '../../readers/management/exchange-graph.ts';
import type { ProjectCluster } from '../../readers/project/project.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { hasKnownPattern } from '../cluster/definitions.ts';
import { toText } from '../cluster/scenario-data.ts';
import { createRisk, type DetectedRisk, type Detection, listNames } from '../rule.ts';

/** A queue or a policy whose dead letters are lost. */
interface LetterSource {
  readonly name: string;
  readonly vhost: string;
  readonly isPolicy?: boolean;
  readonly location: FindingLocation | null;
  readonly exchange: string;
  /** Empty if no key would do. */
  readonly key: string;
  readonly why: MissingRoute;
}

export function checkDeadEnds(cluster: Cluster): readonly Detection[] {
  const { scenario, deployment, runtime } = cluster;
  if (scenario !== null)
    return [
      ...checkScenario(cluster, scenario),
      ...(mayBindLater(scenario) ? [] : checkAlternates(cluster, new BindingGraph(scenario))),
    ];
  if (deployment === null || runtime?.exchanges) return [];
  const graph = buildFileGraph(cluster, deployment);
  return [...checkFiles(cluster, deployment, graph), ...checkAlternates(cluster, graph)];
}

/** Links and steps can declare what the topology lacks. */
function mayBindLater({ topology, chaos }: Scenario): boolean {
  return (
    topology.parameters.length > 0 ||
    chaos.some(({ action }) => action.verb === 'amqp' || (action.verb === 'rabbitmqctl' && action.imports))
  );
}

function checkScenario({ definitions }: Cluster, scenario: Scenario): readonly DetectedRisk[] {
  const queues = new Map(definitions.queues.map((queue) => [queue.shownName, queue]));
  const sources = findLostDeadLetters(scenario).map((lost) => ({
    ...lost,
    name: queues.get(lost.queue)?.name ?? lost.queue,
    location: queues.get(lost.queue)?.location ?? { file: scenario.source.file, line: lost.line },
  }));
  return groupByExchange(sources).map((group) => ({
    ...reportLost(group, false),
    detail: {
      isWarning: group.every((lost) => isEvident(scenario, lost)),
      subjects: group.map((lost) => ({
        name: lost.queue,
        line: lost.line,
        sentence: summariseNote(lost, false).sentence,
      })),
    },
  }));
}

function buildFileGraph({ definitions }: Cluster, { declared }: ProjectCluster): ExchangeGraph {
  const toRows = (entries: ProjectCluster['declared']['exchanges']): readonly DataMap[] =>
    entries.map(({ name, vhost, fields }) => ({ ...fields, name, vhost }));
  const policies = toRows(declared.policies).filter(
    ({ definition }) => 'alternate-exchange' in toMap(definition),
  );
  const queues = definitions.queues.map(({ name, vhost }) => ({ name, vhost }));
  return buildExchangeGraph(
    { exchanges: toRows(declared.exchanges), bindings: toRows(declared.bindings), queues },
    ({ name, vhost }) =>
      policies.filter(
        (fields) =>
          fields['vhost'] === vhost &&
          hasKnownPattern({ fields }) &&
          compilePattern(toText(fields['pattern'])).matches(toText(name)),
      ),
  );
}

function checkFiles(
  { definitions }: Cluster,
  { declared }: ProjectCluster,
  graph: ExchangeGraph,
): readonly Detection[] {
  const follow = (
    source: Omit<LetterSource, 'exchange' | 'key' | 'why'>,
    exchange: unknown,
    ownKey?: unknown,
  ): readonly LetterSource[] => {
    if (typeof exchange !== 'string') return [];
    const key = typeof ownKey === 'string' ? ownKey : null;
    const why = graph.findMissingRoute({
      exchange: toResourceName(source.vhost, exchange),
      key,
      headers: null,
    });
    return why === null ? [] : [{ ...source, exchange, key: key ?? '', why }];
  };
  const isBare = ({ vhost, exchange }: LetterSource): boolean =>
    exchange !== '' && !graph.hasRoutes(toResourceName(vhost, exchange));
  // Such an exchange fails every queue, also one that is declared later, so the line that names it is reported.
  const bare = [
    ...declared.queues.flatMap((row) =>
      follow(row, toMap(row.fields['arguments'])['x-dead-letter-exchange']),
    ),
    ...declared.policies.flatMap((row) =>
      follow({ ...row, isPolicy: true }, toMap(row.fields['definition'])['dead-letter-exchange']),
    ),
  ].filter(isBare);
  const followQueues = (isInCode: boolean): readonly LetterSource[] =>
    definitions.queues
      .filter(({ locate }) => (locate === undefined) === isInCode)
      .flatMap((queue) =>
        follow(queue, queue.settings['dead-letter-exchange'], queue.settings['dead-letter-routing-key']),
      );
  const inCode = followQueues(true);
  return [
    ...groupByExchange(bare).map((group) => ({
      ...reportLost(
        group.filter(({ isPolicy }) => isPolicy === group[0]!.isPolicy),
        true,
      ),
      kind: 'missing_dead_letter_exchange',
    })),
    ...groupByExchange(followQueues(false).filter((lost) => lost.why !== 'no_exchange' && !isBare(lost))).map(
      (group) => reportLost(group, true),
    ),
    ...inCode.slice(0, 1).map(({ location }) => ({
      kind: 'missing_dead_letter_exchange',
      message: `Watership could not verify that the dead letters of ${formatNounWithNames('queue', listNames(inCode))} reach a queue, because code may declare the route.`,
      location,
    })),
  ];
}

function groupByExchange<Lost extends LetterSource>(sources: readonly Lost[]): readonly (readonly Lost[])[] {
  return [...groupBy(sources, ({ vhost, exchange }) => toResourceName(vhost, exchange)).values()];
}

function reportLost(group: readonly LetterSource[], isInFiles: boolean): DetectedRisk {
  const { vhost, exchange, why, isPolicy, location } = group[0]!;
  const names = listNames(group);
  const keys = [...new Set(group.flatMap(({ key }) => key || []))];
  const undeclared = `which the ${isInFiles ? 'definitions do' : 'scenario does'} not declare`;
  const unbound =
    keys.length === 0 ? 'no bindings' : `no binding for ${formatNounWithNames('routing key', keys)}`;
  const [target, remedy, fix] = {
    no_exchange: [`exchange ${quote(exchange)}, ${undeclared}`, 'declares that exchange'],
    no_queue: [
      `${formatNounWithNames('queue', keys)}, ${undeclared}`,
      'declares it',
      'Declare the queue, or correct the dead-letter routing key.',
    ],
    no_binding: [
      `exchange ${quote(exchange)}, which has ${unbound}${isInFiles ? ' in the definitions' : ''}`,
      'binds a queue to that exchange',
      keys.length === 0 ? 'Bind a queue to it.' : undefined,
    ],
  }[why];
  return createRisk({
    ...(isInFiles && { feature: 'check' }),
    kind: why === 'no_exchange' ? 'missing_dead_letter_exchange' : 'unbound_dead_letter_exchange',
    key: exchange || 'amq.default',
    title: `${isPolicy ? formatSubject('policy', names, 'policies') : formatSubject('queue', names)} ${chooseVerb(names, 'dead-letters', 'dead-letter')} to ${target}`,
    message: `${isInFiles ? `Unless an application ${remedy}, rejected` : 'Rejected'} and expired messages never reach a dead-letter queue, and no client gets an error.`,
    hazard: 'HAZ-27',
    location,
    locations: group.flatMap((each) => each.location ?? []),
    ...(!isPolicy && { vhost, queues: names }),
    ...(fix && { fix: { summary: fix } }),
  });
}

function checkAlternates({ definitions, scenario }: Cluster, graph: ExchangeGraph): readonly DetectedRisk[] {
  const show = (name: string): string => formatDisplayName(getVhost(name), toPlainName(name));
  const lost = graph
    .listAlternateRoutes()
    .filter(([, exchange]) => graph.findMissingRoute({ exchange, key: null }) !== null);
  return [...groupBy(lost, ([, alternate]) => alternate)].map(([alternate, routes]) => {
    const names = routes.map(([exchange]) => show(exchange));
    const title = `${formatSubject('exchange', names)} ${chooseVerb(names, 'has', 'have')} the alternate exchange ${quote(show(alternate))}, which leads to no queue`;
    return createRisk({
      kind: 'alternate_exchange_leads_nowhere',
      key: show(alternate),
      title,
      message: `Unroutable messages are not kept${scenario === null ? ', unless an application binds a queue to it' : ''}.`,
      hazard: 'HAZ-1',
      location:
        definitions.exchanges
          .find(({ vhost, name }) => formatDisplayName(vhost, name) === names[0])
          ?.locate() ?? null,
      detail: { subjects: names.map((name) => ({ name, sentence: `${title}.` })) },
    });
  });
}
