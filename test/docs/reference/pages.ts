// Makes the pages of docs/reference/api.
import { kebabCase, partition, uniq } from 'es-toolkit';
import { getNamedType, isInputObjectType, isObjectType, Kind, type GraphQLSchema } from 'graphql';
import { findDeprecationReason } from '../../../apps/api/src/core/graphql/execution/mark-deprecated';
import { readJobs, type Job } from '../../../apps/api/src/core/http/jobs';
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
    '## What most apps need',
    'Each job links to an example, which is also a tab in [GraphiQL](../../graphql.md#start). The short ways come first.',
    renderJobs(pages.flatMap(([, operations]) => operations)),
    '## All operations by subject',
    '`npm run generated` makes these pages from the code. The fields of each type are described in GraphiQL and in [schema.graphql](../../../schema.graphql). Deprecated operations keep working, and are at the end of their subject’s page.',
    `Every mutation takes an \`idempotencyKey\`, has the [common payload](../../graphql.md#mutations), and can be refused with ${inCode(givenByAll)}. Its other refusals are listed with it, and [errors](../errors.md#refusals) has their messages. Later versions add codes, so show \`message\` for one that you don’t know.`,
    ...pages.flatMap(([subject, operations]) => [
      `## [${subject}](${fileOf(subject)})`,
      inCode(uniq(operations.filter(({ field }) => !field.deprecationReason).map(({ field }) => field.name))),
    ]),
  );

const listRootFields = ({ operations }: Job): string[] =>
  operations
    .flatMap(({ selectionSet }) => selectionSet.selections)
    .filter((selection) => selection.kind === Kind.FIELD)
    .map(({ name }) => name.value);

function renderJobs(operations: readonly Operation[]): string {
  function linkTo(name: string): string {
    const { subject } = operations.find(({ field }) => field.name === name)!;
    return `[\`${name}\`](${fileOf(subject)}#${name.toLowerCase()})`;
  }
  const entries = readJobs().map((job) => {
    const links = listRootFields(job).map(linkTo);
    return `- **[${job.title}](../../examples/jobs/${job.file}):** ${links.join(', ')}`;
  });
  return entries.join('\n');
}

function renderSubjectPage(subject: string, operations: readonly Operation[]): string {
  const [current, deprecated] = partition(operations, ({ field }) => !field.deprecationReason);
  const currentOf = (root: string) => current.filter((operation) => operation.root === root);
  return paragraphs(
    `# ${subject}`,
    'Part of the [API reference](README.md). [Errors](../errors.md#refusals) explains each refusal.',
    ...Object.entries(headings).flatMap(([root, heading]) => renderSection(heading, currentOf(root))),
    ...renderSection('Deprecated', deprecated),
  );
}

const renderSection = (heading: string, operations: readonly Operation[]): string[] =>
  operations.length > 0 ? [`## ${heading}`, ...operations.map(renderOperation)] : [];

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
  readonly description?: string | null | undefined;
  readonly deprecationReason?: string | null | undefined;
}

const signatures = (fields: readonly Typed[], without = commonFields): string =>
  inCode(
    fields
      .filter((field) => !findDeprecationReason(field) && !without.includes(field.name))
      .map(({ name, type }) => `${name}: ${type.toString()}`),
  );
