// Makes the types that mutations return.
import type { Type } from '@nestjs/common';
import { Context, Field, ID, ObjectType, Parent, ResolveField, Resolver } from '@nestjs/graphql';
import type { Answer, ChangedEntity } from '../commands/mutations';
import { Queries, type Ask } from '../queries/queries';
import { fieldName } from './field-name';
import { MutationPayload } from './mutation.graphql';
import type { RequestContext } from './context';

/** A payload's field for something that the mutation changed. */
export interface PayloadField {
  readonly field: string;
  readonly type: () => Type;
  /** Called only if a client asks for the field. */
  readonly read: (written: ChangedEntity, ask: Ask) => object | null | Promise<object | null>;
  /** For lists: the description of the entries. */
  readonly many?: string;
}

interface PayloadShape {
  /** The mutation's name with a capital letter. */
  readonly name: string;
  /** The payload's field with the id of the created thing. */
  readonly created?: string | undefined;
  readonly returns?: readonly PayloadField[] | undefined;
}

/** The resolvers of all payloads, which `GraphqlModule` provides. */
export const payloadResolvers: Type[] = [];

export function payloadType({ name, created, returns = [] }: PayloadShape): Type<MutationPayload> {
  class Payload extends MutationPayload {}
  const description = `The result of ${fieldName(name)}.`;
  ObjectType(`${name}Payload`, { description, implements: () => [MutationPayload] })(Payload);
  if (created !== undefined) {
    const description = 'The id of the new thing. Null if the mutation was refused.';
    Field(() => ID, { nullable: true, name: created, description })(Payload.prototype, 'createdId');
  }
  payloadResolvers.push(...returns.map((thing) => thingResolver(Payload, thing)));
  return Payload;
}

function thingResolver(payload: Type, { field, type, read, many }: PayloadField): Type {
  const description = many ?? 'Its present state. Null if it does not exist or the viewer may not see it.';
  const shown = many === undefined ? type : () => [type()];
  @Resolver(() => payload)
  class ThingResolver {
    constructor(private readonly queries: Queries) {}

    @ResolveField(field, shown, { nullable: many === undefined, description })
    async thing(@Parent() { subject }: Answer, @Context() context: RequestContext): Promise<object | null> {
      if (!subject) return many === undefined ? null : [];
      return read(subject, (question, args) => this.queries.ask(context, question, args));
    }
  }
  return ThingResolver;
}
