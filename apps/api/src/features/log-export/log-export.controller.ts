import { Controller, Get, Req, Res } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { NeedsToken } from '../../core/auth/bearer';
import { requestContext } from '../../core/graphql/context';
import { sendFault } from '../../core/http/respond';
import { LogExports } from './log-exports.service';

/** The export for programs. Browsers get it with their session, at an address of the console. */
@Controller()
export class LogExportController {
  constructor(private readonly exports: LogExports) {}

  @Get('/log-export')
  @NeedsToken()
  async download(@Req() request: FastifyRequest, @Res() reply: FastifyReply): Promise<void> {
    try {
      await this.exports.send(requestContext(request, reply), reply);
    } catch (error) {
      sendFault(request, reply, error);
    }
  }
}
