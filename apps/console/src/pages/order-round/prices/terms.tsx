// Shows the terms of a supply agreement, and has the page that proposes terms together with a price list. The `ceiling`
// is the most that the orders of 365 days may cost. An order has no freight once its goods are worth `freeFrom`. A case
// is ordered once members accept the share `fillFrom` of it. A member signs a slip once the goods that it takes beyond
// its basket are worth `slipFrom`.
import { orThrow } from '@jointly/kernel';
import { Decimal } from 'decimal.js';
import { median } from 'es-toolkit';
import { graphql } from '../../../api/graphql';
import { Checkbox, Facts, FieldGroup, FieldRow, FoldedFields, Form, Input } from '../../../components';
import type { PageContent } from '../../../frame';
import { lastMomentBefore } from '../../../texts/moments';
import { useVisit, useMemberVisit, type MemberVisit } from '../../../visit';
import type { Terms } from '../fields.query';
import { findAgreementVersion, type Agreement } from './agreement.query';
import { formPage } from '../../../parts/page-content';

export function TermsFacts({ terms }: { readonly terms: Terms }) {
  const { t, format } = useVisit();
  return (
    <Facts
      of={[
        [t('common.validUntil'), format.lastDay(terms.expiresAt)],
        [t('round.terms.ceiling'), terms.ceiling],
        [t('round.terms.minimumOrder'), terms.minimumOrder],
        [t('round.sum.freight'), terms.freight],
        [t('round.terms.freeFrom'), terms.freeFrom],
        [t('round.terms.freightTaxRate'), format.percent(terms.freightTaxRate)],
        [t('round.terms.freightBy'), t(`round.terms.by.${terms.freightBy}`)],
        [t('round.terms.fillFrom'), format.percent(terms.fillFrom)],
        terms.fee !== null && [t('round.sum.fee'), format.percent(terms.fee)],
        [t('change.field.slipFrom'), terms.slipFrom],
        [t('common.paymentTerms'), t(`round.terms.pay.${terms.payment}`)],
        terms.paidAhead && [t('round.terms.paidAhead'), t('round.terms.yes')],
        terms.paidAhead && terms.waivedForGoodRecord && [t('change.field.waivedForGoodRecord'), t('round.terms.yes')],
      ]}
    />
  );
}

/**
 * The form suggests that terms are valid for this many days. The number is a little under the limit of one year, since
 * the form sends the end of the chosen day.
 */
const usualDaysValid = 363;

const pricesDocument = graphql(`
  query UsualPrices($id: ID!) {
    priceList(id: $id) {
      articles(first: 100) {
        pageInfo {
          hasNextPage
        }
        nodes {
          tiers {
            unitPrice {
              amount
            }
          }
        }
      }
    }
  }
`);

/**
 * Suggests the value from which a member signs a slip for goods beyond its basket. It is about the price of two usual
 * articles, which fits any currency. A median price of 23 gives 46, which is rounded to 50.
 */
async function suggestSlipFrom({ query }: MemberVisit, id: string): Promise<string> {
  const { priceList } = await query(pricesDocument, { id });
  const articles = orThrow(priceList, 'the price list').articles.nodes;
  const listPrices = articles.map(({ tiers }) => orThrow(tiers[0], 'the first tier of an article').unitPrice);
  const medianPrice = median(listPrices.map(({ amount }) => Number(amount)));
  return new Decimal(medianPrice * 2).toSignificantDigits(1).ceil().toFixed();
}

type MoneyTerm = 'ceiling' | 'minimumOrder' | 'freight' | 'freeFrom' | 'slipFrom';

function useMoneyProps(terms: Terms | undefined) {
  const { currency } = orThrow(useMemberVisit().who.association, 'the association');
  return (name: MoneyTerm) => ({ name: `terms.${name}`, currency, value: terms?.[name] });
}

function UsualTerms({ terms }: { readonly terms: Terms | undefined }) {
  const { t } = useVisit();
  const moneyProps = useMoneyProps(terms);
  const payments = t.labels('round.terms.pay', ['BEFORE_LOADING', 'ON_DELIVERY', 'IN_30_DAYS', 'IN_60_DAYS']);
  return (
    <>
      <FieldRow areWide>
        <Input {...moneyProps('ceiling')} label={t('round.terms.ceiling')} hint={t('round.terms.ceilingHint')} />
        <Input {...moneyProps('freight')} label={t('round.terms.freight')} hint={t('round.terms.freightHint')} />
      </FieldRow>
      <Input name="terms.payment" options={payments} value={terms?.payment ?? 'IN_30_DAYS'} />
    </>
  );
}

