// The open bills of a record. Bookkeepers see all of them, and a member sees its own.
import { Badge, Table } from '../../components';
import { loadOpenDebts, nameDebtor } from '../../parts/money/open-debts';
import { firmShown, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';

export async function loadBills(visit: MemberVisit, actionId: string) {
  // Null loads the bills of all parties. Undefined means that the viewer has no firm, and so no bills.
  const partyId = keepsBooks(visit) ? null : firmShown(visit)?.id;
  const debts = partyId === undefined ? [] : await loadOpenDebts(visit, { actionId, partyId });
  // `leftToEnter` is what stays open once all waiting entries, such as payments, are approved.
  return debts.map((debt) => ({ ...debt, waits: debt.leftToEnter.amount !== debt.open.amount }));
}

type Props = { readonly of: Awaited<ReturnType<typeof loadBills>> };

export function Bills({ of: debts }: Props) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const isOfficer = keepsBooks(visit);
  return (
    <Table
      id="bills"
      title={t('recorded.bills.title')}
      rows={debts}
      outcome={debts.length > 1 && String(debts.length)}
      empty={false}
      columns={{
        party: {
          label: t(isOfficer ? 'money.columns.party' : 'common.member'),
          value: (debt) => nameDebtor(visit, debt),
          note: ({ direction }) => t(`recorded.bills.${isOfficer ? 'side' : 'ownSide'}.${direction}`),
          href: ({ id }) => (isOfficer ? linkTo('money', 'items', id) : linkTo('money')),
        },
        due: { label: t('dues.dueOn'), value: ({ dueAt }) => dueAt && format.lastDay(dueAt), place: 'brief' },
        status: debts.some(({ waits }) => waits) && {
          label: t('common.status'),
          cell: (debt) => debt.waits && <Badge tone="wait">{t('money.status.waiting')}</Badge>,
          place: 'brief',
        },
        open: { label: t('money.columns.open'), value: 'open', place: 'key' },
      }}
    />
  );
}
