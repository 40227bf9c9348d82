import { Module, ValidationPipe } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import {
  Args,
  Context,
  GraphQLModule,
  ID,
  Int,
  Mutation,
  Parent,
  Query,
  ResolveField,
  Resolver,
} from '@nestjs/graphql';
import { MercuriusDriver, type MercuriusDriverConfig } from '@nestjs/mercurius';
import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import type { FastifyRequest } from 'fastify';
import { jwtVerify, SignJWT } from 'jose';
import { sql, type Selectable, type Transaction } from 'kysely';
import { LRUCache } from 'lru-cache';
import { Baskets } from './plain.basket';
import { answer, database, pool, Refusal, type Asking } from './plain.database';
import { Bookings, Quotes } from './plain.offered';
import { content, schema, type Tables } from './plain.schema';
import { BulkPurchase, BulkPurchases, Me, Participants, RegisterDemandInput, Payload } from './plain.types';

// What a team would write itself: tables of the present state in PostgreSQL, a transaction for each mutation, and no
// log. It answers the same requests as Jointly.

const [, counts] = process.argv.slice(2) as [string, string];
const secret = new TextEncoder().encode('a secret of thirty-two characters');

async function register(input: RegisterDemandInput, person: string, transaction: Transaction<Tables>): Promise<void> {
  const { purchaseId, enterpriseId, quantity, termsVersion, idempotencyKey } = input;
  const found = await transaction
    .selectFrom('purchases as p')
    .leftJoin('invitations as i', (join) =>
      join.onRef('i.purchase_id', '=', 'p.id').on('i.enterprise_id', '=', enterpriseId),
    )
    .leftJoin('mandates as m', (join) => join.on('m.enterprise_id', '=', enterpriseId).on('m.person', '=', person))
    .select(['p.unit', 'p.terms_version', 'p.demand_closes_at', 'i.enterprise_id as invited', 'm.person as delegate'])
    .where('p.id', '=', purchaseId)
    .executeTakeFirst();
  if (!found?.invited) throw new Refusal('NOT_INVITED');
  if (!found.delegate) throw new Refusal('NO_MANDATE');
  if (found.demand_closes_at < new Date()) throw new Refusal('DEMAND_CLOSED');
  if (found.terms_version !== termsVersion) throw new Refusal('STALE_TERMS');
  if (found.unit !== quantity.unit) throw new Refusal('WRONG_UNIT');
  await transaction
    .insertInto('commands')
    .values({ person, key: idempotencyKey, input: JSON.stringify(input) })
    .execute();
  const demand = { purchase_id: purchaseId, enterprise_id: enterpriseId, quantity: quantity.value };
  await transaction
    .insertInto('demands')
    .values({ ...demand, terms_version: termsVersion, person })
    .execute();
}

type Shown = Selectable<Tables['purchases']> & { readonly quantity?: string | null; readonly members?: number | null };

const shown = (row: Shown): BulkPurchase => ({
  id: row.id,
  title: row.title,
  phase: row.phase,
  item: { name: row.item, unit: row.unit, unitDecimals: row.unit_decimals },
  currency: row.currency,
  termsVersion: row.terms_version,
  demandClosesAt: row.demand_closes_at.toISOString(),
  thresholdMet: null,
  committed: row.quantity ? { quantity: { value: row.quantity, unit: row.unit }, members: row.members! } : null,
});

@Resolver()
class Purchases {
  @Mutation(() => Payload)
  async registerDemand(@Args('input') input: RegisterDemandInput, @Context() { person }: Asking): Promise<Payload> {
    return answer((transaction) => register(input, person, transaction));
  }

  @Query(() => BulkPurchases)
  async bulkPurchases(@Args('first', { type: () => Int }) first: number): Promise<BulkPurchases> {
    const found = await database
      .selectFrom('purchases as p')
      .leftJoinLateral(
        (builder) =>
          builder
            .selectFrom('commitments')
            .select([sql<string | null>`sum(quantity)`.as('quantity'), sql<number>`count(*)::int`.as('members')])
            .whereRef('purchase_id', '=', 'p.id')
            .as('c'),
        (join) => join.onTrue(),
      )
      .selectAll('p')
      .select(['c.quantity', 'c.members'])
      .orderBy('p.number')
      .limit(first + 1)
      .execute();
    const nodes = found.slice(0, first).map(shown);
    return { nodes, pageInfo: { hasNextPage: found.length > first, endCursor: nodes.at(-1)?.id ?? null } };
  }

