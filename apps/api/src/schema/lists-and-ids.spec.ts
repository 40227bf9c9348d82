import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSchema, getNamedType, getNullableType, isLeafType, isListType, isObjectType } from 'graphql';
import { uniq } from 'es-toolkit';

const schema = buildSchema(readFileSync(join(__dirname, '../../../../schema.graphql'), 'utf8'));
const fields = Object.values(schema.getTypeMap())
  .filter(isObjectType)
  .filter(({ name }) => !name.startsWith('__'))
  .flatMap((owner) =>
    Object.values(owner.getFields()).map((field) => ({ owner, field, type: getNamedType(field.type) })),
  );

const words = (byReason: Readonly<Record<string, string>>): string[] =>
  Object.values(byReason)
    .flatMap((names) => names.split(' '))
    .sort();

it('Every list of objects can be paged, except those that are listed as bounded', () => {
  const unpaged = fields
    .filter(({ field, type }) => isListType(getNullableType(field.type)) && !isLeafType(type))
    // A payload has what one mutation did, a connection is a page, and a subscription can't be asked for its next page.
    .filter(({ owner }) => !/(Payload|Connection)$|^Subscription$/.test(owner.name))
    .filter(({ field }) => !['first', 'skip'].every((name) => field.args.some((arg) => arg.name === name)));
  expect(uniq(unpaged.map(({ type }) => type.name)).sort()).toEqual(
    words({
      'One for each basis of comparison': 'Savings',
      'The figures in one sentence': 'NamedFigure',
      'The steps of one price': 'Tier',
      'One for each mutation': 'ViewerAction',
      '`freeSlots` has `first`, and continues at a later `start`': 'Slot',
    }),
  );
});

it('Every object within an entity, a page or a payload has an id, except the types that are listed as values', () => {
  const isThing = ({ description }: { description?: string | null | undefined }) =>
    !description?.startsWith('For caches');
  const withoutId = fields
    .filter(({ owner }) => {
      const id = owner.getFields()['id'];
      return id ? isThing(id) : /(Payload|Connection)$/.test(owner.name);
    })
    .filter(({ type }) => isObjectType(type) && !type.getFields()['id'] && !/Connection$|Edge$/.test(type.name));
  expect(uniq(withoutId.map(({ type }) => type.name)).sort()).toEqual(
    words({
      'Plain values': 'Evidence ExchangeRate FairTerms ForeignCurrency Money Quantity Slot Tier UnitPrice',
      'Parts of an answer':
        'Appointment HiddenRows ListedMembers PageInfo PriceListNote PriceListQuestion PriceListRemark Query UserError',
      'Lines of a document that never changes':
        'ArticleChange ArticleSection BatchLine EditedRow FreeLine InvoiceLine MemberInvoiceLine MemberInvoiceTax OfferCharge PutAside SkippedOccurrence SupplyTerms',
      'Records that are only added to':
        'CashBookLine GatePrices JournalEntry LogEntry OwnHistoryEntry ReadingCorrection StatementLine',
      'Lists that are replaced as a whole':
        'BidderAnswer CollectionPlace LawRule RecordedOutlay RecordedPart RecordedRow RoundExtra ShareAdjustment StatutesRule SuggestionAnswer',
      'Figures that are computed':
        'ActionResult ActivityProgress AgedDebt ClusterMonth ClusterQuarter ConsortiumYear CountedCommitment DeclineCount Independence MemberDebt MemberParticipation Participation PaymentEffect PhoneOrderSheet PlaceGoods Ratio Readiness Reliability ResultRow Stake SavingBacking Savings TargetCourse TargetResult UninvoicedCost TrustExplanation',
      'Views of things that have ids':
        'ApprovalWarning CalendarDay CalendarEntry FindingPart MemberPickup ProposalChange ProposalTerm ReviewLine SearchHit ToDo ViewerAction WaitingLotEntry',
    }),
  );
});
