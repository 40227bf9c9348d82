// The table of the invoices and credit notes that suppliers sent for a round.
import { maySend } from '../../../api/mutations';
import { LinkButton, MenuFormWithReason, MenuLink, Table } from '../../../components';
import { useMemberVisit } from '../../../visit';
import { isViewersStep } from './head';
import type { StaffProps, StaffRound } from './query';

type Paper = NonNullable<StaffRound['invoices']>[number];

const tones = { OWED: 'good', WAITING: 'wait', VOIDED: undefined } as const;

/**
 * Whether the viewer is one of those who record this round's invoices. The API lists that command in `viewerActions`
 * only for such people, even while the command is refused.
 */
export const recordsRoundInvoices = ({ viewerActions }: StaffRound): boolean =>
  viewerActions.some(({ command }) => command === 'recordRoundInvoice');

/** An invoice and its credit notes belong together, and only the latest of them can be voided. */
function isVoidable({ invoices }: StaffRound, paper: Paper): boolean {
  const invoiceIdOf = ({ creditsId, id }: Paper) => creditsId ?? id;
  const validPapers = invoices?.filter(({ status }) => status !== 'VOIDED');
  return validPapers?.findLast((validPaper) => invoiceIdOf(validPaper) === invoiceIdOf(paper))?.id === paper.id;
}

function PaperMenu({ round, paper }: StaffProps & { readonly paper: Paper }) {
  const { t, linkTo } = useMemberVisit();
  const mayVoid = maySend(round, 'voidRoundInvoice') && isVoidable(round, paper);
  const mayCredit = isViewersStep(round, 'recordRoundInvoice') && paper.status === 'OWED' && !paper.isCreditNote;
  return (
    <>
      {mayVoid && recordsRoundInvoices(round) && (
        <MenuLink href={linkTo('rounds', round.id, 'correct', paper.id)} label={t('mend.correct')} />
      )}
      {mayCredit && <MenuLink href={linkTo('rounds', round.id, 'invoice', paper.id)} label={t('round.credit.title')} />}
      {mayVoid && (
        <MenuFormWithReason
          title={t('mend.withdraw')}
          mutation="voidRoundInvoice"
          values={{ invoiceId: paper.id }}
          isDangerous
        />
      )}
    </>
  );
}

function NewInvoiceLinks({ round: { id } }: StaffProps) {
  const { t, linkTo } = useMemberVisit();
  return (
    <>
      <LinkButton href={linkTo('rounds', id, 'invoice')}>{t('round.invoice.submit')}</LinkButton>
      <MenuLink href={linkTo('rounds', id, 'invoice', 'other')} label={t('round.invoice.other')} />
    </>
  );
}

export function SupplierInvoices({ round }: StaffProps) {
  const { t, format } = useMemberVisit();
  if (!round.invoices) return null;
  const mayRecord = isViewersStep(round, 'recordRoundInvoice');
  const describeGoods = (code: string, value: string) => {
    const article = round.order?.lines.find((line) => line.article.code === code)?.article;
    return article
      ? `${format.quantity({ value, unit: article.unit })} (${article.name})`
      : `${format.number(value)} × ${code}`;
  };
  const describeReturns = ({ returned }: Paper) =>
    (returned ?? []).map(({ enterprise, article, quantity }) =>
      t('returns.entry', {
        name: enterprise ? format.name(enterprise) : t('returns.nobody'),
        quantity: describeGoods(article, quantity),
      }),
    );
  const describePaper = ({ isCreditNote, number }: Paper) =>
    `${t(isCreditNote ? 'invoices.kind.CREDIT_NOTE' : 'invoices.kind.INVOICE')} ${number}`;
  return (
    <Table
      title={t('round.invoice.list')}
      action={mayRecord && <NewInvoiceLinks round={round} />}
      rows={round.invoices}
      columns={{
        number: {
          label: t('invoices.number'),
          value: describePaper,
          note: (paper) => [format.name(paper.supplier), ...describeReturns(paper)].join(' · '),
          href: (paper) => paper.evidence.path,
        },
        status: {
          label: t('common.status'),
          cell: ({ status }) => t(`round.invoice.status.${status}`),
          tone: ({ status }) => tones[status],
          place: 'brief',
        },
        day: { label: t('common.date'), day: 'invoicedAt', place: 'brief' },
        total: { label: t('round.sum.total'), value: 'total', place: 'key' },
      }}
      menu={(mayRecord || maySend(round, 'voidRoundInvoice')) && ((paper) => <PaperMenu round={round} paper={paper} />)}
    />
  );
}
