import { randomUUID } from 'node:crypto';
import type { Outcome } from '@jointly/event-store';
import { systemActor, type JsonObject } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';

/** Sends a command in the name of the server. Without an `idempotencyKey`, it never counts as a repeat. */
export const sendAsSystem = (
  { type }: { readonly type: string },
  data: JsonObject,
  { association, execute }: ReadModels,
  idempotencyKey: string = randomUUID(),
): Promise<Outcome> => execute({ type, association, actor: systemActor, idempotencyKey, data });
