import { maySend } from '../../../api/mutations';
import { MenuFormWithReason, Notice } from '../../../components';
import type { OfPurchase } from './data';
import { useMemberVisit } from '../../../visit';

/**
 * Shows a notice for each officer who is barred from choosing the supplier because of a conflict of interest. Another
 * officer gets a form that declares the conflict ended.
 */
export function Conflicts({ purchase }: OfPurchase) {
  const { t, format, who } = useMemberVisit();
  return purchase.conflictsOfInterest.map(({ person }) => (
    <>
      <Notice>{t('purchase.conflict.notice', { name: format.name(person) })}</Notice>
      {person && person.id !== who.me?.person?.id && maySend(purchase, 'endConflictOfInterest') && (
        <MenuFormWithReason
          title={t('frame.mendingTitle', { way: t('purchase.conflict.withdraw'), name: format.name(person) })}
          submit={t('purchase.conflict.withdraw')}
          mutation="endConflictOfInterest"
          values={{ purchaseId: purchase.id, personId: person.id }}
        />
      )}
    </>
  ));
}
