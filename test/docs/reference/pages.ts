// Makes the pages of docs/reference/api.
import { kebabCase, uniq } from 'es-toolkit';
import { getNamedType, isInputObjectType, isObjectType, type GraphQLSchema } from 'graphql';
import { givenByAll } from './listed';
import { operationsOf, type Operation } from './operations';
import { subjects } from './subjects';

const headings = { Query: 'Queries', Mutation: 'Mutations', Subscription: 'Subscriptions' };

/** What every mutation has. docs/graphql.md explains them. */
const commonFields = ['idempotencyKey', 'consistencyToken', 'userErrors', 'proposals', 'query'];

const inCode = (words: readonly string[]): string => words.map((word) => `\`${word}\``).join(', ');
const fileOf = (subject: string): string => `${kebabCase(subject)}.md`;
const paragraphs = (...texts: readonly string[]): string => `${texts.filter(Boolean).join('\n\n')}\n`;

/** The text of each page, by the name of its file. */
export function referencePages(schema: GraphQLSchema): Record<string, string> {
  const allOperations = operationsOf(schema);
  const pages = uniq([...subjects, ...allOperations.map(({ subject }) => subject)]).map(
    (subject) => [subject, allOperations.filter((operation) => operation.subject === subject)] as const,
  );
  return Object.fromEntries([
    ['README.md', renderIndexPage(pages)],
    ...pages.map(([subject, operations]) => [fileOf(subject), renderSubjectPage(subject, operations)]),
  ]);
}

const renderIndexPage = (pages: readonly (readonly [string, readonly Operation[]])[]): string =>
  paragraphs(
    '# API reference',
    'All operations by subject. `npm run generated` makes these pages from the code. Begin with the [ten operations of a member’s app](../../graphql.md#a-members-app). The fields of each type are described in GraphiQL and in [schema.graphql](../../../schema.graphql).',
    `Every mutation takes an \`idempotencyKey\`, has the [common payload](../../graphql.md#mutations), and can be refused with ${inCode(givenByAll)}. Its other refusals are listed with it, and [errors](../errors.md#refusals) has their messages. Later versions add codes, so show \`message\` for one that you don’t know.`,
    ...pages.flatMap(([subject, operations]) => [
      `## [${subject}](${fileOf(subject)})`,
      inCode(uniq(operations.filter(({ field }) => !field.deprecationReason).map(({ field }) => field.name))),
    ]),
  );

const renderSubjectPage = (subject: string, operations: readonly Operation[]): string =>
  paragraphs(
    `# ${subject}`,
    'Part of the [API reference](README.md). [Errors](../errors.md#refusals) explains each refusal.',
    ...Object.entries(headings).flatMap(([root, heading]) => {
      const entries = operations.filter((operation) => operation.root === root).map(renderOperation);
      return entries.length > 0 ? [`## ${heading}`, ...entries] : [];
    }),
  );

function renderOperation({
  root,
  field: { name, description, deprecationReason, args, type },
  refusals,
}: Operation): string {
  const summary = deprecationReason ? `Deprecated. ${deprecationReason}` : description;
  const input = getNamedType(args[0]?.type);
  const payload = getNamedType(type);
  const facts =
    root === 'Mutation' && isInputObjectType(input) && isObjectType(payload)
      ? {
          Input: signatures(Object.values(input.getFields())),
          Payload: signatures(Object.values(payload.getFields())),
          Refusals: inCode(refusals) || 'only those of every mutation',
        }
      : { Arguments: signatures(args, []), Returns: inCode([String(type)]) };
  const lines = Object.entries(facts).flatMap(([label, text]) => (text ? [`- ${label}: ${text}`] : []));
  return `### ${name}\n\n${summary}\n\n${lines.join('\n')}`;
}

interface Typed {
  readonly name: string;
  readonly type: { toString(): string };
  readonly deprecationReason?: string | null | undefined;
}

const signatures = (fields: readonly Typed[], without = commonFields): string =>
  inCode(
    fields
      .filter(({ name, deprecationReason }) => !deprecationReason && !without.includes(name))
      .map(({ name, type }) => `${name}: ${type.toString()}`),
  );
