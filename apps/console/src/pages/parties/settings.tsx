import { graphql } from '../../api/graphql';
import { MoneyField, MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import type { MemberVisit } from '../../visit';

const document = graphql(`
  query Settings {
    association {
      currency
      rules {
        sealedBidsAbove {
          amount
        }
      }
    }
  }
`);

/** The rules that a coordinator can change. */
export async function settings(visit: MemberVisit): Promise<PageContent> {
  const { t, linkTo, format } = visit;
  const { association } = await visit.query(document, {});
  const { currency, rules } = association!;
  return {
    title: t('people.settings.title'),
    body: (
      <>
        <PageHeader back={[linkTo('people'), t('people.title')]} title={t('people.settings.title')} />
        <MutationForm mutation="changeRules" class="line">
          {/* Zero means the same as no amount: no purchase needs sealed bids. */}
          <MoneyField
            name="sealedBidsAbove"
            label={t('people.settings.sealedBidsAbove', { currency })}
            currency={currency}
            value={format.typed(rules.sealedBidsAbove?.amount ?? '0')}
            required
          />
          <button class="do">{t('common.save')}</button>
          <p class="small wide">{t('people.settings.help')}</p>
        </MutationForm>
      </>
    ),
  };
}
