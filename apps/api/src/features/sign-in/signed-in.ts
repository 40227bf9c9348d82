import type { SignInSheet } from '@jointly/domain';
import type { ReadModels } from '@jointly/installation';
import type { PersonId } from '@jointly/kernel';

/** Who has signed in with their code on one of these sheets, or with one that was sent to them in its place. */
export async function loadSignedIn(sheets: readonly SignInSheet[], models: ReadModels): Promise<Set<PersonId>> {
  const sheetsOfSentCodes = sheets.flatMap(({ sentCodes = [] }) =>
    sentCodes.map(({ sheetId, personId }) => ({ sheetId, personIds: [personId] })),
  );
  const usedCodes = await models.directory.usedCodes([...sheets, ...sheetsOfSentCodes]);
  return new Set(usedCodes.map(({ personId }) => personId));
}
