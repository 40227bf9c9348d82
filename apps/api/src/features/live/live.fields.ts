// The subscriptions of people. Each field gives the present value, and `Watch` sends it when it has changed.
import { ArgsType, Field, ID } from '@nestjs/graphql';
import { enterpriseShape } from '@jointly/read-models';
import { JointAction } from '../../core/graphql/types/interfaces';
import { notFound } from '../../core/http/fault';
import { IdArgs } from '../../core/fields/general.args';
import { getEntityQuery, typeOfId } from '../../core/entities/entity-registry';
import { defineField } from '../../core/fields/define-field';
import { kinds } from '../joint-actions/kinds';
import { toDo, toDoShape } from '../joint-actions/to-do.queries';

const whenSent = 'It is sent at once, and again whenever a selected field changes for the viewer.';

/** The id is checked later: one that is malformed names no joint action, and is NOT_FOUND. */
@ArgsType()
class ActionIdArgs {
  @Field(() => ID, { description: 'An opaque id that never changes.' })
  id!: string;
}

export const jointActionChanged = defineField('Subscription', 'jointActionChanged', {
  description: `A joint action of any kind. ${whenSent}`,
  type: JointAction,
  args: ActionIdArgs,
  cost: 20,
  async resolve({ id }, { ask }): Promise<object> {
    const isActionId = /^[\w-]{1,80}$/.test(id) && kinds().some(({ type }) => type === typeOfId(id));
    const [entity] = isActionId ? await ask(getEntityQuery(JointAction), [id]) : [];
    if (!entity) throw notFound('joint action');
    return entity;
  },
});

export const enterpriseChanged = defineField('Subscription', 'enterpriseChanged', {
  description: `An enterprise, such as the viewer’s own with its savings and what it owes. ${whenSent}`,
  type: enterpriseShape,
  args: IdArgs,
  cost: 20,
  async resolve({ id }, { ask }): Promise<object> {
    const [entity] = await ask(getEntityQuery(enterpriseShape), [id]);
    if (!entity) throw notFound('enterprise');
    return entity;
  },
});

export const myTasksChanged = defineField('Subscription', 'myTasksChanged', {
  description: `The viewer’s tasks, as in \`me.toDo\`. ${whenSent}`,
  type: [toDoShape],
  cost: 1_000,
  resolve: (_args, { ask }): Promise<object[]> => ask(toDo, {}),
});
