import type { ComponentChildren } from 'preact';
import type { Mutation } from '../../api/mutations';
import { Card, FoldedForm, ReasonField } from '../../components';
import { joinWithCommas } from '../../texts/join';
import { isCoordinator } from '../../visit';
import type { Asset } from './asset.query';
import { canSayWhen, ExchangeInputs } from './exchanges';
import { useAssetVisit } from './asset-visit';

interface MissedProps {
  readonly asset: Pick<Asset, 'missed' | 'released' | 'retiredAt' | 'custodians' | 'meterUnit' | 'timeZone'>;
}

/**
 * The bookings since last week that count as missed or as given back late, for the people who hand the asset over. If
 * they only forgot to record a hand-over, they enter it here with its time. Otherwise they can excuse the member, unless
 * they act for it.
 */
export function Missed({ asset }: MissedProps) {
  const visit = useAssetVisit();
  const { who } = visit;
  const { missed, released } = asset;
  if (!isCoordinator(visit) && !asset.custodians.some(({ id }) => id === who.me?.person?.id)) return null;
  const viewerFirms = new Set(who.me?.enterprises.map(({ id }) => id));
  const toExcuse = [...missed.nodes, ...released.nodes.filter(({ ending }) => ending?.late)].filter(
    ({ excused, enterprise }) => !excused && enterprise && !viewerFirms.has(enterprise.id),
  );
  return (
    <>
      {!asset.retiredAt && canSayWhen(visit, asset) && (
        <Bookings all={missed.nodes} textsAt="equipment.missed" mutation="recordHandOver">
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
