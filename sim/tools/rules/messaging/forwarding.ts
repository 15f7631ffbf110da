/** Links and consumers that settle a message before its copy is confirmed. Runs rarely meet the moment of the loss. */
import { toMap } from '../../../scenario/text/document.ts';
import { readStaticShovel } from '../../../rabbitmq/node/links/shovel-definition.ts';
import { hasUnconfirmedCopies } from '../../../scenario/workload-roles.ts';
import { quote } from '../../../text/phrases.ts';
import { createRisk, type RuleCheck } from '../rule.ts';

export const checkUnconfirmedLinks: RuleCheck = ({ definitions, model, runtime, location }) => {
  const dynamic = definitions.parameters
    .filter(({ fields: { component } }) => component === 'shovel' || component === 'federation-upstream')
    .map(({ name, fields, locate }) => ({
      noun: fields['component'] === 'shovel' ? 'Shovel' : 'Federation from upstream',
      name,
      mode: toMap(fields['value'])['ack-mode'],
      place: locate(),
      setting: 'ack-mode to on-confirm',
    }));
  const configured = ((runtime === null && model?.load().topology.shovels) || []).map(({ name, value }) => ({
    noun: 'Shovel',
    name,
    mode: readStaticShovel(value).shovel.ackMode,
    place: model?.locate('advanced_config') ?? location,
    setting: 'ack_mode to on_confirm',
  }));
  return [...dynamic, ...configured].flatMap(({ noun, name, mode, place, setting }) => {
    if (mode !== 'no-ack' && mode !== 'on-publish') return [];
    return createRisk({
      kind: 'unconfirmed_link',
      key: name,
      title: `${noun} ${quote(name)} does not wait for confirms (${mode})`,
      message:
        'The source deletes each message before the destination has confirmed it, so the failure of a node or of the connection loses those in transit.',
      location: place,
      fix: { summary: `Set ${setting}.` },
    });
  });
};

export const checkUnconfirmedCopies: RuleCheck = ({ scenario }) =>
  (scenario?.workloads ?? []).filter(hasUnconfirmedCopies).map(({ name, line }) =>
    createRisk({
      kind: 'unconfirmed_copies',
      title: `Consumer ${quote(name)} settles a failed message before its copy in the retry or error queue is confirmed`,
      message: 'A node failure at that moment loses both the message and its copy.',
      location: { file: scenario!.source.file, line },
      clients: [name],
      // Baselines have this among the routes of the consumer.
      detail: { storedAs: [] },
    }),
  );
