import { associationBook } from '@jointly/domain';
import { forbidden } from '../../core/http/fault';
import type { Viewer } from '../../core/rights/viewer';

/** The viewer with the rights that they have in this book; without one, in the association's own. */
const atBook = (viewer: Viewer, book?: string | null): Promise<Viewer> => viewer.withRightsIn(book ?? associationBook);

export const keepsBook = async (viewer: Viewer, book?: string | null): Promise<boolean> =>
  (await atBook(viewer, book)).seesMembers;

/** @throws Fault FORBIDDEN */
export async function requireBookkeeper(viewer: Viewer, book?: string | null): Promise<void> {
  if (!(await keepsBook(viewer, book))) throw forbidden('Only people who keep the books can see this.');
}

export const seesAccount = async (viewer: Viewer, partyId: string, book?: string | null): Promise<boolean> =>
  (await atBook(viewer, book)).sees(partyId);
