// Parses and validates the GraphQL documents of subscriptions. Besides GraphQL's own rules, a document must have only
// subscriptions, must not reveal when other members act, and must keep to the limits on depth and cost.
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
import { limits, validateOptions } from '../../core/graphql/execution/options';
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

  function measureDepth(set: SelectionSetNode | undefined): number {
    const depths = set?.selections.map(measureSelection) ?? [];
    return Math.max(0, ...depths);
  }

  function measureSelection(selection: SelectionNode): number {
    if (selection.kind === Kind.FRAGMENT_SPREAD) return measureFragment(selection.name.value);
    const innerDepth = measureDepth(selection.selectionSet);
    return selection.kind === Kind.FIELD ? innerDepth + 1 : innerDepth;
  }

  function measureFragment(name: string): number {
    const cachedDepth = fragmentDepths.get(name);
    if (cachedDepth !== undefined) return cachedDepth;
    // The depth is set to 0 first, so that a cycle of fragments ends here. Another rule refuses the cycle.
    fragmentDepths.set(name, 0);
    const depth = measureDepth(context.getFragment(name)?.selectionSet);
    fragmentDepths.set(name, depth);
    return depth;
  }

  return {
    OperationDefinition({ selectionSet }) {
      if (measureDepth(selectionSet) > limits.depth)
        context.reportError(new GraphQLError(`This is nested too deeply. The maximum is ${limits.depth} levels.`));
    },
  };
}

const rules = [...specifiedRules, onlySubscriptions, noTraceOfOthers, notTooDeep, costRule(limits.cost)];

/** Parses documents and caches the valid ones, since all users of an app send the same texts. */
export class Documents {
  private readonly valid = new LRUCache<string, DocumentNode>({
    maxSize: 200_000,
    sizeCalculation: (_document, text) => text.length,
  });

  constructor(private readonly schema: GraphQLSchema) {}

  /**
   * Parses and validates a text, or returns its cached document.
   * @param beforeParsing is called only for a text that is not cached
   * @throws Fault GRAPHQL_PARSE_FAILED, GRAPHQL_VALIDATION_FAILED
   */
  read(text: string, beforeParsing: () => void): DocumentNode {
    const cached = this.valid.get(text);
    if (cached) return cached;
    beforeParsing();
    const document = parseDocument(text);
    const [validationError] = validate(this.schema, document, rules, { ...validateOptions, maxErrors: 1 });
    if (validationError) throw new Fault('GRAPHQL_VALIDATION_FAILED', validationError.message, 400);
    this.valid.set(text, document);
    return document;
  }
}

function parseDocument(text: string): DocumentNode {
  try {
    return parse(text, { maxTokens: limits.tokens, noLocation: true });
  } catch (error) {
    throw error instanceof GraphQLError ? new Fault('GRAPHQL_PARSE_FAILED', error.message, 400) : error;
  }
}
