import type { ComponentChildren } from 'preact';
import type { Mutation } from '../../api/mutations';
import { Card, FoldedForm, ReasonField } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { isCoordinator, isViewer, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import type { Booking } from './booked.query';
import { canSayWhen, ExchangeInputs } from './exchanges';
import { useAssetVisit } from './asset-visit';

/** A keeper is a coordinator, or a custodian of the asset. Keepers hand the asset over and take it back. */
export const isKeeper = (visit: MemberVisit, { custodians }: Asset): boolean =>
  isCoordinator(visit) || custodians.some((custodian) => isViewer(visit.who, custodian));

/** Whether the viewer may decide on this booking. Keepers may, unless they act for the member that booked. */
export function decidesOn(visit: MemberVisit, asset: Asset, { enterprise }: Pick<Booking, 'enterprise'>): boolean {
  if (!isKeeper(visit, asset)) return false;
  const actsForBookingMember = visit.who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  return !actsForBookingMember;
}

/**
 * Shows keepers the bookings of the past week that count as missed, or that were cancelled late. If a keeper only
 * forgot to record a hand-over, they enter it here with its time. Otherwise they can excuse the member.
 */
export function Missed({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const { missed, released } = asset;
  // A booking was not collected if the member did not come, or if somebody else's late return displaced the booking.
  const uncollectedBookings = missed.nodes
    .filter((booking) => decidesOn(visit, asset, booking))
    .filter(({ displacement }) => !displacement?.cause || displacement.cause === 'LATE_RETURN');
  const noShows = uncollectedBookings.filter(({ displacement }) => !displacement);
  const lateReleases = released.nodes.filter(({ ending }) => ending?.late);
  const excusableBookings = [...noShows, ...lateReleases].filter(
    (booking) => !booking.excused && decidesOn(visit, asset, booking),
  );
  return (
    <>
      {!asset.retiredAt && canSayWhen(visit, asset) && (
        <Bookings bookings={uncollectedBookings} textsAt="equipment.missed" mutation="recordHandOver">
          <ExchangeInputs asset={asset} isLate />
        </Bookings>
      )}
      <Bookings bookings={excusableBookings} textsAt="equipment.excuse" mutation="excuseBooking">
        <ReasonField />
      </Bookings>
    </>
  );
}

interface BookingsProps {
  readonly bookings: Asset['missed']['nodes'];
  /** The prefix of the keys of the list's texts. */
  readonly textsAt: 'equipment.missed' | 'equipment.excuse';
  readonly mutation: Mutation;
  readonly children: ComponentChildren;
}

/** A list of bookings, each with the same folded form. */
function Bookings({ bookings, textsAt, mutation, children }: BookingsProps) {
  const { t, format } = useAssetVisit();
  if (bookings.length === 0) return null;
  return (
    <Card title={t(`${textsAt}.title`)} note={t(`${textsAt}.help`)}>
      {bookings.map(({ id, enterprise, excused, ...slot }) => (
        <FoldedForm
          title={joinWithCommas(
            format.name(enterprise),
            format.weekday(slot.start),
            format.span(slot),
            excused && t('equipment.excuse.done'),
          )}
          mutation={mutation}
          values={{ bookingId: id }}
          submit={t(`${textsAt}.submit`)}
        >
          {children}
        </FoldedForm>
      ))}
    </Card>
  );
}
