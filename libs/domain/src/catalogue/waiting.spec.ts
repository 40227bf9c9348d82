import { Type, type TObject, type TSchema } from '@sinclair/typebox';
import { mapValues, omit, uniq } from 'es-toolkit';
import type { AnyCommandDefinition, Command, JsonObject, JsonValue } from '@jointly/kernel';
import { withoutFreeText } from '../authority';
import { proposeChange } from '../authority/proposing';
import { evidenceSchema } from '../framework/evidence';
import { restoreInput, splitInput } from '../framework/personal-input';
import { idSchema, objectSchema, reasonSchema } from '../framework/schemas';
import { coordinator, paper, treasurer } from '../testing';
import { allCommands, allEvents } from './catalogue';
import { billingCommands } from './own-firm/trial';

const canWait = allCommands.filter(({ type, steps, isStep }) => steps ?? (billingCommands.has(type) && !isStep));
const commandNamed = (name: string) => canWait.find(({ type }) => type === name)!;

/** Builds a value with every field of the schema. Only its personal texts name Almaz. */
function sampleOf(schema: TSchema): JsonValue {
  if (schema.isPersonal) return 'file:almaz';
  if (schema.anyOf) return sampleOf(schema.anyOf[0]);
  if (schema.items) return [sampleOf(schema.items)];
  return schema.properties ? mapValues((schema as TObject).properties, sampleOf) : paper.sha256;
}

function listFields(schema: TSchema, path: string): { path: string; name: string; schema: TSchema }[] {
  if (schema.anyOf) return schema.anyOf.flatMap((variant: TSchema) => listFields(variant, path));
  if (schema.items) return listFields(schema.items, path);
  if (!schema.properties) return [{ path, name: path.split('.').at(-1)!, schema }];
  return Object.entries<TSchema>(schema.properties).flatMap(([name, inner]) => listFields(inner, `${path}.${name}`));
}

function propose(definition: AnyCommandDefinition, data: JsonObject, state: object = {}, actor = coordinator) {
  const command = { id: '00000000-0000-4000-8000-000000000000', type: definition.type, actor, data } as Command;
  return proposeChange(definition, command, state, { findSubject: () => 'subject', fields: {} }).events;
}

describe('The personal texts of a waiting command', () => {
  it('are kept out of its plain input and come back at its approval, for every command that can wait', () => {
    expect(canWait.length).toBeGreaterThan(100);
    for (const definition of canWait) {
      const input = sampleOf(definition.input) as JsonObject;
      const { data } = propose(definition, input)[0]!;
      expect(`${definition.type} ${JSON.stringify(data['said'])}`).not.toContain('almaz');
      expect(restoreInput(definition.input, data['said'] as JsonObject, data)).toEqual(input);
    }
  });

  it('include every text that events of joint actions encrypt under the same name', () => {
    const actionIds = ['purchaseId', 'roundId', 'assetId', 'saleId', 'campaignId', 'fundingId', 'markId'];
    const sealedNames = allEvents
      .filter(({ schema }) => actionIds.some((id) => id in schema.properties))
      .flatMap(({ type, schema }) => listFields(schema, type))
      .flatMap(({ name, schema }) => (schema.sealed ? name : []));
    const unmarked = canWait
      .flatMap(({ type, input }) => listFields(input, type))
      .filter(({ name, schema }) => sealedNames.includes(name) && schema.maxLength && !schema.isPersonal);
    // The events of these commands don't encrypt these texts either.
    const publicTexts = [
      /(exchange|currencies|DeclareBaseline)\.source$/,
      /(CorrectEntry|OpenCampaign|OpenFair|agenda|motion)\.purpose$/,
      /^PlaceRoundOrder\.leftOut\.reason$/,
    ];
    const paths = uniq(unmarked.map(({ path }) => path));
    expect(paths.filter((path) => !publicTexts.some((pattern) => pattern.test(path)))).toEqual([]);
  });

  it('stay in the input of a proposal that an earlier release stored unencrypted', () => {
    expect(restoreInput(commandNamed('RecordOffer').input, { evidence: paper }, {})).toEqual({ evidence: paper });
  });
});

