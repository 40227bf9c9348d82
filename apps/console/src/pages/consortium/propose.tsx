// The form that proposes a new consortium with its statutes. The statutes are a list of rules, such as the price of a
// share. They can follow a law, which the API calls a rule pack. The chosen law and currency are in the address.
import { graphql, type ResultField } from '../../api/graphql';
import { Badge, Card, Form, Hidden, Input, LinkButton, Row, Stack } from '../../components';
import type { PageContent } from '../../frame';
import { useVisit, withParameter, type MemberVisit } from '../../visit';
import { Cluster, loadClusters } from '../../parts/pickers/clusters';
import { Exchange } from '../../parts/money/exchange';
import { withHeader } from '../../parts/page-content';
import { RuleField, spendingSubjects } from './edit-statutes';

const document = graphql(`
  query Laws {
    association {
      rules {
        costLimit {
          amount
        }
      }
    }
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

type Laws = ResultField<typeof document, 'rulePacks'>;

/** The rules that all statutes need, with the values that most founders choose. A share's price has no usual value. */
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

/** The form shows this many of the usual rules at once, and folds the others. */
const unfoldedRuleCount = 3;

/** Proposes to found a consortium, under a law that is chosen first. */
export async function proposeConsortium(visit: MemberVisit): Promise<PageContent> {
  const { t, format, linkTo, query, address, who } = visit;
  const ownCurrency = who.association?.currency ?? '';
  const currency = address.searchParams.get('currency') ?? ownCurrency;
  const { association, rulePacks } = await query(document);
  // The association's own limit for costs is proposed as the officers' spending limit, if the currency is the same.
  const costLimit = currency === ownCurrency ? association?.rules.costLimit?.amount : undefined;
  const law = rulePacks?.find(({ id }) => id === address.searchParams.get('law'));
  return withHeader(
    {
      back: [linkTo('consortia'), t('navigation.to.consortia')],
      title: t('consortium.propose.title'),
      note: t('consortium.propose.help'),
      isNarrow: true,
    },
    <>
      <Card title={t('consortium.propose.law')}>
        <LawLinks laws={rulePacks ?? []} chosen={law?.id ?? ''} />
      </Card>
      <Card>
        <Form
          mutation="proposeConsortium"
          values={{ rulePackId: law?.id }}
          then={linkTo('consortia', '{id}')}
          submit={t('consortium.propose.submit')}
          cancel={linkTo('consortia')}
        >
          {/* The choice of the currency for the statutes, with the rate of a foreign one. */}
          <Exchange of={ownCurrency} named={currency} />
          {currency !== ownCurrency && <Hidden values={{ 'exchange.currency': currency }} />}
          <Input name="title" label={t('common.name')} />
          <Cluster of={await loadClusters(visit)} />
          <Input
            name="registrationDueAt"
            day="end"
            label={t('consortium.propose.due')}
            text={format.fieldInDays(daysToRegister)}
          />
          <StatutesFields law={law} currency={currency} officersLimit={costLimit ? `${Number(costLimit)}` : '0'} />
        </Form>
      </Card>
    </>,
  );
}

function LawLinks({ laws, chosen }: { readonly laws: Laws; readonly chosen: string }) {
  const visit = useVisit();
  return (
    <Row>
      {[...laws, { id: '', name: visit.t('consortium.propose.noLaw') }].map(({ id, name }) =>
        id === chosen ? (
          <Badge tone="good">{name}</Badge>
        ) : (
          <LinkButton href={withParameter(visit, 'law', id)}>{name}</LinkButton>
        ),
      )}
    </Row>
  );
}

interface StatutesProps {
  readonly law: Laws[number] | undefined;
  readonly currency: string;
  /** What the form proposes that officers may spend alone. */
  readonly officersLimit: string;
}

/**
 * The fields for the rules. A rule begins with the law's value if there is one, since most laws allow only stricter
 * values.
 */
function StatutesFields({ law, currency, officersLimit }: StatutesProps) {
  const { t, refused } = useVisit();
  const ruleNames = Object.keys(usualRules) as (keyof typeof usualRules)[];
  const fields = ruleNames.map((rule, index) => {
    const value = law?.rules.find((lawRule) => lawRule.rule === rule)?.value ?? usualRules[rule];
    return <RuleField rule={{ rule, value, clause: `art. ${index + 1}` }} place={index} currency={currency} />;
  });
  return (
    <>
      {fields.slice(0, unfoldedRuleCount)}
      <SpendingLimit firstPlace={fields.length} currency={currency} value={officersLimit} />
      <details open={refused !== undefined}>
        <summary>{t('consortium.statutes.more')}</summary>
        <Stack>{fields.slice(unfoldedRuleCount)}</Stack>
      </details>
    </>
  );
}

interface SpendingLimitProps {
  /** The index of the first of these rules among the form's rules. */
  readonly firstPlace: number;
  readonly currency: string;
  readonly value: string;
}

/**
 * One input for the amount that officers may spend alone. The statutes get it as one rule for each kind of spending.
 */
function SpendingLimit({ firstPlace, currency, value }: SpendingLimitProps) {
  const { t } = useVisit();
  const name = `rules.${firstPlace}.value`;
  const label = t('consortium.statutes.officersSpend', { currency });
  return (
    <>
      <Input name={name} label={label} hint={t('consortium.statutes.officersHelp')} value={value} required />
      {spendingSubjects.map((subject, index) => {
        const row = `rules.${firstPlace + index}`;
        const ruleFields = {
          [`${row}.rule`]: 'OFFICERS_UP_TO',
          [`${row}.subject`]: subject,
          [`${row}.clause`]: `art. ${firstPlace + 1}`,
        };
        // Only the first rule has an input. A field `same.…` copies its amount into each of the others.
        const copiedAmountField = index > 0 && { [`same.${row}.value`]: name };
        return <Hidden values={{ ...ruleFields, ...copiedAmountField }} />;
      })}
    </>
  );
}
