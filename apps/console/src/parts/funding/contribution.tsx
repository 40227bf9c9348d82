// The card on which a member sees, makes or changes its pledge to a joint action's funding.
import { maySend } from '../../api/mutations';
import { Card, Facts, Figure, Form, LinkButton, MenuForm, Row, RowMenu } from '../../components';
import { useMemberVisit, useVisit, type Firm, type Visit } from '../../visit';
import {
  findRefund,
  isCountedPledge,
  isWrittenOff,
  latestAmount,
  type Funded,
  type Funding,
  type FundingProps,
  type Pledge,
} from './query';
import { CorrectedInput, Planned } from '../corrections/compared-figures';
import { SinceLastChange } from './pledge-forms';

/**
 * The member's contribution: the most that it may be until the funding is complete, and the exact amount afterwards.
 */
export function Contribution({ firm, action }: { readonly firm: Firm; readonly action: Funded }) {
  const visit = useMemberVisit();
  const { t } = visit;
  const funding = action.fundings.at(-1);
  const ownPledge = funding?.pledges.find((pledge) => pledge.enterprise?.id === firm.id && isCountedPledge(pledge));
  if (!funding || (!ownPledge && !maySend(action, 'pledge'))) return null;
  const values = { actionId: action.id, enterpriseId: firm.id };
  const fields = <PledgeFields action={action} funding={funding} pledge={ownPledge} />;
  if (!ownPledge)
    return (
      <Card title={t('funding.yourPledge')} note={t('funding.targetIs', { total: visit.format.money(funding.target) })}>
        <Form mutation="pledge" values={values} submit={t('funding.pledgeFor', { firm: firm.name })}>
          {fields}
        </Form>
        <small>{t('funding.payLess')}</small>
      </Card>
    );
  const refund = findRefund(ownPledge);
  const menu = (
    <RowMenu about={t('funding.yourPledge')} facts={<Facts of={[[firm.name, ownPledge.amount]]} />}>
      {maySend(action, 'pledge') && (
        <MenuForm title={t('mend.correct')} mutation="pledge" values={values}>
          {fields}
        </MenuForm>
      )}
      {maySend(action, 'withdrawPledge') && (
        <MenuForm title={t('mend.withdraw')} mutation="withdrawPledge" values={values} isDangerous />
      )}
    </RowMenu>
  );
  return (
    <Card title={statusInWords(visit, ownPledge, funding)} note={firm.name} action={menu}>
      <Figure value={latestAmount(ownPledge)} />
      {refund && <p>{t('funding.yourRefund', { amount: visit.format.money(refund) })}</p>}
      {ownPledge.called && (
        <Row>
          <LinkButton href={visit.linkTo('money')}>
            {t(ownPledge.status === 'CALLED' ? 'funding.howToPay' : 'round.basket.viewAccount')}
          </LinkButton>
        </Row>
      )}
    </Card>
  );
}

export function PledgeFields({ action, funding, pledge }: FundingProps & { readonly pledge: Pledge | undefined }) {
  const { t, format } = useVisit();
  return (
    <>
      <CorrectedInput
        name="amount"
        hint={t('funding.pledgeTerms', { day: format.lastDay(funding.closesAt) })}
        currency={action.currency}
        value={pledge?.amount}
        expected={null}
      />
      <SinceLastChange action={action} />
      <Planned name="amount" amount={funding.target} />
    </>
  );
}

/**
 * Returns the card's title, which says what the amount below it means. RETURNED means that the unspent money has gone
 * back to the members. The amount is then the member's final share of the costs, whether it has paid or not.
 */
function statusInWords({ t, format }: Visit, pledge: Pledge, funding: Funding): string {
  const { status, dueAt } = pledge;
  if (funding.outcome === 'CANCELLED') return t('funding.yourPartOfLoss');
  if (status === 'RETURNED') return t('funding.yourFinalShare');
  if (status === 'RECEIVED') return t(isWrittenOff(pledge) ? 'funding.yourShareWrittenOff' : 'funding.youPaid');
  return dueAt ? t('funding.yourShareDue', { day: format.lastDay(dueAt) }) : t('common.youPayAtMost');
}
