// Tells a member that it was given a quality mark, that its licence was suspended or withdrawn, or that a mark
// for which it applied was called off.
import { flatMapAsync } from 'es-toolkit';
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

export const newsOfMarks: FindNews = async (enterpriseId, models) =>
  flatMapAsync((await models.qualityMarks.marks(wholeList)).entries, async (mark): Promise<FoundNews[]> => {
    const { id: subjectId, title, calledOffAt = null, applicantIds = [] } = mark;
    if (isRecent(calledOffAt, models) && applicantIds.includes(enterpriseId))
      return [{ subjectId, title, became: 'CANCELLED' }];
    const [holder] = await models.qualityMarks.holdersAmong(subjectId, [enterpriseId]);
    const licence = holder?.licences.at(-1);
    if (!licence) return [];
    const { standing, endsAt: dueAt } = licence;
    const at = licence.editedAt ?? licence.decidedAt;
    if (!isRecent(at, models) || standing === 'GIVEN_UP' || standing === 'EXPIRED') return [];
    return [{ subjectId, title, became: `MARK_${standing}` as const, version: at, at, dueAt }];
  });
