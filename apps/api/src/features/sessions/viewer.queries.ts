import { defineQuery } from '../../core/queries/query';
import { loadPerson } from '../../core/queries/states';

/**
 * Returns who the viewer is. `isAboutViewer` lets people ask this, and so see their sessions, even when they have no
 * part in the association any more.
 */
export const viewerIdentity = defineQuery({
  waitsFor: [],
  isAboutViewer: () => true,
  async answer({ association, person, sessionId }, _args: object, models) {
    return { association, person, sessionId, state: await loadPerson(person, models) };
  },
});
