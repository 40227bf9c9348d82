import { graphql } from '../../api/graphql';
import { maySend } from '../../api/mutations';
import { Card, Facts, FoldedForm } from '../../components';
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

/** They are loaded only for those who can edit the statutes. */
export const loadLaws = async ({ query }: MemberVisit, of: Founding) =>
  maySend(of, 'draftStatutes') ? ((await query(lawsDocument, {})).rulePacks ?? []) : [];

/** The value of a rule as people say it. */
export function ruleValue({ t, format }: Visit, { rule, value }: Rule, currency = ''): string {
  if (rule === 'VOTES_BY_SHARES')
    return t(Number(value) === 0 ? 'consortium.votes.byMember' : 'consortium.votes.byShare');
  return amountRules.includes(rule) && !value.includes('/') ? `${format.number(value)} ${currency}`.trim() : value;
}

/**
 * The rules of the statutes and, where they have none, those of the law. `exchange` is set if the amounts in the
 * statutes are in another currency than the association's.
 */
export function Statutes({ of, laws }: StatutesProps) {
  const visit = useVisit();
  const { t } = visit;
  const { id: consortiumId, statutesVersion, rules, law, exchange, currency } = of;
  const ownRules = new Set(rules.map(({ rule }) => rule));
  const facts = [...rules, ...law.filter(({ rule }) => !ownRules.has(rule))].map((one) => {
    const label = (
      <>
        {nameOfRule(visit, one)} <small>{one.clause}</small>
      </>
    );
    return [label, ruleValue(visit, one, exchange?.currency ?? currency)] as const;
  });
  return (
    <Card
      title={t('consortium.statutes.title')}
      note={exchange && describeRate(visit, exchange, { of: currency, named: exchange.currency })}
    >
      <Facts of={facts} />
      {maySend(of, 'draftStatutes') && <EditStatutes of={of} laws={laws} />}
      {['FOUNDED', 'REGISTERED', 'ACTIVE'].includes(of.phase) && <small>{t('consortium.statutes.byMeeting')}</small>}
      {exchange && maySend(of, 'draftStatutes') && (
        <FoldedForm
          title={t('purchase.exchange.correct')}
          mutation="draftStatutes"
          values={{ consortiumId, statutesVersion, 'exchange.currency': exchange.currency }}
          submit={t('common.save')}
        >
          <Rate of={currency} named={exchange.currency} required />
        </FoldedForm>
      )}
    </Card>
  );
}
