import { Controller, Get, Inject, Req, Res, UseFilters, type Type } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { NeedsToken } from '../auth/bearer';
import { requestContext, type RequestContext } from '../graphql/context';
import { FaultFilter } from './fault.filter';

/** Checks the viewer's rights, and sends a file. */
export interface Download {
  send(context: RequestContext, reply: FastifyReply): Promise<FastifyReply>;
}

/**
 * Serves a file to programs. Browsers get it with their session, at an address of the console.
 * @param path needs a hyphen, which no association's id has, so that it hides nobody's pages
 */
export function downloadController(path: string, service: Type<Download>): Type {
  @Controller()
  @UseFilters(FaultFilter)
  class DownloadController {
    constructor(@Inject(service) private readonly file: Download) {}

    @Get(path)
    @NeedsToken()
    async download(@Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
      await this.file.send(requestContext(request, reply), reply);
    }
  }
  return DownloadController;
}
