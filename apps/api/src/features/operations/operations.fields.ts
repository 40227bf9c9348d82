import { Field, Int, ObjectType } from '@nestjs/graphql';
import { Health, type NamedHealth } from '@jointly/installation';
import { OperatorsGuard } from '../../core/auth/operators.guard';
import { defineField } from '../../core/fields/define-field';

@ObjectType({ description: 'The health of a read model.' })
export class Projection {
  @Field(() => String, { description: 'What operators and logs call it, such as "accounts".' })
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

export const projections = defineField('Query', 'projections', {
  description: 'The health of the read models, for operators of the installation.',
  type: [Projection],
  guard: OperatorsGuard,
  inject: [Health],
  async resolve(_args, _request, health): Promise<Projection[]> {
    return (await health.report()).projections.map(view);
  },
});

const view = ({ name, state, lag, error }: NamedHealth): Projection => ({
  name,
  state,
  lag,
  error: error ?? null,
});
