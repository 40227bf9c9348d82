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

/** Sends only the amount that the button names. If the price has changed since, that is refused. */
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
