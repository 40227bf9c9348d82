import { Controller, Get, Req, Res, UseFilters } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { NeedsToken } from '../../core/auth/bearer';
import { requestContext } from '../../core/graphql/context';
import { FaultFilter } from '../../core/http/fault.filter';
import { Archives } from './archives.service';

/** The archive for programs. Browsers get it with their session, at an address of the console. */
@Controller()
@UseFilters(FaultFilter)
export class ArchiveController {
  constructor(private readonly archives: Archives) {}

  /** No association's id has a hyphen, so this path hides nobody's pages. */
  @Get('/association-archive')
  @NeedsToken()
  async download(@Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    await this.archives.send(requestContext(request, reply), reply);
  }
}
