// The card with which a coordinator places a round's order with the supplier, or goes on without an order.
// `RestsOn` makes the form ask again if the order's total has changed since the page was opened.
import { withQuery } from '../../../address/with-query';
import { Card, Facts, Field, Form, Hidden, Input, Notice, RestsOn, Stack } from '../../../components';
import { useVisit, useMemberVisit, withParameter } from '../../../visit';
import { describeSums } from '../words';
import { readRoundUp, type OrderLine, type StaffProps } from './query';

export function OrderSums({ order }: { readonly order: NonNullable<StaffProps['round']['order']> }) {
  const visit = useVisit();
  const { t } = visit;
  const parts = describeSums(visit, order, ['goods', 'deposits', 'freight', 'tax']);
  return <Facts of={parts} total={[t('round.sum.total'), order.total]} />;
}

/**
 * Offers to round an article up to a full case, or to undo the rounding. It says what the rest of the case costs the
 * association. The address's parameter `roundUp` lists the articles that are rounded up. `line.fullCase` is what
 * rounding up would order, and is null once the line is rounded up.
 */
function FullCase({ line, mayChange }: { readonly line: OrderLine; readonly mayChange: boolean }) {
  const visit = useMemberVisit();
  const { t, format } = visit;
  const { code, name, unit } = line.article;
  const { quantity, rest, restCost } = line.fullCase ?? line;
  const isRoundedUp = !line.fullCase;
  const otherCodes = readRoundUp(visit).filter((roundedCode) => roundedCode && roundedCode !== code);
  const codesAfterClick = isRoundedUp ? otherCodes : [...otherCodes, code];
  const link = withParameter(visit, 'roundUp', codesAfterClick.join('\n'));
  const values = {
    name,
    quantity: format.quantity({ value: quantity, unit }),
    rest: format.quantity({ value: rest, unit }),
    cost: format.money(restCost),
  };
  return (
    <small>
      {t(isRoundedUp ? 'round.place.roundedUp' : 'round.place.fullCase', values)}{' '}
      {mayChange && <a href={link}>{t(isRoundedUp ? 'round.place.notRoundUp' : 'round.place.roundUp', { name })}</a>}
    </small>
  );
}

export function SkipOrder({ roundId }: { readonly roundId: string }) {
  const { t, linkTo } = useMemberVisit();
  return (
    <>
      <small>{t('round.skip.about')}</small>
      <Form
        mutation="skipRoundOrder"
        values={{ roundId }}
        submit={t('round.skip.submit')}
        look="plain"
        then={linkTo('rounds', roundId, 'extras')}
      >
        <Input name="occurredAt" day="start" label={t('field.occurredAt')} />
      </Form>
    </>
  );
}

/** The members whose baskets the order leaves out. The caller has to load `round.order` without these baskets. */
type LeftOut = readonly { readonly id: string; readonly name: string }[];

export function PlaceOrder({ round: { id, order, terms }, leftOut = [] }: StaffProps & { readonly leftOut?: LeftOut }) {
  const visit = useMemberVisit();
  const { t, format, linkTo, address } = visit;
  if (!order) return null;
  const isRoundedUp = ({ article }: OrderLine) => readRoundUp(visit).includes(article.code);
  const leftOutNames = format.list(leftOut.map(({ name }) => name));
  // The preview of an order without some baskets shows what is rounded up, but offers no change.
  const isPreview = leftOutNames !== '';
  const mayBeRoundedUp = (line: OrderLine) => line.fullCase && !isPreview;
  return (
    <Card
      title={t('step.placeRoundOrder.title')}
      note={t(terms.paidAhead ? 'round.place.paidAhead' : 'round.place.about')}
      action={
        <a
          href={withQuery(linkTo('rounds', id, 'baskets'), {
            ...Object.fromEntries(address.searchParams),
            for: undefined,
          })}
        >
          {t(isPreview ? 'common.cancel' : 'round.place.leaveOut')}
        </a>
      }
    >
      {isPreview && <Notice>{t('round.place.without', { names: leftOutNames })}</Notice>}
      <OrderSums order={order} />
      {order.refusal ? (
        <>
          <Notice tone="bad">{format.refusal(order.refusal)}</Notice>
          <SkipOrder roundId={id} />
        </>
      ) : (
        <Form
          mutation="placeRoundOrder"
          values={{ roundId: id }}
          submit={t('round.place.submit', { amount: format.money(order.total) })}
          then={linkTo('rounds', id, 'order')}
        >
          <RestsOn facts={order.total} />
          {/* A field `same.<path>` copies another field's value to that path. So all members get the one `reason`. */}
          {leftOut.map(({ id: without }, row) => (
            <Hidden
              values={{ without, [`leftOut.${row}.enterpriseId`]: without, [`same.leftOut.${row}.reason`]: 'reason' }}
            />
          ))}
          {order.lines.filter(isRoundedUp).map(({ article }) => (
            <Hidden values={{ roundUp: article.code }} />
          ))}
          {isPreview && <Field name="reason" label={t('common.reason')} size={32} required />}
        </Form>
      )}
      <Stack isTight>
        {order.lines
          .filter((line) => isRoundedUp(line) || mayBeRoundedUp(line))
          .map((line) => (
            <FullCase line={line} mayChange={!isPreview} />
          ))}
      </Stack>
    </Card>
  );
}
