import { buildSchema, type GraphQLField } from 'graphql';
import { allAggregates, whoMayAsk } from '@jointly/domain';
import { fieldName } from '../core/graphql/field-name';

const introduction = `## Operations

Made from the code by \`npm run generated\`. The roles in brackets may use the operation. If a delegate
may use it, a coordinator can record it too, with the enterprise’s signed paper as \`evidence\`.`;

/** Titles by the category of the stream that a command decides on. Other commands are about the association itself. */
const titles: Readonly<Record<string, string>> = {
  bulkPurchase: 'Bulk purchases',
  priceList: 'Order rounds',
  supplyAgreement: 'Order rounds',
  orderRound: 'Order rounds',
  sharedAsset: 'Shared equipment',
  consortium: 'Consortia',
  jointSale: 'Joint sales',
  qualityMark: 'Quality marks',
  campaign: 'Campaigns',
  funding: 'Raising money',
  sharingOut: 'Sharing out a surplus',
  dispute: 'Disputes',
  account: 'Accounts',
  network: 'Networks',
};
const anythingElse = 'The association and its people';

/** All queries and mutations as the last part of a page of Markdown, formatted as Prettier would. */
export function operationsPage(schemaText: string): string {
  const schema = buildSchema(schemaText);
  const byTitle = new Map<string, string[]>();
  for (const { category, commands } of allAggregates)
    for (const command of commands) {
      const field = schema.getMutationType()!.getFields()[fieldName(command.type)];
      const title = titles[category] ?? anythingElse;
      if (field) byTitle.set(title, [...(byTitle.get(title) ?? []), line(field, whoMayAsk(command))]);
    }
  const decide = schema.getMutationType()!.getFields()['decide']!;
  const questions = Object.values(schema.getQueryType()!.getFields());
  const parts = [
    ['Questions', questions.map((field) => line(field))],
    ['Decisions by a second person', [line(decide, 'the people whom the proposal waits for')]],
    ...byTitle,
  ] as const;
  return `${[introduction, ...parts.map(([title, lines]) => `### ${title}\n\n${lines.join('\n')}`)].join('\n\n')}\n`;
}

const line = ({ name, args, description }: GraphQLField<unknown, unknown>, who?: string): string => {
  const argNames = args.filter((arg) => arg.name !== 'input').map((arg) => arg.name);
  const argsInBrackets = argNames.length > 0 ? `(${argNames.join(', ')})` : '';
  return `- \`${name}${argsInBrackets}\`${who === undefined ? '' : ` (${who})`}: ${description}`;
};
