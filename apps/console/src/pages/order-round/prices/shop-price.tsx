// The page that corrects a mistyped shop price in a price list, and so the savings of the rounds that used it.
import { FieldGroup, Form, Input } from '../../../components';
import type { PageContent } from '../../../frame';
import { CorrectedInput } from '../../../parts/corrections/compared-figures';
import { formPage } from '../../../parts/page-content';
import type { MemberVisit } from '../../../visit';
import { loadListedArticle } from './article.query';

export function linkToShopPrice({ linkTo, address }: MemberVisit, priceListId: string, code: string): string {
  const page = new URL(linkTo('rounds', priceListId, 'shop-price'), address);
  page.searchParams.set('code', code);
  return `${page.pathname}${page.search}`;
}

/** Shows the form for the article whose code is in the address's parameter `code`. */
export async function shopPricePage(
  visit: MemberVisit,
  { id: agreementId, versions }: { readonly id: string; readonly versions: readonly unknown[] },
  priceListId: string,
): Promise<PageContent | undefined> {
  const { t, linkTo, address } = visit;
  const article = await loadListedArticle(visit, priceListId, address.searchParams.get('code'));
  if (!article?.priceAlone) return undefined;
  const { code, name, unit, priceAlone } = article;
  const listLink = linkTo('rounds', priceListId);
  return formPage(
    {
      title: t('round.correctShopPrice.of', { name }),
      note: t('round.correctShopPrice.about'),
      back: [listLink, t('round.agreement.prices')],
    },
    <Form
      mutation="correctPriceAlone"
      values={{ agreementId, priceListId, article: code }}
      submit={t('common.sendForApproval')}
      then={linkTo('rounds', agreementId)}
      cancel={listLink}
    >
      <CorrectedInput
        name="priceAlone"
        label={t('round.correctShopPrice.price', { currency: priceAlone.currency, unit })}
        currency={priceAlone.currency}
        value={priceAlone}
        follows={t('round.correctShopPrice.follows')}
      />
      <Input name="reason" />
      {versions.length > 1 && (
        <>
          <FieldGroup label={t('round.terms.optional')}>
            <Input name="fromVersion" label={t('change.field.fromVersion')} />
            <Input name="untilVersion" label={t('change.field.untilVersion')} />
          </FieldGroup>
          <small>{t('round.correctShopPrice.versionsHelp')}</small>
        </>
      )}
    </Form>,
  );
}
