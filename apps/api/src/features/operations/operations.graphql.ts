import { Context, Field, Int, ObjectType, Query, Resolver } from '@nestjs/graphql';
import { platform } from '@jointly/kernel';
import { Health, type NamedHealth } from '@jointly/installation';
import { Viewers } from '../../core/auth/viewers';
import type { RequestContext } from '../../core/graphql/context';
import { Fault } from '../../core/http/fault';

@ObjectType({ description: 'The health of a read model.' })
export class Projection {
  @Field(() => String, { description: 'Its name.' })
  name!: string;

  @Field(() => String, {
    description: 'running, catching-up, retrying or stopped. A stopped read model shows its last good state.',
  })
  state!: string;

  @Field(() => Int, { description: 'How many events it is behind the log.' })
  lag!: number;

  @Field(() => String, { nullable: true, description: 'The error that stops it.' })
  error!: string | null;
}

@Resolver()
export class OperationsResolver {
  constructor(
    private readonly health: Health,
    private readonly viewers: Viewers,
  ) {}

  @Query(() => [Projection], {
    nullable: true,
    description: 'The health of the read models, for operators of the installation.',
  })
  async projections(@Context() { holder }: RequestContext): Promise<Projection[]> {
    // Operators belong to `platform`, which stands for the installation, and to no association.
    if (!(await this.viewers.personOf(holder, platform)))
      throw new Fault('FORBIDDEN', 'Only operators of the installation can see this.');
    return (await this.health.report()).projections.map(view);
  }
}

const view = ({ name, state, lag, error }: NamedHealth): Projection => ({
  name,
  state,
  lag,
  error: error ?? null,
});
