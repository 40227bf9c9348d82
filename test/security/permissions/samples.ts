import {
  isEnumType,
  isInputObjectType,
  isListType,
  isNonNullType,
  isRequiredInputField,
  type GraphQLInputType,
} from 'graphql';

/** The ids of existing objects, by the name of the input field that takes them. */
export type Named = Readonly<Record<string, string>>;

const byType: Readonly<Record<string, unknown>> = {
  Boolean: true,
  Date: '2026-01-14',
  DateTime: '2026-01-14T06:00:00Z',
  Decimal: '1',
  Int: 1,
  LocalTime: '08:00',
  String: 'something',
};

/** Where a type alone does not say what fits. */
const byField: Readonly<Record<string, unknown>> = {
  'DateTime end': '2026-01-14T08:00:00Z',
  'DateTime periodEndsAt': '2026-02-14T08:00:00Z',
  'DateTime until': '2026-02-14T08:00:00Z',
  'Decimal deliveryTolerance': '0.05',
  'Int minimumMembers': 2,
  'Int startsAt': 2000,
  'Int year': 2025,
  'LocalTime until': '18:00',
  'String account': 'expense:rent',
  'String code': 'MILL',
  'String column': 'A',
  'String currency': 'ETB',
  'String sha256': 'a'.repeat(64),
  'String text': '18/01/27;80000.00;REOP',
  'String timeZone': 'Africa/Addis_Ababa',
  'String unit': 'kg',
  'String uri': 'file:paper.pdf',
  'String value': '1',
};

/** Optional fields that a sample needs, since the input must have either them or an alternative. */
const alsoNeeded: ReadonlySet<string> = new Set(['GrantRoleInput.personId', 'PhoneOrderRowInput.amount']);

/** Inputs whose required fields are not enough. */
const wholeInputs: Readonly<Record<string, object>> = {
  ImportPastActionsInput: { text: 'Date,Kind,Title,Member,Amount\n2025-11-14,Purchase,Salt,Presser 0,10' },
  SetBankAccountInput: { idempotencyKey: 'something', account: 'bank:savings', name: 'Savings' },
  // A split needs another member than its payer.
  SplitRowInput: { enterpriseId: 'enterprise_other' },
};

/** Builds a valid value for a field. An input object gets its required fields, and `evidence` if it takes that. */
export function sample(field: string, type: GraphQLInputType, named: Named): unknown {
  if (isNonNullType(type)) return sample(field, type.ofType, named);
  if (isListType(type)) return [sample(field.replace(/s$/, ''), type.ofType, named)];
  if (isEnumType(type)) return type.getValues()[0]!.name;
  if (!isInputObjectType(type))
    return type.name === 'ID' ? (named[field] ?? 'none') : (byField[`${type.name} ${field}`] ?? byType[type.name]);
  if (type.name in wholeInputs) return wholeInputs[type.name];
  const needed = Object.values(type.getFields()).filter(
    (inputField) =>
      isRequiredInputField(inputField) ||
      inputField.name === 'evidence' ||
      alsoNeeded.has(`${type.name}.${inputField.name}`),
  );
  return Object.fromEntries(
    needed.map((inputField) => [inputField.name, sample(inputField.name, inputField.type, named)]),
  );
}
