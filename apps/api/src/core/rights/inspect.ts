// Checks an auditor's permit. Each access by an auditor, called a "look", is recorded in the log before anything is
// shown.
import { randomUUID } from 'node:crypto';
import type { VisibleScope } from '@jointly/audit';
import { InspectLog, type auditViewSchema } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { Static } from '@sinclair/typebox';
import { ifSet } from '@jointly/kernel';
import { withLateEvents } from './late-entries';
import { forbidden } from '../http/fault';
import type { Viewer } from './viewer';

/** One access by an auditor: the kind of data (`at`), and the id of the thing that it is `about`. */
export interface Look {
  readonly at: 'HISTORY' | 'FIGURES' | 'RECORDS' | 'CHECKPOINT';
  readonly about?: string | null | undefined;
  readonly view?: Static<typeof auditViewSchema> | undefined;
}

/** Whether a scope covers all joint actions and all times. */
export const isFull = ({ actions, start, end }: VisibleScope): boolean => !actions && !start && !end;

/** What the viewer may read of the log. Nothing is recorded. Undefined if they may read nothing. */
export const findVisibleScope = (viewer: Viewer): VisibleScope | undefined =>
  viewer.isCoordinatorOrTreasurer ? {} : viewer.permit?.scope;

/**
 * Returns the part of the log that the viewer may read. Coordinators and treasurers may read all of it (`{}`). An
 * auditor gets the scope of their permit, after the look is recorded.
 * @throws Fault FORBIDDEN
 */
export const inspect = (viewer: Viewer, look: Look, models: ReadModels): Promise<VisibleScope> =>
  recordLook(viewer, look, randomUUID(), models);

/**
 * Like `inspect`, for what a page asks several times. Equal looks within one minute are one event.
 * @throws Fault FORBIDDEN
 */
export function inspectOnce(viewer: Viewer, look: Look, models: ReadModels): Promise<VisibleScope> {
  const scopeWithoutPermit: VisibleScope = { actions: [] };
  // A scope without `actions` covers all joint actions.
  const { actions: permittedActions } = findVisibleScope(viewer) ?? scopeWithoutPermit;
  const isCovered = !permittedActions || permittedActions.includes(look.about ?? '');
  // A repeated command gets its first answer, even if the permit was revoked or narrowed within the minute. So a look
  // that the present permit does not cover is always sent as a new command.
  if (!isCovered) return inspect(viewer, look, models);
  const minute = models.clock.now().slice(0, 'YYYY-MM-DDThh:mm'.length);
  const idempotencyKey = [look.at, look.view, look.about, minute].join(' ');
  return recordLook(viewer, look, idempotencyKey, models);
}

/** Like `inspectOnce`, for what follows from all joint actions at all times. @throws Fault FORBIDDEN */
export async function inspectAll(viewer: Viewer, look: Look, models: ReadModels): Promise<VisibleScope> {
  // A viewer without any scope is refused later, when the look is recorded.
  const scope = findVisibleScope(viewer);
  if (scope && !isFull(scope)) throw forbidden('This needs an audit permit for all joint actions and all times.');
  return inspectOnce(viewer, look, models);
}

/** Like `inspectOnce`, for what follows from all joint actions in the period of a permit. @throws Fault FORBIDDEN */
export async function inspectPeriod(viewer: Viewer, look: Look, models: ReadModels): Promise<VisibleScope> {
  if (findVisibleScope(viewer)?.actions) throw forbidden('This needs an audit permit for all joint actions.');
  return inspectOnce(viewer, look, models);
}

async function recordLook(viewer: Viewer, look: Look, idempotencyKey: string, models: ReadModels) {
  if (viewer.isCoordinatorOrTreasurer) return {};
  const { refusal } = await sendLook(viewer, look, idempotencyKey, models);
  if (refusal) throw forbidden(refusal.message);
  const scope = viewer.permit?.scope ?? {};
  return look.at === 'HISTORY' ? withLateEvents(scope, models) : scope;
}

/** Records that an auditor looks at something. It is refused without a permit. */
export const sendLook = (
  { association, person: actor, signInBy }: Viewer,
  { at, about, view }: Look,
  idempotencyKey: string,
  { execute }: ReadModels,
) =>
  execute({
    type: InspectLog.type,
    association,
    actor,
    ...ifSet({ signInBy }),
    idempotencyKey,
    data: { at, ...(about && { about }), ...ifSet({ view }) },
  });
