/** The globals of a handler module. They take nothing from the machine: not its clock, its time zone or its locale. */

const CLOCK = String.raw`
  const RealDate = Date;
  const { prototype, parse, UTC } = RealDate;
  for (const name of Object.getOwnPropertyNames(prototype))
    if (name.includes('etUTC')) prototype[name.replace('UTC', '')] = prototype[name];
  prototype.getTimezoneOffset = () => 0;
  prototype.getYear = function () { return this.getUTCFullYear() - 1900; };
  delete prototype.setYear;
  const describe = (format) => function () {
    return Number.isNaN(+this) ? 'Invalid Date' : this.toUTCString().replace(/(...), (..) (...) (\S+) (\S+) GMT/, format);
  };
  prototype.toDateString = describe('$1 $3 $2 $4');
  prototype.toTimeString = describe('$5 GMT+0000 (Coordinated Universal Time)');
  prototype.toString = describe('$1 $3 $2 $4 $5 GMT+0000 (Coordinated Universal Time)');
  const hasZone = /^\d{4}(?:-\d\d){0,2}$|\d:\d\d.*(?:Z|[+-]\d)|\b(?:UTC?|GMT|[ECMP][SD]T)\b/i;
  RealDate.parse = (text) => parse(hasZone.test(text) ? text : text + (/\dT\d/.test(text) ? 'Z' : ' UTC'));
  RealDate.now = () => host.nowMs();
  const toTime = (given) => {
    if (given.length === 0) return host.nowMs();
    if (given.length > 1) return UTC(...given);
    return typeof given[0] === 'string' ? RealDate.parse(given[0]) : given[0];
  };
  Date = prototype.constructor = new Proxy(RealDate, {
    apply: () => new RealDate(host.nowMs()).toISOString(),
    construct: (_, given, Target) => Reflect.construct(RealDate, [toTime(given)], Target),
  });
  delete globalThis.Temporal;
`;

const LOCALE = `
  const localise = ([locales, options]) => [[locales ?? [], 'en-US'].flat(), { ...options, timeZone: options?.timeZone ?? 'UTC' }];
  for (const name of Object.getOwnPropertyNames(Intl).filter((each) => Intl[each].supportedLocalesOf)) {
    const create = (Real, given) => new Real(...localise(given));
    Intl[name] = new Proxy(Intl[name], { construct: create, apply: (Real, _, given) => create(Real, given) });
  }
  for (const { prototype: methods } of [RealDate, Number, BigInt, String])
    for (const name of Object.getOwnPropertyNames(methods).filter((each) => /locale/i.test(each))) {
      const real = methods[name];
      const at = name === 'localeCompare' ? 1 : 0;
      methods[name] = function (...given) { return real.call(this, ...given.slice(0, at), ...localise(given.slice(at))); };
    }
  const formats = Intl.DateTimeFormat.prototype;
  const { get } = Object.getOwnPropertyDescriptor(formats, 'format');
  const { formatToParts } = formats;
  Object.defineProperty(formats, 'format', { get() { return (date = host.nowMs()) => get.call(this)(date); } });
  formats.formatToParts = function (date = host.nowMs()) { return formatToParts.call(this, date); };
`;

const CONSOLE = `
  const show = (value) => {
    try {
      return typeof value === 'object' && !(value instanceof Error) ? JSON.stringify(value) : String(value);
    } catch {
      return '[object]';
    }
  };
  for (const level of ['log', 'info', 'warn', 'error', 'debug'])
    console[level] = (...values) => host.log(values.map(show).join(' '));
`;

/** Runs before the module, in a context with the global `host`. */
export const HANDLER_GLOBALS = `
  var exports = {};
  var module = { exports };
  Math.random = () => host.random();
  {${CLOCK}${LOCALE}${CONSOLE}}
`;
