import { graphql } from '../../api/graphql';
import { Stat, Stats } from '../../components';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query GroupFigures {
    groupResults {
      startsAt
      endsAt
      saved {
        amount
        currency
      }
      softSaved {
        amount
        currency
      }
      participants {
        k
        n
      }
      kept {
        k
        n
      }
    }
  }
`);

/** What the whole group achieved, for a member's Home. Returns null while no finished quarter has anything to show. */
export async function loadGroupFigures({ t, format, query }: MemberVisit) {
  const { groupResults } = await query(document, {});
  if (!groupResults) return null;
  const { startsAt, endsAt, saved, softSaved, participants, kept } = groupResults;
  const saving = saved ?? softSaved;
  if (!(saving ?? participants ?? kept)) return null;
  const lastMoment = lastMomentBefore(endsAt);
  return (
    <Stats>
      <Stat
        label={t('home.group.title', { first: format.monthAndYear(startsAt), last: format.monthAndYear(lastMoment) })}
        value={saving ?? '–'}
        unit={
          saving
            ? t('home.group.saved', { currency: saving.currency, isEstimate: String(!saved) })
            : t('home.group.noSaving')
        }
        note={joinWithDots(
          saved && softSaved && t('results.plusEstimated', { amount: format.exact(softSaved) }),
          participants && t('home.group.tookPart', participants),
          kept && t('home.group.kept', kept),
        )}
      >
        <small>{t('home.group.leftOut')}</small>
      </Stat>
    </Stats>
  );
}
