// The form "Goods went back": the supplier's credit note, with the members that gave the goods back.
import { Form, Input, Notice } from '../../../components';
import { EarlierPaper } from '../../../parts/corrections/earlier-paper';
import { withoutSign } from '../../../parts/money/amounts';
import { formPage } from '../../../parts/page-content';
import { formerMembersByName, membersByName } from '../../../parts/pickers/members-by-name';
import { ReturnedRows } from '../../../parts/returns/rows';
import { keepsBooks, useVisit } from '../../../visit';
import { isPositive } from '../words';
import type { RoundPage } from './head';
import type { StaffProps, StaffRound } from './query';
import { recordsRoundInvoices } from './supplier-invoices';

type Paper = NonNullable<StaffRound['invoices']>[number];

export const isReturn = ({ invoices }: StaffRound, paperId: string | undefined): boolean =>
  Boolean(invoices?.find(({ id }) => id === paperId)?.returned);

/** With the id of a return's credit note, the page corrects that return. */
export const returnPage: RoundPage = async (visit, round, corrects) => {
  const { t, linkTo } = visit;
  const papers = round.invoices?.filter(({ status }) => status !== 'VOIDED') ?? [];
  const note = papers.find(({ id, returned }) => id === corrects && returned);
  if (!keepsBooks(visit) || (corrects && !note)) return undefined;
  const back = linkTo('rounds', round.id);
  const header = { back: [back, round.title] as const, title: t('returns.title') };
  const invoices = papers.filter(({ isCreditNote }) => !isCreditNote).map(({ id, number }) => ({ id, name: number }));
  if (invoices.length === 0) return formPage(header, <Notice>{t('returns.noInvoice')}</Notice>);
  if (!recordsRoundInvoices(round)) return formPage(header, <Notice>{t('returns.byTreasurer')}</Notice>);
  const members = await Promise.all([membersByName(visit), formerMembersByName(visit)]);
  return formPage(
    { ...header, note: t('returns.about') },
    <Form
      mutation="recordRoundInvoice"
      values={{ roundId: round.id, corrects }}
      submit={t(note ? 'round.receipt.save' : 'returns.submit')}
      done={t(round.billing?.isBilled ? 'returns.done' : 'round.credit.done')}
      then={linkTo('rounds', round.id, 'billing')}
      cancel={back}
    >
      <ReturnedRows
        members={members.flat()}
        recorded={note?.returned ?? []}
        fields={(path, row) => <ArticleFields round={round} path={path} row={row} />}
      />
      <Input name="credits" label={t('returns.invoice')} options={invoices} value={note?.creditsId} required />
      <NoteFields round={round} note={note} />
    </Form>,
  );
};

interface ArticleFieldsProps extends StaffProps {
  readonly path: string;
  readonly row: NonNullable<Paper['returned']>[number] | undefined;
}

function ArticleFields({ round, path, row }: ArticleFieldsProps) {
  const { t } = useVisit();
  const articles = (round.order?.lines ?? [])
    .filter(({ received }) => isPositive(received))
    .map(({ article: { code, name, unit } }) => ({ id: code, name: `${name} (${unit})` }));
  return (
    <>
      <Input name={`${path}.article`} label={t('round.article')} options={articles} value={row?.article} blank="" />
      <Input name={`${path}.quantity`} value={row?.quantity} expected={null} />
    </>
  );
}

function NoteFields({ round: { currency }, note }: StaffProps & { readonly note: Paper | undefined }) {
  const { t, format } = useVisit();
  return (
    <>
      <Input
        name="total"
        currency={currency}
        label={t('round.credit.total', { currency })}
        value={note && withoutSign(note.total)}
        expected={null}
      />
      <Input name="number" label={t('round.credit.number')} value={note?.number} />
      <Input name="invoicedAt" day="start" label={t('common.date')} value={note?.invoicedAt ?? format.now} />
      <EarlierPaper of={note?.evidence} />
    </>
  );
}
