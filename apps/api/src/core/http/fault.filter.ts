import { Catch, type ArgumentsHost, type ExceptionFilter } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { sendFault } from './respond';

/** Answers what a controller or its guard throws, in the same form as the errors of GraphQL. */
@Catch()
export class FaultFilter implements ExceptionFilter {
  catch(error: unknown, host: ArgumentsHost): void {
    const http = host.switchToHttp();
    sendFault(http.getRequest<FastifyRequest>(), http.getResponse<FastifyReply>(), error);
  }
}
