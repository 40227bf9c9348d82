// The members of a purchase, with their answers and payments.
import { groupBy } from '@jointly/kernel';
import { Table, type Tone } from '../../../components';
import { plus, isAboveZero } from '../../../parts/money/amounts';
import { InvoiceLinks } from '../invoice-links';
import { type MemberInvoice, hasBill } from '../outcome.query';
import { isBound, type OfPurchase, type Participant, type StaffPurchase } from './data';
import { useMemberVisit } from '../../../visit';
import { sumValues } from '../../../components/table/columns';
import { memberColumn } from '../../../parts/members/member-column';
import { mayMoveOrder, MoveOrder } from '../mending/move';
import { CorrectQuantity, findQuantityForm } from '../mending/order';
import { isDemandFixed } from '../mending/terms';
import { comparesOffers } from '../stage';

/** Whether the member has asked for goods, and has neither ordered nor declined. */
const hasOnlyRequested = (one: Participant): boolean =>
  Boolean(one.demand) && !isBound(one) && !one.isTakenOut && one.response !== 'DECLINED';

/** The quantity requested by members who have not ordered. For viewers who see only totals, requested minus ordered. */
export function askedNotOrdered({ participants, demanded, committed }: StaffPurchase): number {
  if (participants.some(({ demand }) => demand))
    return Number(
      participants.filter(hasOnlyRequested).reduce((sum, { demand }) => plus(sum, demand!.quantity.value), '0'),
    );
  return Math.max(0, Number(demanded?.quantity.value) - Number(committed?.quantity.value));
}

/** What the member has to pay: the payment before the order, or else all its open bills. */
function dueFrom(one: Participant) {
  if (isBound(one) && one.prepayment?.settled === false) return one.prepayment.amount;
  const openBills = one.allocations.filter(({ settled, amount }) => !settled && isAboveZero(amount));
  return sumValues(openBills.map(({ charge, amount }) => charge?.open ?? amount));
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
  declined: undefined,
  takenOut: undefined,
} as const satisfies Record<string, Tone | undefined>;
type Status = keyof typeof tones;
const statuses = Object.keys(tones) as Status[];

function getStatus(one: Participant, { phase, answersCountFrom }: StaffPurchase): Status {
  if (dueFrom(one)) return 'unpaid';
  if (one.isTakenOut) return 'takenOut';
  if (hasBill(one.allocations)) return 'paid';
  if (isBound(one)) return 'ordered';
  if (hasOnlyRequested(one) && phase === 'OPEN' && one.demand!.termsVersion < answersCountFrom) return 'outdated';
  if (hasOnlyRequested(one)) return phase === 'COMMITTING' ? 'notOrdered' : 'requested';
  return one.response === 'NONE' ? 'noAnswer' : 'declined';
}

/** What the member gets, once that is shared out; until then what it wants. */
const getQuantity = (one: Participant) =>
  one.acceptedQuantity ?? (isBound(one) ? one.commitment : hasOnlyRequested(one) ? one.demand : undefined)?.quantity;

/** After the order, only those who buy or were taken out are listed. The largest quantities come first. */
function buildRows(purchase: StaffPurchase) {
  const isOrdered = ['ORDERED', 'DELIVERING', 'SETTLING', 'CLOSED'].includes(purchase.phase);
  return purchase.participants
    .filter(
      (participant) => !isOrdered || isBound(participant) || participant.isTakenOut || hasBill(participant.allocations),
    )
    .map((participant) => ({
      ...participant,
      status: getStatus(participant, purchase),
      quantity: getQuantity(participant),
      due: dueFrom(participant),
    }))
    .sort(
      (a, b) =>
        statuses.indexOf(a.status) - statuses.indexOf(b.status) ||
        Number(b.quantity?.value ?? 0) - Number(a.quantity?.value ?? 0),
    );
}
type Row = ReturnType<typeof buildRows>[number];

export function Answers({ purchase, invoices }: OfPurchase & { readonly invoices: readonly MemberInvoice[] }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const rows = buildRows(purchase);
  const isShared = rows.some((row) => row.acceptedQuantity);
  const invoicesByMember = groupBy(invoices, ({ enterprise }) => enterprise?.id ?? '');
  const filters = [...groupBy(rows, ({ status }) => status)].map(([status, { length }]) => {
    const label = `${t(`purchase.status.${status}`)} (${format.number(length)})`;
    return [status, { label, keeps: (row: Row) => row.status === status }] as const;
  });
  const counts = filters.map(([, { label }]) => label).join(' · ');
  const areRequestsFixed = comparesOffers(purchase.phase) && isDemandFixed(purchase);
  return (
    <Table
      id="members"
      title={t('common.members')}
      note={areRequestsFixed ? `${counts} · ${t('purchase.correct.request.fixed')}` : counts}
      action={
        invoices.length > 0 && <a href={`${linkTo('invoices')}?action=${purchase.id}`}>{t('purchase.allInvoices')}</a>
      }
      rows={rows}
      {...(rows.length > 8 && {
        hasSearch: true,
        filters: { all: t('jointActions.all'), ...Object.fromEntries(filters) },
      })}
      download={isShared ? 'participants.shared' : 'participants'}
      empty={false}
      pageSize={25}
      columns={{
        name: {
          ...memberColumn(visit),
          note: ({ declineReason: why }) => why && why !== 'OTHER' && t(`purchase.declineReasons.${why}`),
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
          label: t(isShared ? 'purchase.handOut.share' : 'common.quantity'),
          value: 'quantity',
          total: true,
          place: 'brief',
        },
        due: rows.some(({ due }) => due) && {
          label: t('purchase.toPay'),
          value: 'due',
          total: true,
          place: 'brief',
        },
        correct: rows.some((row) => findQuantityForm(visit, purchase, row) ?? mayMoveOrder(purchase, row)) && {
          label: t('mend.correct'),
          cell: (row) => (
            <div>
              <div class="row ends">
                <CorrectQuantity purchase={purchase} member={row} />
                <MoveOrder purchase={purchase} member={row} />
              </div>
            </div>
          ),
          place: 'end',
        },
      }}
    />
  );
}
