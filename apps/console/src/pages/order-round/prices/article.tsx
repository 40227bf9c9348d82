// The page that proposes to add, change or withdraw one article of a supply agreement, without importing a new price
// list. An article's `tiers` are its prices by quantity. The first tier is the list price, and the further tiers are
// lower prices for larger quantities.
import { orThrow } from '@jointly/kernel';
import { AddButton, FieldGroup, Form, Hidden, Input, MenuForm } from '../../../components';
import type { PageContent } from '../../../frame';
import { formPage, withHeader } from '../../../parts/page-content';
import { useMemberVisit, withParameter, type MemberVisit } from '../../../visit';
import { findAgreementVersion, type Agreement } from './agreement.query';
import type { Article } from '../fields.query';
import { isValidIdOf } from '../../../parts/joint-actions/folders';
import { articlesTable } from './price-list';
import { loadListedArticle } from './article.query';
import { linkToShopPrice } from './shop-price';

const mostTiers = 5;

/** Quantities of a weighed article have this many decimals, unless the article already has another number. */
const usualDecimalsIfWeighed = 3;

interface ArticleProps {
  readonly article: Article | null | undefined;
}

function PriceFields({ article }: ArticleProps) {
  const { t, who } = useMemberVisit();
  const { currency } = orThrow(who.association, 'the association');
  const [firstTier, ...lowerTiers] = article?.tiers ?? [];
  // The lower tiers are followed by a blank row, if there is room for another tier.
  const blankRow = undefined;
  const furtherRows = [...lowerTiers, blankRow].slice(0, mostTiers - 1);
  return (
    <>
      <Hidden values={{ 'article.tiers.0.from': '0' }} />
      <Input
        name="article.tiers.0.unitPrice"
        label={t('common.price')}
        hint={t('round.withoutTax')}
        currency={currency}
        value={firstTier?.unitPrice}
        required
      />
      <Input name="article.taxRate" label={t('common.taxPercent')} value={article?.taxRate} required />
      {furtherRows.map((tier, row) => (
        <FieldGroup label={t('purchase.fields.furtherTier')}>
          <Input name={`article.tiers.${row + 1}.from`} label={t('round.oneArticle.from')} value={tier?.from} />
          <Input
            name={`article.tiers.${row + 1}.unitPrice`}
            label={t('round.oneArticle.lowerPrice')}
            currency={currency}
            value={tier?.unitPrice}
          />
        </FieldGroup>
      ))}
      <FieldGroup label={t('round.terms.optional')}>
        <Input
          name="article.limit"
          label={t('list.meanings.prices.limit')}
          hint={t('round.limit.hint')}
          value={article?.limit}
          expected={null}
        />
        <Input name="article.section" label={t('round.basket.section')} value={article?.section} />
        <Input
          name="article.priceAlone"
          label={t('round.import.shopPrice')}
          currency={currency}
          value={article?.priceAlone}
        />
        <Input name="article.weight" label={t('round.oneArticle.weight')} value={article?.weight} />
        <Input
          name="article.deposit"
          label={t('round.oneArticle.deposit')}
          currency={currency}
          value={article?.deposit}
        />
        <Input
          name="article.depositTaxRate"
          label={`${t('change.field.depositTaxRate')} (%)`}
          value={article?.depositTaxRate}
        />
      </FieldGroup>
    </>
  );
}

function ArticleFields({ article }: ArticleProps) {
  const { t } = useMemberVisit();
  // The person chooses "counted" or "weighed", and the form sends the number of decimals.
  const decimalsIfWeighed = article?.unitDecimals || usualDecimalsIfWeighed;
  const kinds = { 0: t('round.oneArticle.counted'), [decimalsIfWeighed]: t('round.oneArticle.weighed') };
  return (
    <>
      {!article && <Input name="article.code" hint={t('round.oneArticle.codeHint')} size={12} required />}
      <Input name="article.name" value={article?.name} required />
      <FieldGroup label={t('common.quantity')}>
        <Input name="article.unit" value={article?.unit} size={10} required />
        <Input
          name="article.unitDecimals"
          label={t('common.type')}
          options={kinds}
          value={String(article?.unitDecimals ?? 0)}
        />
        <Input
          name="article.step"
          label={t('round.oneArticle.step')}
          value={article?.step ?? '1'}
          expected={null}
          required
        />
        <Input
          name="article.caseSize"
          label={t('round.case')}
          value={article?.caseSize ?? '1'}
          expected={article?.caseSize ?? null}
          required
        />
      </FieldGroup>
      <PriceFields article={article} />
    </>
  );
}

/**
 * Shows the form for the article whose code is in the address's parameter `code`. An empty code shows the form for a
 * new article. Without the parameter, the page lists the articles to choose from.
 */
export async function articlePage(visit: MemberVisit, agreement: Agreement): Promise<PageContent | undefined> {
  const { t, format, linkTo, address } = visit;
  const newestVersion = findAgreementVersion(agreement, 'PROPOSED') ?? findAgreementVersion(agreement, 'CURRENT');
  const priceListId = newestVersion?.priceList?.id;
  if (!priceListId) return undefined;
  const code = address.searchParams.get('code');
  // A person who came from a round is led back to that round. There they can apply the change to the round, once the
  // change is approved.
  const roundId = address.searchParams.get('round') ?? '';
  const cameFromRound = isValidIdOf(roundId, 'orderRound');
  const returnLink = linkTo('rounds', cameFromRound ? roundId : agreement.id);
  const header = {
    title: t('round.oneArticle.title'),
    note: t('round.oneArticle.about'),
    back: [returnLink, format.name(agreement.supplier)],
  } as const;
  const linkFor = (articleCode: string) => withParameter(visit, 'code', articleCode);
  const addButton = <AddButton href={linkFor('')}>{t('round.oneArticle.add')}</AddButton>;
  const isStillChoosing = code === null;
  if (isStillChoosing)
    return withHeader({ ...header, actions: addButton }, await articlesTable(visit, priceListId, { linkFor }));
  const article = await loadListedArticle(visit, priceListId, code);
  const form = { mutation: 'proposePriceChange', then: returnLink } as const;
  const agreementId = agreement.id;
  return formPage(
    { ...header, title: article?.name ?? t('round.oneArticle.add') },
    <>
      <Form
        {...form}
        values={{ agreementId, 'article.code': article?.code, replacesLimit: 'true' }}
        submit={t('round.propose.submit')}
        cancel={returnLink}
      >
        <ArticleFields article={article} />
      </Form>
      {article?.priceAlone && (
        <p>
          {t('round.correctShopPrice.instead')}{' '}
          <a href={linkToShopPrice(visit, priceListId, article.code)}>{t('code.CorrectPriceAlone')}</a>
        </p>
      )}
      {article && (
        <MenuForm
          {...form}
          values={{ agreementId, withdraws: article.code }}
          title={t('round.oneArticle.withdraw')}
          note={`${article.name}. ${header.note}`}
          isDangerous
        />
      )}
    </>,
  );
}
