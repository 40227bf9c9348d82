// Shows a member what the whole group achieved in the last finished quarters. `saved` is the proven saving, and
// `softSaved` the estimated one. `participants` and `kept` (commitments) are ratios: `k` out of `n`. The API leaves out
// a figure that would reveal a single member's business.
import { uniq } from 'es-toolkit';
import { graphql } from '../../api/graphql';
import { nameQuarter, Stat, Stats } from '../../components';
import { joinWithDots } from '../../texts/join';
import { lastMomentBefore } from '../../texts/moments';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query GroupFigures {
    groupResults {
      startsAt
      endsAt
      hasEarlierActions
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

/** Says that there are no figures yet, and names the last day of the current quarter. */
function announceFigures({ t, format }: MemberVisit) {
  const [year, month] = format.field(format.now).split('-');
  const quarterEnd = ['03-31', '06-30', '09-30', '12-31'][Math.ceil(Number(month) / 3) - 1];
  return <small>{t('home.group.notYet', { day: format.day(format.noonOf(`${year}-${quarterEnd}`)) })}</small>;
}

/** What the whole group achieved, for a member's Home. */
export async function loadGroupFigures(visit: MemberVisit) {
  const { t, format, query } = visit;
  const { groupResults } = await query(document, {});
  if (!groupResults) return announceFigures(visit);
  const { startsAt, endsAt, hasEarlierActions, saved, softSaved, participants, kept } = groupResults;
  const saving = saved ?? softSaved;
  if (!(saving ?? participants ?? kept)) return announceFigures(visit);
  const quarters = uniq([startsAt, lastMomentBefore(endsAt)].map((at) => nameQuarter(visit, at)));
  return (
    <Stats>
      <Stat
        label={t('home.group.title', { period: quarters.join(' – ') })}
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
        <small>
          {hasEarlierActions && t('home.group.recordedLater')} {t('home.group.leftOut')}
        </small>
      </Stat>
    </Stats>
  );
}
