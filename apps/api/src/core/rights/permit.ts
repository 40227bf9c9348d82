// What an auditor's permit opens, and what it keeps closed.
import { associationBook, bookOf, isWithin, qualityMarkStream, titledStream } from '@jointly/domain';
import { parseStreamId, readLeafBody, type AssociationId, type StreamId } from '@jointly/kernel';
import type { ReadModels } from '@jointly/installation';
import { sendLook } from './inspect';
import type { OpensUnderPermit, Viewer } from './viewer';

/** The stream of a joint action or a quality mark; undefined for every other id. */
export function actionStream(association: AssociationId, id: string): StreamId | undefined {
  if (!/^[\w-]{1,80}$/.test(id)) return undefined;
  if (id.startsWith('mark_')) return qualityMarkStream(association, id);
  const stream = titledStream({ association, data: { id } });
  return stream && !['association', 'cluster', 'network'].includes(parseStreamId(stream).category) ? stream : undefined;
}

/**
 * Whether the permit covers the present state of a joint action or a book. A state shows all of its events, so the
 * first and the last must be in the permit's period. A book never ends, so only a permit without a period covers one.
 */
function isCovered({ association, permit }: Viewer, id: string, { log }: ReadModels): boolean {
  if (!permit || permit.scope.actions?.includes(id) === false) return false;
  const { scope } = permit;
  if (id === associationBook || id === bookOf(id)) return scope.start === undefined && scope.end === undefined;
  const stream = actionStream(association, id);
  const ends = stream && log.endsOf(stream);
  return ends?.every((body) => isWithin(scope, readLeafBody(body).recordedAt)) === true;
}

/** Opens what the permit covers, after the look is recorded. Each request asks once for each id. */
export function openingUnderPermit(models: ReadModels): OpensUnderPermit {
  const asked = new Map<string, Promise<boolean>>();
  return (viewer, id) => {
    if (!asked.has(id)) asked.set(id, openAndRecord(viewer, id, models));
    return asked.get(id)!;
  };
}

async function openAndRecord(viewer: Viewer, id: string, models: ReadModels): Promise<boolean> {
  if (!isCovered(viewer, id, models)) return false;
  const look = { at: 'RECORDS', about: id === associationBook ? null : id } as const;
  // A page asks several times. Looks at the same thing within one minute are one event.
  const { refusal } = await sendLook(viewer, look, `${id} ${models.clock.now().slice(0, 16)}`, models);
  return !refusal;
}
