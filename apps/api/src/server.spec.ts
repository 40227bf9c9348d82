import { generateKeyPairSync } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { Args, ArgsType, Field, Int, Mutation, ObjectType, Query, Resolver, InputType } from '@nestjs/graphql';
import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { Max } from 'class-validator';
import { SignJWT } from 'jose';
import { Overloaded } from '@jointly/event-store';
import { healthy as ok, TokenVerifier, type Health } from '@jointly/installation';
import { connection, connectionType, type Connection } from './core/graphql/types/connection';
import { checkArguments } from './core/fields/check-arguments';
import { createLogger } from './core/http/log';
import { WorkBudget } from './core/graphql/limits/work-budget';
import { GraphiqlController } from './core/http/graphiql.controller';
import { bareServer } from './testing/bare-server';

const { privateKey, publicKey } = generateKeyPairSync('ed25519');
const verifier = new TokenVerifier(async () => publicKey, { issuer: 'urn:test', audience: 'jointly' });
const tokenFor = (subject: string, expires: string, audience = 'jointly') =>
  new SignJWT()
    .setProtectedHeader({ alg: 'EdDSA' })
    .setIssuer('urn:test')
    .setAudience(audience)
    .setSubject(subject)
    .setExpirationTime(expires)
    .sign(privateKey);

@ObjectType()
class Thing {
  @Field(() => String)
  name!: string;
  @Field(() => Thing, { nullable: true })
  inner?: Thing;
}
const ThingConnection = connectionType(Thing, 'Thing');

@InputType()
class DoInput {
  @Field(() => Int)
  size!: number;
}

@ArgsType()
class Deep {
  @Field(() => Int)
  @Max(100, { message: 'must be 1 to 100' })
  first!: number;
}

@Resolver()
class ThingResolver {
  @Query(() => Thing)
  thing(): Thing {
    return { name: 'thing', inner: { name: 'inner' } };
  }
  @Query(() => ThingConnection)
  things(@Args() args: Deep): Connection<Thing> {
    checkArguments(Deep, args);
    return connection([], false, String, (node: Thing) => node);
  }
  @Query(() => Thing)
  broken(): Thing {
    throw new Error('the password is hunter2');
  }
  @Mutation(() => Boolean)
  overload(@Args('input') input: DoInput): boolean {
    throw new Overloaded(1_500 * input.size);
  }
}

const parts = { log: ok, clock: ok, keys: ok, identityProvider: ok, processes: [], heaps: { main: 7 } };

