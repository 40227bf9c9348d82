// The officers' table of a purchase's members, with each member's status, quantity and amount to pay. A member first
// requests a quantity (`demand`), which binds nobody. Once an offer is chosen, the member places a binding order
// (`commitment`). The member's `allocations` are its bills.
import { groupBy } from '@jointly/kernel';
import { withQuery } from '../../../address/with-query';
import { Table, type Tone } from '../../../components';
import { plus, isAboveZero, unlessZero } from '../../../parts/money/amounts';
import { InvoiceLinks } from '../invoice-links';
import { type MemberInvoice, hasBill } from '../outcome.query';
import { isBound, type OfPurchase, type Participant, type StaffPurchase } from './data';
import { useMemberVisit, type Visit } from '../../../visit';
import { sumValues } from '../../../components/table/columns';
import { memberColumn } from '../../../parts/members/member-column';
import { mayMoveOrder, MoveOrder } from '../mending/move';
import { CorrectQuantity, findQuantityForm } from '../mending/order';
import { isDemandFixed } from '../mending/terms';
import { comparesOffers } from '../stage';

/** Whether the member has asked for goods, and has neither ordered nor declined. */
const hasOnlyRequested = (member: Participant): boolean =>
  Boolean(member.demand) && !isBound(member) && !member.isTakenOut && member.response !== 'DECLINED';

/**
 * Returns the total quantity that members have requested but not ordered. Some viewers may see only the purchase's
 * totals. For them, the result is the requested total minus the ordered total.
 */
export function sumUnorderedRequests({ participants, demanded, committed }: StaffPurchase): number {
  const seesRequests = participants.some(({ demand }) => demand);
  if (!seesRequests) return Math.max(0, Number(demanded?.quantity.value) - Number(committed?.quantity.value));
  let total = '0';
  for (const member of participants) {
    if (member.demand && hasOnlyRequested(member)) total = plus(total, member.demand.quantity.value);
  }
  return Number(total);
}

/** Returns what the member has to pay: by its account or, if the viewer can't see that, by its unsettled bills. */
function calculateAmountDue(member: Participant) {
  if (member.debt) return unlessZero(member.debt.open);
  if (isBound(member) && member.prepayment?.settled === false) return member.prepayment.amount;
  const openBills = member.allocations.filter(({ settled, amount }) => !settled && isAboveZero(amount));
  return sumValues(openBills.map(({ amount }) => amount));
}

/** The tone of each status. Rows are sorted in this order, so that members whom an officer has to call come first. */
const tones = {
  unpaid: 'wait',
  notOrdered: 'wait',
  outdated: 'wait',
  noAnswer: 'wait',
  requested: 'good',
  ordered: 'good',
  paid: 'good',
  writtenOff: undefined,
  declined: undefined,
  takenOut: undefined,
} as const satisfies Record<string, Tone | undefined>;
type Status = keyof typeof tones;
const statuses = Object.keys(tones) as Status[];

function getStatus(member: Participant, { phase, answersCountFrom }: StaffPurchase): Status {
  const owesMoney = Boolean(calculateAmountDue(member));
  if (owesMoney) return 'unpaid';
  if (member.isTakenOut) return 'takenOut';
  if (hasBill(member.allocations)) return isAboveZero(member.debt?.writtenOff) ? 'writtenOff' : 'paid';
  if (isBound(member)) return 'ordered';
  if (member.demand && hasOnlyRequested(member)) {
    // A request is outdated if the terms became worse for members after it was made. `answersCountFrom` is the oldest
    // version of the terms under which a request still counts.
    if (phase === 'OPEN' && member.demand.termsVersion < answersCountFrom) return 'outdated';
    return phase === 'COMMITTING' ? 'notOrdered' : 'requested';
  }
  return member.response === 'NONE' ? 'noAnswer' : 'declined';
}

/** Returns the member's share of the accepted goods. Until it has a share, returns what it ordered or requested. */
function getQuantity(member: Participant) {
  if (member.acceptedQuantity) return member.acceptedQuantity;
  if (isBound(member)) return member.commitment?.quantity;
  return hasOnlyRequested(member) ? member.demand?.quantity : undefined;
}

/**
 * The rows are sorted by status, and then with the largest quantity first. Once the goods are ordered, the only members
 * listed are those who buy, have a bill, or were taken out of the order by a correction.
 */
