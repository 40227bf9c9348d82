import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  buildSchema,
  isInputObjectType,
  isObjectType,
  isEnumType,
  type GraphQLNamedType,
  type GraphQLObjectType,
} from 'graphql';
import { allCommands } from '@jointly/domain';

const committed = (): string => readFileSync(resolve(__dirname, '../../../../schema.graphql'), 'utf8');

describe('schema.graphql', () => {
  // In a process of its own, since other specs declare GraphQL types as well.
  const print = `require('./dist/apps/api/src/schema/schema.js').schemaText().then((text) => process.stdout.write(text))`;
  const actual = execFileSync(process.execPath, ['-e', print], { encoding: 'utf8', maxBuffer: 10_000_000 });

  it('matches the schema of the code (if it does not: npm run generated)', () => {
    expect(actual).toBe(committed());
  });

  it('has a row for each operation in docs/reference/permissions.md; `npm run permissions` tries them all and writes it', () => {
    const page = readFileSync(resolve(__dirname, '../../../../docs/reference/permissions.md'), 'utf8');
    const { Query, Mutation } = buildSchema(actual).getTypeMap() as Record<string, GraphQLObjectType>;
    const operations = [Query!, Mutation!].flatMap((type) => Object.keys(type.getFields()));
    expect(operations.filter((name) => !page.includes(`| \`${name}\` `))).toEqual([]);
  });

  const described = (type: GraphQLNamedType): [string, string | null | undefined][] => {
    const members =
      isObjectType(type) || isInputObjectType(type)
        ? Object.values(type.getFields())
        : isEnumType(type)
          ? type.getValues()
          : [];
    const args = isObjectType(type)
      ? Object.values(type.getFields()).flatMap(({ name, args }) =>
          args.map((arg): [string, string | null | undefined] => [`${name}(${arg.name})`, arg.description]),
        )
      : [];
    return [
      [type.name, type.description],
      ...members.map((member): [string, string | null | undefined] => [
        `${type.name}.${member.name}`,
        member.description,
      ]),
      ...args,
    ];
  };

  it('describes everything that a client can see', () => {
    const ours = Object.values(buildSchema(actual).getTypeMap()).filter(
      ({ name }) => !/^(__|Query$|Mutation$|Subscription$|String$|Int$|ID$|Boolean$|Float$)/.test(name),
    );
    expect(ours.flatMap(described).filter(([, text]) => !text)).toEqual([]);
  });

  it('has no floating-point number: amounts and quantities are exact', () => {
    expect(actual).not.toMatch(/\bFloat\b/);
  });

  it('has no mutation without a handler for its command', () => {
    const decided = new Set(allCommands.map(({ type }) => type));
    const offered = Object.keys(buildSchema(actual).getMutationType()!.getFields());
    const capital = (name: string) => name.charAt(0).toUpperCase() + name.slice(1);
    const ofMany = (name: string) => decided.has(capital(name).replace(/(s|File)$/, ''));
    // These send the commands of other mutations, or change only the file with the requests to join or that with the devices.
    const composed = [
      'importPastActions',
      'decide',
      'proposePriceChange',
      'matchJoinRequests',
      'dismissJoinRequests',
      'subscribeToPush',
      'unsubscribeFromPush',
      'sendTestPush',
    ];
    expect(offered.filter((name) => !composed.includes(name) && !decided.has(capital(name)) && !ofMany(name))).toEqual(
      [],
    );
  });

  it('gives every mutation one input with an idempotency key, and its own payload type', () => {
    const schema = buildSchema(actual);
    for (const { name, args, type } of Object.values(schema.getMutationType()!.getFields())) {
      const capital = name.charAt(0).toUpperCase() + name.slice(1);
      expect([name, args.map((arg) => `${arg.name}: ${String(arg.type)}`), String(type)]).toEqual([
        name,
        [`input: ${capital}Input!`],
        `${capital}Payload!`,
      ]);
      expect(actual).toMatch(new RegExp(`input ${capital}Input \\{[^}]*idempotencyKey: String!`));
    }
  });

  it('offers occurredAt only on commands that may be recorded later, never for memberships or roles', () => {
    const datedBack = [...actual.matchAll(/^input (\w+)Input \{[^}]*\n {2}occurredAt:/gm)].map(([, name]) => name);
    const afterwards = allCommands.filter(({ mayBeRecordedLater }) => mayBeRecordedLater);
    expect(datedBack.sort()).toEqual(afterwards.map(({ type }) => type).sort());
    expect(afterwards.filter(({ onBehalfOf, type }) => onBehalfOf || /Member|Mandate|Role/.test(type))).toEqual([]);
  });
});
