import { maySend } from '../../../api/mutations';
import { FormWithReason, Notice } from '../../../components';
import type { OfPurchase } from './data';
import { useMemberVisit } from '../../../visit';

/** The officers who do not take part in the award because of a conflict of interest. Another officer can end this. */
export function Conflicts({ purchase }: OfPurchase) {
  const { t, format, who } = useMemberVisit();
  return purchase.conflictsOfInterest.map(({ person }) => (
    <>
      <Notice>{t('purchase.conflict.notice', { name: format.name(person) })}</Notice>
      {person && person.id !== who.me?.person?.id && maySend(purchase, 'endConflictOfInterest') && (
        <FormWithReason
          title={t('purchase.conflict.withdraw')}
          mutation="endConflictOfInterest"
          values={{ purchaseId: purchase.id, personId: person.id }}
        />
      )}
    </>
  ));
}
