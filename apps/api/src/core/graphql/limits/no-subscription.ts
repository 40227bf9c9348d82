import { GraphQLError, OperationTypeNode, type ASTVisitor, type ValidationContext } from 'graphql';

/** Refuses a subscription that is sent over HTTP. It would be answered only once. */
export const noSubscription = (context: ValidationContext): ASTVisitor => ({
  OperationDefinition(node) {
    if (node.operation !== OperationTypeNode.SUBSCRIPTION) return;
    const message = 'Send subscriptions over a WebSocket at this address, with a client for graphql-ws.';
    context.reportError(new GraphQLError(message, { nodes: node }));
  },
});
