import { Checkbox, Hidden, Stack } from '../../../components';
import { Send } from '../../../parts/members/send';
import { nameOfBook, useMemberVisit } from '../../../visit';
import type { OfPurchase } from '../staff/data';

/**
 * Lists the suppliers that have not been told of the moved deadline for bids, each with a message to send. The officer
 * ticks the suppliers that were told. The message contains no link to bid.
 */
export function TellDeadline({ purchase: { tender, title } }: OfPurchase) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  if (!tender) return null;
  const time = format.dayAndTime(tender.closesAt);
  const text = t('tender.move.message', { association: nameOfBook(visit), title, time });
  const uninformedSuppliers = tender.invited.filter(({ isUntold }) => isUntold);
  return (
    <>
      <Hidden values={{ closesAt: tender.closesAt }} />
      {uninformedSuppliers.map(({ supplier, isReachable, ...contacts }) => (
        <Stack>
          <Checkbox name="supplierIds" value={supplier?.id ?? ''} checked={!isReachable}>
            {format.name(supplier)}
          </Checkbox>
          <small>{t(isReachable ? 'tender.move.messageWaits' : 'tender.move.unreachable')}</small>
          <Send to={contacts} text={text} subject={title} isInRow />
        </Stack>
      ))}
    </>
  );
}
