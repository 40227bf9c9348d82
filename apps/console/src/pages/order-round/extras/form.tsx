// The form that records goods at a price of their own with the member that takes them, or corrects their figures.
import { Card, Form, Input } from '../../../components';
import type { Options } from '../../../components/fields';
import type { Check } from '../../../forms/define-form';
import { readText } from '../../../forms/form-text';
import { CorrectedInput } from '../../../parts/corrections/compared-figures';
import { nameWithCode } from '../../../texts/article-code';
import { useMemberVisit } from '../../../visit';
import { SlipInput, TreasurerWarning } from '../article-lines';
import type { StaffProps } from '../staff/query';
import type { Extra } from './query';

/** A crate has only a deposit. An invoice takes no price of zero, and knows that line without one. */
export const dropPricesOfCrates: Check = (form) => {
  for (const name of [...form.keys()].filter((key) => /^lines\.\d+\.unitPrice\.amount$/.test(key))) {
    const line = name.replace('.unitPrice.amount', '');
    if (readText(form, `${line}.article`).startsWith('+') && /^0([.,]0*)?$/.test(readText(form, name)))
      for (const part of ['amount', 'currency']) form.delete(`${line}.unitPrice.${part}`);
  }
  return form;
};

interface FieldsProps extends StaffProps {
  readonly extras: readonly Extra[];
  readonly first: Partial<Extra>;
  readonly isCorrection?: boolean;
}

/** A long list has too many articles to choose from, so its code is typed. A replacement can have leftovers too. */
function ListedArticle({ round: { articles }, extras, first }: FieldsProps) {
  const { t } = useMemberVisit();
  const field = { name: 'basedOn', hint: t('round.extras.basedOnHint'), value: first.basedOn };
  const options = [
    ...articles.nodes.map((article) => ({ id: article.code, name: nameWithCode(article) })),
    ...extras
      .filter(({ code, source }) => source === 'DELIVERY' && code === first.basedOn)
      .map(({ code, name }) => ({ id: code, name })),
  ];
  return articles.pageInfo.hasNextPage ? (
    <Input {...field} label={t('round.extras.basedOnCode')} size={10} />
  ) : (
    <Input {...field} label={t('round.extras.basedOn')} options={options} blank="" />
  );
}

function ArticleFields({ round, extras, first, isCorrection }: FieldsProps) {
  const { t } = useMemberVisit();
  const { currency, orderSkippedAt } = round;
  const sources = t.labels('round.extras.source', orderSkippedAt ? ['SHELF'] : ['SHELF', 'DELIVERY', 'LEFTOVERS']);
  const Price = isCorrection ? CorrectedInput : Input;
  const price = { currency, required: false, size: 8, expected: null };
  return (
    <>
      <Input
        name="source"
        label={t('round.extras.from')}
        type="radio"
        options={sources}
        value={first.source ?? 'SHELF'}
      />
      <ListedArticle round={round} extras={extras} first={first} />
      <div class="inline">
        <Input name="name" label={t('common.name')} value={first.name} size={24} />
        <Input name="unit" value={first.unit} size={8} />
      </div>
      <div class="inline">
        <Price
          {...price}
          name="unitPrice"
          label={t('round.extras.unitPrice', { currency })}
          value={first.unitPrice ?? undefined}
        />
        <Input name="taxRate" label={t('round.extras.taxRate')} value={first.taxRate} size={4} />
      </div>
      <div class="inline">
        <Price
          {...price}
          name="deposit"
          label={t('round.extras.deposit', { currency })}
          value={first.deposit ?? undefined}
        />
        <Input name="depositTaxRate" label={t('round.extras.depositTaxRate')} value={first.depositTaxRate} size={4} />
      </div>
    </>
  );
}

function Received({ round, value }: StaffProps & { readonly value?: string | null }) {
  const { t } = useMemberVisit();
  if (round.orderSkippedAt) return null;
  const words = { label: t('round.extras.received'), hint: t('round.extras.receivedHint') };
  return <Input name="received" {...words} value={value} expected={null} size={6} />;
}

export function ExtraForm({ round, extras, first, members }: FieldsProps & { readonly members: Options }) {
  const { t, linkTo } = useMemberVisit();
  return (
    <Card title={t('round.extras.record')} note={t('round.extras.about')}>
      <Form
        mutation="recordRoundExtra"
        values={{ roundId: round.id }}
        submit={t('round.extras.submit')}
        then={linkTo('rounds', round.id, 'extras')}
      >
        <ArticleFields round={round} extras={extras} first={first} />
        <div class="inline">
          <Input name="enterpriseId" label={t('common.member')} options={members} blank="" />
          <Input name="quantity" label={t('round.extras.quantity')} size={6} />
        </div>
        <Received round={round} />
        <SlipInput asksMember />
        <TreasurerWarning />
      </Form>
    </Card>
  );
}

export function ExtraCorrectionForm({ round, extras, extra }: Omit<FieldsProps, 'first'> & { readonly extra: Extra }) {
  const { t, linkTo } = useMemberVisit();
  const back = linkTo('rounds', round.id, 'extras');
  return (
    <Card>
      <Form
        mutation="recordRoundExtra"
        values={{ roundId: round.id, corrects: extra.code }}
        submit={t('mend.saveCorrection')}
        done={t('round.extras.corrected')}
        then={back}
        cancel={back}
      >
        <ArticleFields round={round} extras={extras} first={extra} isCorrection />
        <Received round={round} value={extra.received} />
        <Input name="evidence" label={t('round.extras.newSlips')} hint={t('round.extras.newSlipsHint')} />
        <TreasurerWarning />
      </Form>
    </Card>
  );
}
