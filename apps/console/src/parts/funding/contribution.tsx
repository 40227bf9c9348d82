// The card on which a member sees, makes or changes its pledge to a joint action's funding.
import { maySend } from '../../api/mutations';
import { Card, Figure, Form } from '../../components';
import { useVisit, type Firm, type Visit } from '../../visit';
import { isCountedPledge, isWrittenOff, latestAmount, type Funded, type Funding, type Pledge } from './query';
import { CorrectedInput, Planned } from '../corrections/compared-figures';
import { SinceLastChange } from './pledge-forms';

/**
 * The member's contribution: the most that it may be until the funding is complete, and the exact amount afterwards.
 */
export function Contribution({ firm, action }: { readonly firm: Firm; readonly action: Funded }) {
  const visit = useVisit();
  const { t, format } = visit;
  const { currency } = action;
  const funding = action.fundings.at(-1);
  const ownPledge = funding?.pledges.find((pledge) => pledge.enterprise?.id === firm.id && isCountedPledge(pledge));
  const mayChange = funding && maySend(action, 'pledge');
  if (!ownPledge && !mayChange) return null;
  const values = { actionId: action.id, enterpriseId: firm.id };
  return (
    <Card title={ownPledge ? statusInWords(visit, ownPledge, funding) : t('funding.yourPledge')} note={firm.name}>
      {ownPledge && <Figure value={latestAmount(ownPledge)} />}
      {mayChange && (
        <Form
          mutation="pledge"
          values={values}
          submit={ownPledge ? t('mend.correct') : t('funding.pledgeFor', { firm: firm.name })}
          look={ownPledge ? 'plain' : 'primary'}
        >
          <CorrectedInput
            name="amount"
            hint={t('funding.pledgeTerms', { day: format.lastDay(funding.closesAt) })}
            currency={currency}
            value={ownPledge?.amount}
            expected={null}
          />
          <SinceLastChange action={action} />
          <Planned name="amount" amount={funding.target} />
        </Form>
      )}
      {ownPledge && maySend(action, 'withdrawPledge') && (
        <Form mutation="withdrawPledge" values={values} submit={t('mend.withdraw')} look="danger" />
      )}
    </Card>
  );
}

/**
 * Returns the card's title, which says what the amount below it means. RETURNED means that the unspent money has gone
 * back to the members. The amount is then the member's final share of the costs, whether it has paid or not.
 */
function statusInWords({ t, format }: Visit, pledge: Pledge, funding?: Funding): string {
  const { status, dueAt } = pledge;
  if (funding?.outcome === 'CANCELLED') return t('funding.yourPartOfLoss');
  if (status === 'RETURNED') return t('funding.yourFinalShare');
  if (status === 'RECEIVED') return t(isWrittenOff(pledge) ? 'funding.yourShareWrittenOff' : 'funding.youPaid');
  return dueAt ? t('funding.yourShareDue', { day: format.lastDay(dueAt) }) : t('common.youPayAtMost');
}
