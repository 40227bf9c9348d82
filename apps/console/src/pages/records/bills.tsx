// The open bills of a record. Bookkeepers see all of them, and a member sees its own.
import { graphql } from '../../api/graphql';
import { Badge, LinkButton, Table } from '../../components';
import { loadOpenDebts, nameDebtor, type OpenDebt } from '../../parts/money/open-debts';
import { firmShown, keepsBooks, useMemberVisit, type MemberVisit } from '../../visit';

const document = graphql(`
  query PaymentsOfBills {
    waiting: accountItems(first: 100, status: ENTERED, book: "association", orderBy: RECORDED, descending: true) {
      nodes {
        id
        settles {
          id
        }
      }
    }
    proposals(kinds: [PAYMENT]) {
      id
    }
  }
`);

export async function loadBills(visit: MemberVisit, recordId: string) {
  const firm = firmShown(visit);
  const isBookkeeper = keepsBooks(visit);
  const debts = isBookkeeper || firm ? await loadOpenDebts(visit, recordId, isBookkeeper ? null : firm?.id) : [];
  const payments = isBookkeeper && debts.length > 0 ? await visit.query(document) : undefined;
  const listWaiting = ({ billIds }: OpenDebt) =>
    payments?.waiting?.nodes.filter(({ settles }) => settles && billIds.includes(settles.id)) ?? [];
  const mayApprove = debts
    .flatMap(listWaiting)
    .some((payment) => payments?.proposals?.some(({ id }) => id === `proposal_${payment.id}`));
  return { recordId, mayApprove, debts: debts.map((debt) => ({ ...debt, waits: listWaiting(debt).length > 0 })) };
}

export function Bills({ of: { recordId, debts, mayApprove } }: { readonly of: Awaited<ReturnType<typeof loadBills>> }) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  const nextStep = mayApprove ? (
    <LinkButton href={linkTo('money', 'confirm')} look="primary">
      {t('recorded.bills.approve')}
    </LinkButton>
  ) : (
    <LinkButton href={linkTo('money', 'recorded', recordId)}>{t('recorded.bills.enter')}</LinkButton>
  );
  return (
    <Table
      id="bills"
      title={t('recorded.bills.title')}
      rows={debts}
      pageSize={10}
      action={keepsBooks(visit) && nextStep}
      empty={false}
      columns={{
        party: {
          label: t('money.columns.party'),
          value: (debt) => nameDebtor(visit, debt),
          note: ({ direction }) => t(`recorded.bills.side.${direction}`),
          href: ({ id }) => linkTo('money', 'items', id),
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