describe('Personal texts in the rows of a list', () => {
  const row = Type.Union([
    objectSchema({ enterpriseId: idSchema, comment: reasonSchema }),
    objectSchema({ receipt: evidenceSchema }),
  ]);
  const schema = objectSchema({ rows: Type.Array(row) });
  const input: JsonObject = { rows: [{ enterpriseId: 'mill', comment: 'Almaz paid.' }, { receipt: paper }] };
  const erasedRows = [
    { enterpriseId: 'mill', comment: 'This was erased.' },
    { receipt: { ...paper, uri: 'erased:document' } },
  ];
  const { said, personal } = splitInput(schema, input, () => 'subject');

  it('are sealed with the key of the row’s party, if it names one', () => {
    expect(personal).toEqual({
      subjectId: 'subject',
      personalValues: [
        { path: '/rows/0/comment', subjectId: 'mill', text: 'Almaz paid.' },
        { path: '/rows/1/receipt/uri', subjectId: 'subject', text: paper.uri },
      ],
    });
    expect(restoreInput(schema, said, personal)).toEqual(input);
  });

  it('get placeholders if they are erased before the approval', () => {
    expect(restoreInput(schema, said, {})).toEqual({ rows: erasedRows });
  });

  it('are not stored with a command from a signed paper', () => {
    expect(withoutFreeText(input, schema.properties)).toEqual({ rows: erasedRows });
  });
});

describe('A second proposal', () => {
  function replaces(definition: AnyCommandDefinition, first: JsonObject, second: JsonObject, actor = coordinator) {
    const changes = { first: { ...propose(definition, first)[0]!.data, by: coordinator } };
    return propose(definition, second, { changes }, actor)[0]!.type === 'ChangeRejected';
  }

  /** Lists the fields in which a difference lets both proposals wait. */
  function listDistinguishingFields(definition: AnyCommandDefinition, absentFields: string[] = []): string[] {
    const input = omit(sampleOf(definition.input) as JsonObject, absentFields);
    return Object.keys(input).filter((field) => !replaces(definition, input, { ...input, [field]: 'different' }));
  }

  it('with the same input replaces the first, unless another person sends it', () => {
    for (const definition of canWait) {
      const input = sampleOf(definition.input) as JsonObject;
      const answers = [coordinator, treasurer].map((actor) => replaces(definition, input, input, actor));
      expect([definition.type, ...answers]).toEqual([definition.type, true, false]);
    }
  });

  it('with any other figure, id or paper waits beside the first, unless its command declares otherwise', () => {
    for (const definition of canWait.filter(({ replacesWaiting }) => !replacesWaiting)) {
      const plainFields = Object.entries(definition.input.properties).filter(([, { isPersonal }]) => !isPersonal);
      expect(listDistinguishingFields(definition)).toEqual(plainFields.map(([field]) => field));
    }
  });

  it('replaces the first if it sets the same thing', () => {
    const declaring = canWait.filter(({ steps, replacesWaiting }) => steps && replacesWaiting);
    const fields = declaring.map((definition) => [definition.type, listDistinguishingFields(definition)]);
    expect(Object.fromEntries(fields)).toEqual({
      AddLateGrant: ['grantorId'],
      BuyAtKnownPrice: [],
      ChangeAccessRules: [],
      CommissionAsset: [],
      CorrectAssetDetails: [],
      CorrectCluster: [],
      CorrectCompletedRun: ['runId'],
      CorrectEntry: ['partId', 'itemId'],
      CorrectFoundersPayee: [],
      CorrectFundingTarget: [],
      CorrectGrant: ['grantId'],
      CorrectGuaranteedDebt: ['guaranteeId', 'enterpriseId'],
      CorrectMeterReading: ['readingId'],
      CorrectPriceAlone: ['priceListId', 'article'],
      CorrectSaleTerms: [],
      DismissPaymentNotice: ['itemId'],
      EditMarkProducts: ['enterpriseId'],
      EditMarkRequirements: [],
      EndCampaign: [],
      MoveBidDeadline: [],
      MoveSaleDate: [],
      ReclassifyEnterprise: [],
      RecordJointAction: [],
      RecordOffer: ['corrects'],
      RecordPastUse: ['corrects'],
      RecordSaleDeliveries: [],
      RetireAsset: [],
      RevokeRole: ['personId', 'role'],
      SetTariff: ['corrects'],
      SplitExpense: [],
      WithdrawMarkLicence: ['enterpriseId'],
      WithdrawRecordedAction: [],
    });
  });

  it('of a new tariff or a past use replaces the one with the same start', () => {
    expect(listDistinguishingFields(commandNamed('SetTariff'), ['corrects'])).toEqual(['startsAt']);
    expect(listDistinguishingFields(commandNamed('RecordPastUse'), ['corrects'])).toEqual(['enterpriseId', 'startsAt']);
  });

  it('of a late grant without an account replaces the first only with the same grantor and letter', () => {
    const definition = commandNamed('AddLateGrant');
    const grant = omit(sampleOf(definition.input) as JsonObject, ['grantorId', 'sameGrantorAs']);
    const ofSameGrantor = { ...grant, amount: 'different', sameGrantorAs: ['first'] };
    const seconds = [grant, ofSameGrantor, { ...ofSameGrantor, evidence: { ...paper, sha256: 'another' } }];
    expect(seconds.map((second) => replaces(definition, grant, second))).toEqual([false, true, false]);
  });
});
