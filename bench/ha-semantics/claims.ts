/** The files of the suite on high availability, and where their recordings are. */
import { readdirSync } from 'node:fs';

export const CLAIMS_FOLDER = 'scenarios/ha-semantics';
export const CLAIM_RECORDINGS_FOLDER = 'test/recordings/ha-semantics';

/** The claims that `conform` cannot stage on a real broker, with the reason. */
export const UNRECORDED_CLAIMS: ReadonlyMap<string, string> = new Map([
  [`${CLAIMS_FOLDER}/5-clients/confirms-wait-for-the-mirrors-disk.yaml`, '`conform` cannot slow down a disk'],
]);

export function listClaimFiles(): readonly string[] {
  return readdirSync(CLAIMS_FOLDER, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.yaml'))
    .map((file) => `${CLAIMS_FOLDER}/${file.replaceAll('\\', '/')}`)
    .toSorted();
}

/** `NAME.json`, or `NAME.VALUE.json` for a cell of a matrix. */
export function locateRecording({
  name,
  matrix,
}: {
  readonly name: string;
  readonly matrix: object;
}): string {
  const values = Object.values(matrix).map((value) => String(value).replaceAll(/[^a-z0-9]+/g, '-'));
  return `${CLAIM_RECORDINGS_FOLDER}/${[name, ...values].join('.')}.json`;
}
