import { gunzipSync } from 'node:zlib';

/** The outcome that comes with the page of a playground, as JSON. */
export function unpackFirstOutcome(page: string): string {
  const [, packed = ''] =
    /<script type="application\/gzip" id="first-outcome">(.*?)<\/script>/.exec(page) ?? [];
  return gunzipSync(Buffer.from(packed, 'base64')).toString();
}
