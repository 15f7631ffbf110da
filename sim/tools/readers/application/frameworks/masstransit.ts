/** Reads how a MassTransit bus on RabbitMQ treats failed messages. Its other defaults are safe. */
import { getFrameworkSettings } from '../../../../scenario/frameworks/framework-settings.ts';
import type { Stated } from '../../application-facts.ts';
import { type FrameworkReader, NO_APPLICATION } from './settings.ts';

const masstransit = getFrameworkSettings('masstransit');
const RETRY_KEY = 'UseMessageRetry';
const HANDLES_FAILURES = /\bUse\w*(?:Retry|Redelivery)\b|FaultedMessages\b|\bConfigureError\b/;
const ADDS_CONSUMERS = /^(?:(?:Add|Register)(?:Consumer|Saga|Activit)\w*|ReceiveEndpoint)$/;
const CREATES_BUS = /^(?:Create)?UsingRabbitMq$/;
const NO_CONSUMER =
  'Watership recognised no consumer of this MassTransit bus, so its retries were not checked.';

export const massTransitReader: FrameworkReader = {
  client: 'masstransit',
  grammars: ['csharp'],
  marker: /UsingRabbitMq\b/,
  read(codebase) {
    const parksAtOnce = codebase.mentions(/\bIConsumer</) && !codebase.mentions(HANDLES_FAILURES);
    // A bus without consumers only publishes.
    const sources = codebase.parsed.filter(({ constructions }) =>
      constructions.some(({ name }) => ADDS_CONSUMERS.test(name)),
    );
    const consumers = sources.flatMap((source) =>
      source.constructions
        .filter(({ name }) => CREATES_BUS.test(name))
        .map((bus) => {
          const location = source.locate(bus);
          const givesUp: Stated<'parks_at_once'> = {
            value: 'parks_at_once',
            location,
            evidence: `Nothing that was read calls ${RETRY_KEY}, and ${masstransit.title} does not retry by default.`,
            advice: `call ${RETRY_KEY}(r => r.Interval(5, 2000)) on the configurator of the bus or of each endpoint`,
          };
          return { name: source.file, location, queue: null, givesUp: parksAtOnce ? givesUp : null };
        }),
    );
    // Consumers can be registered in another file.
    const unread = (consumers.length > 0 ? [] : codebase.parsed)
      .flatMap((source) =>
        source.constructions
          .filter(({ name }) => CREATES_BUS.test(name))
          .map((bus) => ({ reason: NO_CONSUMER, location: source.locate(bus) })),
      )
      .slice(0, 1);
    return [{ ...NO_APPLICATION, consumers, unread }];
  },
};
