// Tells those who signed the statutes that a proposed consortium was called off, or has a new deadline.
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

export const newsOfConsortia: FindNews = async (member, models) => {
  const { entries } = await models.consortia.newest(wholeList);
  const signed = entries.filter(({ signatures }) => signatures.some(({ enterpriseId }) => enterpriseId === member));
  return signed.flatMap(({ id: subjectId, title, calledOffAt, movedAt, registrationDueAt: dueAt }): FoundNews[] => {
    if (calledOffAt) return isRecent(calledOffAt, models) ? [{ subjectId, title, became: 'CANCELLED' }] : [];
    const isMoved = movedAt !== undefined && isRecent(movedAt, models);
    return isMoved ? [{ subjectId, title, became: 'REGISTRATION_MOVED', version: movedAt, dueAt }] : [];
  });
};
