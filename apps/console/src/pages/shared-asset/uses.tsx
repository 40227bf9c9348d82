// The tab that lists the joint runs and past uses of a shared asset. A member sees only its own uses. Keepers, who are
// the asset's custodians and the coordinators, also get a table of the disputed uses.
import { EmptyState, isOpened, loadPage, Table, type TableColumns } from '../../components';
import { nameColumn } from '../../parts/members/member-column';
import { membersByName } from '../../parts/pickers/members-by-name';
import { joinWithDots } from '../../texts/join';
import { isCoordinator, type MemberVisit } from '../../visit';
import type { Asset, AssetData } from './asset.query';
import { EnterLogbook } from './logbook-form';
import { isKeeper } from './missed';
import { WaitingOnPaper } from './on-behalf';
import { runsSection } from './runs';
import { EnterPastUse, getActualTimes, UpholdButton, UseEntries } from './use-forms';
import { disputedUsesDocument, usesDocument, type Use } from './uses.query';

/** Loads a page of uses, the latest first. The API lists them the other way round, so its pages are read backwards. */
const loadUses = (visit: MemberVisit, { id }: Asset) =>
  loadPage(visit, async ({ first: last, after: before }) => {
    const page = (await visit.query(usesDocument, { id, last, before })).sharedAsset?.bookings;
    if (!page) return undefined;
    const { hasPreviousPage: hasNextPage, startCursor: endCursor } = page.pageInfo;
    return { nodes: page.nodes.toReversed(), pageInfo: { hasNextPage, endCursor } };
  });

/**
 * Says how a use was recorded: from the logbook, automatically as it was booked, or at a hand-over. For a booking that
 * was excused, it says that instead.
 */
function describeOrigin({ t }: MemberVisit, { excused, enteredAt, isConfirmedByLogbook, handOver }: Use): string {
  if (excused) return t('memberRecord.results.EXCUSED');
  if (isConfirmedByLogbook) return t('equipment.uses.origins.confirmed');
  if (enteredAt) return t('equipment.uses.origins.logbook');
  return t(handOver?.isAsBooked ? 'equipment.uses.origins.asBooked' : 'equipment.uses.origins.handOver');
}

/**
 * Describes a member's dispute of a use, with the member's reason. Once the record was found right (`upheldAt`), it
 * quotes the keeper's answer instead.
 */
function describeDispute({ t }: MemberVisit, { dispute }: Use): string | undefined {
  if (!dispute) return undefined;
  const words = (dispute.upheldAt ? dispute.answer : dispute.reason) ?? '–';
  return t(dispute.upheldAt ? 'equipment.uses.upheld' : 'equipment.uses.disputed', { words });
}

function listColumns(visit: MemberVisit, rows: readonly Use[]): TableColumns<Use> {
  const { t, format, firm } = visit;
  return {
    time: {
      label: t('equipment.booking.time'),
      value: (use) => ({ at: getActualTimes(use).start }),
      cell: (use) => format.day(getActualTimes(use).start),
      note: (use) => format.span(getActualTimes(use)),
    },
    member: rows.some(({ enterprise }) => enterprise?.id !== firm?.id) && nameColumn(visit),
    pieces: rows.some((row) => row.pieces) && { label: t('change.field.pieces'), value: ({ pieces }) => pieces ?? 1 },
    origin: {
      label: t('equipment.uses.origin'),
      value: (use) => describeOrigin(visit, use),
      note: (use) => describeDispute(visit, use),
    },
    bill: {
      label: t('funding.cost'),
      value: ({ bill }) => bill?.amount,
      note: ({ bill }) =>
        joinWithDots(
          bill?.tax && t('equipment.tax.included', { tax: format.money(bill.tax) }),
          bill?.replaced && t('equipment.uses.formerBill', { bill: format.money(bill.replaced) }),
        ),
      place: 'key',
    },
  };
}

export async function usesTab(visit: MemberVisit, asset: Asset, { data }: { readonly data: AssetData }) {
  const { t, query } = visit;
  const isEntering = isOpened(visit, 'recordPastUse') || isOpened(visit, 'recordPastUses');
  const [uses, disputeData, members] = await Promise.all([
    loadUses(visit, asset),
    isKeeper(visit, asset) ? query(disputedUsesDocument, { id: asset.id }) : undefined,
    isKeeper(visit, asset) && isEntering ? membersByName(visit) : [],
  ]);
  const disputedUses = disputeData?.sharedAsset?.disputedUses ?? [];
  const hasMenus = isKeeper(visit, asset) || visit.firm !== undefined;
  const menu = hasMenus && ((use: Use) => <UseEntries asset={asset} use={use} members={members} />);
  return (
    <>
      {isCoordinator(visit) && <WaitingOnPaper asset={asset} toDecide={data.proposals ?? []} />}
      {disputedUses.length > 0 && (
        <Table
          id="disputed"
          title={t('equipment.uses.disputedTitle')}
          note={t('equipment.uses.disputedHelp')}
          rows={disputedUses}
          columns={{
            ...listColumns(visit, disputedUses),
            step: {
              label: t('common.nextStep'),
              cell: (use: Use) => <UpholdButton asset={asset} use={use} />,
              place: 'end',
            },
          }}
          menu={menu}
        />
      )}
      {await runsSection(visit, asset)}
      <Table
        title={t('equipment.tabs.uses')}
        note={t(isKeeper(visit, asset) ? 'equipment.uses.help' : 'equipment.uses.membersHelp')}
        action={
          <>
            <EnterPastUse asset={asset} members={members} />
            <EnterLogbook asset={asset} members={members} />
          </>
        }
        rows={uses}
        empty={<EmptyState icon="clock" title={t('equipment.uses.none')} />}
        columns={listColumns(visit, uses.nodes)}
        menu={menu}
      />
    </>
  );
}
