import type { ResultOf } from 'gql.tada';
import { graphql } from '../../api/graphql';
import { DateField, Field, MutationForm } from '../../forms';
import { PageHeader, type PageContent } from '../../frame';
import { useVisit, withParameter, type MemberVisit } from '../../visit';
import { Cluster, clustersDocument } from '../bulk-purchase/open';
import { Exchange } from '../exchange';
import { joinWithCommas } from '../../texts/join-with-commas';

const document = graphql(`
  query Laws {
    rulePacks {
      id
      name
      rules {
        rule
        value
      }
    }
  }
`);

type Laws = NonNullable<ResultOf<typeof document>['rulePacks']>;

/** The rules that all statutes need, with what most founders choose. Each group has its own price for a share. */
const usualRules = {
  SHARE_PRICE: '',
  FEWEST_MEMBERS: '2',
  // Each member has one vote.
  VOTES_BY_SHARES: '0',
  NOTICE_DAYS: '7',
  QUORUM: '1/2',
  SECOND_QUORUM: '0',
  MAJORITY: '1/2',
  PROXIES: '2',
  EXIT_NOTICE_DAYS: '90',
  EXIT_PAID_DAYS: '180',
} as const;

/** The deadline for the registration that the form suggests. */
const daysToRegister = 180;

/** Proposes to found a consortium, under a law that is chosen first. */
export async function proposeConsortium(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo, query, address, who } = visit;
  const ownCurrency = who.association?.currency ?? '';
  const currency = address.searchParams.get('currency') ?? ownCurrency;
  const [{ rulePacks }, { clusters }] = await Promise.all([query(document, {}), query(clustersDocument, {})]);
  const law = rulePacks?.find(({ id }) => id === address.searchParams.get('law'));
  const registrationDueAt = new Date(Date.parse(format.now) + daysToRegister * 86_400_000).toISOString();
  return {
    title: t('consortium.propose.title'),
    body: (
      <>
        <PageHeader back={[linkTo('consortia'), t('navigation.to.consortia')]} title={t('consortium.propose.title')} />
        <section>
          <h2>{t('consortium.propose.law')}</h2>
          <LawLinks laws={rulePacks ?? []} chosen={law?.id ?? ''} />
          <MutationForm
            mutation="proposeConsortium"
            values={{ rulePackId: law?.id }}
            then={linkTo('purchases')}
            class="line"
          >
            <Field name="title" label={t('people.name')} size={32} required />
            <Cluster label={t('purchase.open.cluster')} of={clusters?.nodes} />
            <DateField
              name="registrationDueAt"
              sentMoment="end"
              label={t('consortium.propose.due')}
              value={format.field(registrationDueAt)}
              required
            />
            {/* The choice of the currency for the statutes, with the rate of a foreign one. */}
            <Exchange of={ownCurrency} named={currency} />
            {currency !== ownCurrency && <input type="hidden" name="exchange.currency" value={currency} />}
            <StatutesFields law={law} currency={currency} />
            <button class="do">{t('consortium.propose.submit')}</button>
            <p class="small wide">{t('consortium.propose.help')}</p>
          </MutationForm>
        </section>
      </>
    ),
  };
}

function LawLinks({ laws, chosen }: { readonly laws: Laws; readonly chosen: string }) {
  const visit = useVisit();
  return (
    <p class="as">
      {[...laws, { id: '', name: visit.t('consortium.propose.noLaw') }].map(({ id, name }) => (
        <a href={withParameter(visit, 'law', id)} aria-current={id === chosen ? 'true' : undefined}>
          {name}
        </a>
      ))}
    </p>
  );
}

interface StatutesProps {
  readonly law: Laws[number] | undefined;
  readonly currency: string;
}

/**
 * The rules of the statutes. The law's own value is preset, since most laws allow only stricter ones. The first two are
 * shown, and the others are folded.
 */
function StatutesFields({ law, currency }: StatutesProps) {
  const { t } = useVisit();
  const fields = Object.entries(usualRules).map(([rule, value], index) => (
    <>
      <input type="hidden" name={`rules.${index}.rule`} value={rule} />
      <input type="hidden" name={`rules.${index}.clause`} value={`art. ${index + 1}`} />
      <Field
        name={`rules.${index}.value`}
        label={joinWithCommas(
          t(`consortium.statutes.rules.${rule as keyof typeof usualRules}`),
          rule === 'SHARE_PRICE' && currency,
        )}
        value={law?.rules.find((one) => one.rule === rule)?.value ?? value}
        size={8}
        required
      />
    </>
  ));
  return (
    <>
      {fields.slice(0, 2)}
      <details class="plain wide">
        <summary>{t('consortium.statutes.title')}</summary>
        <div class="line">{fields.slice(2)}</div>
      </details>
    </>
  );
}
