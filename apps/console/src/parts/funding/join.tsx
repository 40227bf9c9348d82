import { Form, Hidden } from '../../components';
import type { Money } from '../../texts/formatter';
import { useVisit, type Firm } from '../../visit';
import { SinceLastChange } from './pledge-forms';
import type { Funded } from './query';

interface JoinProps {
  readonly firm: Firm;
  readonly action: Funded;
  readonly share: Money;
  readonly look: 'plain' | 'primary';
}

/**
 * The button with which a member joins an action by pledging its share. It sends the amount that it names, so a member
 * never pledges a price that it has not seen.
 */
export function JoinButton({ firm, action, share, look }: JoinProps) {
  const { t, format } = useVisit();
  return (
    <Form
      mutation="pledge"
      values={{ actionId: action.id, enterpriseId: firm.id }}
      unguarded="confirmsShown"
      submit={t('fair.join', { total: format.money(share) })}
      done={t('fair.joined')}
      look={look}
    >
      <Hidden values={{ 'amount.amount': format.typed(share.amount), 'amount.currency': share.currency }} />
      <SinceLastChange action={action} />
    </Form>
  );
}
