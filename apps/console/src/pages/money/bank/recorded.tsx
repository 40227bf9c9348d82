// What earlier entries say about a row in the preview of a bank's list.
import { UpdateButton } from '../../../parts/lists/fields';
import type { TakenRow } from '../../../parts/lists/list-preview';
import { useVisit } from '../../../visit';
import { Related } from '../payments/doubts';
import type { Match } from './bank.query';

/** Whether a match rests only on an earlier entry with the same words, which any member may write. */
export const isOnlyRemembered = ({ doubts }: Match): boolean => doubts.includes('REMEMBERED_PAYER');

/** Shows the entry that records a row. Two payments can look the same, so the person can have the row offered. */
export function Recorded({ row: { value, place } }: { readonly row: TakenRow<Match> }) {
  const { t } = useVisit();
  return (
    <>
      <Related as="recorded" to={value.repeats} />
      {value.repeats?.kind !== 'OPENING' && (
        <UpdateButton says={{ [`answer.NEW_PAYMENT:${place}`]: 'YES' }}>{t('money.bank.isNew')}</UpdateButton>
      )}
    </>
  );
}
