import { hash } from 'node:crypto';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { Controller, Get, Header, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { graphqlPath } from '../graphql/execution/options';
import { addStartScript, listTabs } from './graphiql-tabs';

/** Matches the code between `<script>` and `</script>`. */
const inlineScripts = /(?<=<script>)[\s\S]*?(?=<\/script>)/g;

/** Serves GraphiQL from the installed package. The page loads nothing from other hosts and is not allowed to. */
@Controller()
export class GraphiqlController {
  private page: Promise<GraphiqlPage> | undefined;

  @Get('graphiql')
  @Header('cache-control', 'no-cache')
  @Header('vary', 'accept-encoding')
  @Header('referrer-policy', 'no-referrer')
  @Header('x-content-type-options', 'nosniff')
  async show(@Req() { headers }: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    this.page ??= render();
    const { html, packed, etag, policy } = await this.page;
    void reply.header('etag', etag).header('content-security-policy', policy);
    if (headers['if-none-match'] === etag) {
      await reply.code(304).send();
      return;
    }
    void reply.type('text/html; charset=utf-8');
    const acceptsGzip = /\bgzip\b/.test(headers['accept-encoding'] ?? '');
    if (acceptsGzip) await reply.header('content-encoding', 'gzip').send(packed);
    else await reply.send(html);
  }
}

interface GraphiqlPage {
  readonly html: string;
  readonly packed: Buffer;
  readonly etag: string;
  readonly policy: string;
}

async function render(): Promise<GraphiqlPage> {
  // Loaded at first use, since the editor has several megabytes.
  const { renderGraphiQL } = await import('@graphql-yoga/render-graphiql');
  const html = addStartScript(renderGraphiQL({ endpoint: graphqlPath, title: 'Jointly', defaultTabs: listTabs() }));
  const etag = `"${hash('sha256', html, 'base64url')}"`;
  return { html, packed: await promisify(gzip)(html), etag, policy: contentSecurityPolicy(html) };
}

/** Allows only the scripts of this page, by their hashes. The editor creates its own styles and workers. */
function contentSecurityPolicy(html: string): string {
  const hashes = [...html.matchAll(inlineScripts)].map(([script]) => `'sha256-${hash('sha256', script, 'base64')}'`);
  return [
    "default-src 'none'",
    `script-src ${hashes.join(' ')} blob:`,
    "style-src 'unsafe-inline'",
    'img-src data:',
    'font-src data:',
    'worker-src blob:',
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
    "frame-ancestors 'none'",
  ].join('; ');
}
