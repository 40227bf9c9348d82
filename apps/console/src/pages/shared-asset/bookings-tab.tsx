import { Columns, Stack } from '../../components';
import { isStaff, isCoordinator } from '../../visit';
import { Contribution } from '../../parts/funding/contribution';
import { Gain, provenSaving } from '../../parts/money/gain';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import type { AssetData, AssetProps } from './asset.query';
import { Booked, comingBookings, Displaced } from './booked';
import { Days } from './days';
import { Downtime } from './downtime';
import { HandOversAndReturns } from './exchanges';
import { Figures, statementOf } from './finances';
import { Missed } from './missed';
import { ChooseMember, memberIn, membersToBookFor, WaitingOnPaper } from './on-behalf';
import { AssetSteps } from './steps';
import { Prices } from './tariff';

interface BookingsTabProps extends AssetProps {
  readonly data: AssetData;
  /** The time from which days are shown, and how many weeks after now that is. */
  readonly from: string;
  readonly later: number;
}

/** The bookings and free times of an asset. Officers also see its figures, and a member what it saved. */
export async function bookingsTab({ data, from, later, ...props }: BookingsTabProps) {
  const { visit, asset } = props;
  const { t, firm } = visit;
  const [members, bookings, statement] = await Promise.all([
    membersToBookFor(visit),
    comingBookings(props),
    isStaff(visit) ? statementOf(props) : undefined,
  ]);
  const chosen = memberIn({ visit, members });
  const main = (
    <>
      <HandOversAndReturns {...props} toDo={data.me?.toDo ?? []} />
      <Missed {...props} />
      <RejectedPapers visit={visit} of={asset} />
      {isCoordinator(visit) && <WaitingOnPaper {...props} toDecide={data.proposals ?? []} />}
      <Booked {...props} bookings={bookings} />
      <Displaced visit={visit} bookings={bookings} />
      {!asset.retiredAt && isCoordinator(visit) && <ChooseMember visit={visit} members={members} />}
      {!asset.retiredAt && (
        <Days
          {...props}
          from={from}
          later={later}
          firm={chosen ?? firm}
          isOnPaper={chosen !== undefined && chosen.id !== firm?.id}
        />
      )}
    </>
  );
  const aside = (
    <>
      {firm && asset.fundings.at(-1)?.outcome === null && <Contribution firm={firm} action={asset} />}
      {firm && (
        <Gain
          of={provenSaving(data.savings)?.realised}
          title={t('equipment.youSaved')}
          comparison="equipment.comparison"
        />
      )}
      <Prices asset={asset} />
      <Downtime {...props} />
      <AssetSteps {...props} also={['correctUse']} />
    </>
  );
  if (!isStaff(visit)) return [main, aside];
  return (
    <>
      {statement && <Figures statement={statement} />}
      <Columns hasAside>
        <Stack>{main}</Stack>
        <Stack>{aside}</Stack>
      </Columns>
    </>
  );
}