  @Query(() => BulkPurchase, { nullable: true })
  async bulkPurchase(@Args('id', { type: () => ID }) id: string): Promise<BulkPurchase | null> {
    const found = await database.selectFrom('purchases').selectAll().where('id', '=', id).executeTakeFirst();
    return found ? shown(found) : null;
  }

  @Query(() => Me)
  async me(@Context() { person }: Asking): Promise<Me> {
    const open = await database
      .selectFrom('mandates as m')
      .innerJoin('enterprises as e', 'e.id', 'm.enterprise_id')
      .innerJoin('invitations as i', 'i.enterprise_id', 'e.id')
      .innerJoin('purchases as p', 'p.id', 'i.purchase_id')
      .leftJoin('demands as d', (join) =>
        join.onRef('d.purchase_id', '=', 'p.id').onRef('d.enterprise_id', '=', 'e.id'),
      )
      .select(['p.id', 'p.demand_closes_at', 'e.id as enterprise', 'e.name'])
      .where('m.person', '=', person)
      .where('d.purchase_id', 'is', null)
      .where('p.demand_closes_at', '>', new Date())
      .orderBy('p.demand_closes_at')
      .execute();
    const toDo = open.map((row) => ({
      command: 'registerDemand',
      dueAt: row.demand_closes_at.toISOString(),
      enterprise: { id: row.enterprise, name: row.name },
      subject: { id: row.id },
    }));
    return { toDo };
  }
}

@Resolver(() => BulkPurchase)
class Members {
  @ResolveField(() => Participants)
  async participants(
    @Parent() { id }: BulkPurchase,
    @Args('first', { type: () => Int }) first: number,
  ): Promise<Participants> {
    const found = await database
      .selectFrom('invitations as i')
      .innerJoin('enterprises as e', 'e.id', 'i.enterprise_id')
      .innerJoin('purchases as p', 'p.id', 'i.purchase_id')
      .leftJoin('demands as d', (join) =>
        join.onRef('d.purchase_id', '=', 'p.id').onRef('d.enterprise_id', '=', 'e.id'),
      )
      .select(['e.id', 'e.name', 'd.quantity', 'p.unit'])
      .where('i.purchase_id', '=', id)
      .orderBy('e.id')
      .limit(first)
      .execute();
    const nodes = found.map(({ quantity: value, unit, ...enterprise }) => ({
      enterprise,
      response: value ? 'JOINED' : 'NONE',
      demand: value ? { quantity: { value, unit } } : null,
    }));
    return { nodes };
  }
}

/** As in Jointly, a token is verified once and then remembered for a while. */
const verified = new LRUCache<string, string>({ max: 10_000, ttl: 60_000 });

async function context({ headers }: FastifyRequest): Promise<Asking & Record<string, unknown>> {
  const token = headers.authorization?.slice('Bearer '.length) ?? '';
  const person = verified.get(token) ?? (await jwtVerify(token, secret)).payload.sub!;
  verified.set(token, person);
  return { person };
}

@Module({
  imports: [
    GraphQLModule.forRoot<MercuriusDriverConfig>({
      driver: MercuriusDriver,
      autoSchemaFile: true,
      jit: 1,
      graphiql: false,
      context,
    }),
  ],
  providers: [Purchases, Members, Bookings, Baskets, Quotes],
})
class Plain {}

async function main(): Promise<void> {
  await pool.query(schema);
  await pool.query(content(JSON.parse(counts) as Parameters<typeof content>[0]));
  const app = await NestFactory.create<NestFastifyApplication>(Plain, new FastifyAdapter(), { logger: ['error'] });
  app.useGlobalPipes(new ValidationPipe({ transform: true }));
  await app.listen(0, '127.0.0.1');
  const mint = (subject: string) =>
    new SignJWT({}).setSubject(subject).setProtectedHeader({ alg: 'HS256' }).setExpirationTime('2h').sign(secret);
  const { invited } = JSON.parse(counts) as { invited: number };
  process.send!({
    url: await app.getUrl(),
    association: 'bench',
    token: await mint('everybody'),
    memberToken: await mint('member'),
    purchaseIds: Array.from({ length: invited }, (_, n) => `purchase_${n}`),
    assetIds: Array.from({ length: 12 }, (_, n) => `press_${n}`),
    roundIds: Array.from({ length: invited }, (_, n) => `round_${n}`),
    quotedId: 'quoted',
  });
}

void main();
