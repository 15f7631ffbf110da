/** Removes secrets from the replies of the management API before anything else sees them. */
import { type Data, type DataMap, isDataMap, toList } from '../../../scenario/text/document.ts';
import { redactUri, WITHHELD } from '../../../scenario/redaction/values.ts';

/** Applications may put anything into their client properties, so only these are kept. */
const CLIENT_PROPERTIES = new Set(['product', 'platform', 'version', 'connection_name', 'capabilities']);
/** Listener options can contain the password of a private key. The other fields are free text that nothing reads. */
const DROPPED = new Set([
  'socket_opts',
  'ssl_opts',
  'cowboy_opts',
  'description',
  'metadata',
  'login_expiration',
]);
/** Fields whose content is chosen by applications. */
const FREE_FORM = new Set([
  'client_properties',
  'user_provided_name',
  'consumer_tag',
  'exclusive_consumer_tag',
  'single_active_consumer_tag',
  'arguments',
  'definition',
  'effective_policy_definition',
]);
const SECRET_KEY = /passw|pwd|secret|token|credential|authorization|(?:api|access|private)[-_.]?key/i;
const SECRET_ASSIGNMENT = /((?:passw(?:or)?d|pwd|secret|token|api[-_]?key)\s{0,3}[=:]\s{0,3})[^\s;,&]+/gi;
const URI = /[a-z]{1,10}:\/\/\S+/gi;
const DEPTH_MAX = 32;

/** `password` is also withheld wherever an application has repeated it. */
export function redactReply(reply: Data, password: string | null = null): Data {
  const text = (value: string, isFreeForm: boolean): string => {
    const safe = value.includes('://')
      ? value.replaceAll(URI, (uri) => (/[@?]/.test(uri) ? redactUri(uri) : uri))
      : value;
    if (!isFreeForm) return safe;
    const withheld = safe.replaceAll(SECRET_ASSIGNMENT, `$1${WITHHELD}`);
    return password === null ? withheld : withheld.replaceAll(password, WITHHELD);
  };
  const table = (map: DataMap, parent: string, isFreeForm: boolean, depth: number): DataMap => {
    const kept: [string, Data][] = [];
    for (const [key, value] of Object.entries(map)) {
      if (parent === 'client_properties' ? !CLIENT_PROPERTIES.has(key) : !isFreeForm && DROPPED.has(key))
        continue;
      const isSecret = typeof value === 'string' && SECRET_KEY.test(key) && parent !== 'cluster_state';
      kept.push([key, isSecret ? WITHHELD : visit(value, key, isFreeForm || FREE_FORM.has(key), depth + 1)]);
    }
    return Object.fromEntries(kept);
  };
  const visit = (value: Data, key: string, isFreeForm: boolean, depth: number): Data => {
    if (typeof value === 'string') return text(value, isFreeForm);
    if (value === null || typeof value !== 'object') return value;
    if (depth > DEPTH_MAX) return null;
    if (isDataMap(value)) return table(value, key, isFreeForm, depth);
    return toList(value).map((each) => visit(each, key, isFreeForm, depth + 1));
  };
  return visit(reply, '', false, 0);
}
