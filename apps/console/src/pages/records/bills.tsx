// The open bills of a record. Bookkeepers see all of them, and a member sees its own.
import { graphql } from '../../api/graphql';
import { Badge, LinkButton, Notice, Row, Table } from '../../components';
import { loadOpenDebts, nameDebtor, type OpenDebt } from '../../parts/money/open-debts';
import { NextStepCard } from '../../parts/tasks/next-steps';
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

type Props = { readonly of: Awaited<ReturnType<typeof loadBills>> };

/** Leads a bookkeeper to the one form that enters all payments, or to the one that approves them. */
export function PaymentStep({ of: { recordId, debts, mayApprove } }: Props) {
  const visit = useMemberVisit();
  const { t, linkTo } = visit;
  if (!keepsBooks(visit) || debts.length === 0) return null;
  if (!mayApprove && debts.every(({ waits }) => waits))
    return <Notice tone="wait">{t('recorded.bills.entered')}</Notice>;
  const title = t(mayApprove ? 'recorded.bills.approve' : 'recorded.bills.enter');
  return (
    <NextStepCard title={title}>
      <Row>
        <LinkButton
          href={mayApprove ? linkTo('money', 'confirm') : linkTo('money', 'recorded', recordId)}
          look="primary"
        >
          {title}
        </LinkButton>
      </Row>
    </NextStepCard>
  );
}

export function Bills({ of: { debts } }: Props) {
  const visit = useMemberVisit();
  const { t, format, linkTo } = visit;
  return (
    <Table
      id="bills"
      title={t('recorded.bills.title')}
      rows={debts}
      outcome={debts.length > 1 && String(debts.length)}
      empty={false}
      columns={{
        party: {
          label: t('money.columns.party'),
          value: (debt) => nameDebtor(visit, debt),
          note: ({ direction }) => t(`recorded.bills.side.${direction}`),
          href: ({ id }) => (keepsBooks(visit) ? linkTo('money', 'items', id) : linkTo('money')),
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
