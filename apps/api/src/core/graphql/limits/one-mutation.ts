import { GraphQLError, type ASTVisitor, type ValidationContext } from 'graphql';

/**
 * Refuses a document with more than one mutation, since each has an idempotency key of its own and may fail separately.
 */
export function oneMutation(context: ValidationContext): ASTVisitor {
  let firstMutationName: string | undefined;
  return {
    Field(field) {
      const { value: name } = field.name;
      if (name.startsWith('__') || context.getParentType() !== context.getSchema().getMutationType()) return;
      if (firstMutationName !== undefined) {
        const message = `A request can have only one mutation. Send ${name} in a request of its own, after ${firstMutationName}.`;
        context.reportError(new GraphQLError(message, { nodes: field }));
      }
      firstMutationName ??= name;
    },
  };
}
