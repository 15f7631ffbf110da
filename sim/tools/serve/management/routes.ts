/** The form of a route: its method, its path, the tags that it needs, and its handler. */
import type { HttpResponse } from './answers.ts';
import type { Asked } from './request.ts';

export type RouteHandler = (asked: Asked) => Promise<HttpResponse> | HttpResponse;

/** Users with one of these tags may use the route. `administrator` may always; `management` stands for any tag. */
export type RequiredTag = 'management' | 'policymaker' | 'monitoring' | 'administrator';

/** `:word` in a path is any word, and `:word?` also none. */
export type HttpRoute = readonly [method: string, path: string, needs: RequiredTag, handler: RouteHandler];
