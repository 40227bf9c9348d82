import { GraphQLError, type ASTVisitor, type ValidationContext } from 'graphql';

/**
 * Refuses a document with more than one mutation, since each has an idempotency key of its own and may fail separately.
 */
export function oneMutation(context: ValidationContext): ASTVisitor {
  let first: string | undefined;
  return {
    Field(field) {
      const { value: name } = field.name;
      if (name.startsWith('__') || context.getParentType() !== context.getSchema().getMutationType()) return;
      if (first !== undefined) {
        const message = `A request can have only one mutation. Send ${name} in a request of its own, after ${first}.`;
        context.reportError(new GraphQLError(message, { nodes: field }));
      }
      first ??= name;
    },
  };
}
