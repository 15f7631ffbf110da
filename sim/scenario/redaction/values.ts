/**
 * Shapes in which a value from a user's file may reach an output. Everything else is withheld, because no list of
 * secret keys is ever complete.
 */

/** Placeholder for a redacted value. */
export const WITHHELD = '***';

const quantity = /^[+-]?\d[\d._]{0,24} ?[A-Za-z%]{0,3}$/;
const keyword = /^[A-Za-z][a-z0-9]{0,19}(?:[A-Z][a-z]{1,19}){0,3}(?:[-_ ][a-z0-9]{1,19}){0,5}$/;

/** True for a quantity or a keyword, even a misspelt one: `2GB`, `pause-minority`, `OnDelete`. */
export function isPlainValue(text: string): boolean {
  return text === '' || quantity.test(text) || keyword.test(text);
}

const CAPITALISED = /^(?:[A-Z_-]+|[A-Z][a-z]+(?:[_-][A-Z][a-z]+)+)$/;

/** Also true for a keyword in the wrong case, such as `AUTOHEAL` or `Pause_Minority`. For keys that take a keyword. */
export function isPlainInAnyCase(text: string): boolean {
  return isPlainValue(CAPITALISED.test(text) ? text.toLowerCase() : text);
}

const uriEnd = String.raw`([\w.-]*(?::\d{1,5})?(?:/[^?#@\s]*)?)(?:\?([a-z_]+(?:[=&].*)?)?)?$`;
const wellFormed = new RegExp(String.raw`^(?:([^:@/?\s]*)(?::[^@/?]*)?@)?${uriEnd}`);
/** A password with an unescaped `@`, `/` or `?`. If it looks like a query, the last `@` may not end it. */
const unescaped = new RegExp(String.raw`^([^:@/?\s]*):(?:(?!\?[a-z_]+=).)*@${uriEnd}`);
const modelledParameter = /^(?:heartbeat|connection_timeout)=\d{1,7}$/;
const otherParameter =
  /^(?:verify|(?:ca)?certfile|keyfile|password|depth|server_name_indication|auth_mechanism|(?:frame|channel)_max)=/;

/** Keeps scheme, user name, host, port, virtual host and the modelled parameters. Of others only the name stays. */
export function redactUri(uri: string): string {
  const [, scheme, rest = ''] = /^([a-z]{1,10}:\/\/)([^]*)$/.exec(uri) ?? [];
  if (scheme === undefined) return WITHHELD;
  const parts = rest.length > 10_000 ? null : (wellFormed.exec(rest) ?? unescaped.exec(rest));
  if (parts === null) return scheme + WITHHELD;
  const [, user = '', address = '', query = ''] = parts;
  const kept = query.split('&').flatMap((pair, at) => {
    if (modelledParameter.test(pair)) return [pair];
    // After a password with `&`, an unknown name could be the rest of that password.
    return (at === 0 ? /^[a-z_]+=?/ : otherParameter).exec(pair) ?? [];
  });
  return `${scheme}${user === '' ? '' : `${user}@`}${address}${kept.length === 0 ? '' : `?${kept.join('&')}`}`;
}

/** A key of YAML or JSON; a key of `rabbitmq.conf`, whose value is the rest of the line; the tag of an Erlang tuple. */
const token = new RegExp(
  [
    String.raw`^( {0,200}(?:- )?["']?[A-Za-z_][\w./-]{0,99}["']?:(?=\s|$))`,
    String.raw`^([ \t]{0,200}[a-z][\w.\\-]{0,199}[ \t]{0,99}=(?=[ \t]|[^=\s]))(.*)`,
    String.raw`([{,][ \t]{0,9}(?:"[A-Za-z_][\w./-]{0,99}" ?:|[A-Za-z_][\w./-]{0,99}: ))`,
    String.raw`^([ \t]{0,200}"[A-Za-z_][\w./-]{0,99}" ?:)`,
    String.raw`(\{[a-z]\w{0,99}(?=,))`,
    String.raw`[^\s{}[\],"']+`,
  ].join('|'),
  'gm',
);

/** Replaces all but keys and brackets by stars, character by character, so that positions stay correct. */
export function maskValues(text: string): string {
  const stars = (value: string): string => value.replaceAll(/\S/g, '*');
  return text.replaceAll(token, (whole: string, ...groups: (string | undefined)[]) => {
    const [yaml, conf, value = '', flow, json, tag] = groups;
    return conf === undefined ? (yaml ?? flow ?? json ?? tag ?? stars(whole)) : conf + stars(value);
  });
}

/** The place with only the keys of its line. */
export function redactExcerpt<Placed extends { readonly excerpt: string }>(place: Placed): Placed {
  return { ...place, excerpt: maskValues(place.excerpt) };
}
