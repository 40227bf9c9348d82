import { Args, Context, ID, Mutation, Query, Resolver } from '@nestjs/graphql';
import { sql, type Transaction } from 'kysely';
import { answer, database, Refusal, type Asking } from './plain.database';
import type { Tables } from './plain.schema';
import { Payload, Quote, RequestBookingInput, type LandedPrice } from './plain.types';

const hour = 3_600_000;

async function book(input: RequestBookingInput, person: string, transaction: Transaction<Tables>): Promise<void> {
  const { assetId, enterpriseId, start, end, idempotencyKey } = input;
  const asset = await transaction
    .selectFrom('assets as a')
    .leftJoin('mandates as m', (join) => join.on('m.enterprise_id', '=', enterpriseId).on('m.person', '=', person))
    .selectAll('a')
    .select('m.person as delegate')
    .where('a.id', '=', assetId)
    .executeTakeFirst();
  if (!asset?.delegate) throw new Refusal('NO_MANDATE');
  const hours = (Date.parse(end) - Date.parse(start)) / hour;
  const ahead = (Date.parse(start) - Date.now()) / hour;
  if (hours * 60 < asset.minimum_minutes || hours * 60 > asset.maximum_minutes) throw new Refusal('WRONG_LENGTH');
  if (ahead < 0 || ahead > asset.horizon_days * 24) throw new Refusal('OUTSIDE_HORIZON');
  await transaction
    .insertInto('commands')
    .values({ person, key: idempotencyKey, input: JSON.stringify(input) })
    .execute();
  const slot = sql<string>`tstzrange(${start}, ${end})`;
  const charge = String(hours * Number(asset.hourly));
  await transaction
    .insertInto('bookings')
    .values({ asset_id: assetId, enterprise_id: enterpriseId, slot, charge, person })
    .execute()
    .catch((error: Error & { code?: string }) => {
      throw error.code === '23P01' ? new Refusal('SLOT_TAKEN') : error;
    });
}

@Resolver()
export class Bookings {
  @Mutation(() => Payload)
  requestBooking(@Args('input') input: RequestBookingInput, @Context() { person }: Asking): Promise<Payload> {
    return answer((transaction) => book(input, person, transaction));
  }
}

const schedule = (table: 'tiers' | 'baselines', purchaseId: string) =>
  database
    .selectFrom(table)
    .select(['minimum', 'price'])
    .where('purchase_id', '=', purchaseId)
    .orderBy('minimum')
    .execute();

/** The price of the highest tier that a quantity reaches. */
const priceAt = (tiers: Awaited<ReturnType<typeof schedule>>, quantity: number): number =>
  Number(tiers.filter(({ minimum }) => Number(minimum) <= quantity).at(-1)!.price);

@Resolver()
export class Quotes {
  @Query(() => Quote, { nullable: true })
  async whatWillIPay(
    @Args('purchaseId', { type: () => ID }) purchaseId: string,
    @Args('enterpriseId', { type: () => ID }) enterpriseId: string,
    @Context() { person }: Asking,
  ): Promise<Quote | null> {
    const demand = database
      .selectFrom('demands as d')
      .innerJoin('purchases as p', 'p.id', 'd.purchase_id')
      .innerJoin('mandates as m', 'm.enterprise_id', 'd.enterprise_id')
      .select(['d.quantity', 'p.unit', 'p.currency'])
      .select((builder) =>
        builder
          .selectFrom('demands')
          .select(sql<string>`sum(quantity)`.as('sum'))
          .whereRef('purchase_id', '=', 'p.id')
          .as('pool'),
      )
      .where('d.purchase_id', '=', purchaseId)
      .where('d.enterprise_id', '=', enterpriseId)
      .where('m.person', '=', person);
    const [found, tiers, baseline] = await Promise.all([
      demand.executeTakeFirst(),
      schedule('tiers', purchaseId),
      schedule('baselines', purchaseId),
    ]);
    if (!found || tiers.length === 0 || baseline.length === 0) return null;
    const { quantity: value, pool, currency, unit } = found;
    const quantity = Number(value);
    const money = (amount: number) => ({ amount: amount.toFixed(2), currency });
    const landed = (price: number): LandedPrice => ({ total: money(price * quantity), unitPrice: money(price) });
    const present = priceAt(tiers, Number(pool));
    const alone = priceAt(baseline, quantity);
    const saving = money((alone - present) * quantity);
    return { quantity: { value, unit }, present: landed(present), alone: landed(alone), saving };
  }
}
