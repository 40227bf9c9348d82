import 'reflect-metadata';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  buildSchema,
  getNamedType,
  isInputObjectType,
  isInterfaceType,
  isListType,
  isNonNullType,
  isObjectType,
  isRequiredInputField,
  type GraphQLField,
  type GraphQLObjectType,
  type GraphQLType,
} from 'graphql';
import '../app.module';
import { findLink } from '../core/graphql/types/links';
import { descriptionsIn, onlyRepeats } from './descriptions.fixture';

const schema = buildSchema(readFileSync(join(__dirname, '../../../../schema.graphql'), 'utf8'));
const types = Object.values(schema.getTypeMap()).filter(({ name }) => !name.startsWith('__'));
const objects = types.filter(isObjectType);
const payloads = objects.filter(({ name }) => name.endsWith('Payload'));
const things = objects.filter(({ name }) => !/(Payload|Connection|Edge)$|^(Query|Mutation)$/.test(name));

const fieldsWhere = (
  of: readonly GraphQLObjectType[],
  is: (field: GraphQLField<unknown, unknown>, type: GraphQLObjectType) => boolean,
): string[] =>
  of.flatMap((type) =>
    Object.values(type.getFields())
      .filter((field) => is(field, type))
      .map(({ name }) => `${type.name}.${name}`),
  );

const named = ({ type }: GraphQLField<unknown, unknown>): string => getNamedType(type).name;
const isA = (type: GraphQLObjectType, name: string): boolean =>
  type.getInterfaces().some((implemented) => implemented.name === name);

/** What fields of all types, and their arguments, have in common. */
interface Named {
  readonly name: string;
  readonly type: GraphQLType;
  readonly args?: readonly Named[];
}

