// Tells a member that it was given a quality mark, that its licence was suspended or withdrawn, or that a mark
// for which it applied was called off. A quality mark is a label that members may put on their goods under a licence.
// In each piece of news, `became` names what happened. `version` is the time of a change, so each change is told once.
import { flatMapAsync } from 'es-toolkit';
import { wholeList } from '@jointly/read-models';
import { isRecent, type FindNews, type FoundNews } from '../../joint-actions/news';

export const newsOfMarks: FindNews = async (enterpriseId, models) =>
  flatMapAsync((await models.qualityMarks.marks(wholeList)).entries, async (mark): Promise<FoundNews[]> => {
    const { id: subjectId, title, calledOffAt = null, applicantIds = [] } = mark;
    if (isRecent(calledOffAt, models) && applicantIds.includes(enterpriseId))
      return [{ subjectId, title, became: 'CANCELLED' }];
    const [holder] = await models.qualityMarks.holdersAmong(subjectId, [enterpriseId]);
    const latestLicence = holder?.licences.at(-1);
    if (!latestLicence) return [];
    const { standing, endsAt } = latestLicence;
    const changedAt = latestLicence.editedAt ?? latestLicence.decidedAt;
    if (!isRecent(changedAt, models)) return [];
    if (standing === 'GIVEN_UP' || standing === 'EXPIRED') return [];
    return [
      { subjectId, title, became: `MARK_${standing}` as const, version: changedAt, at: changedAt, dueAt: endsAt },
    ];
  });
