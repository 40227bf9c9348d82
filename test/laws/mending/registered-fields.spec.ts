// Every field with which a member, a supplier, a buyer or a person is entered can be corrected, or has a reason why not.
import { allCommands, RegisterEnterprise, RegisterGuest, RegisterPerson, RegisterSupplier } from '@jointly/domain';
import { by, final, type Mending } from './ways';

const edited = (...fields: string[]) => Object.fromEntries(fields.map((field) => [field, by(`CorrectEntry.${field}`)]));

const mendingByField: Readonly<Record<string, Readonly<Record<string, Mending>>>> = {
  RegisterEnterprise: {
    ...edited('name', 'sector', 'village'),
    legalIdentity: by('CorrectEntry.registrationNumber'),
    kind: by('ReclassifyEnterprise.kind'),
    size: by('ReclassifyEnterprise.size'),
    clusterId: by('ReclassifyEnterprise.clusterId'),
    enterpriseId: final('Jointly makes the id, and nobody types it.'),
    memberNumber: by('CorrectEntry.memberNumber'),
    ownNumber: by('CorrectEntry.memberNumber'),
  },
  RegisterSupplier: {
    ...edited('name', 'phone', 'email', 'isBuyer', 'institution'),
    book: final('It only says whose officer enters the supplier, and is not recorded.'),
  },
  RegisterPerson: edited('name', 'phone', 'email', 'otherPhones', 'sex', 'yearOfBirth', 'identity'),
  RegisterGuest: edited('name', 'sex', 'yearOfBirth'),
};

const existingFields = allCommands.flatMap(({ type, input }) =>
  Object.keys(input.properties).map((field) => `${type}.${field}`),
);

describe.each([RegisterEnterprise, RegisterSupplier, RegisterPerson, RegisterGuest])(
  'The command $type',
  ({ type, input }) => {
    const fields = mendingByField[type] ?? {};

    it('has a way to correct each field, or a reason why there is none', () => {
      expect(Object.keys(fields).sort()).toEqual(Object.keys(input.properties).sort());
    });

    it('has its fields corrected only through commands and fields that exist', () => {
      const ways = Object.values(fields).flatMap(({ commands = [] }) => commands);
      expect(ways.filter((way) => !existingFields.includes(way))).toEqual([]);
    });
  },
);
