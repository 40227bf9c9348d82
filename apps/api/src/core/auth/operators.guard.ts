import { Injectable, type CanActivate, type ExecutionContext } from '@nestjs/common';
import { GqlExecutionContext } from '@nestjs/graphql';
import type { FastifyRequest } from 'fastify';
import { platform } from '@jointly/kernel';
import type { RequestContext } from '../graphql/context';
import { Fault, forbidden } from '../http/fault';
import { Viewers } from './viewers.service';

/**
 * Admits only operators of the installation. Rights within an association need no guard: a command's policies decide
 * who may send it, and a query answers with what its `Viewer` may see.
 */
@Injectable()
export class OperatorsGuard implements CanActivate {
  constructor(private readonly viewers: Viewers) {}

  /** @throws Fault FORBIDDEN */
  async canActivate(context: ExecutionContext): Promise<boolean> {
    const isHttp = context.getType() === 'http';
    const { holder } = isHttp
      ? context.switchToHttp().getRequest<FastifyRequest>()
      : GqlExecutionContext.create(context).getContext<RequestContext>();
    // Operators belong to `platform`, which stands for the installation, and to no association.
    if (holder && (await this.viewers.personOf(holder, platform))) return true;
    throw isHttp
      ? new Fault('FORBIDDEN', 'Only an operator of the installation can do this.', 403)
      : forbidden('Only operators of the installation can see this.');
  }
}
