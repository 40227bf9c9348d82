// Whoever has the server's keys can make a link that signs in as any person, with `jointly sign-in`. This query shows
// such links to every officer, so that none goes unnoticed.
import { Type } from '@sinclair/typebox';
import { idSchema, instantSchema, personIdSchema } from '@jointly/domain';
import { daysAfter, described } from '@jointly/kernel';
import { defineDocument, directory } from '@jointly/read-models';
import { defineField } from '../../core/fields/define-field';
import { loadSignIn } from '../../core/queries/states';
import { loadRolesInForce } from './officers';

const shape = defineDocument('PrintedSignInLink', 'A link to sign in that somebody made with the server’s keys.', {
  id: described(idSchema, 'An opaque id that never changes.'),
  personId: described(personIdSchema, 'Whoever opens the link acts in their name.'),
  printedAt: described(instantSchema, 'When `jointly sign-in` made it.'),
  isNew: described(Type.Boolean(), 'Whether it was made within the last seven days.'),
});

export const printedSignInLinks = defineField('Query', 'printedSignInLinks', {
  description:
    'Tells for whom `jointly sign-in` made a link in the last 90 days, the newest first and one for each person. People with a role see all, and others only their own. It never shows the link itself.',
  type: [shape],
  waitsFor: [directory],
  async answer(viewer, _args, models) {
    const now = models.clock.now();
    const { printedLinks = [] } = await loadSignIn(models);
    const recentLinks = printedLinks.filter(({ printedAt }) => now < daysAfter(printedAt, 90));
    if (recentLinks.length === 0) return [];
    const hasRole = (await loadRolesInForce(models)).some(({ personId }) => personId === viewer.person);
    return recentLinks
      .filter(({ personId }) => hasRole || personId === viewer.person)
      .map(({ sheetId: id, ...link }) => ({ id, ...link, isNew: now < daysAfter(link.printedAt, 7) }))
      .reverse();
  },
});
