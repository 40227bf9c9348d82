// The forms that record an extra with the member that takes it, or correct it. An extra is an article at a price of its
// own, such as a replacement, leftovers at a lower price, or goods from the shelf.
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

/** Matches the names of fields such as `lines.3.unitPrice.amount`. */
const priceFieldPattern = /^lines\.\d+\.unitPrice\.amount$/;

/** Matches a typed zero, such as "0", "0.00" or "0,00". */
const zeroPattern = /^0([.,]0*)?$/;

/**
 * Removes the prices of crates from the form of an invoice. A crate is an extra with a deposit and a price of zero. The
 * API refuses a price of zero, but takes such a line without a price.
 */
export const dropPricesOfCrates: Check = (form) => {
  const priceFields = [...form.keys()].filter((name) => priceFieldPattern.test(name));
  for (const priceField of priceFields) {
    const line = priceField.replace('.unitPrice.amount', '');
    // The codes of extras begin with a plus.
    const isExtra = readText(form, `${line}.article`).startsWith('+');
    if (isExtra && zeroPattern.test(readText(form, priceField))) {
      form.delete(`${line}.unitPrice.amount`);
      form.delete(`${line}.unitPrice.currency`);
    }
  }
  return form;
};

interface FieldsProps extends StaffProps {
  readonly extras: readonly Extra[];
  /** The values with which the form begins. */
  readonly initial: Partial<Extra>;
  readonly isCorrection?: boolean;
}

/**
 * Asks on which article the extra is based. A long price list has too many articles to choose from, so the code is
 * typed. Leftovers can also be based on another extra that the supplier delivered, such as a replacement.
 */
function ListedArticle({ round: { articles }, extras, initial }: FieldsProps) {
  const { t } = useMemberVisit();
  const field = { name: 'basedOn', hint: t('round.extras.basedOnHint'), value: initial.basedOn };
  const options = [
    ...articles.nodes.map((article) => ({ id: article.code, name: nameWithCode(article) })),
    ...extras
      .filter(({ code, source }) => source === 'DELIVERY' && code === initial.basedOn)
      .map(({ code, name }) => ({ id: code, name })),
  ];
  return articles.pageInfo.hasNextPage ? (
    <Input {...field} label={t('round.extras.basedOnCode')} size={10} />
  ) : (
    <Input {...field} label={t('round.extras.basedOn')} options={options} blank="" />
  );
}

function ArticleFields({ round, extras, initial, isCorrection }: FieldsProps) {
  const { t } = useMemberVisit();
  const { currency, orderSkippedAt } = round;
  const sources = t.labels('round.extras.source', orderSkippedAt ? ['SHELF'] : ['SHELF', 'DELIVERY', 'LEFTOVERS']);
  const PriceInput = isCorrection ? CorrectedInput : Input;
  const priceProps = { currency, required: false, size: 8, expected: null };
  return (
    <>
      <Input
        name="source"
        label={t('round.extras.from')}
        type="radio"
        options={sources}
        value={initial.source ?? 'SHELF'}
      />
      <ListedArticle round={round} extras={extras} initial={initial} />
      <div class="inline">
        <Input name="name" label={t('common.name')} value={initial.name} size={24} />
        <Input name="unit" value={initial.unit} size={8} />
      </div>
      <div class="inline">
        <PriceInput
          {...priceProps}
          name="unitPrice"
          label={t('round.extras.unitPrice', { currency })}
          value={initial.unitPrice ?? undefined}
        />
        <Input name="taxRate" label={t('common.taxPercent')} value={initial.taxRate} size={4} />
      </div>
      <div class="inline">
        <PriceInput
          {...priceProps}
          name="deposit"
          label={t('round.extras.deposit', { currency })}
          value={initial.deposit ?? undefined}
        />
        <Input name="depositTaxRate" label={t('round.extras.depositTaxRate')} value={initial.depositTaxRate} size={4} />
      </div>
    </>
  );
}

/** The field for the quantity that arrived. A round that skipped its order has no delivery, and so no such field. */
function Received({ round, value }: StaffProps & { readonly value?: string | null }) {
  const { t } = useMemberVisit();
  if (round.orderSkippedAt) return null;
  const fieldTexts = { label: t('round.extras.received'), hint: t('round.extras.receivedHint') };
  return <Input name="received" {...fieldTexts} value={value} expected={null} size={6} />;
}

export function ExtraForm({ round, extras, initial, members }: FieldsProps & { readonly members: Options }) {
  const { t, linkTo } = useMemberVisit();
  return (
    <Card title={t('round.extras.record')} note={t('round.extras.about')}>
      <Form
        mutation="recordRoundExtra"
        values={{ roundId: round.id }}
        submit={t('round.extras.submit')}
        then={linkTo('rounds', round.id, 'extras')}
      >
        <ArticleFields round={round} extras={extras} initial={initial} />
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

export function ExtraCorrectionForm({
  round,
  extras,
  extra,
}: Omit<FieldsProps, 'initial'> & { readonly extra: Extra }) {
  const { t, linkTo } = useMemberVisit();
  const extrasLink = linkTo('rounds', round.id, 'extras');
  return (
    <Card>
      <Form
        mutation="recordRoundExtra"
        values={{ roundId: round.id, corrects: extra.code }}
        submit={t('mend.saveCorrection')}
        done={t('round.extras.corrected')}
        then={extrasLink}
        cancel={extrasLink}
      >
        <ArticleFields round={round} extras={extras} initial={extra} isCorrection />
        <Received round={round} value={extra.received} />
        <Input name="evidence" label={t('round.extras.newSlips')} hint={t('round.extras.newSlipsHint')} />
        <TreasurerWarning />
      </Form>
    </Card>
  );
}
