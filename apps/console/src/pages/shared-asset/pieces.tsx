// Shared equipment can consist of several equal pieces, such as 20 tables, of which a member books some. These are the
// fields and texts for that number. None of them is shown for a single machine.
import { Input, MenuForm, SignedPaperInput } from '../../components';
import { readText } from '../../forms/form-text';
import type { Visit } from '../../visit';
import { useAssetVisit } from './asset-visit';
import type { Asset, AssetProps } from './asset.query';
import type { Booking } from './booked.query';

export const hasPieces = ({ rules }: Pick<Asset, 'rules'>): boolean => (rules.pieces ?? 1) > 1;

/** "12 pieces", or nothing for the booking of a single machine. */
export const describePieces = ({ t }: Visit, { pieces }: { readonly pieces?: number | null }) =>
  pieces ? t('equipment.pieces.count', { pieces }) : undefined;

/** Returns null for an empty or invalid number, which saving the form refuses. */
export function readPieces(form: FormData, { format }: Pick<Visit, 'format'>): number | null {
  const pieces = Number(format.read(readText(form, 'pieces'), {}));
  return Number.isInteger(pieces) && pieces >= 1 && pieces <= mostPieces ? pieces : null;
}

/** The API's limit. */
const mostPieces = 10_000;

interface PiecesProps extends AssetProps {
  readonly value?: number | null | undefined;
  /** Set for a use that is over. The hint that other members see the number is then left out. */
  readonly isPast?: boolean;
}

export function PiecesInput({ asset, value, isPast }: PiecesProps) {
  const { t } = useAssetVisit();
  if (!hasPieces(asset) && !value) return null;
  const hint = isPast ? undefined : t('equipment.pieces.othersSee');
  return (
    <Input name="pieces" label={t('equipment.pieces.howMany')} hint={hint} value={value} inputMode="numeric" required />
  );
}

/**
 * The form that changes the number of pieces of a booking that has not begun. Moving and shortening a booking use the
 * same mutation, so the hidden field `change` says which form was sent.
 * @param isOnPaper set if an officer enters the change from a document that the member has signed
 */
export function ChangePieces({
  asset,
  booking,
  isOnPaper,
}: AssetProps & { readonly booking: Booking; readonly isOnPaper?: boolean }) {
  const { t, format } = useAssetVisit();
  const { id: bookingId, start, end, status, purpose, pieces } = booking;
  if (!hasPieces(asset) || status === 'WAITLISTED' || start <= format.now) return null;
  return (
    <MenuForm
      title={t('equipment.pieces.change')}
      mutation="changeBooking"
      values={{
        bookingId,
        start,
        end,
        purpose: purpose ?? undefined,
        change: 'pieces',
        bookedPieces: String(pieces ?? 1),
      }}
      submit={t('common.save')}
      done={t(isOnPaper ? 'equipment.booking.moveEntered' : 'equipment.pieces.saved')}
    >
      <PiecesInput asset={asset} value={pieces ?? 1} />
      {asset.rules.approval === 'REQUIRED' && <small>{t('equipment.pieces.moreNeedApproval')}</small>}
      {isOnPaper && <SignedPaperInput />}
    </MenuForm>
  );
}
