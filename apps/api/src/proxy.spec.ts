import { generateKeyPairSync } from 'node:crypto';
import { Controller, Get, Req } from '@nestjs/common';
import { Query, Resolver } from '@nestjs/graphql';
import type { FastifyRequest } from 'fastify';
import { TokenVerifier } from '@jointly/installation';
import { maxPaperBytes } from '@jointly/papers';
import { WorkBudget } from './core/graphql/limits/work-budget';
import { createLogger } from './core/http/log';
import { bareServer } from './testing/bare-server';

const { publicKey } = generateKeyPairSync('ed25519');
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

it('A server waits for the largest paper from a phone that sends 35 kB a second', async () => {
  const server = await bareServer({ ...parts, providers: [Nothing] });
  const { requestTimeout } = server.getHttpServer() as { requestTimeout: number };
  await server.close();
  expect((requestTimeout / 1_000) * 35_000).toBeGreaterThanOrEqual(maxPaperBytes);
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
