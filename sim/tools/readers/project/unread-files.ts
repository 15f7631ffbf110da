/** Decides whether a file that the search does not read deserves a remark. Nothing of its content is kept. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { readSample } from '../file-sample.ts';

const SAMPLE_BYTES = 256_000;
const ENTRIES_MAX = 200;
const CONFIGURATION = /\.(?:ya?ml|json|conf|config)$/;
const BROKER_FILE = /^(?:rabbitmq\.conf(?:ig)?|advanced\.config)$/;
const BROKER_TEXT =
  /^\s*(?:- )?(?:image|repository):.*rabbitmq|^kind: *["']?RabbitmqCluster|"rabbit(?:mq)?_version"|"auto_delete"\s*:/m;

/** True for a file that deploys or configures a broker, and for a folder that directly contains one. */
export function concernsBroker(file: string, looksInside = true): boolean {
  if (!existsSync(file)) return false;
  try {
    const stats = statSync(file);
    if (stats.isDirectory())
      return (
        looksInside &&
        readdirSync(file)
          .slice(0, ENTRIES_MAX)
          .some((name) => concernsBroker(path.join(file, name), false))
      );
    if (!stats.isFile() || !CONFIGURATION.test(file)) return false;
    return BROKER_FILE.test(path.basename(file)) || BROKER_TEXT.test(readSample(file, SAMPLE_BYTES));
  } catch (error) {
    if (!(error instanceof Error && 'code' in error)) throw error;
    return /rabbit/i.test(path.basename(file));
  }
}
