// What an auditor's permit opens, and what it keeps closed.
import type { VisibleScope } from '@jointly/audit';
import { associationBook, bookOf, titledStream } from '@jointly/domain';
import { getOrAdd, parseStreamId, readLeafBody, type AssociationId, type StreamId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { sendLook } from './inspect';
import type { OpensUnderPermit, Viewer } from './viewer';

/** The stream of a joint action or a quality mark; undefined for every other id. */
export function actionStream(association: AssociationId, id: string): StreamId | undefined {
  if (!/^[\w-]{1,80}$/.test(id)) return undefined;
  const stream = titledStream({ association, data: { id } });
  return stream && !['association', 'cluster', 'network'].includes(parseStreamId(stream).category) ? stream : undefined;
}

/**
 * Whether the permit opens a book, or a joint action that touches its period: the joint action ran then, or an entry on
 * an account named it then. A joint action is opened whole. For a book, see `Viewer.withRightsIn`.
 */
export async function isOpenedBy(scope: VisibleScope, id: string, models: ReadModels): Promise<boolean> {
  const { association, log, history } = models;
  if (scope.actions?.includes(id) === false) return false;
  if (id === associationBook) return true;
  const stream = actionStream(association, id);
  const firstAndLastEvent = (stream && log.endsOf(stream)) ?? [];
  const [firstEventAt, lastEventAt] = firstAndLastEvent.map((body) => readLeafBody(body).recordedAt);
  if (!firstEventAt || !lastEventAt) return false;
  const { start, end } = scope;
  if (end && end <= firstEventAt) return false;
  if (!start || start <= lastEventAt) return true;
  // A consortium keeps a book for as long as it exists.
  if (id === bookOf(id)) return true;
  return (await history.events.count({ about: id, start, end })) > 0;
}

/** Opens what the permit covers, after the look is recorded. Each request asks once for each id. */
export function openingUnderPermit(models: ReadModels): OpensUnderPermit {
  const verdictsById = new Map<string, Promise<boolean>>();
  return (viewer, id) => getOrAdd(verdictsById, id, () => openAndRecord(viewer, id, models));
}

async function openAndRecord(viewer: Viewer, id: string, models: ReadModels): Promise<boolean> {
  if (!viewer.permit || !(await isOpenedBy(viewer.permit.scope, id, models))) return false;
  const look = { at: 'RECORDS', about: id === associationBook ? null : id } as const;
  // A page asks several times. Looks at the same thing within one minute are one event.
  const minute = models.clock.now().slice(0, 16);
  const { refusal } = await sendLook(viewer, look, `${id} ${minute}`, models);
  return !refusal;
}
