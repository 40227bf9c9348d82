// Past joint actions count in the results only once they are approved. Until then, a notice says what they will add,
// and who has to approve them. `saved` is the proven saving, and `softSaved` the estimated one.
import { uniq } from 'es-toolkit';
import { withQuery } from '../../address/with-query';
import { graphql, type ResultField } from '../../api/graphql';
import { unlessWithheld } from '../../api/withheld';
import { Notice } from '../../components';
import { uses } from '../../components/shell/sections';
import { isViewer, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';
import { moneyFields } from '../joint-actions/summary';
import { isAboveZero, isBelowZero, isZero, negate } from '../money/amounts';
import { nameSome } from '../tasks/approvers';
import { describeSaving, hasEstimate, isOnlyEstimated } from './estimate';
import { noFirm } from '../../address/no-firm';

const document = graphql(
  `
    query WaitingResults {
      waitingResults {
        saved {
          ...MoneyFields
        }
        softSaved {
          ...MoneyFields
        }
        memberCount
        actions
        firstHappenedAt
        lastHappenedAt
        approvals {
          isLast
          persons {
            id
            name
          }
        }
      }
    }
  `,
  [moneyFields],
);
type Waiting = ResultField<typeof document, 'waitingResults'>;

/** Leads to the results of the calendar years that these days span. */
export function linkToResultsOf(visit: MemberVisit, days: readonly string[]): string {
  const years = days.map((day) => visit.format.year(day)).sort();
  return withQuery(visit.linkAs(noFirm, 'results'), { from: `${years[0]}-01-01`, until: `${years.at(-1)}-12-31` });
}

/** Returns null if nothing waits, or if the viewer may not see it. */
export async function loadWaitingResults(visit: MemberVisit) {
  if (!keepsBooks(visit) || !uses(visit, 'recorded')) return null;
  const data = await visit.query(document);
  const waiting = unlessWithheld(() => data.waitingResults);
  return waiting?.approvals.length ? waiting : null;
}

export async function loadProvisionalResults(visit: MemberVisit) {
  const waiting = await loadWaitingResults(visit);
  return waiting && <ProvisionalResults of={waiting} />;
}

/**
 * Returns words such as "once Bea approves". Any of an approval's `persons` can give it. Unless it `isLast`, a third
 * person has to approve after them.
 */
function describeCondition(visit: MemberVisit, { approvals }: Waiting): string {
  const { t, format, who } = visit;
  const isViewersTurn = approvals.every(
    ({ persons, isLast }) => isLast && persons.some((person) => isViewer(who, person)),
  );
  if (isViewersTurn) return t('results.provisional.onceYouApprove');
  const names = uniq(approvals.map(({ persons }) => nameSome(visit, persons)).filter(Boolean));
  if (approvals.some(({ persons, isLast }) => persons.length === 0 || !isLast))
    names.push(t('results.provisional.thirdPerson'));
  return t('results.provisional.onceApproved', { names: format.list(names), count: names.length });
}

/**
 * Chooses the sentence for no saving, a saving, a saving beside a loss, or a loss, which is written without its sign.
 */
function describeFigures(visit: MemberVisit, waiting: Waiting): string {
  const { t, format } = visit;
  const values = { count: waiting.memberCount, condition: describeCondition(visit, waiting) };
  if (isZero(waiting.saved) && !hasEstimate(waiting)) return t('results.provisional.tookPart', values);
  const describe = (savings: Pick<Waiting, 'saved' | 'softSaved'>) =>
    isOnlyEstimated(savings) ? format.money(savings.softSaved) : describeSaving(visit, savings);
  const amounts = [waiting.saved, waiting.softSaved];
  if (!amounts.some(isBelowZero)) return t('results.provisional.saved', { ...values, amount: describe(waiting) });
  if (amounts.some(isAboveZero)) return t('results.provisional.mixed', { ...values, amount: describe(waiting) });
  const loss = { saved: negate(waiting.saved), softSaved: negate(waiting.softSaved) };
  return t('results.provisional.lost', { ...values, amount: describe(loss) });
}

export function ProvisionalResults({ of: waiting }: { readonly of: Waiting }) {
  const visit = useMemberVisit();
  const { t, linkAs, who, address } = visit;
  const { actions: count, firstHappenedAt, lastHappenedAt, approvals } = waiting;
  if (!firstHappenedAt || !lastHappenedAt) return null;
  const years = uniq([firstHappenedAt, lastHappenedAt].map((day) => visit.format.year(day))).join('–');
  const mayApprove = approvals.some(({ persons }) => persons.some((person) => isViewer(who, person)));
  const href = linkAs(noFirm, mayApprove ? 'tasks' : 'recorded');
  return (
    <div class="no-print">
      <Notice tone="wait" title={describeFigures(visit, waiting)}>
        {t('results.provisional.source', { count, years, isEstimate: String(isOnlyEstimated(waiting)) })}{' '}
        {href !== address.pathname && <a href={href}>{t('results.provisional.open')}</a>}
      </Notice>
    </div>
  );
}