function RareTerms({ terms, slipFrom }: { readonly terms: Terms | undefined; readonly slipFrom: string }) {
  const { t, format, book } = useMemberVisit();
  const moneyProps = useMoneyProps(terms);
  const areTermsStillValid = terms && Date.parse(terms.expiresAt) > Date.parse(format.now);
  const lastDay = areTermsStillValid
    ? format.field(lastMomentBefore(terms.expiresAt))
    : format.fieldInDays(usualDaysValid);
  return (
    <>
      <Input name="terms.expiresAt" day="end" text={lastDay} />
      <FieldGroup label={t('round.terms.optional')}>
        <Input {...moneyProps('minimumOrder')} label={t('round.terms.minimumOrder')} />
        <Input {...moneyProps('freeFrom')} label={t('round.terms.freeFrom')} />
        <Input
          name="terms.freightTaxRate"
          label={`${t('round.terms.freightTaxRate')} (%)`}
          value={terms?.freightTaxRate ?? '0'}
        />
        <Input
          name="terms.freightBy"
          label={t('round.terms.freightBy')}
          options={t.labels('round.terms.by', ['VALUE', 'WEIGHT'])}
          value={terms?.freightBy}
        />
        {!book && (
          <Input
            name="terms.fee"
            label={`${t('round.sum.fee')} (%)`}
            hint={t('round.terms.feeHint')}
            value={terms?.fee}
            expected={null}
          />
        )}
      </FieldGroup>
      <Input
        name="terms.fillFrom"
        label={t('round.terms.fillFrom')}
        hint={t('round.terms.fillFromHint')}
        value={terms?.fillFrom ?? '1'}
      />
      <Input
        {...moneyProps('slipFrom')}
        value={terms?.slipFrom ?? slipFrom}
        expected={null}
        label={t('change.field.slipFrom')}
        hint={t('round.terms.slipFromHint')}
      />
      <Checkbox name="terms.paidAhead" checked={terms?.paidAhead ?? false}>
        {t('round.terms.paidAhead')}
      </Checkbox>
      <Checkbox name="terms.waivedForGoodRecord" checked={terms?.waivedForGoodRecord ?? false}>
        {t('purchase.open.waivedForGoodRecord')}
      </Checkbox>
    </>
  );
}

/** Suggests an agreement's code: the first 2 to 12 letters and digits in a row. "Adama Mill" gives ADAMA. */
function suggestCode(supplierName: string): string | undefined {
  const withoutAccents = supplierName.normalize('NFKD').replace(/\p{M}/gu, '');
  return /[A-Z][A-Z0-9]{1,11}/.exec(withoutAccents.toUpperCase())?.[0];
}

interface ProposedList {
  readonly id: string;
  readonly hasFile: boolean;
  readonly hasPricesAlone: boolean;
}

/** Asks for the paper that proves the shop prices, which are what members would pay alone. */
function ProofFields() {
  const { t } = useVisit();
  return (
    <>
      <FieldRow areWide>
        <Input name="pricesAlone.evidence" label={t('round.propose.shopProof')} />
        <Input name="pricesAlone.quotedAt" day="start" label={t('round.propose.shopDay')} />
      </FieldRow>
      <small>{t('round.propose.shopProofHint')}</small>
    </>
  );
}

export async function proposePage(
  visit: MemberVisit,
  { id: priceListId, hasFile, hasPricesAlone }: ProposedList,
  supplier: { readonly id: string; readonly name: string | null },
  agreement: Agreement | undefined,
): Promise<PageContent> {
  const { t, format, linkTo, who } = visit;
  const title = t('round.propose.title');
  const back = linkTo('rounds', priceListId);
  const version = agreement && (findAgreementVersion(agreement, 'CURRENT') ?? agreement.versions[0]);
  const values = { priceListId, supplierId: supplier.id, code: agreement?.code, replacesFee: 'true' };
  const usualCode = suggestCode(supplier.name ?? '');
  const codeField = !agreement && (
    <Input
      name="code"
      label={t('round.propose.code')}
      hint={t('round.propose.codeHint')}
      value={usualCode}
      size={12}
      autocapitalize="characters"
    />
  );
  return formPage(
    {
      title,
      note: t('round.propose.about', { currency: orThrow(who.association, 'the association').currency }),
      back: [back, t('round.prices.of', { supplier: format.name(supplier) })],
    },
    <Form
      mutation="proposeSupplyTerms"
      values={values}
      submit={t('round.propose.submit')}
      then={linkTo('rounds', '{id}')}
      cancel={back}
    >
      {!usualCode && codeField}
      <UsualTerms terms={version?.terms} />
      {!hasFile && <Input name="evidence" label={t('round.propose.offer')} required />}
      {hasPricesAlone && <ProofFields />}
      <FoldedFields title={t('round.propose.rare')} isOpen={version !== undefined}>
        {usualCode && codeField}
        <RareTerms terms={version?.terms} slipFrom={await suggestSlipFrom(visit, priceListId)} />
        {hasFile && <Input name="evidence" label={t('round.propose.offer')} hint={t('round.propose.offerIsFile')} />}
        <Input name="reason" label={t('round.propose.reason')} hint={t('round.propose.reasonHint')} />
      </FoldedFields>
    </Form>,
  );
}
