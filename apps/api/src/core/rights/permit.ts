// Decides what an auditor's permit "opens", which means lets the auditor read. A permit can be limited to a period, to
// named joint actions, or both. Each access under a permit, called a "look", is recorded in the log.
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
 * Whether the permit opens the joint action or the book with this id. A joint action is opened whole if it touches the
 * permit's period: it ran in that period, or an entry on an account named it in that period. `Viewer.withRightsIn`
 * limits the rights in a book further.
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
  // The id is a consortium's if it is the id of its own book. That book stays in use after the consortium's last event.
  if (id === bookOf(id)) return true;
  return (await history.events.count({ about: id, start, end })) > 0;
}

/** Returns a function that checks an id against the permit and records the look. It does so once for each id. */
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
