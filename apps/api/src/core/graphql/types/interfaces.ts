import { Extensions, Field, ID, InterfaceType } from '@nestjs/graphql';

/** The class of an interface of the API. */
export type Interface = abstract new () => object;

/** Objects behind an interface or union name their type. */
const resolveType = ({ __typename }: { readonly __typename: string }): string => __typename;

@InterfaceType({ description: 'A thing with an id of its own, by which `node` finds it.', resolveType })
export abstract class Node {
  @Field(() => ID, { description: 'The id, which belongs to this thing for good. Don’t interpret it.' })
  id!: string;
}

@InterfaceType({
  description: 'A party that pays the association or is paid by it: an enterprise or a supplier.',
  implements: () => [Node],
  resolveType,
})
export abstract class Party extends Node {
  @Field(() => String, { nullable: true, description: 'Its name. Null if it was erased.' })
  // Names are stored encrypted. They are decrypted only for clients that ask for them.
  @Extensions({ sealed: true })
  name!: string | null;
}

@InterfaceType({
  description:
    'A joint action of any kind: a bulk purchase, an order round, a shared asset, a consortium, a joint sale, a campaign, or an action that was recorded afterwards.',
  implements: () => [Node],
  resolveType,
})
export abstract class JointAction extends Node {
  @Field(() => String, { description: 'The short name that lists and messages show.' })
  title!: string;
}
