import { Context, Query, ResolveField, Resolver } from '@nestjs/graphql';
import { Inject } from '@nestjs/common';
import type { AllReadModels } from '@jointly/installation';
import { Viewers } from '../../core/auth/viewers';
import type { RequestContext } from '../../core/graphql/context';
import { Costs } from '../../core/graphql/cost';
import { objectType } from '../../core/graphql/output';
import { Fault } from '../../core/http/fault';
import { toDo, toDoShape } from '../joint-actions/to-do';
import { filterAsync } from '../../core/queries/filter-async';
import { Queries } from '../../core/queries/queries';
import { READ_MODELS } from '../../core/installation/tokens';
import { me, meShape } from './association.queries';
import { Association } from './association.resolver';

const Me = objectType(meShape);
const ToDo = objectType(toDoShape);

/** The answer for a person who belongs to several associations and names none. */
const withoutAssociation = { personId: null, roles: [], enterpriseIds: [], electedEnterpriseIds: [] };

@Resolver(() => Me)
export class MeResolver {
  constructor(
    private readonly queries: Queries,
    private readonly viewers: Viewers,
    @Inject(READ_MODELS) private readonly models: AllReadModels,
  ) {}

  @Query(() => Me, {
    nullable: true,
    description: 'The viewer, with their roles and mandates in the association of the request.',
  })
  async me(@Context() context: RequestContext): Promise<object> {
    try {
      return await this.queries.ask(context, me, {});
    } catch (error) {
      if (error instanceof Fault && error.code === 'ASSOCIATION_UNKNOWN' && !context.association)
        return withoutAssociation;
      throw error;
    }
  }

  @ResolveField(() => [Association], {
    description:
      'The associations in which they act. If there are several, name one in the header Jointly-Association.',
  })
  async associations(@Context() { holder }: RequestContext): Promise<object[]> {
    const ids = await filterAsync(await this.viewers.associationsOf(holder), async (association) => {
      const person = await this.viewers.personOf(holder, association);
      return person && this.queries.takesPart({ association, person });
    });
    const found = await Promise.all(ids.map((id) => this.models.of(id).directory.association()));
    return found.filter((association) => association !== undefined);
  }

  @ResolveField(() => [ToDo], { description: 'Their tasks, the earliest deadline first.' })
  // About 10 milliseconds of one core.
  @Costs(1_000)
  toDo(@Context() context: RequestContext): Promise<object[]> {
    return this.queries.ask(context, toDo, {});
  }
}
