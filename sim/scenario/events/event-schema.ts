/** Schema of timeline events in `after` and `expect`. */
import * as z from 'zod';
import { eventNames, timelineEvents } from './event-table.ts';
import { fieldValue } from '../values/values.ts';

export const eventName = z.enum(eventNames).meta({ title: 'event' });

/** Fields of all events together. `checks/events.ts` checks which fields an event really has. */
export const writtenEventFields: Record<string, z.ZodOptional<typeof fieldValue>> = {};
for (const event of eventNames)
  for (const field of Object.keys(timelineEvents[event].fields))
    writtenEventFields[field] = fieldValue.optional();
