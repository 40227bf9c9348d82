// Names the shapes that several events share, so that the catalogue describes each of them once.
import { uniq } from 'es-toolkit';
import { orThrow, type EventDefinition } from '@jointly/kernel';
import { wordsFor, type Describe, type FieldSchema } from './schema-in-words';

/** Each shape's name, with one field that has this shape or is a list of it. */
const examples = {
  AccessRules: 'AccessRulesChanged.rules',
  Action: 'ContributionCalled.action',
  ActionOrPart: 'DisputeOpened.action',
  ArticleQuantity: 'RoundGoodsHandedOut.lines',
  AssetOwner: 'AssetRegistered.owner',
  AssociationRules: 'RulesChanged.rules',
  BasketLine: 'BasketSet.lines',
  BatchLine: 'BatchApproved.lines',
  BilledLine: 'UsesInvoiced.memberInvoice.lines',
  Consent: 'NetworkJoined.consent',
  CostKind: 'OfferRecorded.charges.kind',
  DecisionSubject: 'DecisionTaken.motion.subject',
  Evidence: 'OfferRecorded.evidence',
  ExchangeRate: 'OfferRecorded.exchange',
  Goods: 'BulkPurchaseOpened.item',
  GradePrice: 'SaleContracted.prices',
  Leadership: 'LeaderElected.leadership',
  Match: 'ItemPosted.matches',
  MemberInvoice: 'UsesInvoiced.memberInvoice',
  Motion: 'DecisionTaken.motion',
  Party: 'ItemPosted.party',
  PriceTier: 'OfferRecorded.tiers',
  PurchaseTerms: 'BulkPurchaseOpened.terms',
  RoundSums: 'RoundBilled.sums',
  SharingMethod: 'BulkPurchaseOpened.terms.allocation.GOODS',
  Standing: 'ItemPosted.standing',
  StatutesRule: 'StatutesChanged.rules',
  SupplyTerms: 'SupplyTermsProposed.terms',
  Taking: 'ItemPosted.takings',
  UnitPrice: 'DemandRegistered.maximumUnitPrice',
  Waiver: 'CommitmentMade.waiver',
};

export interface Shape {
  readonly name: string;
  readonly schema: FieldSchema;
}

export const findShapes = (definitions: readonly EventDefinition[]): Shape[] =>
  Object.entries(examples).map(([name, path]) => ({ name, schema: findField(path, definitions) }));

function findField(path: string, definitions: readonly EventDefinition[]): FieldSchema {
  const [eventType, ...fieldNames] = path.split('.');
  let schema = definitions.find(({ type }) => type === eventType)?.schema as FieldSchema | undefined;
  for (const name of fieldNames) {
    const field = schema?.properties?.[name];
    schema = field?.items ?? field;
  }
  return orThrow(schema, `the field ${path}`);
}

/** Matches the note on whose key encrypts a personal field. That differs between the uses of one shape. */
const subjectNote = / \(of `[^`]+`\)/g;

export const withoutSubjects = (words: string): string => words.replaceAll(subjectNote, '');

const spellOut: Describe = (schema) => wordsFor(schema, spellOut);

/** Returns a function that describes a schema, with a link for each part that reads exactly like one of the shapes. */
export function describeWithLinks(shapes: readonly Shape[]): Describe {
  const namesByWords = new Map(shapes.map(({ name, schema }) => [withoutSubjects(spellOut(schema)), name]));
  return function describe(schema) {
    const words = spellOut(schema);
    const name = namesByWords.get(withoutSubjects(words));
    const subjects = uniq(words.match(subjectNote) ?? []);
    if (name === undefined || subjects.length > 1) return wordsFor(schema, describe);
    return `[${name}](#${name.toLowerCase()})${subjects[0] ?? ''}`;
  };
}
