// What a program asks about the story. A release that adds a query with figures adds it here.
import { chunk } from 'es-toolkit';
import { assertObjectType, getNamedType, type GraphQLSchema } from 'graphql';
import type { Call, Route, Unanswered } from '../program/recording';
import { selectFigures } from './selection';
import { association, type Story } from './story';

/** Each name begins with the association, by which accepted.json tells it from those of other recordings. */
export const nameOf = (subject: string): string => `${association}: ${subject}`;

export const routes: readonly Unanswered<Route>[] = [
  { name: nameOf('metrics'), path: '/metrics', lines: '^# TYPE jointly_.*', grows: true },
];

/** All fields of a round together would cost more than one request may. */
const fieldsPerRequest = 25;

/**
 * Asks a query for all its figures.
 * @param call the name of the query, with its arguments if it has any
 */
export function askFigures(schema: GraphQLSchema, as: string, call: string, subject?: string): Unanswered<Call>[] {
  const queryName = call.split('(')[0]!;
  const type = getNamedType(schema.getQueryType()!.getFields()[queryName]!.type);
  const nodes = assertObjectType(type).getFields()['nodes'];
  const selections = nodes ? selectFigures(getNamedType(nodes.type), 1) : selectFigures(type, 2);
  return chunk(selections, fieldsPerRequest).map((part, index) => {
    const fields = nodes ? `nodes { ${part.join(' ')} }` : part.join(' ');
    const name = nameOf(`${subject ?? queryName}, part ${index + 1}, as ${as}`);
    return { name, as, association, query: `{ ${call} { ${fields} } }` };
  });
}

/** The books and the results, which are also asked after a restore. */
const mainFigures = [
  'trialBalance',
  'journal(first: 100)',
  'accountItems(first: 50)',
  'memberInvoices(first: 100, withSalesAndDues: true)',
  'results',
];

const furtherFigures = [
  'savings',
  'participation',
  'annualStatement',
  'debtsByAge(first: 10)',
  'proposals',
  'waitingResults',
  'joinRequests',
  'dueDebtors',
];

const figuresOfMembers = ['results', 'groupResults', 'suggestions(first: 10)', 'openedSuggestions'];

export function listQuestions(schema: GraphQLSchema, { subjects, village }: Story): Unanswered<Call>[] {
  const ask = (as: string, calls: readonly string[]) => calls.flatMap((call) => askFigures(schema, as, call));
  const ofSubjects = Object.entries(subjects).flatMap(([subject, { query, id }]) =>
    ['treasurer', 'delegate0'].flatMap((as) => askFigures(schema, as, `${query}(id: "${id}")`, subject)),
  );
  const reliability = `reliability(enterpriseId: "${village.members[0]!.enterpriseId}")`;
  const feed = '{ eventFeed(first: 100) { nodes { type } } }';
  return [
    ...ask('treasurer', mainFigures).map((question) => ({ ...question, restored: true })),
    ...ask('treasurer', furtherFigures),
    ...ask('delegate0', [...figuresOfMembers, reliability]),
    ...ofSubjects,
    { name: nameOf('eventFeed, with a program’s key'), as: 'program', association, query: feed },
  ];
}
