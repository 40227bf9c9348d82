// The names of all streams, and the books that joint actions belong to.
import {
  newId,
  partId,
  platform,
  streamId,
  type AssociationId,
  type CommandId,
  type PersonId,
  type StreamId,
} from '@jointly/kernel';

/** The stream of the installation itself, which exists before any association. */
export const platformStream = (): StreamId => streamId('platform', platform, 'main');

export const associationStream = (association: AssociationId): StreamId => streamId('association', association, 'main');

/** Makes the function that returns the names of the streams of a category. */
const streamsOfCategory =
  (category: string) =>
  (association: AssociationId, id: string): StreamId =>
    streamId(category, association, id);

export const clusterStream = streamsOfCategory('cluster');
export const enterpriseStream = streamsOfCategory('enterprise');
export const networkStream = streamsOfCategory('network');
export const supplierStream = streamsOfCategory('supplier');
export const bulkPurchaseStream = streamsOfCategory('bulkPurchase');
export const priceListStream = streamsOfCategory('priceList');
export const supplyAgreementStream = streamsOfCategory('supplyAgreement');
export const orderRoundStream = streamsOfCategory('orderRound');
export const sharedAssetStream = streamsOfCategory('sharedAsset');
export const consortiumStream = streamsOfCategory('consortium');
export const jointSaleStream = streamsOfCategory('jointSale');
export const qualityMarkStream = streamsOfCategory('qualityMark');
export const campaignStream = streamsOfCategory('campaign');
export const recordedActionStream = streamsOfCategory('recordedAction');
export const rulePackStream = streamsOfCategory('rulePack');
/** The funding of one joint action, under the joint action's id. */
export const fundingStream = streamsOfCategory('funding');
/** The permits of an auditor; `id` is the person's id. */
export const auditPermitStream = streamsOfCategory('auditPermit');
/** The notes on one finding of an audit. */
export const findingStream = streamsOfCategory('finding');
/** Whose splits one member refuses, and whom it has reminded, under the member's id. */
export const partnersStream = streamsOfCategory('partners');
/** The reminders that one member has dismissed, under the member's id. */
export const dismissalsStream = streamsOfCategory('dismissals');
/** What was chosen for the imported lists of one book. */
export const listChoicesStream = streamsOfCategory('listChoices');

/** The disputes about one line of a member's account, or about one obligation. */
export const disputeStream = streamsOfCategory('dispute');
/** The income and costs of one joint action, and how its surplus is shared. */
export const sharingOutStream = streamsOfCategory('sharingOut');

/** The book of the association. A registered consortium has a book of its own, named after its id. */
export const associationBook = 'association';

/**
 * Appends a consortium's id to the id of something that the consortium owns. The id alone then says which book the
 * thing is in, and whose officers decide about it. An id in the association's book stays as it is.
 */
export const ownedId = (id: string, book = associationBook): string =>
  book === associationBook ? id : `${id}_${book}`;

/** Returns the function that gives new things of one kind their ids in a book. */
export const newOwnedIdOf =
  (prefix: string) =>
  (command: CommandId, book?: string): string =>
    ownedId(newId(prefix, command), book);

/**
 * The book of a joint action, read from the end of its id: "sale_1_consortium_2" is in the book "consortium_2". A
 * consortium is in its own book. Everything else is in the association's.
 */
export const bookOf = (actionId: string): string => /(?:^|_)(consortium_\w+)$/.exec(actionId)?.[1] ?? associationBook;

/** The id of the dispute about a line of a member's account. There is only one for each line. */
export const buildDisputeId = (enterpriseId: string, lineId: string, actionId: string): string =>
  ownedId(partId('dispute', lineId, enterpriseId), bookOf(actionId));

/** A party's account in a book. */
export const accountStream = (association: AssociationId, party: string, book = associationBook): StreamId =>
  streamId('account', association, `${book}-${party}`);

/** The account for amounts in a book that belong to no known party. */
export const ownAccountStream = (association: AssociationId, book = associationBook): StreamId =>
  accountStream(association, book, book);

/** The closings of a book's years, under the book's id. */
export const financialYearsStream = streamsOfCategory('financialYears');

/** The people who sign in by codes that officers hand out. */
export const signInStream = (association: AssociationId): StreamId => streamId('signIn', association, 'main');

/**
 * The messages to a person, under the person's id. The stream `main` of `platform` records that the installation has
 * begun to send messages.
 */
export const messagesStream = streamsOfCategory('messages');

/** A login. `id` is the keyed hash of the issuer and the subject in the person's tokens. */
export const identityStream = streamsOfCategory('identity');
/** `id` is the keyed hash of the registration number. */
export const legalIdentityStream = streamsOfCategory('legalIdentity');

export const personStream = (association: AssociationId, person: PersonId): StreamId =>
  streamId('person', association, person);
