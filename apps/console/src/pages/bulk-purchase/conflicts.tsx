import { maySend } from '../../api/mutations';
import { MutationForm, ReasonField } from '../../forms';
import type { MemberVisit } from '../../visit';
import type { StaffPurchase } from './staff.query';

interface ConflictsProps {
  readonly visit: MemberVisit;
  readonly purchase: StaffPurchase;
}

/** The officers who do not take part in the award because of a conflict of interest. Another officer can end this. */
export const Conflicts = ({ visit: { t, who }, purchase }: ConflictsProps) => (
  <>
    {purchase.conflictsOfInterest.map(({ person }) => (
      <section>
        <p>{t('purchase.conflict.notice', { name: person?.name ?? t('common.erasedName') })}</p>
        {person && person.id !== who.me?.person?.id && maySend(purchase, 'endConflictOfInterest') && (
          <details class="plain">
            <summary>{t('purchase.conflict.withdraw')}</summary>
            <MutationForm
              mutation="endConflictOfInterest"
              values={{ purchaseId: purchase.id, personId: person.id }}
              class="line"
            >
              <ReasonField />
              <button>{t('common.save')}</button>
            </MutationForm>
          </details>
        )}
      </section>
    ))}
  </>
);
