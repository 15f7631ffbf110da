/** Reads a single Compose file as one cluster, with the configuration that its services mount. */
import { readParts } from '../../../../inputs/manifests/documents.ts';
import { createOrigin } from '../../../../scenario/text/document.ts';
import { composeSettings, describeProfiles, isJoined } from './compose-settings.ts';
import { readServiceBroker } from './service-broker.ts';
import { readServices } from './services.ts';
import { ProjectFiles } from '../project-files.ts';
import type { ConfSetting } from '../../cluster/conf-file.ts';
import { refuseAt } from '../../cluster/erlang-terms.ts';
import { noteGap } from '../../cluster/unread-settings.ts';
import type { YamlSettings } from '../../cluster/yaml-settings.ts';

export function readCompose(file: string, text: string): YamlSettings {
  const origin = createOrigin(file, text);
  const documents = readParts(origin, { uniqueKeys: true }).filter((each) => each.has('services'));
  if (documents.length > 1)
    refuseAt(origin, 0, 'more than one document defines services', 'merge them with: docker compose config');
  const files = new ProjectFiles();
  files.addFile({ file, text });
  const services = documents.length === 0 ? [] : readServices(documents, files);
  const brokers = services.flatMap((service) => readServiceBroker(service, files) ?? []);
  if (brokers.length === 0)
    return refuseAt(
      origin,
      text.search(/^["']?services/m),
      'no service looks like a RabbitMQ node, judging by its image, volumes and environment',
      'omit this file and name the nodes with --nodes A,B,C',
    );
  const { conf, advanced, memoryBytes } = composeSettings(brokers);
  const gaps = brokers.flatMap(({ configuration }) => configuration.gaps);
  const profiles = describeProfiles(brokers);
  return {
    conf: [
      ...conf,
      ...gaps.map(noteGap),
      ...(profiles === undefined
        ? []
        : [{ key: 'profiles', value: '', remark: profiles, isWarning: true } as const]),
      ...brokers
        .filter(({ broker }) => broker.hasStableName === false)
        .map(({ broker }) => noteMissingHostname(broker.name)),
    ],
    advanced,
    memoryBytes,
    definitions: brokers.flatMap(({ configuration }) => configuration.definitions)[0] ?? null,
    separate: isJoined(brokers) || gaps.length > 0 ? [] : brokers.map(({ broker }) => broker.name),
  };
}

function noteMissingHostname(service: string): ConfSetting {
  const remark =
    `service "${service}" has no hostname, so a recreated container starts as a new node, without the ` +
    `previous queues and users. Set "hostname: ${service}" to keep them.`;
  return { key: `hostname of ${service}`, value: '', remark, isWarning: true };
}
