import { Args, Context, Mutation, Resolver } from '@nestjs/graphql';
import type { Selectable, Transaction } from 'kysely';
import { answer, Refusal, type Asking } from './plain.database';
import type { Tables } from './plain.schema';
import { Payload, SetBasketInput } from './plain.types';

type Priced = Pick<Selectable<Tables['articles']>, 'code' | 'step' | 'price'>;

/** Checks the lines, and returns their value at list prices and the most that they can cost. */
function valueOf(lines: SetBasketInput['lines'], listed: readonly Priced[]) {
  const articles = new Map(listed.map((article) => [article.code, article]));
  let goods = 0;
  let highest = 0;
  for (const { article: code, quantity, most = quantity } of lines) {
    const article = articles.get(code);
    if (!article) throw new Refusal('ARTICLE_NOT_LISTED_OR_REPEATED');
    articles.delete(code);
    const wanted = Number(quantity);
    const accepted = Number(most);
    const step = Number(article.step);
    if (wanted % step !== 0 || accepted % step !== 0) throw new Refusal('NOT_WHOLE_STEPS');
    if (accepted < wanted) throw new Refusal('MOST_BELOW_QUANTITY');
    goods += wanted * Number(article.price);
    highest += accepted * Number(article.price);
  }
  return { goods: goods.toFixed(2), highest: highest.toFixed(2) };
}

async function fill(input: SetBasketInput, person: string, transaction: Transaction<Tables>): Promise<void> {
  const { roundId, enterpriseId, lines, idempotencyKey } = input;
  const round = await transaction
    .selectFrom('rounds as r')
    .leftJoin('mandates as m', (join) => join.on('m.enterprise_id', '=', enterpriseId).on('m.person', '=', person))
    .select(['r.price_list', 'r.closes_at', 'm.person as delegate'])
    .where('r.id', '=', roundId)
    .executeTakeFirst();
  if (!round?.delegate) throw new Refusal('NO_MANDATE');
  if (round.closes_at < new Date()) throw new Refusal('BASKETS_CLOSED');
  const codes = lines.map(({ article }) => article);
  const listed = await transaction
    .selectFrom('articles')
    .select(['code', 'step', 'price'])
    .where('price_list', '=', round.price_list)
    .where((row) => row('code', '=', row.fn.any(row.val(codes))))
    .execute();
  // The lines are one value of the basket's row, which is cheaper than a row for each.
  const content = { ...valueOf(lines, listed), lines: JSON.stringify(lines), person };
  await transaction
    .insertInto('commands')
    .values({ person, key: idempotencyKey, input: JSON.stringify(input) })
    .execute();
  await transaction
    .insertInto('baskets')
    .values({ round_id: roundId, enterprise_id: enterpriseId, ...content })
    .onConflict((conflict) => conflict.columns(['round_id', 'enterprise_id']).doUpdateSet(content))
    .execute();
}

@Resolver()
export class Baskets {
  @Mutation(() => Payload)
  setBasket(@Args('input') input: SetBasketInput, @Context() { person }: Asking): Promise<Payload> {
    return answer((transaction) => fill(input, person, transaction));
  }
}