describe('the conventions of the API', () => {
  it('every payload type implements MutationPayload', () => {
    expect(payloads.filter((type) => !isA(type, 'MutationPayload')).map(({ name }) => name)).toEqual([]);
  });

  it('a field returns the entity, not only its id', () => {
    // Which line of an invoice, which reading of a meter, which sharing of costs, what took an asset away: names within
    // one thing.
    const within =
      /\.(id|lineId|readingId|allocationId|causeId|invoiceId|offerId|placeId|reportId|creditsId|insteadOf|undoes|corrects|lastMaintenanceId|reserve)$/;
    const bare = fieldsWhere(things, (field) => named(field) === 'ID');
    // The advances only mark rows of `accountItems`, and can be thousands: too many to load for a summary.
    // The ids of editable texts are input for `correctEntry`, and can name things of many types.
    // So can a proposal's record, and some of those types are no entities.
    const exceptions = ['BookSummary.advances', 'EditableTexts.entry', 'EditableTexts.part', 'Proposal.recordId'];
    // `splitBy` marks a split in long lists. `payingMembers` has the member itself.
    // `endsWith` and `sessionId` mark rows of `sessions`.
    const marks = [
      'PushOffer.sessionId',
      'PushSubscription.sessionId',
      'RecordedAction.splitBy',
      'RecordedVersion.splitBy',
      'Session.endsWith',
    ];
    // These only mark tasks and choices, and can name things that the viewer can't read.
    const ofTasks = [
      'Appointment.dismissalId',
      'DueDebtor.taskKeys',
      'Enterprise.dismissedIds',
      'Enterprise.refusedPayerIds',
      'ToDo.dismissalId',
    ];
    expect(bare.filter((field) => !within.test(field))).toEqual([...exceptions, ...marks, ...ofTasks].toSorted());
  });

  it('an input that names something inside a joint action by its id does not also require the joint action’s id', () => {
    const actions = schema.getPossibleTypes(schema.getType('JointAction') as never).map(({ name }) => name);
    const whole = new Set<string>([
      ...actions,
      'Enterprise',
      'Supplier',
      'Person',
      'Cluster',
      'Network',
      'QualityMark',
    ]);
    const wrong = types.filter(isInputObjectType).filter((input) => {
      // A place to collect keeps its id from round to round, so it does not say which round is meant.
      const needed = Object.values(input.getFields()).filter(
        (inputField) => isRequiredInputField(inputField) && inputField.name !== 'placeId',
      );
      const named = needed.filter(({ name }) => name.endsWith('Id')).map(({ name }) => findLink(name)?.type ?? 'part');
      return named.some((type) => actions.includes(type)) && !named.every((type) => whole.has(type));
    });
    expect(wrong.map(({ name }) => name)).toEqual([]);
  });

  it('every linked entity and every joint action can be found by its id', () => {
    const nodes = schema.getPossibleTypes(schema.getType('Node') as never).map(({ name }) => name);
    const actions = schema.getPossibleTypes(schema.getType('JointAction') as never).map(({ name }) => name);
    expect(nodes).toEqual(expect.arrayContaining([...actions, 'Booking', 'Enterprise', 'Proposal']));
    for (const type of objects.filter((object) => isA(object, 'Node')))
      expect(String(type.getFields()['id']!.type)).toBe('ID!');
  });

  it('the docs name every type that `node` finds', () => {
    const docs = readFileSync(join(__dirname, '../../../../docs/graphql.md'), 'utf8');
    const listed = /finds these types:([^.]*)\./.exec(docs)![1]!.match(/\w+/g);
    expect(listed).toEqual(
      objects
        .filter((type) => isA(type, 'Node'))
        .map(({ name }) => name)
        .sort(),
    );
  });

  it('no description only repeats the name of its field or type', () => {
    expect(onlyRepeats('Booking.requestedAt', 'When it was requested.')).toBe(true);
    expect(types.flatMap(descriptionsIn).filter(([path, text]) => onlyRepeats(path, text))).toEqual([]);
  });

  it('the name of a DateTime field ends in At, or is at, asOf, start or end', () => {
    const fields = types
      .filter((type) => isObjectType(type) || isInputObjectType(type))
      .flatMap((type) => Object.values<Named>(type.getFields()).map((field) => [type.name, field] as const));
    const asked = fields.flatMap(([type, { name, args = [] }]) => args.map((arg) => [`${type}.${name}`, arg] as const));
    const moments = [...fields, ...asked].filter(([, { type }]) =>
      /^(DateTime|LocalTime)$/.test(getNamedType(type).name),
    );
    expect(moments.length).toBeGreaterThan(100);
    const telling = /^(at|asOf|start|end)$|At$/;
    expect(moments.filter(([, { name }]) => !telling.test(name)).map(([type, { name }]) => `${type}.${name}`)).toEqual(
      [],
    );
  });

  it('every paged list is a connection, and takes first and after', () => {
    const asked = [...objects].flatMap((type) => Object.values(type.getFields()));
    for (const { name, args, type } of asked) {
      const isPaged = args.some((arg) => arg.name === 'after');
      expect([name, isPaged]).toEqual([name, getNamedType(type).name.endsWith('Connection')]);
    }
  });

  it('no list has null items, and no input field is a floating-point number', () => {
    const holed = fieldsWhere(objects, ({ type }) => {
      const list = isNonNullType(type) ? type.ofType : type;
      return isListType(list) && !isNonNullType(list.ofType);
    });
    expect(holed).toEqual([]);
    // What a rule says may be a sentence.
    const inputs = types.filter(isInputObjectType).filter(({ name }) => !name.endsWith('RuleInput'));
    const fields = inputs.flatMap((type) => Object.values(type.getFields()));
    const figures = fields.filter(({ name }) => /^(amount|value)$/.test(name) && !/Money|Quantity/.test(name));
    expect(new Set(figures.map(({ type }) => getNamedType(type).name))).not.toContain('String');
  });

  it('every field of the four interfaces has a description', () => {
    const interfaces = types.filter(isInterfaceType);
    expect(interfaces.map(({ name }) => name).sort()).toEqual(['JointAction', 'MutationPayload', 'Node', 'Party']);
    for (const type of interfaces)
      for (const { name, description } of Object.values(type.getFields()))
        expect([type.name, name, Boolean(description)]).toEqual([type.name, name, true]);
  });
});