function buildRows(purchase: StaffPurchase) {
  const isOrdered = ['ORDERED', 'DELIVERING', 'SETTLING', 'CLOSED'].includes(purchase.phase);
  const isBuyer = (member: Participant) => isBound(member) || member.isTakenOut || hasBill(member.allocations);
  const listedMembers = isOrdered ? purchase.participants.filter(isBuyer) : purchase.participants;
  return listedMembers
    .map((participant) => ({
      ...participant,
      status: getStatus(participant, purchase),
      quantity: getQuantity(participant),
      due: calculateAmountDue(participant),
    }))
    .sort(
      (a, b) =>
        statuses.indexOf(a.status) - statuses.indexOf(b.status) ||
        Number(b.quantity?.value ?? 0) - Number(a.quantity?.value ?? 0),
    );
}
type Row = ReturnType<typeof buildRows>[number];

/** A table with more rows than this gets a search field and filters. */
const maxRowsWithoutSearch = 8;

/** A filter for each status that occurs. Its label has the number of rows, as in "Ordered (12)". */
function buildStatusFilters({ t, format }: Visit, rows: readonly Row[]) {
  const filters: Record<string, { label: string; keeps: (row: Row) => boolean }> = {};
  for (const [status, rowsWithStatus] of groupBy(rows, (row) => row.status)) {
    const label = `${t(`purchase.status.${status}`)} (${format.number(rowsWithStatus.length)})`;
    filters[status] = { label, keeps: (row) => row.status === status };
  }
  return filters;
}

/** The links that correct a member's quantity, or move it to another member. */
function CorrectionLinks({ purchase, member }: OfPurchase & { readonly member: Participant }) {
  return (
    <>
      <CorrectQuantity purchase={purchase} member={member} />
      <MoveOrder purchase={purchase} member={member} />
    </>
  );
}

/** Whether members have finished answering, and have nothing to pay yet. */
function waitsForSupplier({ phase }: StaffPurchase, rows: readonly Row[]): boolean {
  if (comparesOffers(phase)) return true;
  const hasPayments = rows.some(({ status }) => status === 'unpaid' || status === 'paid');
  return ['ORDERED', 'DELIVERING', 'SETTLING'].includes(phase) && !hasPayments;
}

export function Answers({ purchase, invoices }: OfPurchase & { readonly invoices: readonly MemberInvoice[] }) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  const rows = buildRows(purchase);
  const areGoodsSharedOut = rows.some((row) => row.acceptedQuantity);
  const invoicesByMember = groupBy(invoices, ({ enterprise }) => enterprise?.id ?? '');
  const filters = buildStatusFilters(visit, rows);
  const statusCounts = Object.values(filters)
    .map(({ label }) => label)
    .join(' · ');
  const hasCorrectableRows = rows.some((row) => {
    const mayCorrectQuantity = Boolean(findQuantityForm(visit, purchase, row));
    return mayCorrectQuantity || mayMoveOrder(purchase, row);
  });
  const isFolded = waitsForSupplier(purchase, rows);
  const areRequestsFixed = comparesOffers(purchase.phase) && isDemandFixed(purchase);
  return (
    <Table
      id="members"
      title={t('common.members')}
      outcome={isFolded && statusCounts}
      note={isFolded ? areRequestsFixed && t('purchase.correct.request.fixed') : statusCounts}
      action={
        invoices.length > 0 && (
          <a href={withQuery(linkTo('invoices'), { action: purchase.id })}>{t('purchase.allInvoices')}</a>
        )
      }
      rows={rows}
      {...(rows.length > maxRowsWithoutSearch && {
        hasSearch: true,
        filters: { all: t('jointActions.all'), ...filters },
      })}
      download={areGoodsSharedOut ? 'participants.shared' : 'participants'}
      empty={false}
      pageSize={25}
      columns={{
        name: {
          ...memberColumn(visit),
          note: ({ declineReason: reason }) => reason && reason !== 'OTHER' && t(`purchase.declineReasons.${reason}`),
        },
        status: {
          label: t('purchase.status.label'),
          value: ({ status }) => t(`purchase.status.${status}`),
          tone: ({ status }) => tones[status],
          place: 'key',
        },
        invoices: invoices.length > 0 && {
          label: t('invoices.title'),
          cell: ({ enterprise }) => <InvoiceLinks of={invoicesByMember.get(enterprise?.id ?? '') ?? []} />,
          place: 'brief',
        },
        quantity: {
          label: t(areGoodsSharedOut ? 'purchase.handOut.share' : 'common.quantity'),
          value: 'quantity',
          note: ({ returnedQuantity }) =>
            returnedQuantity && t('returns.part', { quantity: visit.format.quantity(returnedQuantity) }),
          total: true,
          place: 'brief',
        },
        due: rows.some(({ due }) => due) && {
          label: t('purchase.toPay'),
          value: 'due',
          total: true,
          place: 'brief',
        },
      }}
      menu={hasCorrectableRows && ((row) => <CorrectionLinks purchase={purchase} member={row} />)}
    />
  );
}
