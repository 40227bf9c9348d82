// Decides what an auditor's permit "opens", which means lets the auditor read. A permit can be limited to a period, to
// named joint actions, or both. Each access under a permit, called a "look", is recorded in the log.
import type { VisibleScope } from '@jointly/audit';
import { associationBook, bookOf, isWithin, titledStream } from '@jointly/domain';
import { getOrAdd, isIdOf, parseStreamId, readLeafBody, type AssociationId, type StreamId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { loadRecordedAction } from '../queries/states';
import { sendLook } from './inspect';
import type { OpensUnderPermit, Viewer } from './viewer';

/** The stream of a joint action or a quality mark; undefined for every other id. */
export function actionStream(association: AssociationId, id: string): StreamId | undefined {
  if (!/^[\w-]{1,80}$/.test(id)) return undefined;
  const stream = titledStream({ association, data: { id } });
  if (!stream) return undefined;
  // These three have titles too, but are no joint actions.
  const isOtherTitledThing = ['association', 'cluster', 'network'].includes(parseStreamId(stream).category);
  return isOtherTitledThing ? undefined : stream;
}

/**
 * Whether the permit opens the joint action or the book with this id. A joint action is opened if it touches the
 * permit's period: it ran in that period, or an entry on an account named it in that period. `Viewer.withRightsIn`
 * limits the rights in a book further, and `modelsUntil` cuts a lasting joint action off at the period's end.
 */
export async function isOpenedBy(scope: VisibleScope, id: string, models: ReadModels): Promise<boolean> {
  const { association, log, history } = models;
  const namesOnlyOtherActions = scope.actions?.includes(id) === false;
  if (namesOnlyOtherActions) return false;
  if (id === associationBook) return true;
  const stream = actionStream(association, id);
  const firstAndLastEvent = (stream && log.endsOf(stream)) ?? [];
  const [firstEventAt, lastEventAt] = firstAndLastEvent.map((body) => readLeafBody(body).recordedAt);
  if (!firstEventAt || !lastEventAt) return false;
  if (isIdOf(id, 'recordedAction') && (await countsInPeriod(id, scope, models))) return true;
  const { start, end } = scope;
  const beganAfterPeriod = end && end <= firstEventAt;
  if (beganAfterPeriod) return false;
  const endedBeforePeriod = start && lastEventAt < start;
  if (!endedBeforePeriod) return true;
  // A consortium's book has the consortium's id, and stays in use after the consortium's last event.
  const isConsortium = id === bookOf(id);
  if (isConsortium) return true;
  const mentionsInPeriod = await history.events.count({ about: id, start, end });
  return mentionsInPeriod > 0;
}

/** A recorded action counts in the results of its own day, however much later it was entered. */
async function countsInPeriod(recordId: string, scope: VisibleScope, models: ReadModels): Promise<boolean> {
  const record = await loadRecordedAction(recordId, models);
  return record.status !== 'ABSENT' && record.current !== undefined && isWithin(scope, record.current.happenedAt);
}

/** Returns a function that checks an id against the permit and may record the look. It does so once for each id. */
export function openingUnderPermit(models: ReadModels, recordsLooks = true): OpensUnderPermit {
  const verdictsById = new Map<string, Promise<boolean>>();
  const open = async (viewer: Viewer, id: string): Promise<boolean> => {
    if (!viewer.permit || !(await isOpenedBy(viewer.permit.scope, id, models))) return false;
    return !recordsLooks || recordLook(viewer, id, models);
  };
  return (viewer, id) => getOrAdd(verdictsById, id, () => open(viewer, id));
}

/** Returns false if the look was refused. */
async function recordLook(viewer: Viewer, id: string, models: ReadModels): Promise<boolean> {
  const look = { at: 'RECORDS', about: id === associationBook ? null : id } as const;
  // A page asks several times. Looks at the same thing within one minute are one event.
  const minute = models.clock.now().slice(0, 'YYYY-MM-DDThh:mm'.length);
  const idempotencyKey = `${id} ${minute}`;
  const { refusal } = await sendLook(viewer, look, idempotencyKey, models);
  return !refusal;
}
