import { Args, Field, InputType, Int, Query, Resolver } from '@nestjs/graphql';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import type { Instant } from '@jointly/kernel';
import { healthy, type TokenVerifier } from '@jointly/installation';
import { createLogger } from '../../http/log';
import { DateTime } from '../types/scalars';
import { WorkBudget } from '../limits/work-budget';
import { bareServer } from '../../../testing/bare-server';

@InputType()
class Asked {
  @Field(() => Int)
  size!: number;
  @Field(() => Int, { nullable: true, defaultValue: 14 })
  days!: number;
  @Field(() => DateTime, { nullable: true })
  since?: Instant;
}

@Resolver()
class EchoResolver {
  @Query(() => Int)
  product(@Args('input') { size, days }: Asked): number {
    return size * days;
  }
}

describe('A compiled query', () => {
  let server: NestFastifyApplication;

  beforeAll(async () => {
    const verifier = { known: () => ({ issuer: 'urn:test', subject: 'almaz' }) } as unknown as TokenVerifier;
    const health = {
      report: () =>
        Promise.resolve({
          ready: true,
          log: healthy,
          clock: healthy,
          keys: healthy,
          identityProvider: healthy,
          projections: [],
          processes: [],
          heaps: {},
        }),
    };
    const log = createLogger('silent');
    server = await bareServer({
      log,
      bodyLimit: 10_000,
      budget: new WorkBudget(100),
      verifier,
      health,
      providers: [EchoResolver],
    });
    await server.init();
  });
  afterAll(() => server.close());

  const ask = (variables: object) =>
    server.inject({
      method: 'POST',
      url: '/graphql',
      headers: {
        authorization: 'Bearer token',
        'content-type': 'application/json',
        accept: 'application/graphql-response+json',
      },
      payload: JSON.stringify({ query: 'query ($input: Asked!) { product(input: $input) }', variables }),
    });

  it.each([
    ['is missing', {}],
    ['is null', { input: null }],
    ['lacks a field', { input: {} }],
    ['has a field of the wrong type', { input: { size: 'large' } }],
    ['has a day that no month has', { input: { size: 1, since: '2026-02-30T10:00:00Z' } }],
    ['has a field too many', { input: { size: 1, colour: 'red' } }],
  ])('is answered with 400 and a reason when its variable %s', async (_what, variables) => {
    for (let round = 0; round < 12; round++) {
      const answer = await ask(variables);
      expect([answer.statusCode, answer.json().errors[0].extensions.code]).toEqual([400, 'GRAPHQL_VALIDATION_FAILED']);
      expect(answer.json().errors[0].message).toMatch(/^Variable "\$input"/);
    }
  });

  it('uses the default value of a field that is left out', async () => {
    for (let round = 0; round < 12; round++)
      expect((await ask({ input: { size: 2 } })).json()).toEqual({ data: { product: 28 } });
  });
});
