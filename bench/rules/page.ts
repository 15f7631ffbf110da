/**
 * Writes the site's list of rules from the tables of evidence, with a line for each rule and hazard. Also writes the
 * summary that `npm run bench -- rules` prints, with the rules that nothing exercises and the rules that are not
 * modelled.
 */
import { evidenceFor, experimentCount, hasEvidence, scenarioCount, type RuleEvidence } from './evidence.ts';
import { hazards, rules, type Rule } from '../../sim/catalog/rules/registry.ts';
import { differences } from '../../sim/catalog/rules/other-versions.ts';
import { notModelled } from '../../sim/catalog/rules/rule-status.ts';

/** The page of the manual that the list replaces on the site. */
export const RULES_PAGE = 'docs/reference/rules.md';

const chapterNames: Readonly<Record<Rule['chapter'], string>> = {
  OVR: 'Nodes and processes',
  NET: 'Distribution',
  CLU: 'Clusters',
  PAR: 'Partition handling',
  MIR: 'Mirrored queues',
  BRK: 'Broker',
  QQ: 'Quorum queues',
  CLI: 'Clients and proxies',
  K: 'Metadata and membership in 4.3',
  C4: 'Classic queues since 4.0',
  Q4: 'Quorum queues in 4.3',
  S4: 'Streams',
  B4: 'Channels in 4.3',
  U: 'Upgrades',
  V40: 'Queues in 4.0 and 4.1',
  V44: 'Changes in 4.4',
  KB: 'Kubernetes',
  MEM: 'Memory',
  DSK: 'Disk',
  MQ: 'MQTT',
  MJ: 'MQTT.js',
  SP: 'STOMP',
  DM: 'Delayed messages',
  A1: 'AMQP 1.0',
};

const modelled = rules.filter(({ id }) => !notModelled.has(id));

/** Rules about simulators, not about the broker. No run can exercise them. */
const aboutSimulators = new Set(['OVR-5']);

/**
 * Modelled rules without any evidence: no run exercised them, no test names them, and no test noticed a mutant of them.
 */
export function unexercised(): readonly Rule[] {
  return modelled.filter(({ id }) => !aboutSimulators.has(id) && !hasEvidence(evidenceFor(id)));
}

/** Hazards that no run of the repository shows. If a rule is not modelled, its reason is given. */
function hazardsNotShown(): readonly {
  readonly id: string;
  readonly title: string;
  readonly why: string;
}[] {
  return hazards
    .filter(({ id }) => !isShown(evidenceFor(id)))
    .map(({ id, title, rules: ids }) => {
      const missing = ids.find((one) => notModelled.has(one));
      const why = missing === undefined ? 'no scenario' : `${missing}: ${notModelled.get(missing)!}`;
      return { id, title, why };
    });
}

function isShown({ experiments, scenarios }: RuleEvidence): boolean {
  return experiments.length + scenarios.length > 0;
}

/** The summary that `npm run bench -- rules` prints. */
export function summaryText(): string {
  const exercised = modelled.filter(({ id }) => isShown(evidenceFor(id)));
  const named = modelled.filter(({ id }) => evidenceFor(id).tests.length > 0);
  const broken = modelled.filter(({ id }) => evidenceFor(id).broken.length > 0);
  const byTestsOnly = modelled.filter((one) => {
    const evidence = evidenceFor(one.id);
    return !isShown(evidence) && hasEvidence(evidence);
  });
  const reasons = new Map<string, string[]>();
  for (const [id, reason] of notModelled) reasons.set(reason, [...(reasons.get(reason) ?? []), id]);
  const notShown = hazardsNotShown();
  return [
    `${modelled.length} of ${rules.length} rules are modelled. Of these ${exercised.length} were exercised by a run of the ${experimentCount} experiments or the ${scenarioCount} scenarios,`,
    `${named.length} are named by a test, ${broken.length} were broken on purpose and the tests noticed.`,
    `${hazards.length - notShown.length} of ${hazards.length} hazards were shown by a run.`,
    '',
    ...section('Modelled, and nothing exercises it', unexercised().map(line)),
    ...section('Exercised by tests alone, by no scenario and no experiment', byTestsOnly.map(line)),
    ...section(
      'Not modelled',
      [...reasons].map(([reason, ids]) => `${reason}: ${ids.join(' ')}`),
    ),
    ...section(
      'Hazards that no run shows',
      notShown.map(({ id, title, why }) => `${id}  ${title} (${why})`),
    ),
  ].join('\n');
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return [`${title}:`, ...(lines.length === 0 ? ['none'] : lines).map((text) => `  ${text}`), ''];
}

