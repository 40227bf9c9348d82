import { randomUUID } from 'node:crypto';
import type { VisibleScope } from '@jointly/audit';
import { InspectLog } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import { Fault } from '../../core/http/fault';
import type { Viewer } from '../../core/queries/viewer';

/** What somebody looks at, in the words in which the association will read it. */
export interface Look {
  readonly at: 'HISTORY' | 'FIGURES' | 'CHECKPOINT';
  readonly about?: string | null | undefined;
}

/**
 * Coordinators and people who keep the accounts may read the log. An auditor needs a permit, and the access is recorded
 * before anything is shown. @throws Fault FORBIDDEN
 */
export async function inspect(viewer: Viewer, { at, about }: Look, { execute }: ReadModels): Promise<VisibleScope> {
  if (viewer.holds('COORDINATOR', 'TREASURER')) return {};
  const { association, person: actor, signInBy } = viewer;
  const { refusal } = await execute({
    type: InspectLog.type,
    association,
    actor,
    ...(signInBy && { signInBy }),
    idempotencyKey: randomUUID(),
    data: { at, ...(about && { about }) },
  });
  if (refusal) throw new Fault('FORBIDDEN', refusal.message);
  return viewer.permit?.scope ?? {};
}
