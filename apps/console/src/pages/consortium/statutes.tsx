import { graphql } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Card, Facts, MenuForm } from '../../components';
import { useVisit, type MemberVisit, type Visit } from '../../visit';
import { Rate, describeRate } from '../../parts/money/exchange';
import { amountRules, EditStatutes, type StatutesProps, nameOfRule } from './edit-statutes';
import type { Founding } from './founding.query';

type Rule = Pick<Founding['rules'][number], 'rule' | 'value'>;

const lawsDocument = graphql(`
  query LawsByName {
    rulePacks {
      id
      name
    }
  }
`);

/** Loads the laws that statutes can follow, but only for those who can edit the statutes. */
export async function loadLaws({ query }: MemberVisit, consortium: Founding) {
  if (!maySend(consortium, 'draftStatutes')) return [];
  const { rulePacks } = await query(lawsDocument, {});
  return rulePacks ?? [];
}

/** The value of a rule as people say it. */
export function formatRuleValue({ t, format }: Visit, { rule, value }: Rule, currency = ''): string {
  if (rule === 'VOTES_BY_SHARES')
    return t(Number(value) === 0 ? 'consortium.votes.byMember' : 'consortium.votes.byShare');
  const isFraction = value.includes('/');
  return amountRules.includes(rule) && !isFraction ? `${format.number(value)} ${currency}`.trim() : value;
}

/**
 * Shows the rules of the statutes, followed by the law's rules on matters that the statutes leave open. `exchange` is
 * set if the amounts in the statutes are in another currency than the association's.
 */
export function Statutes({ of: consortium, laws }: StatutesProps) {
  const visit = useVisit();
  const { t } = visit;
  const { id: consortiumId, statutesVersion, rules, law, exchange, currency } = consortium;
  const ownRules = new Set(rules.map(({ rule }) => rule));
  const rulesFromLaw = law.filter(({ rule }) => !ownRules.has(rule));
  const facts = [...rules, ...rulesFromLaw].map((rule) => {
    const label = (
      <>
        {nameOfRule(visit, rule)} <small>{rule.clause}</small>
      </>
    );
    return [label, formatRuleValue(visit, rule, exchange?.currency ?? currency)] as const;
  });
  return (
    <Card
      title={t('consortium.statutes.title')}
      note={exchange && describeRate(visit, exchange, { of: currency, named: exchange.currency })}
    >
      <Facts of={facts} />
      {maySend(consortium, 'draftStatutes') && <EditStatutes of={consortium} laws={laws} />}
      {['FOUNDED', 'REGISTERED', 'ACTIVE'].includes(consortium.phase) && (
        <small>{t('consortium.statutes.byMeeting')}</small>
      )}
      {exchange && maySend(consortium, 'draftStatutes') && (
        <MenuForm
          title={t('purchase.exchange.correct')}
          mutation="draftStatutes"
          row="rate"
          note={describeRate(visit, exchange, { of: currency, named: exchange.currency })}
          values={{ consortiumId, statutesVersion, 'exchange.currency': exchange.currency }}
          submit={t('common.save')}
        >
          <Rate of={currency} named={exchange.currency} required />
        </MenuForm>
      )}
    </Card>
  );
}