function line({ id, title }: Rule): string {
  return `${id}  ${title}`;
}

export function pageText(): string {
  const chapters = [...new Set(rules.map(({ chapter }) => chapter))];
  const notShown = hazardsNotShown();
  return [
    '# Rules and hazards',
    '',
    'A *rule* is one behaviour of RabbitMQ, and a [*hazard*](#hazards) is a way in which rules combine to lose, duplicate or delay messages. Rules describe 3.10.8 unless their chapter or text names another version. `watership explain MIR-16` prints one entry.',
    '',
    '| Column | Meaning |',
    '|---|---|',
    "| Confidence | *read* in RabbitMQ's source, *documented* by the vendor, *inferred* from other rules, or *observed* on a real cluster. A question mark means that an experiment has yet to confirm it. |",
    '| Experiments | The [experiments recorded on real clusters](../internals/conformance.md) that exercised the rule in at least one of forty seeds. |',
    "| Scenarios | The bundled scenarios that exercised it: its code ran, or it decided a message's fate. |",
    '| Tests | The tests that name the rule in their title. |',
    '| Mutants | Deliberate violations of the rule (`npm run bench -- mutants`) that a test caught. |',
    '',
    '`npm run bench -- rules` measures these counts. The counts are lower bounds if scenarios or experiments were added since. `test/catalog/rules/evidence.json` lists the names behind them.',
    '',
    ...chapters.flatMap((chapter) => [
      `## ${chapterNames[chapter]} (${chapter})`,
      '',
      '| Rule | Behaviour | Source | Confidence | Experiments | Scenarios | Tests | Mutants |',
      '|---|---|---|---|---|---|---|---|',
      ...rules.filter((one) => one.chapter === chapter).map(ruleRow),
      '',
    ]),
    '## Hazards',
    '',
    'The counts are the runs in which messages were affected by the hazard.',
    '',
    '| Hazard | Description | Follows from | Experiments | Scenarios |',
    '|---|---|---|---|---|',
    ...hazards.map(({ id, title, rules: ids }) => {
      const { experiments, scenarios } = evidenceFor(id);
      const why = notShown.find((one) => one.id === id)?.why;
      const counts = why === undefined ? [experiments.length, scenarios.length] : [why, ''];
      return row([id, title, ids.join(' '), ...counts]);
    }),
    '',
    '## Other versions',
    '',
    'These differences from 3.10.8 come from issues, pull requests and the following sources:',
    '',
    '- the `release-notes` folder of [rabbitmq-server](https://github.com/rabbitmq/rabbitmq-server), for 3.8.0, 3.8.10, 3.8.13, 3.8.15, 3.8.17, 3.9.0, 3.10.0, 3.10.9, 3.10.11, 3.10.20, 3.11.0, 3.12.0, 3.13.0, 4.0.1, 4.1.0, 4.2.0 (release candidate), 4.3.0 and 4.3.7. Some were drafts, and the last three were read only in part',
    '- [How Khepri approaches failure recovery](https://rabbitmq.com/docs/metadata-store/failure-recovery)',
    '- [RabbitMQ 4.3 on Amazon MQ](https://docs.aws.amazon.com/amazon-mq/latest/developer-guide/rabbitmq-43.html)',
    '',
    'The notes of other patch releases were not read, so this list may be incomplete.',
    '',
    '| Versions | Rules and hazards | Difference | Source |',
    '|---|---|---|---|',
    ...differences.map(({ versions, about, text, source }) => row([versions, about.join(' '), text, source])),
    '',
  ].join('\n');
}

function ruleRow({ id, title, statement, source, confidence, questioned }: Rule): string {
  const reason = notModelled.get(id);
  const { experiments, scenarios, tests, broken } = evidenceFor(id);
  const counts =
    reason === undefined
      ? [experiments.length, scenarios.length, tests.length, broken.length]
      : [`not modelled: ${reason}`, '', '', ''];
  return row([id, `**${title}.** ${statement}`, source, confidence + (questioned ? '?' : ''), ...counts]);
}

function row(cells: readonly (string | number)[]): string {
  return `| ${cells.map((cell) => `${cell}`.replaceAll('|', String.raw`\|`)).join(' | ')} |`;
}
