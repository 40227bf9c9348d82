import { union } from 'es-toolkit';
import { MenuForm, MenuFormWithReason, Table } from '../../components';
import { nameColumn } from '../../parts/members/member-column';
import { joinWithCommas } from '../../texts/join';
import { isCoordinator, isViewer, useVisit, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import type { Booking } from './booked.query';
import { ExchangeInputs } from './exchanges';
import { useAssetVisit } from './asset-visit';
import { describeSlot } from './times';
import { UseFields } from './use-fields';

/** A keeper is a coordinator, or a custodian of the asset. Keepers hand the asset over and take it back. */
export const isKeeper = (visit: MemberVisit, { custodians }: Asset): boolean =>
  isCoordinator(visit) || custodians.some((custodian) => isViewer(visit.who, custodian));

/** Whether the viewer may decide on this booking. Keepers may, unless they act for the member that booked. */
export function decidesOn(visit: MemberVisit, asset: Asset, { enterprise }: Pick<Booking, 'enterprise'>): boolean {
  if (!isKeeper(visit, asset)) return false;
  const actsForBookingMember = visit.who.me?.enterprises.some(({ id }) => id === enterprise?.id);
  return !actsForBookingMember;
}

/** Finds the bookings of the past week for which the viewer can still record a hand-over, or excuse the member. */
function findMissed(visit: MemberVisit, asset: Asset) {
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
  return { toHandOver: asset.retiredAt ? [] : uncollectedBookings, toExcuse: excusableBookings };
}

/** A longer list is folded, so that the coming bookings stay in view. */
const mostUnfoldedRows = 2;

/**
 * Shows keepers the bookings of the past week that count as missed, or that were cancelled late. If a keeper only
 * forgot to record a hand-over, they enter it here with its time. Otherwise they can excuse the member.
 */
export function Missed({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const { t } = visit;
  const { toHandOver, toExcuse } = findMissed(visit, asset);
  const rows = union(toHandOver, toExcuse);
  return (
    <Table
      id="missed"
      title={t('equipment.excuse.title')}
      note={toHandOver.length > 0 && t('equipment.missed.help')}
      outcome={rows.length > mostUnfoldedRows && t('equipment.missed.outcome', { count: rows.length })}
      rows={rows}
      empty={false}
      columns={{
        member: nameColumn(visit),
        time: {
          label: t('equipment.booking.time'),
          value: (booking) => describeSlot(visit, booking),
          note: ({ ending, excused }) =>
            joinWithCommas(
              t(ending?.late ? 'equipment.missed.cancelledLate' : 'equipment.missed.title'),
              excused && t('equipment.excuse.done'),
            ),
          place: 'full',
        },
      }}
      menu={(booking) => (
        <>
          {toHandOver.includes(booking) && <LateEntries asset={asset} booking={booking} />}
          {toExcuse.includes(booking) && <Excuse bookingId={booking.id} />}
        </>
      )}
    />
  );
}

/** Enters the whole use once the booked time is over, or only its hand-over. */
function LateEntries({ asset, booking }: AssetProps & { readonly booking: Asset['missed']['nodes'][number] }) {
  const { t, format } = useVisit();
  const { id: bookingId, enterprise, end } = booking;
  return (
    <>
      {end <= format.now && (
        <MenuForm
          title={t('equipment.missed.enterUse')}
          note={t('equipment.missed.enterUseHelp')}
          mutation="recordPastUse"
          values={{ assetId: asset.id, enterpriseId: enterprise?.id, bookingId }}
        >
          <UseFields asset={asset} times={booking} />
        </MenuForm>
      )}
      <MenuForm title={t('equipment.missed.submit')} mutation="recordHandOver" values={{ bookingId }}>
        <ExchangeInputs asset={asset} booking={booking} isHandOver isMissed />
      </MenuForm>
    </>
  );
}

function Excuse({ bookingId }: { readonly bookingId: string }) {
  const { t } = useVisit();
  return (
    <MenuFormWithReason
      title={t('equipment.excuse.submit')}
      note={t('equipment.excuse.help')}
      mutation="excuseBooking"
      values={{ bookingId }}
    />
  );
}
