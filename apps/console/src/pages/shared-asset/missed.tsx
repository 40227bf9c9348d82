import type { ComponentChildren } from 'preact';
import type { Mutation } from '../../api/mutations';
import { Card, FoldedForm, ReasonField } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { isCoordinator, isViewer, type MemberVisit } from '../../visit';
import type { Asset, AssetProps } from './asset.query';
import type { Booking } from './booked.query';
import { canSayWhen, ExchangeInputs } from './exchanges';
import { useAssetVisit } from './asset-visit';

export const isKeeper = (visit: MemberVisit, { custodians }: Asset): boolean =>
  isCoordinator(visit) || custodians.some((custodian) => isViewer(visit.who, custodian));

/** Custodians and coordinators decide on a booking, unless they act for its member. */
export const decidesOn = (visit: MemberVisit, asset: Asset, { enterprise }: Pick<Booking, 'enterprise'>): boolean =>
  isKeeper(visit, asset) && !visit.who.me?.enterprises.some(({ id }) => id === enterprise?.id);

/**
 * The bookings since last week that count as missed or as given back late, for the people who hand the asset over. If
 * they only forgot to record a hand-over, they enter it here with its time. Otherwise they can excuse the member.
 */
export function Missed({ asset }: AssetProps) {
  const visit = useAssetVisit();
  const { missed, released } = asset;
  const notCollected = missed.nodes.filter(
    (one) => decidesOn(visit, asset, one) && (one.displacement?.cause ?? 'LATE_RETURN') === 'LATE_RETURN',
  );
  const toExcuse = [
    ...notCollected.filter(({ displacement }) => !displacement),
    ...released.nodes.filter(({ ending }) => ending?.late),
  ].filter((one) => !one.excused && decidesOn(visit, asset, one));
  return (
    <>
      {!asset.retiredAt && canSayWhen(visit, asset) && (
        <Bookings all={notCollected} textsAt="equipment.missed" mutation="recordHandOver">
          <ExchangeInputs asset={asset} isLate />
        </Bookings>
      )}
      <Bookings all={toExcuse} textsAt="equipment.excuse" mutation="excuseBooking">
        <ReasonField />
      </Bookings>
    </>
  );
}

interface BookingsProps {
  readonly all: Asset['missed']['nodes'];
  readonly textsAt: 'equipment.missed' | 'equipment.excuse';
  readonly mutation: Mutation;
  readonly children: ComponentChildren;
}

/** A list of bookings, each with the same folded form. */
function Bookings({ all, textsAt, mutation, children }: BookingsProps) {
  const { t, format } = useAssetVisit();
  if (all.length === 0) return null;
  return (
    <Card title={t(`${textsAt}.title`)} note={t(`${textsAt}.help`)}>
      {all.map(({ id, enterprise, excused, ...booked }) => (
        <FoldedForm
          title={joinWithCommas(
            format.name(enterprise),
            format.weekday(booked.start),
            format.span(booked),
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
