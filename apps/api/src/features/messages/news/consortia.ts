// Tells those who signed the statutes that a proposed consortium was called off, or has a new deadline or new
// statutes. Tells a member that its shares were corrected.
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

export const newsOfConsortia: FindNews = async (member, models) => {
  const { entries } = await models.consortia.newest(wholeList);
  const signedConsortia = entries.filter(({ signatures }) =>
    signatures.some(({ enterpriseId }) => enterpriseId === member),
  );
  return signedConsortia.flatMap(
    ({ id: subjectId, title, calledOffAt, movedAt, registrationDueAt: dueAt }): FoundNews[] => {
      if (calledOffAt) return isRecent(calledOffAt, models) ? [{ subjectId, title, became: 'CANCELLED' }] : [];
      const isMoved = movedAt !== undefined && isRecent(movedAt, models);
      return isMoved ? [{ subjectId, title, became: 'REGISTRATION_MOVED', version: movedAt, dueAt }] : [];
    },
  );
};

/** Tells those who signed that the statutes were edited. A member that has to sign again also gets a task for that. */
export const newsOfStatutes: FindNews = async (member, models) => {
  const { entries } = await models.consortia.newest(wholeList);
  return entries.flatMap(({ id: subjectId, title, phase, signatures, draftedAt: version }): FoundNews[] => {
    const signature = signatures.find(({ enterpriseId }) => enterpriseId === member);
    if (!signature || !version || phase !== 'SIGNING' || !isRecent(version, models)) return [];
    return [{ subjectId, title, became: signature.isOutdated ? 'SIGN_AGAIN' : 'STATUTES_EDITED', version }];
  });
};

/** Tells a member that its shares were corrected. Buying further shares is no news, since the member gets a bill. */
export const newsOfShares: FindNews = async (member, models) => {
  const { entries } = await models.consortia.newest(wholeList);
  return entries.flatMap(({ id: subjectId, title, sharesCorrectedAt }): FoundNews[] => {
    const version = sharesCorrectedAt?.[member];
    return version && isRecent(version, models) ? [{ subjectId, title, became: 'SHARES_CORRECTED', version }] : [];
  });
};
