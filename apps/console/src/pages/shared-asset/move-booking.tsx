import { MenuForm, SignedPaperInput } from '../../components';
import { useAssetVisit } from './asset-visit';
import type { AssetProps } from './asset.query';
import type { Booking } from './booked.query';
import { SlotFields } from './slot-fields';

interface MoveProps extends AssetProps {
  readonly booking: Booking;
  /** Whether an officer enters the move from the member's signed paper. */
  readonly isOnPaper?: boolean;
}

/**
 * The form that moves a booking that has not begun. A place on the waiting list is for one fixed time, and can't be
 * moved.
 */
export function MoveBooking({ asset, booking, isOnPaper }: MoveProps) {
  const { t, format } = useAssetVisit();
  if (booking.status === 'WAITLISTED' || booking.start <= format.now) return null;
  const needsApproval = asset.rules.approval === 'REQUIRED';
  // The move replaces this booking with a new one, so the purpose has to be sent again. The form that shortens a
  // booking has the same mutation, and `change` tells the two forms apart.
  const values = { bookingId: booking.id, purpose: booking.purpose ?? undefined, change: 'move' };
  return (
    <MenuForm
      title={t('mend.moveDate')}
      mutation="changeBooking"
      values={values}
      submit={t('equipment.booking.submitMove')}
      done={isOnPaper ? t('equipment.booking.moveEntered') : undefined}
    >
      <SlotFields asset={asset} slot={booking} />
      {needsApproval && <small>{t('equipment.booking.moveNeedsApproval')}</small>}
      {isOnPaper && <SignedPaperInput />}
    </MenuForm>
  );
}