describe('the HTTP server', () => {
  const lines: string[] = [];
  let server: NestFastifyApplication;
  let token: string;
  let ready: boolean;
  beforeEach(() => void (ready = true));

  beforeAll(async () => {
    const health: Health = {
      report: () =>
        Promise.resolve({
          ready,
          ...parts,
          projections: [{ name: 'board', state: 'running', lag: 3 }],
        }),
    };
    const log = createLogger('debug', { write: (line) => void lines.push(line) });
    server = await bareServer({
      log,
      bodyLimit: 10_000,
      budget: new WorkBudget(100),
      verifier,
      health,
      providers: [ThingResolver],
      controllers: [GraphiqlController],
    });
    await server.init();
    token = await tokenFor('almaz', '5m');
  });
  afterAll(() => server.close());

  const send = (payload: unknown, headers: Record<string, string> = {}) =>
    server.inject({
      method: 'POST',
      url: '/graphql',
      headers: {
        authorization: `Bearer ${token}`,
        'content-type': 'application/json',
        accept: 'application/graphql-response+json',
        ...headers,
      },
      payload: typeof payload === 'string' ? payload : JSON.stringify(payload),
    });
  const codeOf = (answer: { body: string }) => JSON.parse(answer.body).errors[0].extensions.code;

  it('gives the same answer to a query before and after it is compiled', async () => {
    for (let round = 0; round < 3; round++) {
      const answer = await send({ query: '{ thing { name inner { name } } }' });
      expect(answer.statusCode).toBe(200);
      expect(answer.json()).toEqual({ data: { thing: { name: 'thing', inner: { name: 'inner' } } } });
    }
  });

  it('tells a client over its budget when to retry', async () => {
    const log = createLogger('silent');
    const health = { report: () => Promise.reject(new Error('nobody asks')) };
    const budget = new WorkBudget(0.5);
    const small = await bareServer({ log, bodyLimit: 10_000, budget, verifier, health, providers: [ThingResolver] });
    await small.init();
    const answers = [];
    for (let n = 0; n < 2; n++)
      answers.push(
        await small.inject({
          method: 'POST',
          url: '/graphql',
          headers: { authorization: `Bearer ${token}` },
          payload: {
            query: `{ ${Array.from({ length: 10 }, (_, i) => `t${i}: things(first: 100) { nodes { name } }`).join(' ')} }`,
          },
        }),
      );
    await small.close();
    expect(answers.map(({ statusCode }) => statusCode)).toEqual([200, 429]);
    expect(Number(answers[1]!.headers['retry-after'])).toBeGreaterThan(0);
    expect(codeOf(answers[1]!)).toBe('RATE_LIMITED');
  });

  it('answers 406 if the Accept header has no GraphQL media type', async () => {
    const refused = await send({ query: '{ thing { name } }' }, { accept: 'text/html' });
    expect([refused.statusCode, codeOf(refused)]).toEqual([406, 'NOT_ACCEPTABLE']);
  });

  it.each([
    ['no token', undefined],
    ['garbage', 'Bearer garbage'],
    ['another scheme', 'Basic YWxtYXo6aHVudGVyMg=='],
  ])('answers 401 to %s, before it reads the body', async (_what, authorization) => {
    const answer = await send('{ not json', { authorization: authorization ?? '' });
    expect([answer.statusCode, codeOf(answer)]).toEqual([401, 'UNAUTHENTICATED']);
    expect(answer.headers['www-authenticate']).toBe('Bearer');
  });

  it('answers 401 to an expired token, and to a token for another audience', async () => {
    for (const [bad, why] of [
      [await tokenFor('almaz', '-1s'), 'expired'],
      [await tokenFor('almaz', '5m', 'another'), 'not for this installation'],
    ]) {
      const answer = await send({ query: '{ thing { name } }' }, { authorization: `Bearer ${bad}` });
      expect(answer.statusCode).toBe(401);
      expect(answer.json().errors[0].message).toContain(why);
    }
  });

  it.each([
    ['malformed JSON', '{ "query": ', 400, 'BAD_REQUEST'],
    ['an empty body', '', 400, 'BAD_REQUEST'],
    ['a body without a query', {}, 400, 'BAD_REQUEST'],
    ['a query that is no text', { query: 7 }, 400, 'BAD_REQUEST'],
    [
      'a query given as its syntax tree',
      { query: '{"kind":"Document","definitions":[]}' },
      400,
      'GRAPHQL_PARSE_FAILED',
    ],
    ['a batch', [{ query: '{ thing { name } }' }], 400, 'BAD_REQUEST'],
    ['a malformed query', { query: '{ thing {' }, 400, 'GRAPHQL_PARSE_FAILED'],
    ['an unknown field', { query: '{ thing { price } }' }, 400, 'GRAPHQL_VALIDATION_FAILED'],
    [
      'a variable of the wrong type',
      { query: 'query ($n: Int!) { things(first: $n) { nodes { name } } }', variables: { n: 'x' } },
      400,
      'GRAPHQL_VALIDATION_FAILED',
    ],
    [
      'a query too deep',
      { query: `{ thing ${'{ inner '.repeat(20)}{ name }${'}'.repeat(20)} }` },
      400,
      'GRAPHQL_VALIDATION_FAILED',
    ],
    [
      'a query too wide',
      {
        query: `{ ${Array.from({ length: 120 }, (_, i) => `t${i}: things(first: 100) { nodes { name } }`).join(' ')} }`,
      },
      400,
      'GRAPHQL_VALIDATION_FAILED',
    ],
    ['too large a body', { query: `{ thing { name } } # ${'x'.repeat(11_000)}` }, 413, 'PAYLOAD_TOO_LARGE'],
    ['a page too long', { query: '{ things(first: 101) { nodes { name } } }' }, 200, 'BAD_USER_INPUT'],
  ])('refuses a request with %s, and reveals no stack trace', async (_what, payload, status, code) => {
    const answer = await send(payload);
    expect([answer.statusCode, codeOf(answer)]).toEqual([status, code]);
    expect(answer.body).not.toMatch(/node_modules|\\n +at /);
  });

  it('answers 415 to a body of type text/plain', async () => {
    const answer = await send('query=1', { 'content-type': 'text/plain' });
    expect([answer.statusCode, codeOf(answer)]).toEqual([415, 'UNSUPPORTED_MEDIA_TYPE']);
  });

  it('answers an invalid GraphQL document with status 200 if the client accepts only application/json', async () => {
    const answer = await send({ query: '{ thing {' }, { accept: 'application/json' });
    expect([answer.statusCode, codeOf(answer)]).toEqual([200, 'GRAPHQL_PARSE_FAILED']);
  });

  it('answers 405 to a mutation that is sent by GET', async () => {
    const answer = await server.inject({
      url: '/graphql?query=mutation{overload(input:{size:1})}',
      headers: { authorization: `Bearer ${token}` },
    });
    expect([answer.statusCode, codeOf(answer)]).toEqual([405, 'METHOD_NOT_ALLOWED']);
  });

  it('says when to retry while the log is overloaded', async () => {
    const answer = await send({ query: 'mutation { overload(input: { size: 1 }) }' });
    expect([answer.statusCode, codeOf(answer), answer.headers['retry-after']]).toEqual([503, 'OVERLOADED', '2']);
  });

  it('answers an unexpected error only with a reference to its log entry', async () => {
    const answer = await send({ query: '{ broken { name } }' });
    expect(answer.statusCode).toBe(500);
    const [error] = answer.json().errors;
    expect(error).toMatchObject({ path: ['broken'], extensions: { code: 'INTERNAL' } });
    expect(answer.body).not.toContain('hunter2');
    expect(lines.some((line) => line.includes(error.extensions.correlationId) && line.includes('hunter2'))).toBe(true);
  });

  it('never writes a token or a query string into the log', async () => {
    await send({ query: '{ thing { name } }' });
    await server.inject({
      url: '/graphql?query={thing{name}}&secret=hunter3',
      headers: { authorization: `Bearer ${token}` },
    });
    expect(lines.length).toBeGreaterThan(0);
    expect(lines.join('')).not.toContain(token);
    expect(lines.join('')).not.toContain('hunter3');
  });

  it('answers the liveness check, and answers the readiness check with 503 while a part is not ready', async () => {
    expect((await server.inject('/health/live')).statusCode).toBe(200);
    expect((await server.inject('/health/ready')).json()).toMatchObject({
      status: 'ready',
      log: { state: 'running' },
    });
    ready = false;
    expect((await server.inject('/health/ready')).statusCode).toBe(503);
  });

  it('serves Prometheus metrics at /metrics', async () => {
    const { body } = await server.inject('/metrics');
    expect(body).toContain('jointly_projection_lag_events{projection="board"} 3');
    expect(body).toContain('jointly_heap_bytes{thread="main"} 7');
    expect(body).toContain('jointly_part_impaired{part="log"} 0');
    expect(body).toContain('jointly_http_request_duration_seconds_count{route="/graphql",status="200"}');
  });

  it('serves a GraphiQL page that loads nothing from other hosts', async () => {
    const page = await server.inject('/graphiql');
    expect(page.headers['content-security-policy']).toContain("default-src 'none'");
    expect(page.body).not.toMatch(/<(script|link|img)[^>]+(src|href)="https?:/);
  });

  it('sends GraphiQL compressed, and not again to a client that has it cached', async () => {
    const packed = await server.inject({ url: '/graphiql', headers: { 'accept-encoding': 'gzip, br' } });
    expect(gunzipSync(packed.rawPayload).toString()).toContain('<title>Jointly</title>');
    const again = await server.inject({
      url: '/graphiql',
      headers: { 'if-none-match': packed.headers.etag },
    });
    expect([again.statusCode, again.body]).toEqual([304, '']);
  });

  it('answers 404 in the same format as other errors', async () => {
    const answer = await server.inject('/nothing');
    expect(answer.statusCode).toBe(404);
    expect(answer.body).not.toMatch(/node_modules|\\n +at /);
  });
});
