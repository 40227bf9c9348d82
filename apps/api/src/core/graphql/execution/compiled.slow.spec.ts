import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import * as fc from 'fast-check';
import { parse } from 'graphql';
import type { Health, TokenVerifier } from '@jointly/installation';
import { bareServer } from '../../../testing/bare-server';
import { createLogger } from '../../http/log';
import { WorkBudget } from '../limits/work-budget';
import { isCompilable } from './compilable';
import { SackResolver, valueFields, values } from './compiled.fixture';
import { limits } from './options';

let server: NestFastifyApplication;

beforeAll(async () => {
  jest.replaceProperty(limits, 'usesBeforeCompiling', 1);
  server = await bareServer({
    log: createLogger('silent'),
    bodyLimit: 100_000,
    budget: new WorkBudget(1e9),
    verifier: { known: () => ({ issuer: 'urn:test', subject: 'almaz' }) } as unknown as TokenVerifier,
    health: {} as Health,
    providers: [SackResolver],
  });
  await server.init();
  jest.restoreAllMocks();
});
afterAll(() => server.close());

async function send(payload: object, accept = 'application/graphql-response+json') {
  const headers = { authorization: 'Bearer token', accept };
  const { statusCode, body } = await server.inject({ method: 'POST', url: '/graphql', headers, payload });
  return { status: statusCode, ...JSON.parse(body.replaceAll(/"correlationId":"[^"]*"/g, '"correlationId":""')) };
}

let documents = 0;

/** Sends a document before, while and after it is compiled, and expects one answer. */
async function steadyAnswerTo(document: string, variables?: object) {
  const query = `${document} # ${documents++}`;
  const interpreted = await send({ query, variables });
  expect(await send({ query, variables })).toEqual(interpreted);
  expect(await send({ query, variables })).toEqual(interpreted);
  return interpreted;
}

const echo = 'query ($order: Order!) { echo(order: $order) }';

describe('A GraphQL query that is used often', () => {
  it('is compiled, also with variables, fragments and a conditional field', () => {
    const document = 'query ($show: Boolean!) { sack @include(if: $show) { ...Name } } fragment Name on Sack { id }';
    expect([echo, document].map((text) => isCompilable(parse(text)))).toEqual([true, true]);
  });

  it('returns a number in a String field as text', async () => {
    const { data } = await steadyAnswerTo(`{ sack(value: ${values.indexOf(3)}) { text } }`);
    expect(data).toEqual({ sack: { text: '3' } });
  });

  it.each([...values.entries()])(
    'returns the same answer before and after compilation when fields of every type hold sample %i, %p',
    async (index) => {
      const fields = valueFields.map((field) => `${field}: sack(value: ${index}) { ${field} }`);
      expect(await steadyAnswerTo(`{ ${fields.join(' ')} }`)).toMatchObject({ status: 200 });
    },
  );

  it.each([
    ['is not sent', undefined],
    ['is missing', {}],
    ['is null', { order: null }],
    ['lacks a field', { order: {} }],
    ['has a field of the wrong type', { order: { size: 'large' } }],
    ['has an unknown code', { order: { size: 1, grades: ['GOOD'] } }],
    ['has a day that no month has', { order: { size: 1, since: '2026-02-30T10:00:00Z' } }],
    ['has a field too many', { order: { size: 1, colour: 'red' } }],
  ])('is answered with 400 and a reason when its variable %s', async (_what, variables) => {
    const { status, errors } = await steadyAnswerTo(echo, variables);
    expect([status, errors[0].extensions.code]).toEqual([400, 'GRAPHQL_VALIDATION_FAILED']);
    expect(errors[0].message).toMatch(/^Variable "\$order"/);
  });

  it.each([
    ['null data without variables', { query: `${echo} # none` }, null],
    ['null data for an unknown operation', { query: '{ sack { id } }', operationName: 'Fill' }, null],
    ['no data with wrong variables', { query: `${echo} # wrong`, variables: {} }, undefined],
  ])('answers a client that accepts only application/json with 200 and %s', async (_what, request, data) => {
    for (let use = 0; use < 3; use++)
      expect(await send(request, 'application/json')).toEqual({ status: 200, data, errors: [expect.anything()] });
  });

  it.each([
    [echo, { order: { size: 2 } }],
    ['query ($size: Int! = 2) { echo(order: { size: $size }) }', {}],
    ['query ($size: Int!) { echo(order: { size: $size }) }', { size: 2 }],
    ['query ($days: Int, $note: String) { echo(order: { size: 2, days: $days, note: $note }) }', {}],
  ])('gets the default values of omitted variables and input fields in %s', async (document, variables) => {
    const { data } = await steadyAnswerTo(document, variables);
    expect(JSON.parse(data.echo)).toEqual({ size: 2, days: 14 });
  });

  it('returns a string argument unchanged even if it looks like the compiler’s internal date placeholder', async () => {
    const note = '__MAGIC_DATE__33a9e76d_02e0_4128_8e92_3530ad3da74d1+1';
    const escaped = note.replace('M', '\\u004D');
    const { data } = await steadyAnswerTo(`{ echo(order: { size: 1, note: "${escaped}" }) }`);
    expect(JSON.parse(data.echo)).toMatchObject({ note });
  });

  it('runs the operation that each request names', async () => {
    const query = 'mutation Fill { fill { id } } query Look { sack { id } }';
    for (let use = 0; use < 3; use++) await send({ query, operationName: 'Fill' });
    expect(await send({ query, operationName: 'Look' })).toEqual({ status: 200, data: { sack: { id: 'FINE' } } });
  });

  it('refuses the name of an operation that its document lacks', async () => {
    const query = 'query Look { sack { id } }';
    for (let use = 0; use < 3; use++) await send({ query });
    const errors = [{ message: 'Unknown operation named "Fill".' }];
    expect(await send({ query, operationName: 'Fill' })).toMatchObject({ status: 400, errors });
  });

  it('carries out a mutation once, also if several fields of its answer fail', async () => {
    const { fillings } = server.get(SackResolver);
    await steadyAnswerTo('mutation { fill { owner again: owner } }');
    expect(server.get(SackResolver).fillings).toBe(fillings + 3);
  });

  it('returns the same data and errors once compiled, for any mix of failing fields, fragments and conditions', async () => {
    const conditions = ['@include(if: $yes)', '@skip(if: $yes)', '@include(if: false)'];
    const condition = fc.oneof({ arbitrary: fc.constant(''), weight: 6 }, fc.constantFrom(...conditions));
    const leaf = fc.tuple(fc.constantFrom('id', 'text', 'grade', 'label', 'price', 'owner', '...Name'), condition);
    const branch = (depth: number) => fc.tuple(fc.constantFrom('next', 'others', '...'), condition, selection(depth));
    const selection = (depth: number): fc.Arbitrary<string> =>
      fc
        .array(depth === 0 ? leaf : fc.oneof(leaf, branch(depth - 1)), { minLength: 1, maxLength: 3 })
        .map((fields) => `{ ${fields.flat().join(' ')} }`);
    const property = fc.property(selection(2), async (fields) => {
      const operation = `query ($yes: Boolean!) { sack ${fields} first: sack @include(if: $yes) { ...Name } }`;
      const { status } = await steadyAnswerTo(`${operation} fragment Name on Sack { text next { id } }`, { yes: true });
      expect(status).toBe(200);
    });
    await fc.assert(property);
  });
});
