import { Card, Facts, Field, Form, Hidden, Notice } from '../../../components';
import { useVisit, useMemberVisit } from '../../../visit';
import type { StaffProps } from './query';

export function OrderSums({ order }: { readonly order: NonNullable<StaffProps['round']['order']> }) {
  const { t, format } = useVisit();
  const parts = (['goods', 'freight', 'tax'] as const).map(
    (part) => [t(`round.sum.${part}`), format.money(order[part])] as const,
  );
  return <Facts of={parts} total={[t('round.sum.total'), format.money(order.total)]} />;
}

/** The members whose baskets the order leaves out. `round.order` has to be without them. */
type LeftOut = readonly { readonly id: string; readonly name: string }[];

export function PlaceOrder({ round: { id, order, terms }, leftOut = [] }: StaffProps & { readonly leftOut?: LeftOut }) {
  const { t, format, linkTo } = useMemberVisit();
  if (!order) return null;
  const names = format.list(leftOut.map(({ name }) => name));
  return (
    <Card
      title={t('step.placeRoundOrder.title')}
      note={t(terms.paidAhead ? 'round.place.paidAhead' : 'round.place.about')}
      action={<a href={linkTo('rounds', id, 'baskets')}>{t(names ? 'common.cancel' : 'round.place.leaveOut')}</a>}
    >
      {names && <Notice>{t('round.place.without', { names })}</Notice>}
      <OrderSums order={order} />
      {order.refusal ? (
        <Notice tone="bad">{format.withMoments(t.refusal(order.refusal))}</Notice>
      ) : (
        <Form
          mutation="placeRoundOrder"
          values={{ roundId: id }}
          submit={t('round.place.submit', { amount: format.money(order.total) })}
          then={linkTo('rounds', id, 'order')}
        >
          {leftOut.map(({ id: without }, row) => (
            <Hidden
              values={{ without, [`leftOut.${row}.enterpriseId`]: without, [`same.leftOut.${row}.reason`]: 'reason' }}
            />
          ))}
          {names && <Field name="reason" label={t('common.reason')} size={32} required />}
        </Form>
      )}
    </Card>
  );
}
