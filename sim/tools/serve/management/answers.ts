/** HTTP answers, before they are written, in the words of RabbitMQ's API. */

export interface HttpResponse {
  readonly status: number;
  /** The value that is sent as JSON. If absent, the answer has no body. */
  readonly body?: unknown;
  /** The address of a new object, relative to that of the request. */
  readonly location?: string;
}

export const ok = (body: unknown): HttpResponse => ({ status: 200, body });
export const created: HttpResponse = { status: 201 };
export const noContent: HttpResponse = { status: 204 };
export const notFound: HttpResponse = {
  status: 404,
  body: { error: 'Object Not Found', reason: 'Not Found' },
};
export const notAllowed: HttpResponse = { status: 405, body: { error: 'Method Not Allowed' } };

/** The answer to an order that makes an object, or changes it if it was there. */
export function put(wasThere: boolean): HttpResponse {
  return wasThere ? noContent : created;
}

export function badRequest(reason: string, error = 'bad_request'): HttpResponse {
  return { status: 400, body: { error, reason } };
}

export function notAuthorised(reason: string): HttpResponse {
  return { status: 401, body: { error: 'not_authorised', reason } };
}

/** Thrown for a request that cannot be carried out. */
export class Refused extends Error {
  constructor(readonly answer: HttpResponse) {
    super(JSON.stringify(answer.body));
  }
}
