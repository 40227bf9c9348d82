// Ordering from a price list, and in a bulk purchase. Both say so when an order does not count.
import { useState } from 'preact/hooks';
import { mutate, send } from './api';
import { Field, Form, type Action } from './form';
import { day, money, type Article, type Basket, type Money, type Purchase } from './home';

const priceList = `query ($id: ID!, $search: String) { orderRound(id: $id) { articles(first: 50, search: $search) {
  nodes { code name unit tiers { unitPrice { amount currency } } } pageInfo { hasNextPage } } } }`;

type Tier = { unitPrice: Money };
type Articles = { nodes: (Article & { tiers: [Tier, ...Tier[]] })[]; pageInfo: { hasNextPage: boolean } };

export function Round({ basket, enterpriseId }: { basket: Basket; enterpriseId: string }) {
  const { round, lines, status, isPaidAhead, mostToPay } = basket;
  const [articles, setArticles] = useState<Articles>();
  const find: Action = async ({ search }) => {
    const found = await send<{ orderRound: { articles: Articles } }>(priceList, {
      id: round.id,
      search: search || null,
    });
    setArticles(found.orderRound.articles);
  };
  const ordered = Object.fromEntries(lines.map(({ article, quantity }) => [article.code, quantity]));
  // The mutation replaces the whole basket, so lines that the search does not show are sent too.
  const save: Action = (entered) => {
    const wanted = Object.entries({ ...ordered, ...entered }).filter(([, quantity]) => Number(quantity) !== 0);
    const newLines = wanted.map(([article, quantity]) => ({ article, quantity }));
    return mutate('setBasket', { roundId: round.id, enterpriseId, lines: newLines });
  };
  return (
    <section>
      <h3>
        {round.title}, until {day(round.closesAt)}
      </h3>
      {lines.map(({ article, quantity, amount }) => (
        <p>
          {quantity} {article.unit} {article.name}: {money(amount)}
        </p>
      ))}
      {status === 'FILLED' && <p>At most {money(mostToPay)} with tax and freight.</p>}
      {status === 'FILLED' && isPaidAhead === false && (
        <p role="alert">This order does not count until you have paid for it.</p>
      )}
      {status === 'LEFT_OUT' && <p role="alert">This order does not count. It was left out.</p>}
      <Form button="Show the price list" action={find}>
        <label>
          Search <input name="search" />
        </label>
      </Form>
      {articles && (
        <Form button="Save the basket" action={save}>
          {articles.nodes.map(({ code, name, unit, tiers }) => (
            <label key={code}>
              {name}, {money(tiers[0].unitPrice)} per {unit}
              <input name={code} inputMode="decimal" defaultValue={ordered[code]} />
            </label>
          ))}
          {articles.pageInfo.hasNextPage && <p>There are more articles. Search for them.</p>}
        </Form>
      )}
    </section>
  );
}

export function BulkPurchase({ purchase, currency }: { purchase: Purchase; currency: string }) {
  const {
    id: purchaseId,
    title,
    termsVersion,
    item: { unit },
    part,
  } = purchase;
  if (!part) return null;
  const { enterprise, commitment } = part;
  const order: Action = ({ value, amount }) => {
    const terms = { quantity: { value, unit }, maximumLandedUnitPrice: { amount, currency }, termsVersion };
    return mutate('makeCommitment', { purchaseId, enterpriseId: enterprise.id, ...terms });
  };
  return (
    <Form button={`Order: ${title}`} action={order}>
      <h3>{title}</h3>
      {commitment?.counts && (
        <p>
          You ordered {commitment.quantity.value} {unit} for about {money(commitment.estimatedCost)}.
        </p>
      )}
      {commitment?.counts === false && (
        <p role="alert">This order does not count now. Order again with a higher price.</p>
      )}
      <Field label={`Quantity in ${unit}`} name="value" />
      <Field label={`Highest price in ${currency} per ${unit}`} name="amount" />
    </Form>
  );
}
