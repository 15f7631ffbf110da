/** Reads the command line of `watership drill`. */
import type { DrillMessage } from '../../../../../tools/drill/drilled-cluster.ts';
import { findWrongProperty } from '../../../../../tools/serve/protocol/content.ts';
import type { FieldTable } from '../../../../../rabbitmq/broker/amqp/basic-message.ts';
import { parseQuantity, time } from '../../../../../scenario/units.ts';
import type { ParsedArguments } from '../../../command.ts';
import { UsageError } from '../../../../shared/errors.ts';
import { readLoadOptions, readTextOption, readListOption, readWholeNumber } from '../../../options.ts';
import { readText } from '../../../../../inputs/text-file.ts';
import { toForwardSlashes } from '../../../../../scenario/files/user-path.ts';

const MESSAGE_BYTES_MAX = 16_000_000;
const JOBS = 5;
const WAIT_MS = 30_000;

/** Throws UsageError. */
export function readDrillRequest({ operands, options, program = [] }: ParsedArguments) {
  if (program.length === 0)
    throw new UsageError(
      'the command that starts your application is missing',
      'put it after --, for example: watership drill -- node service.js',
    );
  return {
    file: operands[0] ?? null,
    command: program,
    poke: readTextOption(options, 'poke'),
    message: parseMessage(readTextOption(options, 'message'), readTextOption(options, 'properties')),
    messageFiles: [readTextOption(options, 'message') ?? '']
      .filter((text) => text.startsWith('@'))
      .map((text) => toForwardSlashes(text.slice(1))),
    failovers: readListOption(options, 'failover'),
    only: readTextOption(options, 'only')?.split(',') ?? null,
    waitMs: parseWait(readTextOption(options, 'wait')),
    jobs: readWholeNumber(options, 'jobs', 1, 100) ?? JOBS,
    mqtt: options['mqtt'] === true,
    balanced: options['balanced'] === true,
    load: readLoadOptions(options),
  };
}

function parseWait(written: string | null): number {
  if (written === null) return WAIT_MS;
  const waitUs = parseQuantity(time, written);
  if (waitUs === undefined) throw new UsageError(`--wait must be a duration such as 30s, not "${written}"`);
  return waitUs / 1_000;
}

function parseMessage(given: string | null, written: string | null): DrillMessage | null {
  if (given === null && written === null) return null;
  const body = given ?? '{}';
  const properties = tryParseJson(written ?? '{}');
  if (typeof properties !== 'object' || properties === null || Array.isArray(properties))
    throw new UsageError(
      '--properties must be a JSON object',
      `for example '{"content_type":"application/json"}'`,
    );
  const wrong = findWrongProperty(properties as FieldTable);
  if (wrong !== null) throw new UsageError(`--properties: ${wrong} has the wrong type`);
  return {
    body: Buffer.from(
      body.startsWith('@') ? readText(toForwardSlashes(body.slice(1)), MESSAGE_BYTES_MAX) : body,
    ),
    properties: { content_type: 'application/json', delivery_mode: 2, ...(properties as FieldTable) },
  };
}

function tryParseJson(written: string): unknown {
  try {
    return JSON.parse(written);
  } catch {
    return undefined;
  }
}
