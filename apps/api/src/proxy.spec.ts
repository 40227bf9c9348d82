import { generateKeyPairSync } from 'node:crypto';
import { Controller, Get, Req } from '@nestjs/common';
import { Query, Resolver } from '@nestjs/graphql';
import type { FastifyRequest } from 'fastify';
import { SignJWT } from 'jose';
import { TokenVerifier } from '@jointly/installation';
import { maxPaperBytes } from '@jointly/papers';
import { WorkBudget } from './core/graphql/limits/work-budget';
import { createLogger } from './core/http/log';
import { bareServer } from './testing/bare-server';

const { publicKey, privateKey } = generateKeyPairSync('ed25519');
const verifier = new TokenVerifier(async () => publicKey, { issuer: 'urn:test', audience: 'jointly' });

@Resolver()
class Nothing {
  @Query(() => Boolean)
  nothing(): boolean {
    return true;
  }
}

@Controller()
class WhoAsks {
  @Get('address')
  address(@Req() { ip }: FastifyRequest): string {
    return ip;
  }
}

const health = { report: () => Promise.reject(new Error('nobody asks')) };
const parts = { log: createLogger('silent'), bodyLimit: 10_000, budget: new WorkBudget(100), verifier, health };

it('A server’s request timeout is long enough to upload the largest allowed file at 35 kB a second', async () => {
  const server = await bareServer({ ...parts, providers: [Nothing] });
  const { requestTimeout } = server.getHttpServer() as { requestTimeout: number };
  await server.close();
  expect((requestTimeout / 1_000) * 35_000).toBeGreaterThanOrEqual(maxPaperBytes);
});

it('A server accepts one file of 7 MB in the GraphQL variables, and refuses other requests over the body limit', async () => {
  const server = await bareServer({ ...parts, budget: new WorkBudget(10_000), providers: [Nothing] });
  await server.init();
  const claims = new SignJWT({ iss: 'urn:test', aud: 'jointly', sub: 'almaz' }).setExpirationTime('5m');
  const authorization = `Bearer ${await claims.setProtectedHeader({ alg: 'EdDSA' }).sign(privateKey)}`;
  const statusOf = async (payload: object | string, type = 'application/json') =>
    (
      await server.inject({
        method: 'POST',
        url: '/graphql',
        headers: { authorization, 'content-type': type },
        payload,
      })
    ).statusCode;
  const query = '{ nothing }';
  const file = Buffer.alloc(7 << 20, 'oats').toString('base64');
  const statuses = [
    await statusOf({ query, variables: { input: { file } } }),
    await statusOf({ query, variables: { text: file } }),
    await statusOf({ query, variables: { file, rows: Array(9_000).fill(0) } }),
    await statusOf({ query: `${query} # file "${file}"` }),
    await statusOf(query.padEnd(20_000), 'application/graphql'),
  ];
  await server.close();
  expect(statuses).toEqual([200, 413, 413, 413, 413]);
});

it('A server takes the client’s address only from the nearest proxy', async () => {
  const forwarded = { 'x-forwarded-for': '198.51.100.7, 203.0.113.9' };
  const addressSeen = async (behindProxy: boolean) => {
    const one = await bareServer({ ...parts, behindProxy, providers: [Nothing], controllers: [WhoAsks] });
    await one.init();
    const { body } = await one.inject({ url: '/address', headers: forwarded });
    await one.close();
    return body;
  };
  expect([await addressSeen(true), await addressSeen(false)]).toEqual(['203.0.113.9', '127.0.0.1']);
});
