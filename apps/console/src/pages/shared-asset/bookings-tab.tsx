import { Columns, Stack } from '../../components';
import { isOpen } from '../../parts/funding/steps';
import { isStaff, isCoordinator, VisitContext, type MemberVisit } from '../../visit';
import { Contribution } from '../../parts/funding/contribution';
import { ChangedBills, loadBillChanges } from '../../parts/money/bill-changes';
import { Gain, realisedGain } from '../../parts/money/gain';
import { RejectedPapers } from '../../parts/approvals/rejected-papers';
import type { AssetData, Asset } from './asset.query';
import { Booked, loadComingBookings, Displaced } from './booked';
import { Days } from './days';
import { Downtime } from './downtime';
import { NextExchange } from './exchanges';
import { Figures, loadStatement } from './finances';
import { Missed } from './missed';
import { ChooseMember, findChosenMember, loadMembersToBookFor, WaitingOnPaper } from './on-behalf';
import { Prices } from './prices';
import { RecurringBooking } from './recurring';
import { comingRuns } from './runs';
import { findAuditedPeriod } from '../../components/shell/sections';
import { offerToDecline } from '../../parts/funding/decline';

interface TabOptions {
  readonly data: AssetData;
  /** The time from which days are shown. */
  readonly from: string;
  /** The number of weeks from now to `from`. */
  readonly later: number;
}

/**
 * Renders the tab with an asset's bookings and free times. Officers also see the asset's figures, and a member sees
 * what it saved.
 */
export async function bookingsTab(visit: MemberVisit, asset: Asset, { data, from, later }: TabOptions) {
  const { t, firm } = visit;
  const [members, bookings, statement, billChanges] = await Promise.all([
    loadMembersToBookFor(visit),
    loadComingBookings(visit, asset),
    isStaff(visit) ? loadStatement(visit, asset) : undefined,
    loadBillChanges(visit, asset.id, firm?.id),
  ]);
  const chosenMember = findChosenMember(visit, members);
  // A coordinator who books for another member needs that member's signed paper.
  const booksForOtherMember = chosenMember !== undefined && chosenMember.id !== firm?.id;
  const isTaxed =
    asset.hireBaselines.some((hire) => hire.includedTaxRate) || asset.tariffs.some(({ taxRate }) => Number(taxRate));
  const toDo = data.me?.toDo ?? [];
  const main = (
    <>
      <Downtime asset={asset} />
      <NextExchange asset={asset} toDo={toDo} />
      {/* This passes on the visit with the asset's time zone, in place of the association's. */}
      <VisitContext.Provider value={visit}>
        <RejectedPapers of={asset} />
      </VisitContext.Provider>
      {isCoordinator(visit) && <WaitingOnPaper asset={asset} toDecide={data.proposals ?? []} />}
      <Booked asset={asset} bookings={bookings} toDo={toDo} />
      <Displaced bookings={bookings} />
      <Missed asset={asset} />
    </>
  );
  const aside = (
    <>
      {await comingRuns(visit, asset)}
      {!asset.retiredAt && isCoordinator(visit) && <ChooseMember members={members} />}
      {!asset.retiredAt && !findAuditedPeriod(visit) && (
        <Days asset={asset} from={from} later={later} firm={chosenMember ?? firm} isOnPaper={booksForOtherMember} />
      )}
      {firm && isOpen(asset) && <Contribution firm={firm} action={asset} />}
      {isOpen(asset) && (await offerToDecline(visit, firm, asset))}
      {firm && (
        <Gain
          of={realisedGain(asset.results)}
          title={t('common.youSaved')}
          comparison="equipment.comparison"
          note={isTaxed ? t('equipment.bothWithoutTax') : undefined}
        />
      )}
      <ChangedBills of={billChanges} />
      <Prices asset={asset} />
      <RecurringBooking asset={asset} />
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
