// Reads and checks the documents of subscriptions.
import {
  getNamedType,
  GraphQLError,
  Kind,
  OperationTypeNode,
  parse,
  specifiedRules,
  validate,
  type ASTVisitor,
  type DocumentNode,
  type GraphQLSchema,
  type SelectionNode,
  type SelectionSetNode,
  type ValidationContext,
} from 'graphql';
import { LRUCache } from 'lru-cache';
import { costRule } from '../../core/graphql/limits/cost';
import { limits } from '../../core/graphql/execution/options';
import { Fault } from '../../core/http/fault';

const onlySubscriptions = (context: ValidationContext): ASTVisitor => ({
  OperationDefinition({ operation }) {
    if (operation !== OperationTypeNode.SUBSCRIPTION)
      context.reportError(new GraphQLError('This connection is for subscriptions. Send the rest over HTTP.'));
  },
});

/** These figures are computed for the time of the association's last event, whoever caused it. */
const figuresOfLastEvent = new Set(['Reliability', 'MemberRecord', 'Participation', 'MemberParticipation']);

/** Refuses fields that change with every event. Their updates would tell a member that a competitor has just acted. */
const noTraceOfOthers = (context: ValidationContext): ASTVisitor => ({
  Field({ name: { value: name } }) {
    const parent = context.getParentType();
    const field = context.getFieldDef();
    if (!parent || !field || !('getFields' in parent)) return;
    const namesLastEvent = (name === 'asOf' || name === 'sequence') && 'asOf' in parent.getFields();
    if (namesLastEvent || figuresOfLastEvent.has(getNamedType(field.type).name))
      context.reportError(
        new GraphQLError(`${parent.name}.${name} changes with what other members do. Ask for it in a query instead.`),
      );
  },
});

function notTooDeep(context: ValidationContext): ASTVisitor {
  const fragmentDepths = new Map<string, number>();
  const depthOf = (set: SelectionSetNode | undefined): number => Math.max(0, ...(set?.selections.map(depthAt) ?? []));
  function depthAt(selection: SelectionNode): number {
    if (selection.kind !== Kind.FRAGMENT_SPREAD)
      return depthOf(selection.selectionSet) + (selection.kind === Kind.FIELD ? 1 : 0);
    const name = selection.name.value;
    // The depth is set to 0 first, so that a cycle of fragments ends here. Another rule refuses the cycle.
    if (!fragmentDepths.has(name))
      fragmentDepths.set(name, 0).set(name, depthOf(context.getFragment(name)?.selectionSet));
    return fragmentDepths.get(name)!;
  }
  return {
    OperationDefinition({ selectionSet }) {
      if (depthOf(selectionSet) > limits.depth)
        context.reportError(new GraphQLError(`This is nested too deeply. The maximum is ${limits.depth} levels.`));
    },
  };
}

const rules = [...specifiedRules, onlySubscriptions, noTraceOfOthers, notTooDeep, costRule(limits.cost)];

/** All users of an app send the same texts, so they share the parsed documents. */
export class Documents {
  private readonly valid = new LRUCache<string, DocumentNode>({
    maxSize: 200_000,
    sizeCalculation: (_document, text) => text.length,
  });

  constructor(private readonly schema: GraphQLSchema) {}

  /** @param beforeParsing called for a new text @throws Fault GRAPHQL_PARSE_FAILED, GRAPHQL_VALIDATION_FAILED */
  read(text: string, beforeParsing: () => void): DocumentNode {
    const known = this.valid.get(text);
    if (known) return known;
    beforeParsing();
    const document = parsed(text);
    const [wrong] = validate(this.schema, document, rules, { maxErrors: 1 });
    if (wrong) throw new Fault('GRAPHQL_VALIDATION_FAILED', wrong.message, 400);
    this.valid.set(text, document);
    return document;
  }
}

function parsed(text: string): DocumentNode {
  try {
    return parse(text, { maxTokens: limits.tokens, noLocation: true });
  } catch (error) {
    throw error instanceof GraphQLError ? new Fault('GRAPHQL_PARSE_FAILED', error.message, 400) : error;
  }
}
